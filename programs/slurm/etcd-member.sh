# Makes this host a member of the lease's etcd, and removes members that are no longer in the configuration.
# usage: check|join DATA-DIRECTORY CERTIFICATE-DIRECTORY CLIENT-PORT PEER-PORT OWN-ADDRESS NAME=ADDRESS...
set -eu
verb=$1 data=$2 keys=$3 client_port=$4 peer_port=$5 own=$6
shift 6
own_url=https://$own:$peer_port
wanted='' others='' endpoints=''
for voter; do
  address=${voter#*=}
  wanted="$wanted,${voter%=*}=https://$address:$peer_port"
  endpoints="$endpoints,https://$address:$client_port"
  if [ "$address" = "$own" ]; then name=${voter%=*}; else others="$others $address"; fi
done

ctl() {
  ETCDCTL_API=3 etcdctl --endpoints "${endpoints#,}" --cacert "$keys/ca.crt" --cert "$keys/host.crt" --key "$keys/host.key" "$@"
}

# etcd refuses a change of members for some seconds after one has started, and while it elects a leader.
retry() {
  deadline=$(($(date +%s) + 45))
  until "$@"; do
    [ "$(date +%s)" -lt $deadline ] || return 1
    sleep 1
  done
}

# One line for each member: ID, status, name, peer URL. Only a read through the majority proves that the list is current.
members() { ctl get hpcha >/dev/null && ctl member list | tr -d ' '; }
departed() { echo "$list" | awk -F, -v wanted="$wanted," '!index(wanted, "=" $4 ",") {print $1}'; }
own_field() { echo "$list" | awk -F, -v url="$own_url" -v field="$1" '$4 == url {print $field}'; }

has_running_peer() {
  for address in $others; do
    if timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' hpcha-etcd "$address" "$peer_port" 2>/dev/null; then return 0; fi
  done
  return 1
}

write_membership() {
  install -d -m 0700 -o etcd -g etcd "$data"
  printf 'ETCD_INITIAL_CLUSTER_STATE=%s\nETCD_INITIAL_CLUSTER=%s\n' "$1" "$2" >"$data/cluster.env.new"
  sync "$data/cluster.env.new"
  mv "$data/cluster.env.new" "$data/cluster.env"
  sync "$data"
}

if [ "$verb" = check ]; then
  [ -d "$data/data/member" ]
  list=$(members)
  [ -z "$(departed)" ] && [ -n "$(own_field 1)" ]
  exit
fi

# Every member that has data was started before this step. So if none runs, there is no cluster yet.
if [ ! -d "$data/data/member" ] && ! has_running_peer; then
  write_membership new "${wanted#,}"
  exit
fi
# The first start of a new cluster was interrupted, and the members that run are waiting for this one.
if [ ! -d "$data/data/member" ] && grep -qsx ETCD_INITIAL_CLUSTER_STATE=new "$data/cluster.env" && ! members >/dev/null; then exit; fi

list=$(retry members) || { echo "etcd has no majority; see docs/slurm-failover.md, \"Rebuilding etcd\"" >&2; exit 1; }
for id in $(departed); do retry ctl member remove "$id"; done
if [ -d "$data/data/member" ] && [ -n "$(own_field 1)" ]; then exit; fi

# A member that lost its data has forgotten its votes, so it returns under a new identity.
systemctl stop hpcha-etcd.service
rm -rf "$data/data"
if [ "$(own_field 2)" = started ]; then retry ctl member remove "$(own_field 1)"; fi
if [ "$(own_field 2)" != unstarted ]; then retry ctl member add "$name" --peer-urls "$own_url" >/dev/null; fi
cluster=
for url in $(ctl member list | tr -d ' ' | cut -d, -f4) ; do
  [ "$url" = "$own_url" ] || cluster="$cluster,$(echo "$wanted" | tr , '\n' | grep -F "=$url")"
done
write_membership existing "$name=$own_url$cluster"
systemctl start hpcha-etcd.service
