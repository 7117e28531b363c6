#!/bin/sh
# Prints the IDs of the jobs that have a step on this node. It needs neither slurmctld nor slurmd.
processes=$(ps -e -o args=) || exit 1
printf '%s\n' "$processes" | sed -n 's/^slurmstepd: \[\([0-9]*\)\..*/\1/p'
