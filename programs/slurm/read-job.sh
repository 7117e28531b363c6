# $1 squeue, $2 whom it is asked for, $3 the part that counts: nothing (all), `+1`, `waiting`, or tasks `1,3-5`; $4 what is ordered. An array is
# held when what still waits of it is held: tasks that run or have ended have no say in that.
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
