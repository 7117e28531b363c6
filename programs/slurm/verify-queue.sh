# After a switchover, verifies that Slurm still knows the recorded jobs.
# usage: BIN-PREFIX FILE
bin=$1 recorded=$2
jobs=$("${bin}squeue" --noheader --all --states=all --format=%F) || exit 1
missing=
[ ! -e "$recorded" ] || missing=$(printf '%s\n' "$jobs" | sort -u | comm -23 "$recorded" -)
if [ -n "$missing" ]; then
  echo "$(echo "$missing" | wc -l) jobs are no longer in the queue: $(echo "$missing" | head -n 20 | paste -sd' ')"
  # Slurm lists a finished job for MinJobAge seconds, and 0 means forever. With a short time, these jobs may simply have finished.
  age=$("${bin}scontrol" show config | awk '$1 == "MinJobAge" { print $3 }')
  [ "${age:-0}" -gt 0 ] && [ "$age" -lt 120 ] || exit 1
fi
rm -f "$recorded"
