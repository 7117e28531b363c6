# Opens a connection as root to a port that the port guard protects, and explains a failure.
# usage: HOST PORT
# shellcheck disable=SC2016 # The inner shell expands its arguments.
timeout 10 bash -c ': <>"/dev/tcp/$1/$2"' connect "$1" "$2" && exit 0
echo "cannot connect to port $2 of $1. Check that hpcha-port-guard.service runs on this host, and that no firewall" \
  "between the two hosts clears the TCP urgent pointer." >&2
exit 1
