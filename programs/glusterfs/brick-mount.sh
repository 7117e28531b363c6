# Prints the file system that holds PATH or would hold it, as "system|own TYPE OPTIONS". `system` means the one that also
# holds / or /var/lib, which may be reached through a link or a bind mount.
# usage: PATH
set -eu
path=$(realpath -m "$1")
while [ ! -e "$path" ]; do path=$(dirname "$path"); done
# Of several mounts on one directory, the last is the visible one.
column() { findmnt --noheadings --raw --output "$1" --target "$2" | tail -n 1; }
device=$(column MAJ:MIN "$path")
[ -n "$device" ] || exit 1
place=own
for each in / /var/lib; do [ "$device" != "$(column MAJ:MIN "$each")" ] || place=system; done
echo "$place $(column FSTYPE,OPTIONS "$path")"
