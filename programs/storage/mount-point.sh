# Creates an immutable mount point, so that nothing is written to the local disk while the file system is not mounted.
# usage: check|create PATH
#
# A directory that contains files is refused, because the mount would hide them. They may be home directories.
set -eu
mode=$1 path=$2
is_empty() { [ -z "$(ls -A "$path")" ]; }
# A mount point inside another network file system has no attributes, and needs none.
is_protected() {
  attributes=$(lsattr -d "$path" 2>/dev/null) || return 0
  case ${attributes%% *} in *i*) return 0 ;; *) return 1 ;; esac
}

if findmnt --mountpoint "$path" >/dev/null; then exit 0; fi
if [ "$mode" = check ]; then
  [ -d "$path" ] && is_empty && is_protected
  exit
fi
mkdir -p "$path"
if ! is_empty; then
  echo "$path contains files, which the mount would hide. Move them to the file server or to another directory." >&2
  exit 1
fi
is_protected || chattr +i "$path"
