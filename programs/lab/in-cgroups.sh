# Moves itself into the cgroups, and then becomes the command with the same PID.
# usage: CGROUP... -- COMMAND...
set -eu
while [ "$1" != -- ]; do
  echo $$ >"$1/cgroup.procs"
  shift
done
shift
exec "$@"
