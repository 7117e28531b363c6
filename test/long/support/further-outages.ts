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
];
