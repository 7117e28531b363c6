# Prints the state of the cluster lock without changing it. Ages are in seconds, by this host's clock.
d=/run/hpcha
if [ ! -e "$d/op.json" ]; then
  if [ -e "$d/op.lock" ] && ! flock -n -s "$d/op.lock" true; then echo unit=active; exit 0; fi
  echo free; exit 0
fi
now=$(date +%s)
id=$(sed -n 's/.*"opId":"\([0-9a-f]*\)".*/\1/p' "$d/op.json" | head -n 1)
echo "age=$((now - $(stat -c %Y "$d/op.json")))"
echo "beat=$((now - $(stat -c %Y "$d/op.beat" 2>/dev/null || stat -c %Y "$d/op.json")))"
echo "unit=$(systemctl is-active "hpcha-op-$id" 2>/dev/null)"
echo "doing=$(head -c 200 "$d/op.beat" 2>/dev/null | head -n 1)"
cat "$d/op.json"
