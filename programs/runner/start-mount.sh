# Mounts a file system through its systemd unit, as at boot.
# usage: MOUNT-POINT
#
# A FUSE process started by `mount` would belong to the calling session. At the next shutdown it would be killed with
# that session, before the services that write to it have stopped.
unit=$(systemd-escape -p --suffix=mount "$1") || exit 1
systemctl start "$unit" && exit 0
journalctl -u "$unit" -n 5 -o cat --no-pager >&2
exit 1
