# Makes changes to the brick's directories synchronous (chattr +D). GlusterFS up to 11.1 acknowledges fsync on a
# directory without doing it, so a power failure could undo a rename that a program had made durable.
# Only ext4 has this attribute; new directories inherit it. XFS needs the mount option dirsync (docs/volume-repair.md).
# usage: check|apply BRICK_PATH
set -eu
verb=$1 brick=$2
# .glusterfs must exist first, or it would inherit the attribute and slow every write down.
[ -d "$brick/.glusterfs" ] && [ "$(stat -f -c %T "$brick")" = ext2/ext3 ] || exit 0
case $(lsattr -d "$brick" | cut -d' ' -f1) in *D*) exit 0 ;; esac
[ "$verb" = apply ] || exit 1
# Users may delete directories meanwhile. Any other error shows again at the brick's root.
find "$brick" -ignore_readdir_race -mindepth 1 -name '.glusterfs*' -prune -o -type d -exec chattr -f +D {} + ||
  echo "some directories below $brick were not changed; they may have been deleted meanwhile"
# The root comes last, because its attribute records that this is done.
chattr +D "$brick"
