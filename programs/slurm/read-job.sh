# Prints "STATE PRIORITY;" for the selected tasks of a job, or "gone" if there are none. SELECTION is empty (all tasks),
# a component such as +1, "waiting", or tasks such as 1,3-5. A job array counts as held when its pending tasks are held;
# running and finished tasks are ignored.
# usage: SQUEUE JOB_ID SELECTION hold|release|cancel
if out=$("$1" --noheader --array --states=all --jobs="$2" --format="%i|%K|%T %Q;" 2>&1)
then printf '%s\n' "$out" | awk -F'|' -v part="$3" -v order="$4" '
  function isMeant(n, i, ranges, ends) {
    if (part == "" || part == "waiting") return part == "" || $3 ~ /^PENDING /
    if (part ~ /^[+]/) return substr($1, length($1) - length(part) + 1) == part
    n = split(part, ranges, ",")
    for (i = 1; i <= n; i++) {
      split(ranges[i] "-" ranges[i], ends, "-")
      if ($2 + 0 >= ends[1] + 0 && $2 + 0 <= ends[2] + 0) return 1
    }
    return 0
  }
  NF > 2 && isMeant() && !seen[$3]++ { all = all $3; if ($3 ~ /^PENDING /) waits = waits $3 }
  END { printf "%s", order != "cancel" && waits != "" ? waits : all == "" ? "gone" : all }'
else case $out in *"Invalid job id"*) echo gone;; *) printf %s "$out";; esac; fi
