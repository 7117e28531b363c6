# Prints the ID of each job that is in one of JOB-STATES.
# usage: BIN JOB-STATES
set -eu
jobs=$("${1}squeue" --all --noheader --states="$2" --format='%i|%.12j')
# The job of the user checks lasts seconds, and may be lost.
printf '%s\n' "$jobs" | sed '/| hpcha-probe$/d; s/|.*//'
