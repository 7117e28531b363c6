# Fails if a process on any host has a deleted file of the volume open. A brick keeps those in a directory of their own.
# usage: BRICK_PATH
set -eu
[ -d "$1/.glusterfs/unlink" ] || exit 0
owners=$(find "$1/.glusterfs/unlink" -mindepth 1 -printf '%u\n' | sort -u | paste -sd ' ')
[ -n "$owners" ] || exit 0
echo "Changing storage.gluster.write_behind would break deleted files that are still open. Their owners: $owners." >&2
echo "Try again when their jobs have finished." >&2
exit 1
