# Stops the units NAME.* and deletes them with their other files.
# usage: check|remove NAME PATH...
set -eu
verb=$1 name=$2
shift 2
[ -e "/etc/systemd/system/$name.service" ] || exit 0
[ "$verb" = remove ] || exit 1
systemctl stop "$name.*"
rm -rf --one-file-system "$@" /etc/systemd/system/*.wants/"$name".*
rm -f /etc/systemd/system/"$name".*
systemctl daemon-reload
