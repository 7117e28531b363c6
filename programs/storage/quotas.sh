#!/bin/sh
# Turns the volume's quota accounting on and stores the quotas on the volume, or undoes that without QUOTAS.
# usage: check|apply VOLUME FILE [QUOTAS PROGRAM GROUPS_DIRECTORY GROUP...]
set -eu
mode=$1 volume=$2 file=$3
change() {
  [ "$mode" = apply ]
  "$@"
}
info=$(gluster volume info "$volume")
has() { printf '%s\n' "$info" | grep -qxF "$1"; }
quota() { change gluster --mode=script volume quota "$volume" "$@"; }

# Without the file, the site has enabled the quotas itself.
if [ $# -eq 3 ]; then
  [ -e "$file" ] || exit 0
  ! has 'features.quota: on' || quota disable
  change rm "$file"
  exit
fi

quotas=$4 program=$5 groups=$6
shift 6
for group; do
  [ -d "$groups/$group" ] && continue
  getent group "$group" >/dev/null || { echo "storage.quotas.groups: there is no group $group" >&2 && exit 1; }
  change install -d -m 0755 "$groups"
  install -d -m 2770 -o root -g "$group" "$groups/$group"
done
store() {
  mkdir -p "${file%/*}"
  (umask 077 && printf %s "$quotas" >"$file.new")
  sync "$file.new"
  mv "$file.new" "$file"
}
[ "$(cat "$file" 2>/dev/null)" = "$quotas" ] || change store
has 'features.quota: on' || quota enable
# A brick asks for a directory's size this often, below and above 90 % of its quota. The defaults are 60 s and 5 s.
has 'features.soft-timeout: 2' || quota soft-timeout 2
has 'features.hard-timeout: 1' || quota hard-timeout 1
[ "$mode" = check ] || exec "$program" helper measure-disks limits >&2
