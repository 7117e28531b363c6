# Creates the GFID handles that the local brick lacks (docs/development/volume.md#missing-handles). It needs bash, and
# runs as root.
# shellcheck shell=bash
#
# usage: MOUNT_POINT BRICK_PATH [all]
#
# A brick reaches a file through its handle, .glusterfs/AA/BB/GFID. If the disk is full while a file is created, the
# name can remain without a handle, and Gluster never heals that replica. Only the other bricks list the file as
# pending, so their controllers write its path to .hpcha/unhealed.HOST on the volume (see repair.sh). With `all`,
# the whole brick is searched instead.
set -u
export LC_ALL=C
umask 077
mount=$1 brick=$2 scope=${3:-listed}
pinned=$brick/.glusterfs/hpcha-pinned

# Prints AA/BB/GFID. Fails if the entry does not exist or has no GFID.
handle_of() {
  getfattr -h -e hex -n trusted.gfid -- "$1" 2>/dev/null |
    sed -nE 's|^trusted\.gfid=0x(..)(..)(.{4})(.{4})(.{4})(.{4})(.{12})$|\1/\2/\1\2\3-\4-\5-\6-\7|p' | grep .
}

# A user may rename entries meanwhile. So the handle is made from a private link, whose GFID cannot change.
link_file() {
  local status=0
  flock 9 || return 1
  ln -PfT -- "$1" "$pinned" && [ "$(handle_of "$pinned")" = "$2" ] && ln -PT -- "$pinned" "$brick/.glusterfs/$2" ||
    status=1
  rm -f -- "$pinned"
  return "$status"
} 9<"$brick/.glusterfs"

restore_handle() {
  local entry=$brick$1 handle
  # Gluster removes a directory again if it cannot create its handle.
  [ -L "$entry" ] || [ ! -d "$entry" ] || return 0
  handle=$(handle_of "$entry") || return 0
  [ ! -e "$brick/.glusterfs/$handle" ] && [ ! -L "$brick/.glusterfs/$handle" ] || return 0
  if mkdir -p -- "$brick/.glusterfs/${handle%/*}" && link_file "$entry" "$handle"; then
    printf 'restored the missing GFID handle of %q\n' "$1"
  else
    printf 'could not restore the missing GFID handle of %q\n' "$1" >&2
    result=1
  fi
}

# The lists are rewritten every 20 s while their entries are pending. Older ones are out of date. A mount that fails
# has a finding of its own.
read_lists() {
  timeout -k 1 20 find "$mount/.hpcha" -maxdepth 1 -name 'unhealed.*' -mmin -5 -exec cat -- {} + 2>/dev/null
}

result=0
[ -d "$brick/.glusterfs" ] || exit 0
# A file with a handle has two links.
if [ "$scope" = all ]; then
  while IFS= read -rd '' path; do
    restore_handle "$path"
  done < <(cd -- "$brick" && find . -ignore_readdir_race -path './.glusterfs*' -prune -o ! -type d -links 1 -printf '/%P\0')
  exit "$result"
fi
while IFS= read -rd '' path; do
  restore_handle "$path"
  # If no other brick could create the file, only its directory is pending.
  while IFS= read -rd '' name; do
    restore_handle "${path%/}/$name"
  done < <(find "$brick$path" -mindepth 1 -maxdepth 1 ! -type d -links 1 -printf '%f\0' 2>/dev/null)
done < <(read_lists | grep -z '^/' | grep -zvE '/\.\.(/|$)' | sort -zu)
exit "$result"
