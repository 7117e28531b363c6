# Disables etcd and the state store on a cluster that no longer has three voters. The replica is kept under another
# name.
# usage: check|leave DATA-DIRECTORY ETCD-DIRECTORY UNIT...
set -eu
verb=$1 data=$2 etcd=$3
shift 3
[ "$verb" = leave ] || exec test ! -e "$data" -a ! -e "$etcd"
systemctl disable --now "$@"
rm -rf "$etcd" "$data/reserve"
[ ! -e "$data" ] || mv -T "$data" "$data.before-$(date -u +%Y%m%dT%H%M%SZ)"
