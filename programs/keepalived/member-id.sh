# Creates the list of members with a random ID for this installation. The machine ID would be the same on cloned hosts.
# usage: check|create FILE
set -eu
[ "$1" = create ] || exec grep -qs '^self ' "$2"
umask 022
mkdir -p "${2%/*}"
printf 'version 1\nself %s\n' "$(cat /proc/sys/kernel/random/uuid)" >"$2.new"
sync "$2.new"
mv "$2.new" "$2"
sync "${2%/*}"
