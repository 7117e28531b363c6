# Builds a cluster without this program, to try discover and adopt on. $1: the part to do on this machine.
# LIKE=legacy: as the replaced scripts leave it. LIKE=by-hand: full host names, sentinels, one brick, Slurm's state on a local disk.
# Also given: NAME, VIP, CONTROLLERS and NODES (name=address ...), HOST, ADDRESS, PLACE (0 for the first), DB_PASSWORD, REDIS_PASSWORD.
set -eu
legacy() { [ "$LIKE" = legacy ]; }
called() { if legacy; then echo "${1#*=}"; else echo "${1%=*}.lab.example"; fi; }
members=$(for each in $CONTROLLERS; do called "$each"; done)
first=${CONTROLLERS%% *}
count=$(echo "$members" | wc -l)
brick=/data/gluster/data_volume/brick
mount=/mnt/glusterfs
clustered() { legacy && [ "$count" -ge 3 ]; }
within_a_minute() { turns=0; until "$@"; do turns=$((turns + 1)); [ $turns -lt 120 ] || return 1; sleep 0.5; done; }

install_packages() {
  for each in $CONTROLLERS $NODES; do echo "${each#*=} ${each%=*}.lab.example ${each%=*}"; done >>/etc/hosts
  groupadd -g 64001 slurm; useradd -u 64001 -g slurm -M -s /usr/sbin/nologin slurm
  groupadd -g 64002 munge; useradd -u 64002 -g munge -M -s /usr/sbin/nologin munge
  printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d
  apt-get -qq update
  DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install munge slurm-client glusterfs-client "$@" >/dev/null
  rm /usr/sbin/policy-rc.d
  printf '%s' "$DB_PASSWORD" | sha512sum >/etc/munge/munge.key
  systemctl enable --now munge
  state=/var/spool/slurmctld; ! legacy || state=$mount/slurm/state
  install -d -o slurm -g slurm /var/spool/slurmctld /var/spool/slurmd /var/log/slurm
  {
    echo "ClusterName=$NAME"
    for each in $CONTROLLERS; do echo "SlurmctldHost=${each%=*}(${each#*=})"; done
    cat <<END
SlurmUser=slurm
StateSaveLocation="$state" # shared
SlurmdSpoolDir=/var/spool/slurmd
SlurmctldTimeout=120
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
SlurmdParameters=config_overrides
ReturnToService=2
PriorityType=priority/multifactor
PriorityWeightFairshare=10000
AccountingStorageType=accounting_storage/slurmdbd
AccountingStorageHost=localhost
AccountingStorageEnforce=associations,limits,qos
Include nodes.conf
END
  } >/etc/slurm/slurm.conf
  for each in $NODES; do echo "NodeName=${each%=*} CPUs=2 RealMemory=1024 Features=old"; done >/etc/slurm/nodes.conf
  echo 'PartitionName=debug Nodes=ALL Default=YES MaxTime=INFINITE PriorityTier=2 State=UP' >>/etc/slurm/nodes.conf
}

own_unit() {
  printf '[Service]\nExecStart=%s\n%s\n[Install]\nWantedBy=multi-user.target\n' "$2" "${3:-}" >"/etc/systemd/system/$1.service"
  systemctl daemon-reload
  systemctl reenable "$1"
}

mount_volume() {
  mkdir -p $mount
  echo "$1:/data_volume $mount/ glusterfs defaults,_netdev 0 0" >>/etc/fstab
  systemctl daemon-reload
  systemctl start mnt-glusterfs.mount
}

controller() {
  install_packages glusterfs-server mariadb-server mariadb-backup galera-4 rsync redis-server redis-sentinel slurmctld slurmdbd keepalived nginx socat
  systemctl enable --now glusterd
  mkdir -p $brick
  list=$(echo "$members" | paste -sd,); [ "$PLACE" != 0 ] || ! legacy || list=
  cat >/etc/mysql/mariadb.conf.d/60-galera.cnf <<END
[galera]
wsrep_on = ON # replication
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_cluster_name = "$NAME" # ours
wsrep_cluster_address = "gcomm://$list"
wsrep_node_address = $ADDRESS
wsrep_node_incoming_address = $(called "$HOST=$ADDRESS"):3306
wsrep_sst_method = rsync
binlog_format = ROW
innodb_autoinc_lock_mode = 2
innodb_flush_log_at_trx_commit = 0
bind-address = 0.0.0.0
END
  printf 'bind 0.0.0.0\ndir /var/lib/redis\nrequirepass %s\nappendonly yes\nmaxmemory 1gb\nmaxmemory-policy allkeys-lru\n' "$REDIS_PASSWORD" >/etc/redis/redis.conf
  if clustered; then
    printf 'cluster-enabled yes\ncluster-config-file nodes.conf\ncluster-node-timeout 5000\n' >>/etc/redis/redis.conf
    systemctl disable redis-sentinel
  else
    echo "masterauth $REDIS_PASSWORD" >>/etc/redis/redis.conf
    [ "$PLACE" = 0 ] || echo "replicaof ${first#*=} 6379" >>/etc/redis/redis.conf
    printf 'port 26379\nprotected-mode no\ndir /var/lib/redis\nsentinel monitor mymaster %s 6379 2\nsentinel auth-pass mymaster %s\n' "${first#*=}" "$REDIS_PASSWORD" >/etc/redis/sentinel.conf
    systemctl enable --now redis-sentinel
  fi
  systemctl enable --now redis-server
}

node() { install_packages slurmd; systemctl mask slurmctld; }

begin() {
  galera_new_cluster
  mariadb <<END
CREATE DATABASE slurm_acct_db;
GRANT ALL ON slurm_acct_db.* TO slurm@localhost IDENTIFIED BY '$DB_PASSWORD', slurm@'%' IDENTIFIED BY '$DB_PASSWORD';
GRANT RELOAD, PROCESS, LOCK TABLES ON *.* TO sstuser@localhost IDENTIFIED BY '$DB_PASSWORD';
ALTER USER root@localhost IDENTIFIED BY '$DB_PASSWORD';
END
  for each in $members; do gluster peer probe "$each"; done
  bricks="$(called "$first"):$brick"
  ! legacy || [ "$count" = 1 ] || bricks="replica $count $(echo "$members" | sed "s|\$|:$brick|")"
  within_a_minute gluster --mode=script volume create data_volume $bricks force
  gluster volume start data_volume
  # shellcheck disable=SC2046 # Each member is an argument.
  ! clustered || REDISCLI_AUTH=$REDIS_PASSWORD redis-cli --cluster create $(echo "$members" | sed 's/$/:6379/') --cluster-yes
}

join() {
  systemctl enable --now mariadb
  mount_volume localhost
  ! legacy || install -d -o slurm -g slurm $mount/slurm $mount/slurm/state
  install -o slurm -m 0600 /dev/null /etc/slurm/slurmdbd.conf
  printf 'DbdHost=localhost\nSlurmUser=slurm\nStorageType=accounting_storage/mysql\nStorageUser=slurm\nStoragePass=%s\n' "$DB_PASSWORD" >/etc/slurm/slurmdbd.conf
  own_unit slurmdbd '/usr/sbin/slurmdbd -D'
  own_unit slurmctld '/usr/sbin/slurmctld -D' 'Restart=on-failure'
  systemctl mask slurmd
  systemctl start slurmdbd
  within_a_minute sacctmgr -n show cluster
  [ "$PLACE" != 0 ] || sacctmgr -i add cluster "$NAME"
  systemctl start slurmctld
  printf '#!/bin/sh\nsystemctl is-active --quiet mariadb\n' >/usr/local/bin/keepalived_check.sh
  chmod +x /usr/local/bin/keepalived_check.sh
  born=BACKUP priority=$((100 - 10 * PLACE)); [ "$PLACE" != 0 ] || born=MASTER priority=150
  cat >/etc/keepalived/keepalived.conf <<END
vrrp_script check_services {
  script '/usr/local/bin/keepalived_check.sh' ! every service
  weight -20
}
vrrp_instance VI_MAIN {
  state $born
  interface eth0
  virtual_router_id 51
  priority $priority
  authentication {
    auth_type PASS
    auth_pass lab
  }
  virtual_ipaddress {
    $VIP/24
  }
  track_script {
    check_services
  }
}
END
  systemctl enable --now keepalived
  legacy || return 0
  printf 'net.ipv4.ip_forward = 1\nnet.ipv4.ip_nonlocal_bind = 1\n' >>/etc/sysctl.conf
  echo 'export PATH=/usr/local/slurm/bin:$PATH' >/etc/profile.d/slurm.sh
  echo 'deb [trusted=yes] file:/opt/offline_packages ./' >/etc/apt/sources.list.d/offline-local.list
  for each in auth_backend=5000 dashboard_backend=5010 websocket_service=5011 cae_backend=5001; do
    own_unit "${each%=*}" "/usr/bin/socat TCP-LISTEN:${each#*=},fork,reuseaddr /dev/null" 'SuccessExitStatus=143'
    systemctl start "${each%=*}"
  done
  rm -f /etc/nginx/sites-enabled/default
  echo 'server { listen 80 default_server; return 200 "old portal"; }' >/etc/nginx/conf.d/hpc-portal.conf
  systemctl enable --now nginx
}

compute() {
  mount_volume "${first#*=}"
  own_unit slurmd '/usr/sbin/slurmd -D' 'KillMode=process'
  systemctl start slurmd
}

"$1" </dev/null
