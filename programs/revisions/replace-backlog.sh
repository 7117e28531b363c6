# Replaces the backlog, but only if it has the expected content.
# usage: check|apply FILE EXPECTED NEW
set -eu
printf %s "$3" | cmp -s - "$2" || exit 0
[ "$1" = apply ]
umask 022
printf %s "$4" >"$2.new"
sync "$2.new"
mv "$2.new" "$2"
