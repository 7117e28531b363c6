# Cancels the dead-man timer of a drill and removes the drill's files.
# usage: RUN-ID
systemctl stop "hpcha-drill-$1-restore.timer" 2>/dev/null || true
rm -rf "/var/lib/hpcha/drill/$1" "/run/hpcha/drill-$1"
rmdir /var/lib/hpcha/drill 2>/dev/null || true
