-- Counts a sign-in attempt and doubles the delay for the next. Returns the remaining delay if the attempt is too early,
-- or else 0. Called by src/portal/auth/attempts.ts.
local countField, untilField = ARGV[1] .. ':count', ARGV[1] .. ':until'
local kept = redis.call('HMGET', KEYS[1], countField, untilField)
local now, free = tonumber(ARGV[2]), tonumber(ARGV[3])
local waitUntil = tonumber(kept[2] or '0')
if waitUntil > now then return waitUntil - now end
local count = tonumber(kept[1] or '0') + 1
local wait = 0
if count >= free then wait = math.min(tonumber(ARGV[4]) * 2 ^ math.min(count - free, 20), tonumber(ARGV[5])) end
redis.call('HSET', KEYS[1], countField, count, untilField, string.format('%.0f', now + wait))
redis.call('PEXPIRE', KEYS[1], ARGV[6])
return 0
