# Without the directory there is no mark: a single phase on a machine that phase 0 never saw.
set -e
[ -d "$1" ] || exit 0
rm -f "$1/$2"
sync "$1"
