# Has Slurm reboot nodes in turn, each when its jobs have finished. One node goes first. A node keeps its place until it
# is in service again, so a kernel that does not boot takes down only that one. Nodes that are out of service anyway
# follow the first one without a turn.
# usage: REQUEST_PROGRAM BIN AT_ONCE NODES
set -u
request=$1 bin=$2 at_once=$3
waiting=$("${bin}scontrol" show hostnames "$4" | paste -sd ' ')
in_turn='' places=1 failures=0

# Prints four lines: the number of places, the nodes to request now, those that have a turn, and those that still wait.
next_round() {
  awk -v places=$places -v at_once="$at_once" '
    function add(list, node) { return list == "" ? node : list " " node }
    function serves(node) { return state[node] ~ /^(idle|mixed|allocated|completing|reserved|maint|planned)[-+$]?$/ }
    NR == 1 { count = split($0, waiting); next }
    NR == 2 { split($0, before); next }
    { state[$1] = $2 }
    END {
      for (i in before)
        if (serves(before[i])) { places = at_once; has_returned = 1 }
        else if (before[i] in state) { turn = add(turn, before[i]); taken++ }
      # Idle nodes go first, because they return soonest.
      for (pass = 1; pass <= 2; pass++)
        for (i = 1; i <= count; i++) {
          node = waiting[i]
          if (taken < places && !(node in chosen) && serves(node) && (pass == 2 || state[node] == "idle")) {
            chosen[node]; now = add(now, node); turn = add(turn, node); taken++
          }
        }
      for (i = 1; i <= count; i++) {
        node = waiting[i]
        if (node in chosen || !(node in state)) continue
        if (!serves(node) && (has_returned || !taken)) now = add(now, node); else rest = add(rest, node)
      }
      print places; print now; print turn; print rest
    }'
}
line() { printf '%s\n' "$round" | sed -n "$1p"; }

while [ -n "$waiting" ]; do
  # No node may reboot in the middle of an operation.
  flock /run/hpcha/op.lock true
  sleep 10
  if states=$("${bin}sinfo" --noheader --all --Node --format='%N %T') && [ -n "$states" ] &&
    round=$(printf '%s\n' "$waiting" "$in_turn" "$states" | next_round) && now=$(line 2 | tr ' ' ,) &&
    { [ -z "$now" ] || sh "$request" "${bin}scontrol" "$now" upgrade; }; then
    places=$(line 1) in_turn=$(line 3) waiting=$(line 4) failures=0
    [ -z "$now" ] || echo "requested the reboot of $now; $(echo "$waiting" | wc -w) more nodes wait for their turn"
  else
    failures=$((failures + 1))
    [ $failures -lt 360 ] || { echo 'Slurm has not responded for an hour, so the remaining nodes are not rebooted'; exit 1; }
  fi
done
