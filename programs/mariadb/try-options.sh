#!/bin/sh
# Checks that this host's MariaDB accepts the options. An unknown option would prevent the server from starting.
# usage: --NAME=VALUE...
empty=$(mktemp -d) || exit
trap 'rm -rf "$empty"' EXIT
chown mysql "$empty"
! mariadbd --no-defaults --user=mysql --datadir="$empty" "$@" --help --verbose 2>&1 >/dev/null | grep -E 'unknown (variable|option)|Error while setting|Unknown suffix'
