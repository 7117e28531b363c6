#!/bin/sh
# Resumes nodes that slurmctld drained because their GPUs were missing. Nodes that an operator drained stay drained.
# usage: check|resume BIN NODES
drained() { "${2}sinfo" --noheader --Node --nodes="$3" --format='%N|%E' | sed -n 's/|.*gres\/gpu count.*//p' | sort -u | paste -s -d ,; }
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
