#!/bin/sh
# Resumes nodes that slurmctld drained because their GPUs were missing. Nodes that an operator drained stay drained.
# Since Slurm 23.02 an invalid registration overwrites the operator's reason, but not the open event in the accounting.
# usage: check|resume BIN NODES
lacked_gpus() { "${2}sinfo" --noheader --Node --nodes="$3" --format='%N|%E' | sed -n 's/|.*gres\/gpu count.*//p' | sort -u; }
[ -n "$(lacked_gpus "$@")" ] || exit 0
seconds=5
[ "$1" = check ] || seconds=25
if ! events=$(timeout "$seconds" "${2}sacctmgr" --noheader --parsable2 show event "Nodes=$3" Format=NodeName,End,User,Reason 2>&1); then
  case $events in
    # Without accounting, the reason is the only evidence.
    *'not running a supported accounting_storage plugin'*) ;;
    *)
      echo "No node was resumed, because the accounting could not show who drained them. Check slurmdbd, and repeat the command. $events" >&2
      exit 1
      ;;
  esac
fi
by_hand=$(printf '%s\n' "$events" |
  awk -F '|' '$2 !~ /^[0-9]/ && $3 != "" && $3 !~ /^slurm\(/ && $4 !~ /gres\/gpu count/ { print $1 }')
drained() { lacked_gpus "$@" | grep -vxF -e "$by_hand" | paste -s -d ,; }
nodes=$(drained "$@")
[ -n "$nodes" ] || exit 0
[ "$1" = resume ] || exit 1
# slurmctld refuses the resume until the restarted slurmd has registered.
for try in $(seq 30); do
  "${2}scontrol" update NodeName="$nodes" State=RESUME
  nodes=$(drained "$@")
  [ -n "$nodes" ] || exit 0
  sleep 1
done
exit 1
