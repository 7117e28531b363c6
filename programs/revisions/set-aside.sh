# Renames revisions that do not belong to the history of this cluster, so that they are no longer listed.
# usage: check|apply DIRECTORY NAME...
set -eu
mode=$1
cd "$2"
shift 2
for name; do
  [ -e "$name" ] || continue
  [ "$mode" = apply ]
  mv "$name" "$name.foreign"
done
