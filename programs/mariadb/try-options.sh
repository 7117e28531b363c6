#!/bin/sh
# Whether this machine's server takes these options: one that it does not know keeps it from starting.
# usage: --NAME=VALUE...
empty=$(mktemp -d) || exit
trap 'rm -rf "$empty"' EXIT
chown mysql "$empty"
! mariadbd --no-defaults --user=mysql --datadir="$empty" "$@" --help --verbose 2>&1 >/dev/null | grep -E 'unknown (variable|option)|Error while setting|Unknown suffix'
