# Arms the dead-man timer of a drill. Prints `armed` only if the timer is active.
# usage: RUN-ID SECONDS RETRY-SCRIPT, with the restore script on stdin
#
# The timer's command must contain nothing that needs quoting. systemd rereads the unit whenever a unit is masked, as
# drills do, and then misparses quoted text (systemd 252: "Ignoring unknown escape sequences").
set -e
d=/var/lib/hpcha/drill/$1
mkdir -p -m 0700 "$d" /run/hpcha
cat > "$d/restore.sh"
printf '%s
' "$3" > "$d/until-restored.sh"
chmod 0700 "$d/restore.sh" "$d/until-restored.sh"
date +%s > /var/lib/hpcha/drill.last
# A power failure would leave an empty restore script, which succeeds without undoing anything.
sync "$d/restore.sh" /var/lib/hpcha/drill.last "$d" /var/lib/hpcha/drill /var/lib/hpcha
systemd-run --quiet --collect --unit "hpcha-drill-$1-restore" --on-active="$2" --timer-property=AccuracySec=500ms sh "$d/until-restored.sh" "$d/restore.sh"
systemctl is-active --quiet "hpcha-drill-$1-restore.timer"
echo "$1" > "/run/hpcha/drill-$1"
echo armed
