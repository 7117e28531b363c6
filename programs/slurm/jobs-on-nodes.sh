# Prints the IDs of the jobs on these nodes, without those of the user checks, which last seconds and may be lost.
# usage: BIN NODES
jobs=$("${1}squeue" --all --noheader --nodelist="$2" --format='%i|%.12j') || exit 1
printf '%s\n' "$jobs" | sed '/| hpcha-probe$/d; s/|.*//; /^$/d'
