#!/bin/sh
# Takes nodes out of Slurm's service for a reason, such as a power-off, and returns them. A node that was already
# drained or down keeps its reason, and is therefore not resumed.
# usage: apply|check drain|resume BIN NODES REASON
set -eu
verb=$1 change=$2 scontrol=${3}scontrol nodes=$4 reason=$5
shown=$("$scontrol" --oneliner show node "$nodes")
left=$(printf '%s\n' "$shown" | awk -v change="$change" -v reason=" Reason=$reason" '
  /^NodeName=/ && match($0, / State=[^ ]+/) {
    isServing = substr($0, RSTART, RLENGTH) !~ /[=+](DRAIN|DOWN|FAIL)/
    if (change == "drain" ? isServing : !isServing && index($0, reason)) print substr($1, 10)
  }' | paste -s -d , -)
[ -n "$left" ] || exit 0
[ "$verb" = apply ] || exit 1
case $change in
  drain) "$scontrol" update NodeName="$left" State=DRAIN Reason="$reason" ;;
  resume) "$scontrol" update NodeName="$left" State=RESUME ;;
esac
