# Closes the open partitions, and records them for reopen-queue.sh. If a job is in one of JOB-STATES, reopens them and
# fails.
# usage: BIN PARTITION-STATE JOB-STATES
set -eu
bin=$1
open=$("${bin}sinfo" --all --noheader --format='%R %a' | sed -n 's/ up$//p')
all() { for name in $open; do "${bin}scontrol" update PartitionName="$name" State="$1"; done; }
record=/var/lib/hpcha/closed-partitions
# An earlier attempt may have closed others.
earlier=$([ ! -e "$record" ] || cat "$record")
printf '%s\n' "$earlier" "$open" >"$record"
trap 'all UP; if [ -n "$earlier" ]; then echo "$earlier" >"$record"; else rm "$record"; fi' EXIT
all "$2"
jobs=$("${bin}squeue" --all --noheader --states="$3" --format='%i|%.12j')
# The job of the user checks lasts seconds, and may be lost.
jobs=$(printf '%s\n' "$jobs" | sed '/| hpcha-probe$/d; s/|.*//')
[ -z "$jobs" ] || { echo "these jobs would be lost in the upgrade:" $jobs >&2; exit 1; }
trap - EXIT
