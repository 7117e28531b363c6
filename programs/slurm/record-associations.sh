#!/bin/sh
# Creates an empty record for each association that has none on this controller. The records that converge-entity.sh has
# written stay as they are.
# usage: check|record DIRECTORY NAME...
set -eu
mode=$1 directory=$2
shift 2
for name; do
  [ ! -e "$directory/$name" ] || continue
  [ "$mode" = record ] || exit 1
  [ -d "$directory" ] || mkdir -p "$directory"
  : >>"$directory/$name"
done
