#!/bin/sh
# Creates the home directories that are missing.
# usage: check|add HOMES NAME:UID:GID:...
set -eu
mode=$1 homes=$2
shift 2
for user; do
  IFS=: read -r name uid gid rest <<END
$user
END
  [ ! -e "$homes/$name" ] || continue
  [ "$mode" = add ]
  install -d -m 0700 -o "$uid" -g "$gid" "$homes/$name"
done
