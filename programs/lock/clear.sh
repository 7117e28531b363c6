# Releases the cluster lock regardless of which run holds it.
d=/run/hpcha
id=$(sed -n 's/.*"opId":"\([0-9a-f]*\)".*/\1/p' "$d/op.json" 2>/dev/null | head -n 1)
rm -f "$d/op.json" "$d/op.beat"
@endOrders@
[ -z "$id" ] || systemctl stop "hpcha-op-$id" 2>/dev/null || true
