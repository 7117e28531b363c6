# Clears the maintenance flag, so that this controller takes part in the VRRP election again.
d=/run/hpcha
mkdir -p "$d"
echo 0 > "$d/vrrp.maint"
rm -f "$d/vrrp.maint.json"
