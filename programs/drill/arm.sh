# $1 run, $2 seconds, $3 what the timer runs; stdin: the restore script. Prints `armed` only when the timer was seen to run. What the timer
# starts are plain words: systemd reads the unit again whenever something is masked, as drills do, and takes what was quoted in it for
# something else (systemd 252: "Ignoring unknown escape sequences", and the script is no script any more).
set -e
d=/var/lib/hpcha/drill/$1
mkdir -p -m 0700 "$d" /run/hpcha
cat > "$d/restore.sh"
printf '%s
' "$3" > "$d/until-restored.sh"
chmod 0700 "$d/restore.sh" "$d/until-restored.sh"
date +%s > /var/lib/hpcha/drill.last
systemd-run --quiet --collect --unit "hpcha-drill-$1-restore" --on-active="$2" --timer-property=AccuracySec=500ms sh "$d/until-restored.sh" "$d/restore.sh"
systemctl is-active --quiet "hpcha-drill-$1-restore.timer"
echo "$1" > "/run/hpcha/drill-$1"
echo armed
