# Closes the sshd for catching up, and deletes its keys and units.
# usage: check|apply SOCKET FILE...
set -eu
mode=$1 socket=$2
shift 2
for file; do
  [ -e "$file" ] || continue
  [ "$mode" = apply ]
  if [ -e "/etc/systemd/system/$socket" ]; then systemctl disable --now "$socket"; fi
  rm -f "$@"
  systemctl daemon-reload
  break
done
