# Records the unfinished jobs before a switchover. An unresponsive slurmctld, which a switchover replaces, cannot list them.
# usage: BIN-PREFIX FILE
rm -f "$2"
if jobs=$("${1}squeue" --noheader --all --format=%F); then
  printf '%s\n' "$jobs" | sort -u | sed '/^$/d' > "$2" || exit
  echo "$(wc -l < "$2") jobs are in the queue"
else
  echo "the queue could not be read, so it will not be compared afterwards"
fi
