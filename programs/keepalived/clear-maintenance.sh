# Called by src/actions/keepalived/leave.ts.
d=/run/hpcha
mkdir -p "$d"
echo 0 > "$d/vrrp.maint"
rm -f "$d/vrrp.maint.json"
