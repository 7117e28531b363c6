# Closes the open partitions until Slurm is stopped and started. If a job is in one of JOB-STATES, reopens them and
# fails.
# usage: BIN PARTITION-STATE JOB-STATES
set -eu
bin=$1
open=$("${bin}sinfo" --all --noheader --format='%R %a' | sed -n 's/ up$//p')
all() { for name in $open; do "${bin}scontrol" update PartitionName="$name" State="$1"; done; }
trap 'all UP' EXIT
all "$2"
jobs=$("${bin}squeue" --all --noheader --states="$3" --format=%i)
[ -z "$jobs" ] || { echo "these jobs appeared since the plan was made:" $jobs >&2; exit 1; }
trap - EXIT
