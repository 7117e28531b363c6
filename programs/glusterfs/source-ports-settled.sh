# Exits with 1 if the bricks accept unprivileged source ports, although no client needs that.
#
# A mount keeps the setting client.bind-insecure with which it started. Making it connect again would break the files
# that jobs have open and have deleted. The port guard protects the bricks in either case.
# usage: VOLUME
set -eu
info=$(gluster volume info "$1")
case $info in
  *'server.allow-insecure: off'*) exit 0 ;;
  *'Status: Created'*) exit 1 ;;
esac
# If the clients cannot be listed, one of them may be unprivileged. The next run tries again.
clients=$(gluster volume status "$1" clients) || exit 0
printf '%s\n' "$clients" | awk '/^Clients connected/ {listed = 1}
  $1 ~ /^[0-9.]+:[0-9]+$/ {split($1, part, ":"); if (part[2] + 0 >= 1024) unprivileged = 1}
  END {exit listed && !unprivileged}'
