# $1: id, $2: epoch; stdin: op.json with its epoch. The lock itself is in memory (/run) and goes by the id: a disk that cannot take the
# epoch keeps nobody from moving the services away from it, at the worst a number stands twice in the audit journal.
set -e
d=/run/hpcha
grep -q "\"opId\":\"$1\"" "$d/op.json"
cat > "$d/op.$1.json"
mv "$d/op.$1.json" "$d/op.json"
: > "$d/op.beat"
e=/var/lib/hpcha/epoch
{ mkdir -p /var/lib/hpcha && printf '%s\n' "$2" > $e.new && sync $e.new && mv $e.new $e; } || true
