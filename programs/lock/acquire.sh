# Acquires the cluster lock on this controller.
# usage: RUN-ID, with the lock record (op.json) on stdin
# Exits with 0 and prints this controller's highest epoch if the lock was acquired, and with 75 otherwise.
#
# A transient unit holds the flock, so the lock survives a lost connection. `ln` claims op.json atomically. It fails if
# another run's record exists, even if that run's unit has stopped and its lock is orphaned.
#
# flock waits up to 1 s, because status queries (look.sh) also hold it briefly. Without the wait, a refused client that
# queries the second controller can block the client that won the first, and then no client gets the lock.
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
