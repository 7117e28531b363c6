# Deletes files and directories. It never follows a symbolic link, and never enters another file system. A directory
# that is a mount point, such as a brick on its own disk, is emptied.
# usage: check|apply PATTERN...
set -eu
mode=$1
shift
IFS=''
for pattern; do
  # shellcheck disable=SC2086 # The pattern is meant to be expanded.
  for path in $pattern; do
    [ -e "$path" ] || [ -L "$path" ] || continue
    if [ ! -L "$path" ] && mountpoint -q "$path"; then
      [ -n "$(find "$path" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)" ] || continue
      [ "$mode" = apply ] || exit 1
      find "$path" -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf --one-file-system {} +
      # Gluster refuses to create a volume in a directory that has the ID of another.
      if getfattr -n trusted.glusterfs.volume-id "$path" >/dev/null 2>&1; then
        setfattr -x trusted.glusterfs.volume-id "$path"
      fi
      continue
    fi
    [ "$mode" = apply ] || exit 1
    rm -rf --one-file-system "$path"
    case $path in /*/systemd/*.d/*) rmdir --ignore-fail-on-non-empty "${path%/*}" ;; esac
  done
done
[ "$mode" = check ] || systemctl daemon-reload
