# Who and why come from the lock's own record on that controller (op.json), so that a plan needs no names and no clock in it.
# The note is written before the flag: whoever sees the flag can read whose it is. $1: seconds until it expires; $2: a reason.
set -e
d=/run/hpcha
field() { sed -n 's/.*"'"$1"'":"\(\([^"\\]\|\\.\)*\)".*/\1/p' "$d/op.json" 2>/dev/null | head -n 1; }
now=$(date +%s)
reason=$(field reason); [ -n "$reason" ] || reason=$2
printf '{"owner":"%s","reason":"%s","since":%s000,"until":%s000}\n' "$(field operator)" "$reason" "$now" "$((now + $1))" > "$d/vrrp.maint.new"
mv "$d/vrrp.maint.new" "$d/vrrp.maint.json"
echo 1 > "$d/vrrp.maint"
