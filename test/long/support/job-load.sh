#!/bin/sh
# Submits, cancels and runs jobs until DIRECTORY/stop exists, and lists in DIRECTORY what Slurm has acknowledged.
# usage: job-load.sh DIRECTORY
set -u
cd "$1" || exit

submit() {
  sbatch --parsable --output=/dev/null --mem=10 "$@" 2>>errors
}

until [ -e stop ]; do
  id=$(submit --hold --job-name=durable-held --wrap=true) && echo "$id" >>held
  id=$(submit --hold --job-name=durable-cancelled --wrap=true) &&
    output=$(scancel "$id" 2>&1) && [ -z "$output" ] && echo "$id" >>cancelled
  if waiting=$(squeue --noheader --name=durable-short --states=pending --format=%i 2>>errors) &&
    [ "$(echo "$waiting" | wc -w)" -lt 4 ]; then
    id=$(submit --job-name=durable-short --wrap="echo \$SLURM_JOB_ID >>$1/started") && echo "$id" >>short
  fi
  sleep 0.1
done
touch stopped
