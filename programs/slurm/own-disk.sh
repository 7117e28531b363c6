# Gives DIRECTORY a file system of its own in DIRECTORY.img. Every block of the image is allocated in advance, so
# nothing that fills the outer file system can take its space. A directory that the site has mounted is left alone.
# usage: check|create DIRECTORY [UNIT...]    `create` stops the units that use the directory while it moves its content.
#        mount|unmount DIRECTORY...
#        grow DIRECTORY BYTES
set -eu
umask 022
verb=$1
shift
mib=1048576

# A container has no udev that would create the node.
has_node() { [ -e "$1" ] || mknod -m 0600 "$@"; }

# Sets `device`. It fails in a container that may not use loop devices.
find_free_device() {
  has_node /dev/loop-control c 10 237 && device=$(losetup --find) && device=${device%% *} || return 1
  # shellcheck disable=SC2046 # The major and the minor number are two arguments.
  has_node "$device" b $(tr : ' ' <"/sys/block/${device##*/}/dev") && [ -w "$device" ] && head -c 0 "$device"
}

# For a device without a node, losetup compares only the path, which can be that of another container's image.
find_attached_device() {
  for device in $(losetup --noheadings --output NAME --associated "$1"); do
    [ ! -b "$device" ] || return 0
  done
  return 1
}

# Another process can take the device between the two commands.
attach() {
  for _ in 1 2 3 4 5; do
    if find_free_device && losetup "$device" "$1"; then return; fi
  done
  return 1
}

# usage: mount_image IMAGE DIRECTORY
mount_image() {
  # After a lazy unmount the file system may still be in use, and a second device would corrupt it.
  if find_attached_device "$1"; then
    exec 9<"$device"
  else
    attach "$1"
    # Detaching a device that is open takes effect at its last close, which is the unmount.
    exec 9<"$device"
    losetup --detach "$device"
  fi
  # fstrim would punch holes into the image. The state store fills them where the kernel does not allow this setting.
  limit=/sys/block/${device##*/}/queue/discard_max_bytes
  [ ! -w "$limit" ] || echo 0 >"$limit"
  mount -t xfs -o noatime,nodev,nosuid,nouuid "$device" "$2"
  exec 9<&-
}

mount_directory() {
  [ -e "$1.img" ] && ! mountpoint -q "$1" || return 0
  mkdir -p "$1"
  # An image has its name only when it contains everything, so whatever is here is an outdated copy.
  find "$1" -xdev -mindepth 1 -delete
  mount_image "$1.img" "$1"
}

# The state store lets it grow from here.
prepare_image() {
  bytes=$(($(du -sxB1 --exclude=reserve "$1" | cut -f1) * 5 / 4 / mib * mib + 640 * mib))
  rm -f "$new"
  install -m 0600 /dev/null "$new"
  # Btrfs would otherwise write every change to new blocks.
  [ "$(stat -f -c %T "$new")" != btrfs ] || chattr +C "$new"
  fallocate --length "$bytes" "$new"
  # XFS creates inodes as it needs them. Unlike ext4, it never has the loop device zero a range by punching a hole.
  mkfs.xfs -q -K -d agcount=2 "$new"
  fallocate --length "$bytes" "$new"
}

clean_up() {
  if mountpoint -q "$staging"; then umount "$staging"; fi
  rm -df "$staging" "$new"
  [ -z "$stopped" ] || echo "$stopped" | xargs systemctl start
}

create() {
  directory=$1 new=$1.img.new staging=/run/hpcha-new-disk stopped=
  shift
  trap clean_up EXIT
  mkdir -p "$directory" "$staging"
  # A killed run may have left its image mounted.
  if mountpoint -q "$staging"; then umount "$staging"; fi
  [ -e "$directory.img" ] || prepare_image "$directory"
  for unit; do
    [ "$(systemctl show --property=ActiveState --value "$unit")" != inactive ] || continue
    stopped="$stopped $unit"
    systemctl stop "$unit"
  done
  if [ ! -e "$directory.img" ]; then
    rm -f "$directory/reserve"
    mount_image "$new" "$staging"
    cp -a "$directory/." "$staging"
    sync -f "$staging"
    umount "$staging"
    sync "$new"
    mv "$new" "$directory.img"
    sync "${directory%/*}"
  fi
  mount_directory "$directory"
}

case $verb in
  check) mountpoint -q "$1" || { [ ! -e "$1.img" ] && ! find_free_device; } ;;
  create) create "$@" ;;
  mount) for directory; do mount_directory "$directory"; done ;;
  unmount)
    for directory; do
      if [ -e "$directory.img" ] && mountpoint -q "$directory"; then umount --lazy "$directory"; fi
    done
    ;;
  grow)
    fallocate --length "$2" "$1.img"
    device=$(findmnt --noheadings --output SOURCE --mountpoint "$1")
    losetup --set-capacity "$device"
    xfs_growfs -d "$1"
    ;;
  *) exit 2 ;;
esac
