# $1: id; stdin: op.json. The unit holds flock for as long as it lives, whatever becomes of our connection. `ln` claims
# op.json atomically: it fails where one is left of somebody else, also when his unit is gone (then the lock is orphaned). flock waits a
# second, because whoever looks (below) holds it for a moment too: of five that asked at once none got the lock, when the ones refused on the
# first controller looked at the second just as the one that held the first came there.
# Ends with 0 (held, prints the highest epoch seen here) or 75.
set -e
d=/run/hpcha
mkdir -p "$d"
cat > "$d/op.$1.json"
[ ! -e "$d/op.json" ] || { rm -f "$d/op.$1.json"; exit 75; }
systemd-run --quiet --collect --unit "hpcha-op-$1" --property=Type=exec \
  flock -w 1 -E 75 "$d/op.lock" sh -c 'ln "$0/op.$1.json" "$0/op.json" 2>/dev/null || exit 75; : > "$0/op.beat"; exec sleep infinity' "$d" "$1" || true
i=0
while [ $i -lt 100 ]; do
  if [ "$d/op.json" -ef "$d/op.$1.json" ]; then
    rm -f "$d/op.$1.json"
    cat /var/lib/hpcha/epoch 2>/dev/null || echo 0
    exit 0
  fi
  systemctl is-active --quiet "hpcha-op-$1" || [ "$d/op.json" -ef "$d/op.$1.json" ] || break
  sleep 0.05; i=$((i+1))
done
systemctl stop "hpcha-op-$1" 2>/dev/null || true
rm -f "$d/op.$1.json"
exit 75
