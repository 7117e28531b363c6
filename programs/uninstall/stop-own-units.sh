# Stops the units that `setup` has installed. The transient units of the cluster lock have no file there, so they stay.
# usage: check|apply
set -eu
mode=$1
set --
for file in /etc/systemd/system/hpcha-*; do
  [ -f "$file" ] || continue
  # These are users' ssh sessions, and possibly the operator's.
  [ "${file##*/}" != hpcha-vip-ssh@.service ] || continue
  set -- "$@" "$(printf %s "${file##*/}" | sed 's/@\./@*./')"
done
[ $# -gt 0 ] || exit 0
units=$(systemctl list-units --plain --no-legend --state=active,activating,failed "$@" | cut -d' ' -f1)
[ -n "$units" ] || exit 0
[ "$mode" = apply ] || exit 1
printf '%s\n' "$units" | xargs systemctl stop
# systemd may unload a stopped unit, and reset-failed then rejects its name.
for unit in $units; do
  if systemctl is-failed --quiet "$unit"; then systemctl reset-failed "$unit"; fi
done
