# Gives a reinstalled glusterd the UUID under which the pool knows it. It then receives the volume from its peers.
# usage: check|give UUID OP-VERSION PEER-UUID=NAME...
set -eu
verb=$1 uuid=$2 version=$3
shift 3
cd /var/lib/glusterd
[ "$verb" = give ] || exec grep -qx "UUID=$uuid" glusterd.info
[ -z "$(ls -A vols 2>/dev/null)" ] || { echo "glusterd on this host already has other volumes: $(ls vols)" >&2; exit 1; }
systemctl stop glusterd.service
mkdir -p peers
for peer; do printf 'uuid=%s\nstate=3\nhostname1=%s\n' "${peer%=*}" "${peer#*=}" >"peers/${peer%=*}"; done
printf 'UUID=%s\noperating-version=%s\n' "$uuid" "$version" >glusterd.info
sync -f .
