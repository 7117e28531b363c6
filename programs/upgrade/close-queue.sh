# Closes the open partitions until slurmctld starts again. Where a job is in the way they are opened again.
# usage: BIN PARTITION-STATE JOB-STATES
set -eu
bin=$1
open=$("${bin}sinfo" --all --noheader --format='%R %a' | sed -n 's/ up$//p')
all() { for name in $open; do "${bin}scontrol" update PartitionName="$name" State="$1"; done; }
trap 'all UP' EXIT
all "$2"
jobs=$("${bin}squeue" --all --noheader --states="$3" --format=%i)
[ -z "$jobs" ] || { echo "jobs have come meanwhile:" $jobs >&2; exit 1; }
trap - EXIT
