-- Adds events to the stream, if the caller holds its lease. Called by src/portal/realtime/event-store.ts.

if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
redis.call('PEXPIRE', KEYS[1], ARGV[2])
redis.call('HSET', KEYS[3], '@beganField@', '1')
for i = 4, #ARGV, 3 do
  if ARGV[i + 2] ~= '' then
    local id = redis.call('XADD', KEYS[2], 'MAXLEN', '~', ARGV[3], '*', 'event', ARGV[i + 2])
    -- Raised alerts are also kept in a list of their own, because the events of jobs soon push them out of the stream.
    if string.sub(ARGV[i], 1, 6) == 'alert ' and ARGV[i + 1] ~= '' then
      redis.call('LPUSH', KEYS[4], id .. ' ' .. ARGV[i + 2])
      redis.call('LTRIM', KEYS[4], 0, @alertsKept@ - 1)
    end
  end
  if ARGV[i + 1] == '' then redis.call('HDEL', KEYS[3], ARGV[i]) else redis.call('HSET', KEYS[3], ARGV[i], ARGV[i + 1]) end
end
return 1
