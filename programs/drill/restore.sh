# Runs the drill's restore script and prints the end of its log. The dead-man timer is cancelled only on success.
# usage: RUN-ID
d=/var/lib/hpcha/drill/$1
sh "$d/restore.sh"; rc=$?
[ $rc -ne 0 ] || systemctl stop "hpcha-drill-$1-restore.timer" 2>/dev/null || true
tail -n 20 "$d/restore.log" 2>/dev/null
exit $rc
