# Called by src/runner/drill/fault.ts.
systemctl stop "hpcha-drill-$1-restore.timer" 2>/dev/null || true
rm -rf "/var/lib/hpcha/drill/$1" "/run/hpcha/drill-$1"
rmdir /var/lib/hpcha/drill 2>/dev/null || true
