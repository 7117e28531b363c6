# Creates restart markers, and syncs them and their directory before the change that they announce begins.
# usage: DIRECTORY NAME...
set -e
mkdir -p "$1"
cd "$1"
shift
for f in "$@"; do
  shift
  [ -e "$f" ] || set -- "$@" "$f"
done
[ $# -gt 0 ] || exit 0
now=$(date -u +%Y-%m-%dT%H:%M:%SZ)
for f in "$@"; do echo "$now" > "$f"; done
sync "$@" .
