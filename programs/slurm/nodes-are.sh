#!/bin/sh
# Succeeds if all these nodes are drained (drain), or if all accept jobs (resume). It reads the state flags, because the
# state names of sinfo differ between versions and hide each other.
# usage: SCONTROL NODES drain|resume
shown=$("$1" --oneliner show node "$2") || exit 1
printf '%s\n' "$shown" | awk -v mode="$3" '
  /^NodeName=/ && match($0, / State=[^ ]+/) {
    seen = 1
    state = substr($0, RSTART, RLENGTH)
    if (mode == "drain" ? state !~ /[=+]DRAIN/ : state ~ /[=+](DRAIN|DOWN|FAIL)/) left = 1
  }
  END { exit !seen || left }'
