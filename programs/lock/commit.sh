# Stores the final lock record and the new epoch.
# usage: RUN-ID EPOCH, with the lock record on stdin
#
# The lock is in /run and depends only on the run ID. A failure to store the epoch is ignored, so that a broken disk
# cannot prevent moving services away from this host. At worst, an epoch appears twice in the audit log.
set -e
d=/run/hpcha
grep -q "\"opId\":\"$1\"" "$d/op.json"
cat > "$d/op.$1.json"
mv "$d/op.$1.json" "$d/op.json"
: > "$d/op.beat"
e=/var/lib/hpcha/epoch
{ mkdir -p /var/lib/hpcha && printf '%s\n' "$2" > $e.new && sync $e.new && mv $e.new $e; } || true
