# Fails if an unfinished recovery has fetched another snapshot than the requested one. Its parts must not be mixed.
# usage: FETCHED-DIRECTORY SNAPSHOT
set -eu
fetched=$(cat "$1/id")
[ "$fetched" != "$2" ] || exit 0
echo "This recovery was started from snapshot $fetched, not $2. Continue it with --from $fetched," \
  "or reinstall the controllers to use another snapshot." >&2
exit 1
