-- Removes one counted attempt, and clears the delay. Called by src/portal/auth/attempts.ts.
local countField = ARGV[1] .. ':count'
local count = tonumber(redis.call('HGET', KEYS[1], countField) or '0')
if count > 1 then redis.call('HSET', KEYS[1], countField, count - 1, ARGV[1] .. ':until', 0)
else redis.call('HDEL', KEYS[1], countField, ARGV[1] .. ':until') end
return 0
