# Sets the maintenance flag. The operator and the reason come from the record of the cluster lock (op.json), so that a
# plan contains no names and no times. The details are written before the flag, so a reader of the flag always finds
# them.
# usage: SECONDS_UNTIL_EXPIRY DEFAULT_REASON
set -e
d=/run/hpcha
field() { sed -n 's/.*"'"$1"'":"\(\([^"\\]\|\\.\)*\)".*/\1/p' "$d/op.json" 2>/dev/null | head -n 1; }
now=$(date +%s)
reason=$(field reason); [ -n "$reason" ] || reason=$2
printf '{"owner":"%s","reason":"%s","since":%s000,"until":%s000}\n' "$(field operator)" "$reason" "$now" "$((now + $1))" > "$d/vrrp.maint.new"
mv "$d/vrrp.maint.new" "$d/vrrp.maint.json"
echo 1 > "$d/vrrp.maint"
