// Outages from public reports, each with our own way to cause it. `suffers` exits with 0 while users are affected.

import {controllers} from '../../lab/support/slurm-lease.ts';
import {asUser} from './outage-site.ts';

const spool = '/var/lib/slurm/slurmd';
const redis = `REDISCLI_AUTH=$(awk '/^requirepass/ {print $2}' /etc/redis/redis-6379.conf | tail -n 1 | tr -d '"') redis-cli`;
const mountUnit = '"$(systemd-escape --path --suffix=mount /mnt/glusterfs)"';
const drop = (rule: string) => ({
  fault: `nft 'add table inet outage; add chain inet outage i { type filter hook input priority -10; }; add rule inet outage i ${rule} drop'`,
  undo: 'nft delete table inet outage',
});
const mode = (path: string, wrong: string, right: string) => ({
  fault: `chmod ${wrong} ${path}`,
  undo: `chmod ${right} ${path}`,
});
const owner = (path: string) => ({fault: `chown root ${path}`, undo: `chown www-data ${path}`});
const sinfoFails = `! ${asUser} sinfo`;

export const furtherOutages = [
  {
    name: 'users cannot read slurm.conf',
    source: 'clustervision/trinity #193',
    hosts: ['server3'],
    ...mode('/etc/slurm/slurm.conf', '600', '644'),
    suffers: sinfoFails,
    says: /wrong permissions.*slurm.conf/,
  },
  {
    name: 'a required SPANK plugin is missing',
    source: 'ArjunaCluster/ArjunaUsers #253',
    hosts: controllers,
    fault: 'echo "required x11.so" >/etc/slurm/plugstack.conf',
    undo: 'rm /etc/slurm/plugstack.conf',
    suffers: `! ${asUser} sbatch --test-only --wrap true`,
    says: /SPANK plugin.*x11.so/,
  },
  {
    name: 'users cannot enter /run/munge',
    source: 'dun/munge #131',
    hosts: ['server3'],
    fault: 'chmod 700 /run/munge',
    undo: 'systemctl restart munge',
    suffers: sinfoFails,
    says: /munge does not work.*Permission denied/,
  },
  {
    name: "munge's socket was deleted",
    source: 'dun/munge #124',
    hosts: ['server3'],
    fault: 'rm /run/munge/munge.socket.2',
    undo: 'systemctl restart munge',
    suffers: sinfoFails,
    says: /munge does not work.*No such file/,
  },
  {
    name: 'users cannot enter the spool directory of a node',
    source: 'galaxyproject/ansible-slurm #37',
    hosts: ['node001'],
    ...mode(spool, '700', '755'),
    suffers: `! ${asUser} ls ${spool}`,
    says: /users cannot enter \/var\/lib\/slurm\/slurmd.*node001/,
  },
  {
    name: 'the spool directory of a node was deleted',
    source: 'ArjunaCluster/ArjunaUsers #46',
    hosts: ['node001'],
    fault: `mv ${spool} ${spool}.gone`,
    undo: `mv -T ${spool}.gone ${spool}`,
    suffers: `! ls ${spool}`,
    says: /slurmd is missing.*node001/,
  },
  {
    name: '/tmp of a node is full',
    source: 'ArjunaCluster/ArjunaUsers #212',
    hosts: ['node001'],
    fault: 'mount -t tmpfs -o size=4k full /tmp; head -c 4096 /dev/zero >/tmp/full',
    undo: 'umount -l /tmp',
    suffers: '! echo x >/tmp/x',
    says: /\/tmp is full.*node001/,
  },
  {
    name: 'the mount on a node is read-only',
    source: 'rancher/rancher #3101',
    hosts: ['node001'],
    fault: 'mount -i -o remount,bind,ro /mnt/glusterfs',
    undo: `mount -i -o remount,bind,rw /mnt/glusterfs || systemctl restart ${mountUnit}`,
    suffers: '! touch /mnt/glusterfs/x',
    says: /glusterfs is read-only.*node001/,
  },
  {
    name: 'munge is stopped on a node',
    source: 'dun/munge #76',
    hosts: ['node001'],
    fault: 'systemctl stop munge',
    undo: 'systemctl start munge; systemctl restart slurmd',
    suffers: sinfoFails,
    says: /munge.*node001/,
  },
  {
    name: "a node's firewall drops the port of slurmd",
    source: 'nebari-dev/nebari-slurm #116',
    hosts: ['node001'],
    ...drop('tcp dport 6818'),
    suffers: '! timeout 2 bash -c "</dev/tcp/127.0.0.1/6818"',
    says: /firewall.*node001/,
  },
  {
    name: 'large packets do not reach a node',
    source: 'clustervision/trinity #437',
    hosts: ['node001'],
    ...drop('ip saddr != NET.1 meta length > 1200'),
    suffers: '! ping -c 1 -W 1 -s 1400 server1',
    says: /large packets.*node001/,
  },
  {
    name: 'large packets do not pass between two controllers',
    source: 'ceph/ceph-medic #7',
    hosts: ['server3'],
    ...drop('ip saddr NET.102 meta length > 1200'),
    suffers: '! ping -c 1 -W 1 -s 1400 server2',
    says: /large packets/,
  },
  {
    name: 'nginx cannot buffer a request body',
    source: 'nginx-proxy/nginx-proxy #58',
    hosts: controllers,
    ...owner('/var/lib/nginx/body'),
    suffers: '! runuser -u www-data -- test -w /var/lib/nginx/body',
    says: /permissions.*\/var\/lib\/nginx\/body/,
  },
  {
    name: 'nginx cannot buffer a response',
    source: 'dockerfile/nginx #4',
    hosts: controllers,
    ...owner('/var/lib/nginx/proxy'),
    suffers: '! runuser -u www-data -- test -w /var/lib/nginx/proxy',
    says: /permissions.*\/var\/lib\/nginx\/proxy/,
  },
  {
    name: 'Redis has reached maxmemory',
    source: 'zeptonow/mcp #36',
    hosts: controllers,
    fault: `${redis} config get maxmemory | tail -n 1 >/run/maxmemory; ${redis} config set maxmemory-policy noeviction; ${redis} config set maxmemory 1`,
    undo: `${redis} config set maxmemory $(cat /run/maxmemory)`,
    suffers: `${redis} set outage 1 | grep -E 'OOM|READONLY'`,
    says: /has reached maxmemory/,
  },
  {
    name: 'Redis has no free connection',
    source: 'bfosberry/GameSocial #287',
    hosts: ['server3'],
    fault: `mkfifo /run/commands; (exec 3<>/run/commands; ${redis} <&3) >/dev/null 2>&1 & echo 'config set maxclients 1' >/run/commands`,
    undo: "printf 'config set maxclients 10000\\nquit\\n' >/run/commands; rm /run/commands",
    suffers: `${redis} ping 2>&1 | grep 'max number'`,
    says: /max number of clients/,
  },
  {
    name: 'a database server was left read-only',
    source: 'inverse-inc/packetfence #2593',
    hosts: ['server2'],
    fault: 'mariadb -e "SET GLOBAL read_only = ON"',
    undo: 'mariadb -e "SET GLOBAL read_only = OFF"',
    suffers: 'mariadb -Ne "SELECT @@read_only" | grep 1',
    says: /server is read-only/,
  },
  {
    name: 'a session keeps a table of the accounting locked',
    source: 'OpenConext/OpenConext-engineblock #2088',
    hosts: ['server2'],
    fault: `table=$(mariadb -N slurm_acct_db -e "SHOW TABLES LIKE '%_job_table'" | grep -v step | head -n 1)
      systemd-run -q --collect --unit=outage-lock sh -c "(echo 'LOCK TABLES $table WRITE;'; sleep 900) | mariadb slurm_acct_db"`,
    undo: 'systemctl stop outage-lock',
    suffers: `! ${asUser} sacct -n`,
    says: /session \d+ of root holds/,
  },
  {
    name: 'the volume is read-only',
    source: 'gluster/glusterfs #918',
    hosts: ['server1'],
    fault: 'gluster --mode=script volume set $(gluster volume list) features.read-only on',
    undo: 'gluster --mode=script volume reset $(gluster volume list) features.read-only',
    suffers: '! touch /mnt/glusterfs/x',
    says: /file system is read-only/,
  },
  {
    name: 'nginx has run out of file descriptors',
    source: 'hypothesis/h #6770; blekhmanlab/rxivist #210',
    hosts: controllers,
    fault:
      'master=$(systemctl show -p MainPID --value nginx); prlimit --pid $master --nofile=8:; for pid in $(ps -o pid= --ppid $master); do runuser -u www-data -- prlimit --pid $pid --nofile=8:; done',
    undo: 'systemctl restart nginx',
    suffers: `! timeout 3 bash -c 'exec 3<>/dev/tcp/127.0.0.1/80; printf "HEAD / HTTP/1.0\\r\\n\\r\\n" >&3; grep -q ^HTTP <&3'`,
    says: /limit of open files/,
  },
  {
    name: 'the volume no longer admits the nodes',
    source: 'gluster/glusterfs #146, #1871',
    hosts: ['server1', 'node001', 'node002'],
    fault: `net=NET; if [ "$(hostname -s)" = server1 ]; then volume=$(gluster volume list)
      [ -e /run/outage-allow ] || gluster volume info $volume | sed -n 's/^auth.allow: //p' >/run/outage-allow
      gluster --mode=script volume set $volume auth.allow 127.0.0.1,$net.100,$net.101,$net.102,$net.103; fi`,
    undo: `if [ "$(hostname -s)" = server1 ]; then volume=$(gluster volume list)
        if [ -s /run/outage-allow ]; then gluster --mode=script volume set $volume auth.allow "$(cat /run/outage-allow)"
        elif [ -e /run/outage-allow ]; then gluster --mode=script volume reset $volume auth.allow; fi && rm -f /run/outage-allow
        scancel -n outage || true
      else
        for n in $(seq 10); do
          if grep -q ' /mnt/glusterfs fuse.glusterfs ' /proc/mounts && timeout 3 stat -f /mnt/glusterfs >/dev/null; then break; fi
          umount -l /mnt/glusterfs || true; systemctl restart "$(systemd-escape --path --suffix=mount /mnt/glusterfs)" || true; sleep 2
        done
        systemctl start slurmd
      fi`,
    suffers: `! ${asUser} srun -J outage -w node001 -D /tmp -o /dev/null --mem=10M -t 1 sh -c 'grep -q " /mnt/glusterfs fuse.glusterfs " /proc/mounts && stat -f /mnt/glusterfs'`,
    says: /auth.allow of the volume refuses/,
  },
  {
    name: 'a head node looks for slurmdbd on itself',
    source: 'Azure/az-hop #1857',
    hosts: ['server3'],
    fault: `[ -e /run/outage-slurm.conf ] || cp /etc/slurm/slurm.conf /run/outage-slurm.conf
      sed -i -e 's/^AccountingStorageHost=.*/AccountingStorageHost=localhost/' -e '/^AccountingStorageBackupHost=/d' /etc/slurm/slurm.conf`,
    undo: 'if [ -e /run/outage-slurm.conf ]; then cat /run/outage-slurm.conf >/etc/slurm/slurm.conf && rm /run/outage-slurm.conf; fi',
    suffers: `! ${asUser} sacct -n`,
    says: /AccountingStorageHost is localhost/,
  },
  {
    name: 'munged runs but answers nobody',
    source: 'Azure/az-hop #1298 (symptom)',
    hosts: controllers,
    fault: 'systemctl kill --signal=STOP munge',
    undo: 'systemctl kill --signal=CONT munge || systemctl restart munge',
    suffers: `! ${asUser} sinfo`,
    says: /munge (fails|does not work)/,
  },
  {
    name: 'the volume is not mounted on a node, and jobs see the empty directory',
    source: 'gluster/glusterfs #871, #4246',
    hosts: ['node002'],
    fault: 'umount -l /mnt/glusterfs',
    undo: `systemctl start "$(systemd-escape --path --suffix=mount /mnt/glusterfs)" && systemctl start slurmd`,
    suffers: `! grep ' /mnt/glusterfs fuse.glusterfs ' /proc/mounts`,
    says: /glusterfs does not work: it is not mounted.*node002/,
  },
  {
    name: 'the partitions were left inactive',
    source: 'aws/aws-parallelcluster #3993',
    hosts: ['server1'],
    fault: `sinfo -h -o '%R %a' | sort -u >/run/outage-partitions
      while read -r name state; do scontrol update PartitionName=$name State=INACTIVE; done </run/outage-partitions`,
    undo: `if [ -e /run/outage-partitions ]; then
      while read -r name state; do scontrol update PartitionName=$name State=$state; done </run/outage-partitions && rm /run/outage-partitions; fi`,
    suffers: `! ${asUser} sbatch --test-only -D /tmp -o /dev/null --mem=10M -t 1 --wrap true`,
    says: /Partition normal is INACTIVE/,
  },
  {
    name: 'the sign-in requires a PAM module that is not installed',
    source: 'linux-pam/linux-pam #277',
    hosts: controllers,
    fault: `sed -i '/^@include common-auth/i auth required pam_tally.so' $(grep -l 'Sign-in to the portal' /etc/pam.d/*)`,
    undo: `sed -i '/^auth required pam_tally.so$/d' $(grep -l 'Sign-in to the portal' /etc/pam.d/*)`,
    suffers: `grep -r '^auth required pam_tally.so' /etc/pam.d && ! ls /lib/*/security/pam_tally.so`,
    says: /PAM module is missing.*pam_tally.so/,
  },
  {
    name: 'the user slurm has another uid on a node',
    source: 'fgci-org/ansible-role-slurm #11',
    hosts: ['node001'],
    fault: `[ -e /run/outage-uid ] || id -u slurm >/run/outage-uid
      sed -i -E 's/^(slurm:[^:]*):[0-9]+:/\\1:64999:/' /etc/passwd; systemctl restart slurmd
      ${asUser} sbatch -J outage -w node001 -D /tmp -o /dev/null --mem=10M -t 1 --wrap true || true`,
    undo: `if [ -e /run/outage-uid ]; then sed -i -E "s/^(slurm:[^:]*):[0-9]+:/\\1:$(cat /run/outage-uid):/" /etc/passwd && rm /run/outage-uid; fi
      scancel -n outage || true; scontrol update NodeName=node001 State=DOWN Reason=outage; scontrol update NodeName=node001 State=RESUME
      rm -f /tmp/outage-ran.*; systemctl restart slurmd`,
    suffers: `mark=/tmp/outage-ran.$$; ${asUser} sbatch -J outage -w node001 -D /tmp -o /dev/null --mem=10M -t 1 --wrap "touch $mark"; sleep 5; ! rm $mark`,
    says: /slurm does not have the UID.*node001/,
  },
  {
    name: 'a cancelled job never finishes completing and blocks its node',
    source: 'ArjunaCluster/ArjunaUsers #7, #108 (symptom)',
    hosts: ['node001'],
    fault: `job=$(${asUser} sbatch --parsable -J outage --exclusive -w node001 -D /tmp -o /dev/null --mem=10M -t 1 --wrap 'sleep 50')
      for n in $(seq 30); do
        ps -eo pid=,args= | awk -v step="[$job.batch]" '$2 == "slurmstepd:" && $3 == step {print $1}' >/run/outage-stepd
        [ ! -s /run/outage-stepd ] || break; sleep 0.5
      done
      sleep 1; kill -STOP $(cat /run/outage-stepd); timeout 5 scancel $job || true
      ${asUser} sbatch -J outage -w node001 -D /tmp -o /dev/null --mem=10M -t 1 --wrap true`,
    undo: `if [ -e /run/outage-stepd ]; then kill -CONT $(cat /run/outage-stepd) || true; rm /run/outage-stepd; sleep 2; fi
      scancel -n outage || true; scontrol update NodeName=node001 State=DOWN Reason=outage; scontrol update NodeName=node001 State=RESUME
      rm -f /tmp/outage-ran.*; systemctl restart slurmd`,
    suffers: 'squeue -h -n outage -t COMPLETING | grep .',
    says: /slurmstepd does not respond.*node001/,
  },
  {
    name: 'the Redis replicas cannot log in, and the master refuses writes without them',
    source: 'helm/charts #11565',
    hosts: controllers,
    fault: `[ -e /run/outage-replicas ] || ${redis} config get min-replicas-to-write | tail -n 1 >/run/outage-replicas
      ${redis} config set min-replicas-to-write 1; ${redis} config set masterauth outdated; ${redis} client kill type master`,
    undo: `${redis} config get requirepass | tail -n 1 | tr -d '\\n' | ${redis} -x config set masterauth
      if [ -e /run/outage-replicas ]; then ${redis} config set min-replicas-to-write $(cat /run/outage-replicas) && rm /run/outage-replicas; fi`,
    suffers: `for host in server1 server2 server3; do ${redis} -h $host set outage 1 ex 5; done | grep NOREPLICAS`,
    says: /master rejects the password of the replica/,
  },
  {
    name: 'slurmctld has no room for job scripts',
    source: 'ArjunaCluster/ArjunaUsers #217',
    hosts: controllers,
    fault: `if ps -C slurmctld >/dev/null; then
      state=$(sed -n 's/^StateSaveLocation=//p' /etc/slurm/slurm.conf | tr -d '"')
      for n in 0 1 2 3 4 5 6 7 8 9; do
        [ -d $state/hash.$n ] || install -d -o slurm -g slurm -m 700 $state/hash.$n
        mount -t tmpfs -o size=4k,nr_inodes=1,mode=700,uid=$(id -u slurm) outage-state $state/hash.$n
      done; fi`,
    undo: `awk '$1 == "outage-state" {print $2}' /proc/mounts | xargs -r umount -l; scancel -n outage || true`,
    suffers: `! ${asUser} sbatch -J outage -D /tmp -o /dev/null --mem=10M -t 1 --wrap true`,
    says: /no space left.*hpcha-slurm/,
  },
  {
    name: 'the job table of the accounting is missing',
    source: 'giovtorres/slurm-docker-cluster #9',
    hosts: ['server1'],
    fault: `table=$(sed -n 's/^ClusterName=//p' /etc/slurm/slurm.conf | tr -d '"' | tr A-Z a-z)_job_table
      mariadb slurm_acct_db -e "RENAME TABLE \\\`$table\\\` TO outage_saved"`,
    undo: `table=$(sed -n 's/^ClusterName=//p' /etc/slurm/slurm.conf | tr -d '"' | tr A-Z a-z)_job_table
      if mariadb -N slurm_acct_db -e "SHOW TABLES LIKE 'outage_saved'" | grep -q .; then
        mariadb slurm_acct_db -e "DROP TABLE IF EXISTS \\\`$table\\\`; RENAME TABLE outage_saved TO \\\`$table\\\`"; fi`,
    suffers: `! ${asUser} sacct -n 2>/run/outage-sacct || grep -i error /run/outage-sacct || ! mariadb -N slurm_acct_db -e 'SHOW TABLES' | grep '_job_table$'`,
    says: /cannot read its job tables/,
  },
  {
    name: 'a nologin file was left behind',
    source: 'lanlin/notes #91; robertdebock/docker-ubuntu-systemd #2',
    hosts: controllers,
    fault: 'echo "Not ready for logins." >/run/nologin',
    undo: 'rm -f /run/nologin',
    suffers: `test -e /run/nologin && grep '^account.*pam_nologin' /etc/pam.d/sshd`,
    says: /logins are disabled/,
  },
  {
    name: '/dev/shm of a node is full',
    source: 'GlobalArrays/ga #160',
    hosts: ['node001'],
    fault: 'mount -t tmpfs -o size=64k,mode=1777 outage-shm /dev/shm && head -c 65536 /dev/zero >/dev/shm/leftover',
    undo: `if grep -q '^outage-shm ' /proc/mounts; then umount -l /dev/shm; fi; rm -f /dev/shm/outage`,
    suffers: `! ${asUser} dd if=/dev/zero of=/dev/shm/outage bs=4k count=1`,
    says: /\/dev\/shm is full.*node001/,
  },
  {
    name: 'the database servers are synced but refuse queries',
    source: 'mariadb-corporation/galera #680 (symptom)',
    hosts: controllers,
    fault: 'mariadb -e "SET GLOBAL wsrep_reject_queries = ALL"',
    undo: 'mariadb -e "SET GLOBAL wsrep_reject_queries = NONE"',
    suffers: `! timeout 5 mariadb -e 'SELECT COUNT(*) FROM slurm_acct_db.cluster_table'`,
    says: /wsrep_reject_queries=ALL/,
  },
  {
    name: 'the firewall of the storage servers keeps the nodes from the bricks',
    source: 'gluster/glusterfs #4330',
    hosts: controllers,
    fault: `net=NET; nft "add table inet outage; add chain inet outage i { type filter hook input priority -10; }; add rule inet outage i ip saddr { $net.201, $net.202 } tcp dport 49152-60999 reject with tcp reset"`,
    undo: 'nft delete table inet outage 2>/dev/null || true; scancel -n outage || true; sleep 5',
    suffers: `! ${asUser} srun -J outage -w node001 -D /tmp -o /dev/null --mem=10M -t 1 sh -c 'grep -q " /mnt/glusterfs fuse.glusterfs " /proc/mounts && stat -f /mnt/glusterfs'`,
    says: /no brick is reachable from this node/,
  },
  {
    name: 'users cannot enter the top directory of the volume',
    source: 'gluster/glusterfs #77, #4266',
    hosts: ['server1'],
    fault: '[ -e /run/outage-mode ] || stat -c %a /mnt/glusterfs >/run/outage-mode; chmod 700 /mnt/glusterfs',
    undo: 'if [ -e /run/outage-mode ]; then chmod $(cat /run/outage-mode) /mnt/glusterfs && rm /run/outage-mode; fi',
    suffers: `! ${asUser} ls /mnt/glusterfs`,
    says: /wrong permissions.*glusterfs/,
  },
  {
    name: 'a firewall drops HTTPS from other machines',
    source: 'trailofbits/algo #14502',
    hosts: controllers,
    fault: drop('iifname != "lo" tcp dport 443').fault,
    undo: 'nft delete table inet outage 2>/dev/null || true',
    suffers: '! timeout 2 bash -c "</dev/tcp/server2/443"',
    says: /firewall blocks HTTPS/,
  },
];
