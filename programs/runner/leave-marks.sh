# Made durable (file and directory synced) before the change that it announces is begun.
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
