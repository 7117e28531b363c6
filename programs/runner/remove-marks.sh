# Removes a restart marker. The directory may be missing if a single phase runs on a host that never had phase 0.
# usage: DIRECTORY NAME
set -e
[ -d "$1" ] || exit 0
rm -f "$1/$2"
sync "$1"
