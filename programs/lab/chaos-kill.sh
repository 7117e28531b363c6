# Sends SIGKILL to the main process of UNIT, or to its processes named COMMAND. Exit 3: there is none.
# usage: UNIT [COMMAND]
pids=
if [ -z "${2:-}" ]; then
  pids=$(systemctl show --value --property MainPID "$1") || exit 1
else
  for pid in $(pgrep -x "$2"); do
    if grep -qsF "/$1" "/proc/$pid/cgroup"; then pids="$pids $pid"; fi
  done
fi
[ "${pids:-0}" != 0 ] || exit 3
# A short-lived child may have exited since it was listed.
killed=3
for pid in $pids; do kill -KILL "$pid" && killed=0; done
exit $killed
