#!/bin/sh
# Requeues the parts of a job that have started, or changes the job's limits. Then prints the job as squeue shows it.
# usage: BIN ID-FOR-SQUEUE requeue | BIN ID-FOR-SQUEUE update JobId=ID SETTING...
set -e
bin=$1 job=$2
shift 2
if [ "$1" = requeue ]; then
  begun=$("${bin}squeue" --noheader --states=RUNNING,SUSPENDED --jobs="$job" --format=%i | sed 's/+.*//' | sort -u | paste -s -d ,)
  "${bin}scontrol" requeue "${begun:-$job}"
else
  "${bin}scontrol" "$@"
fi
"${bin}squeue" --noheader --states=all --jobs="$job" --format='%i %T TimeLimit=%l NumCPUs=%C Memory=%m Partition=%P QOS=%q'
