# $1 run. The same script that the timer would run; the timer is stopped only when it went through. The log is what it said.
d=/var/lib/hpcha/drill/$1
sh "$d/restore.sh"; rc=$?
[ $rc -ne 0 ] || systemctl stop "hpcha-drill-$1-restore.timer" 2>/dev/null || true
tail -n 20 "$d/restore.log" 2>/dev/null
exit $rc
