# Makes a server that has failed, or that the automatic recovery holds, count as stopped on purpose.
# usage: check|keep HELD_FILE
set -eu
if [ "$1" = check ]; then
  [ ! -e "$2" ] && ! systemctl is-failed --quiet mariadb.service
  exit
fi
rm -f "$2"
! systemctl is-failed --quiet mariadb.service || systemctl reset-failed mariadb.service
