# Drains nodes that have missed a revision, and resumes one that has caught up. A node that is only unresponsive, or that
# its health check has drained, would return to service automatically. An operator's drain keeps its reason.
# usage: check|apply hold|release BIN NODES REASON HEALTH-PREFIX
set -eu
mode=$1 change=$2 bin=$3 nodes=$4 reason=$5 health=$6
if ! shown=$("${bin}sinfo" --noheader --all --Node --nodes="$nodes" --format='%N|%E'); then
  # A stopped Slurm starts no job. The run holds the nodes again at its end.
  [ "$change" = hold ]
  exit
fi
left=$(printf '%s\n' "$shown" | awk -F '|' -v change="$change" -v reason="$reason" -v health="$health" '
  change == "release" ? index($2, reason) == 1 : ($2 ~ /^(none$|Not responding|Node unexpectedly)/ || index($2, health) == 1) { print $1 }' |
  sort -u | paste -s -d , -)
[ -n "$left" ] || exit 0
[ "$mode" = apply ]
case $change in
hold) "${bin}scontrol" update NodeName="$left" State=DRAIN Reason="$reason" ;;
release) "${bin}scontrol" update NodeName="$left" State=RESUME ;;
esac
