-- Advances a session to its next generation, if it still has the expected one. Called by src/portal/auth/session-store.ts.
if redis.call('HGET', KEYS[1], 'generation') ~= ARGV[1] then return 0 end
redis.call('HSET', KEYS[1], 'generation', ARGV[2], 'rotatedAt', ARGV[3], 'agent', ARGV[4])
redis.call('PEXPIRE', KEYS[1], ARGV[5])
return 1
