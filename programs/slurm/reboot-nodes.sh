#!/bin/sh
# Reboots each node when its jobs have finished. ASAP and nextstate=RESUME both clear an existing drain, and a reason
# replaces the existing one, so nodes that are already out of service get neither.
# usage: SCONTROL NODES REASON
set -eu
scontrol=$1
case $2 in
  [Aa][Ll][Ll]) shown=$("$scontrol" --oneliner show node) ;;
  *) shown=$("$scontrol" --oneliner show node "$2") ;;
esac
nodes_that_are() {
  printf '%s\n' "$shown" | awk -v wanted="$1" '
    /^NodeName=/ && match($0, / State=[^ ]+/) {
      state = substr($0, RSTART, RLENGTH)
      kind = "serving"
      if (state ~ /[=+]DOWN/) kind = "down"
      if (state ~ /[=+](DRAIN|FAIL)/) kind = "drained"
      if (state ~ /[=+]REBOOT|[@^]/) kind = "rebooting"
      if (kind == wanted) print substr($1, 10)
    }' | paste -s -d , -
}
serving=$(nodes_that_are serving)
drained=$(nodes_that_are drained)
down=$(nodes_that_are down)
rebooting=$(nodes_that_are rebooting)
if [ -z "$serving$drained$down$rebooting" ]; then
  echo "scontrol shows no node for $2" >&2
  exit 1
fi
# Without a node list, scontrol would reboot every node.
[ -z "$serving" ] || "$scontrol" reboot ASAP nextstate=RESUME "reason=$3" "$serving"
if [ -n "$drained" ]; then
  "$scontrol" reboot "$drained"
  echo "$drained: DRAIN -> DRAIN"
fi
if [ -n "$down" ]; then
  "$scontrol" reboot nextstate=DOWN "$down"
  echo "$down: DOWN -> DOWN"
fi
[ -z "$rebooting" ] || echo "$rebooting: REBOOT_REQUESTED"
