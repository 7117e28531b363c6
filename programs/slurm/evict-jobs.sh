#!/bin/sh
# Requeues the jobs on these nodes, and cancels those that Slurm cannot requeue, such as interactive jobs. A shutdown
# would only send them SIGTERM, and Slurm would record them as failed.
# usage: evict|check BIN NODES
set -eu
verb=$1 bin=$2 nodes=$3
if [ "$verb" = check ]; then
  jobs=$("${bin}squeue" --all --noheader --nodelist="$nodes" --format='%i|%.12j')
  # The job of the user checks lasts seconds, and may be lost.
  jobs=$(printf '%s\n' "$jobs" | sed '/| hpcha-probe$/d; s/|.*//')
  [ -z "$jobs" ] && exit
  printf '%s\n' "$jobs" | paste -s -d ' ' - | sed 's/^/jobs: /'
  exit 1
fi
jobs=$("${bin}squeue" --all --noheader --nodelist="$nodes" --states=CF,R,S,ST --Format=JobArrayID:40,Requeue,BatchFlag)
printf '%s\n' "$jobs" | while read -r job may_requeue is_batch; do
  [ -n "$job" ] || continue
  if [ "$may_requeue$is_batch" = 11 ]; then
    # It fails for a job that has just finished. The check afterwards finds any job that remains.
    "${bin}scontrol" requeue "$job" && echo "$job: requeued" || echo "$job: not requeued"
  else
    "${bin}scancel" "$job" && echo "$job: cancelled"
  fi
done
