# Makes this host's glusterd and mounts use TLS, or plain text. Both read the setting only when they start, so they are
# stopped here, and later steps start them again.
# usage: check|apply on|off CERTIFICATE-DIRECTORY MOUNT-POINT
#        is-stopped           fails while a brick runs
#        release MOUNT-POINT  only stops them, so that they read new certificates
set -eu

require_stopped() {
  pgrep -x glusterfsd >/dev/null || return 0
  echo 'a brick is running on this host. Run hpcha-tui stop first.' >&2
  exit 1
}

release() {
  require_stopped
  if grep -qF " $1 fuse.glusterfs " /proc/mounts; then systemctl stop "$(systemd-escape -p --suffix=mount "$1")"; fi
  if systemctl is-active --quiet glusterd.service; then systemctl stop glusterd.service; fi
}

case $1 in
  is-stopped) require_stopped; exit ;;
  release) release "$2"; exit ;;
esac
verb=$1 wanted=$2 directory=$3 mount=$4
flag=/var/lib/glusterd/secure-access
if [ -e "$flag" ]; then current=on; else current=off; fi
[ "$current" != "$wanted" ] || exit 0
[ "$verb" = apply ] || exit 1

release "$mount"
mkdir -p "${flag%/*}"
if [ "$wanted" = on ]; then
  # Debian's GlusterFS 9.2 and 11.1 look in the first directory, and its 10.3 in the second.
  for place in /etc/ssl /usr/lib/ssl; do
    ln -sf "$directory/ca.crt" "$place/glusterfs.ca"
    ln -sf "$directory/host.crt" "$place/glusterfs.pem"
    ln -sf "$directory/host.key" "$place/glusterfs.key"
    sync "$place"
  done
  touch "$flag"
else
  rm "$flag"
fi
sync "${flag%/*}"
