# Blocks units from starting, even at boot, because a half-upgraded daemon must not open its data.
# usage: hold UNIT|MOUNT-POINT... | release
set -eu
cd /etc/systemd/system
if [ "$1" = release ]; then
  rm -f ./*.d/hpcha-upgrade.conf
  systemctl reset-failed
else
  shift
  for unit; do
    case $unit in /*) unit=$(systemd-escape --path --suffix=mount "$unit") ;; esac
    mkdir -p "$unit.d"
    printf '# hpcha-tui upgrade is under way.\n[Unit]\nConditionPathExists=!/\n' >"$unit.d/hpcha-upgrade.conf"
  done
fi
sync -f .
systemctl daemon-reload
