# Releases the cluster lock if the given run holds it.
# usage: RUN-ID
d=/run/hpcha
rm -f "$d/op.$1.json"
if grep -q "\"opId\":\"$1\"" "$d/op.json" 2>/dev/null; then
  rm -f "$d/op.json" "$d/op.beat"
  @endOrders@
fi
systemctl stop "hpcha-op-$1" 2>/dev/null || true
