# Marks the server as held by the automatic recovery, and records the candidate of a bootstrap on disk.
# usage: HELD_FILE CANDIDATE_DIRECTORY [CANDIDATE]
set -eu
: >"$1"
[ $# -gt 2 ] || exit 0
rm -rf -- "$2"
mkdir -p "$2"
: >"$2/$3"
sync "$2/$3" "$2" "${2%/*}"
