// Outages in which the daemons run and users still cannot work. `status` must name the cause within 150 s, and what it
// tells the operator to do must repair the fault.

import {afterAll, afterEach, beforeAll, describe, expect, it} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {controllers} from '../lab/support/slurm-lease.ts';
import {asUser, nodes, outageSite, submit} from './support/outage-site.ts';

let site: Awaited<ReturnType<typeof outageSite>>;

const saying = (pattern) => expect.stringMatching(pattern);
const failed = (level, reason, more = {}) => ({code: 'UserCheckFailed', level, params: {reason}, ...more});
const sql = (statement) => `mariadb -Ne "${statement}"`;
const volume = '$(gluster volume list)';
const redis = `REDISCLI_AUTH=$(awk '/^requirepass/ {print $2}' /etc/redis/redis-6379.conf | tail -n 1 | tr -d '"') redis-cli`;
const verdictOf = async (service) => (await statusOf(site.config, ['--service', service])).status.verdict;
const vipOwner = async () => (await statusOf(site.config)).status.vip.owners[0];

beforeAll(async () => {
  site = await outageSite('outages');
});
afterEach(() => site.on('server1', 'scancel -u nobody || true'));
afterAll(() => site.end());

describe('a healthy cluster', () => {
  it('shows that users can do everything, and that every node runs the jobs of the probe user', async () => {
    await expect
      .poll(async () => (await statusOf(site.config)).status.users, {timeout: 90_000, interval: 3000})
      .toEqual({login: 'ok', submit: 'ok', run: 'ok', store: 'ok', database: 'ok'});
    const used = () => site.on('server1', 'sacct -nXP -u hpcha-probe -S now-1hour -E now -s CD -o NodeList | sort -u');
    await expect.poll(used, {timeout: 150_000, interval: 5000}).toBe(nodes.join('\n'));
  });

  it("gets no aborted connection in MariaDB's counters from status", async () => {
    const aborted = () => site.onAll(sql("SHOW GLOBAL STATUS LIKE 'Aborted_clients'"));
    const before = await aborted();
    await statusOf(site.config);
    expect(await aborted()).toEqual(before);
  });

  it('stays ok if slurm.conf differs by a comment', async () => {
    await site.inject(
      ['server2'],
      'echo "# checked" >>/etc/slurm/slurm.conf',
      'sed -i "/^# checked/d" /etc/slurm/slurm.conf',
    );
    const {findings} = (await statusOf(site.config)).status;
    expect(findings.filter(({code}) => code === 'SlurmConfigDrift')).toMatchObject([{level: 'info'}]);
  });

  it('passes its checks while users keep the CPUs of a controller busy', async () => {
    const busyLoops = "sh -c 'for n in $(seq 30); do yes >/dev/null & done; wait'";
    await site.inject(['server2'], `systemd-run --collect --unit busy ${busyLoops}`, 'systemctl stop busy || true');
    const since = Number(await site.on('server2', 'cut -d. -f1 /proc/uptime'));
    // A result has the fields: format, uptime, failures, error. A check that began without the load ends within 10 s.
    const failuresUnderLoad = () =>
      site.on(
        'server2',
        `cd /run/hpcha-user-checks; awk '$2 > ${since + 10} && !/"place"/ {print $3}' login portal slurm database`,
      );
    const counts = async () => (await failuresUnderLoad()).trim().split('\n');
    await expect.poll(counts, {timeout: 120_000, interval: 5000}).toHaveLength(4);
    expect(await counts()).toEqual(['0', '0', '0', '0']);
  });

  it('does not blame a name in /etc/hosts while the name server is unresponsive', async () => {
    const dropDns = 'table inet no_dns { chain input { type filter hook input priority 0; udp dport 53 drop; }; }';
    await site.inject(['server2'], `echo '${dropDns}' | nft -f -`, 'nft delete table inet no_dns || true');
    const diagnosis = () => site.on('server2', '/usr/local/lib/hpcha/user-checks dependencies login');
    expect(await diagnosis()).toBe('');
    await site.inject(['server2'], "sed -i '/ server3$/s/^/#/' /etc/hosts", "sed -i '/ server3$/s/^#//' /etc/hosts");
    expect(await diagnosis()).toContain('the name server3 does not resolve');
  });

  it('presents the same ssh host key on the VIP after a failover', async () => {
    const key = () => site.on('node001', `ssh-keyscan -t ed25519 ${site.net}.100 2>/dev/null`);
    const [before, owner] = [await key(), await vipOwner()];
    const target = controllers.find((host) => host !== owner);
    await site.run(`failover-vip --to ${target}`, target);
    expect([before, await key()]).toEqual([saying(/ssh-ed25519/), before]);
  });
});

describe('Slurm', () => {
  it('a prolog that fails on all nodes is critical, until they are resumed', async () => {
    await site.inject(nodes, 'touch /run/fail-prolog', 'rm -f /run/fail-prolog');
    for (const node of nodes) await site.on('server1', `${submit} -w ${node}`);
    await site.diagnosed({level: 'critical', what: saying(/2 of 2 .*Prolog error/)});
    await site.onEach(nodes, 'rm /run/fail-prolog');
    await site.run(`slurm-node --nodes ${nodes} --mode resume`);
    await site.calm();
  });

  it('a reservation of all nodes is a warning that names it', async () => {
    const settings = 'starttime=now duration=infinite users=root flags=maint,ignore_jobs nodes=ALL';
    const [create, remove] = ['create reservation', 'delete'].map(
      (verb) => `scontrol ${verb} reservationname=forgotten`,
    );
    await site.inject(['server1'], `${create} ${settings}`, remove);
    const {status} = await site.diagnosed({level: 'warning', what: saying(/reserved: forgotten until 20/)});
    expect(status.users.run).toBe('critical');
  });

  it('a half-written line in slurm.conf is critical, with its line number, and slurmctld keeps running', async () => {
    const daemons = () => site.onAll('pgrep -x slurmctld || true');
    const before = await daemons();
    const undo = 'sed -i /node099/d /etc/slurm/slurm.conf';
    await site.inject(controllers, 'echo "NodeName=node099 CPUs=2 CoresPerSock" >>/etc/slurm/slurm.conf', undo);
    await site.diagnosed(failed('critical', 'slurm-conf', {what: saying(/slurm.conf line \d+/)}));
    // The supervisor stops a slurmctld that has not responded for 32 s. The user check fails every 10 s.
    const failures = async () => Number(await site.on('server1', "cut -d' ' -f3 /run/hpcha-user-checks/slurm"));
    await expect.poll(failures, {timeout: 90_000, interval: 2000}).toBeGreaterThan(5);
    expect(await daemons()).toEqual(before);
    await site.onAll(undo);
    await site.calm();
  });

  it.each([
    ['another munge key', 'head -c 1024 /dev/urandom >/etc/munge/munge.key; systemctl restart munge'],
    ['a stopped munge', 'systemctl stop munge'],
  ])('%s on one node is named, and phase 4 repairs it', async (_fault, command) => {
    await site.on('node001', command);
    await site.diagnosed(
      failed('critical', saying(/node-rejects|munge-key/), {what: saying(/munge.*\(node001\).*start --phase 4/)}),
    );
    // An operator usually arrives after SlurmdTimeout, when slurmctld has stopped pinging the node.
    await expect
      .poll(() => site.on('server1', 'sinfo -h -n node001 -o %T'), {timeout: 540_000, interval: 2000})
      .toMatch(/^down/);
    await site.run('start --phase 4');
    await site.calm();
  });

  it('a password of slurmdbd that was changed in the database is named, and phase 2 repairs it', async () => {
    await site.on('server1', sql("ALTER USER slurm@localhost IDENTIFIED BY 'changed by hand'"));
    await site.diagnosed(failed('warning', 'database-login', {where: 'server2', what: saying(/start --phase 2/)}));
    await site.run('start --phase 2');
    await site.calm();
    await site.on('server1', `${asUser} sacct -n -X`);
  });
});

describe('the databases', () => {
  it('a global read lock is critical, and killing the named session repairs it', async () => {
    const hold = `systemd-run -q --collect --unit=outage-lock sh -c '(echo "FLUSH TABLES WITH READ LOCK;"; sleep 900) | mariadb'`;
    await site.inject(['server2'], hold, 'systemctl stop outage-lock || true');
    const {cause} = await site.diagnosed(failed('critical', 'database-lock', {where: 'server2'}));
    await site.on('server2', sql(`KILL ${/session (\d+) of root/.exec(cause.what)[1]}`));
    await site.calm();
  });

  it('leaked connections are critical', async () => {
    const leak = `${sql('CREATE USER IF NOT EXISTS leaky@localhost; SET GLOBAL max_connections = 50')}
      echo 'for i in $(seq 60); do sleep 900 | mariadb --no-defaults -u leaky & done; wait' >/run/leak
      systemd-run -q --collect --unit=outage-leak sh /run/leak`;
    const undo = `systemctl stop outage-leak; sleep 1; ${sql('SET GLOBAL max_connections = 500; DROP USER IF EXISTS leaky@localhost')}`;
    await site.inject(['server2'], leak, undo);
    await site.diagnosed({code: 'GaleraConnections', level: 'critical', where: 'server2'}, 'SlurmAccountingDown');
  });

  it('a server that was voted out is named, and its restart repairs it', async () => {
    await site.on(
      'server1',
      sql('CREATE OR REPLACE TABLE auth_db.voted (id INT PRIMARY KEY, v INT); INSERT INTO auth_db.voted VALUES (1, 0)'),
    );
    await site.on(
      'server3',
      sql('SET wsrep_sync_wait = 1; SELECT * FROM auth_db.voted; SET wsrep_on = OFF; DELETE FROM auth_db.voted'),
    );
    await site.on('server1', sql('UPDATE auth_db.voted SET v = 1'));
    await site.diagnosed({level: 'critical', where: 'server3', what: saying(/inconsistent/i)});
    await site.on('server3', 'systemctl restart mariadb');
    await site.calm();
    await site.on('server1', sql('DROP TABLE auth_db.voted'));
  });

  it('a Redis that cannot save is critical', async () => {
    const undo = `chown redis:redis /var/lib/redis; ${redis} bgsave schedule`;
    await site.inject(
      controllers,
      `${redis} role | grep -qx master || exit 0; chown root:root /var/lib/redis; ${redis} bgsave`,
      undo,
    );
    const findings = async () => (await statusOf(site.config)).status.findings;
    await expect
      .poll(findings, {timeout: 90_000, interval: 3000})
      .toContainEqual(expect.objectContaining({level: 'critical', what: saying(/snapshot of Redis.*failed/)}));
    await site.onAll(undo);
    await site.calm();
  });
});

describe('the volume', () => {
  it('"No space left on device" is one line, although df shows free space', async () => {
    const undo = `gluster --mode=script volume reset ${volume} storage.reserve`;
    await site.inject(['server1'], `gluster --mode=script volume set ${volume} storage.reserve 99`, undo);
    await site.diagnosed(failed('critical', 'no-space', {what: saying(/storage.reserve/)}));
    expect(await verdictOf('glusterfs')).toBe('critical');
    await site.on('server1', undo);
    await site.calm();
  });

  it('a rejected peer is one line, whose commands repair it', async () => {
    await site.on(
      'server3',
      `echo performance.cache-size=64MB >>/var/lib/glusterd/vols/${volume}/info; systemctl restart glusterd`,
    );
    const {cause} = await site.diagnosed({code: 'GlusterPeerRejected', where: 'server3'});
    const [, onGood, onRejected] = /run (gluster .*?)\. Then run (.*) on the other/.exec(cause.what);
    await site.on('server1', onGood);
    await site.on('server3', onRejected);
    await site.calm();
  });
});

describe('the VIP', () => {
  it('an expired certificate that nginx still serves is critical, and a reload repairs it', async () => {
    await site.onAll(`set -e; cd /etc/hpcha/web/tls; cp -a server.crt /root/valid.crt
      openssl req -new -key server.key -subj /CN=expired | openssl x509 -req -signkey server.key -days -1 >server.crt
      systemctl reload nginx
      until openssl s_client -connect 127.0.0.1:443 </dev/null 2>/dev/null | grep -q 'CN *= *expired'; do sleep 0.2; done
      mv /root/valid.crt server.crt`);
    await site.diagnosed(
      failed('critical', 'stale-certificate', {where: 'cluster', what: saying(/systemctl reload nginx/)}),
    );
    expect([await verdictOf('web'), await verdictOf('redis')]).toEqual(['critical', 'ok']);
    await site.onAll('systemctl reload nginx');
    await site.calm();
  });

  it('a standby that receives no adverts is named, and stopping its keepalived leaves one owner', async () => {
    if ((await vipOwner()) === 'server3') await site.run('failover-vip --to server1', 'server1');
    const drop =
      "nft 'add table inet outage; add chain inet outage i { type filter hook input priority -10; }; add rule inet outage i ip protocol 112 drop'";
    const undo = 'nft delete table inet outage; systemctl start keepalived';
    await site.inject(['server3'], drop, undo);
    await site.diagnosed({code: 'VrrpAdvertsNotReceived', level: 'critical', where: 'server3', remedy: null});
    await site.on('server3', 'systemctl stop keepalived');
    expect((await statusOf(site.config)).status.vip.owners).toEqual([saying(/server[12]/)]);
  });
});

// This comes last, because the cancelled jobs occupy the table for five more minutes.
it('a full job table is critical, and the user who filled it is named', async () => {
  await site.on('server1', `for size in 1000 100 10; do while ${submit} -H --array=1-$size; do :; done; done`);
  await site.diagnosed({level: 'critical', what: saying(/MaxJobCount is 10000, and the user nobody has \d{4}/)});
});
