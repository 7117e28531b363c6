# Opens a connection as root to a port that the port guard protects, and explains a failure. One host is enough, because
# the others may be down.
# usage: PORT HOST...
port=$1
shift
for host in "$@"; do
  # shellcheck disable=SC2016 # The inner shell expands its arguments.
  timeout 5 bash -c ': <>"/dev/tcp/$1/$2"' connect "$host" "$port" && exit 0
done
echo "cannot connect to port $port of $*. Check that hpcha-port-guard.service runs on this host, and that no firewall" \
  "between the hosts clears the TCP urgent pointer." >&2
exit 1
