# Disables etcd and the state store on a cluster that no longer has three voters. The replica is kept under another
# name.
# usage: check|leave DATA-DIRECTORY ETCD-DIRECTORY DISK-UNIT UNIT...
set -eu
verb=$1 data=$2 etcd=$3 disks=$4
shift 4
has_content() { [ -d "$1" ] && [ -n "$(find "$1" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)" ]; }
if [ "$verb" = check ]; then
  [ ! -e "$data.img" ] && [ ! -e "$etcd.img" ] && ! has_content "$data" && ! has_content "$etcd"
  exit
fi
systemctl disable --now "$@"
rm -f "$data/reserve"
if has_content "$data"; then
  kept=$data.before-$(date -u +%Y%m%dT%H%M%SZ)
  cp -a "$data" "$kept"
  sync -f "$kept"
fi
if systemctl is-active --quiet "$disks"; then systemctl stop "$disks"; fi
for directory in "$etcd" "$data"; do
  # The site may have mounted a disk here.
  if mountpoint -q "$directory"; then find "$directory" -xdev -mindepth 1 -delete; else rm -rf "$directory"; fi
  rm -f "$directory.img"
done
