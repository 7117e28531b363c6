# Stops presenting the shared host key on the VIP. Open sessions continue, and the key is kept for later.
# usage: check|disable FILE...
set -eu
verb=$1
shift
[ "$verb" = disable ] || exec test ! -e "$1"
for unit in hpcha-vip-ssh-rules.service hpcha-vip-ssh.socket; do
  [ ! -e "/etc/systemd/system/$unit" ] || systemctl disable --now "$unit"
done
# The first file goes last, because `check` looks for it.
first=$1
shift
rm -f "$@" "$first"
systemctl daemon-reload
