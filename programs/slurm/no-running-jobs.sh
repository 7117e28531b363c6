# Fails if a job is running, on any node or on one of the given hosts. Slurm need not know these hosts.
# usage: SLURM-BIN-DIRECTORY [HOST...]
set -eu
bin=$1
shift
if [ $# -gt 0 ]; then
  known=$("${bin}sinfo" --all --noheader --Node --format=%N)
  nodes=$(printf '%s\n' "$known" | grep -xF "$(printf '%s\n' "$@")" | sort -u | paste -sd ,)
  [ -n "$nodes" ] || exit 0
  set -- --nodelist="$nodes"
fi
jobs=$("${bin}squeue" --all --noheader --states=running,suspended,completing,configuring --format='%i on %N|%.12j' "$@")
# The job of the user checks lasts seconds, and may be lost.
jobs=$(printf '%s\n' "$jobs" | sed '/| hpcha-probe$/d; s/|.*//')
[ -n "$jobs" ] || exit 0
echo "These jobs still run: $(printf '%s\n' "$jobs" | head -n 10 | paste -sd ';' | sed 's/;/; /g')." \
  "Drain the nodes and wait for the jobs." >&2
exit 1
