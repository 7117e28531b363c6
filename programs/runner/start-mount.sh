# By its unit, as at boot. What `mount` starts belongs to the session that called it: at the next shutdown a file system in user space would
# end with that session, before those who still write there have stopped.
unit=$(systemd-escape -p --suffix=mount "$1") || exit 1
systemctl start "$unit" && exit 0
journalctl -u "$unit" -n 5 -o cat --no-pager >&2
exit 1
