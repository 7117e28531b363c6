# Prints the ID of a job step if squeue still lists it, and "gone" otherwise.
# usage: SQUEUE STEP_ID
if out=$("$1" --noheader --steps="$2" --format=%i 2>&1)
then [ -n "$out" ] && printf %s "$out" || echo gone
else case $out in *"Invalid job id"*) echo gone;; *) printf %s "$out";; esac; fi
