#!/bin/sh
# Nodes that slurmctld itself drained for lack of their GPUs take jobs again; a person's drain stays.
# usage: check|resume BIN NODES
drained() { "${2}sinfo" --noheader --Node --nodes="$3" --format='%N|%E' | sed -n 's/|.*gres\/gpu count.*//p' | sort -u | paste -s -d ,; }
nodes=$(drained "$@")
[ -n "$nodes" ] || exit 0
[ "$1" = resume ] || exit 1
# Refused until the restarted slurmd has registered.
for try in $(seq 30); do
  "${2}scontrol" update NodeName="$nodes" State=RESUME
  nodes=$(drained "$@")
  [ -n "$nodes" ] || exit 0
  sleep 1
done
exit 1
