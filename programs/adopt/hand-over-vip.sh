# Restarts the last keepalived with its new settings. Meanwhile the address $1 lies on lo, where the kernel goes on answering for it.
# Where the new one does not take the address, the old settings come back from the archive $2.
set -e
held() { ip -o -4 address show to "$1/32" | grep -qv ' lo '; }
restart() {
  systemctl restart keepalived || return 1
  turns=0
  until held "$1"; do turns=$((turns + 1)); [ $turns -lt 150 ] || return 1; sleep 0.2; done
}
vip=$1
trap 'ip address del "$vip/32" dev lo' EXIT
trap '' HUP PIPE
ip address replace "$vip/32" dev lo
restart "$vip" && exit
tar -xPf "$2" /etc/keepalived
restart "$vip"
echo 'the new keepalived did not take the address; the old settings are back (journalctl -u keepalived)' >&2
exit 1
