# Restarts the last running keepalived with its new configuration. Meanwhile the VIP $1 is on lo, so the kernel keeps
# responding for it. If the new instance does not take the VIP, the old configuration is restored from the archive $2.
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
echo 'the new keepalived did not take the VIP, so the old configuration was restored. See journalctl -u keepalived.' >&2
exit 1
