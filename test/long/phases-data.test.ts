// Phases 0 to 2 on real controllers: the first deployment, a repeated run, stop and start, and their refusals.

import {readFileSync, writeFileSync} from 'node:fs';
import {connect} from 'node:net';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {bringUp} from '../../src/lab/bring-up.ts';
import {type Lab, openLab} from '../../src/lab/handle.ts';
import {labRoot} from '../../src/lab/paths.ts';
import {takeDown} from '../../src/lab/take-down.ts';
import {type CliResult, cli} from '../lab/support/cli.ts';

const name = 'phasesdata';
const root = labRoot(process.env);
const controllers = ['server1', 'server2', 'server3'];
const daemons = ['glusterd', 'mariadb', 'chrony', 'hpcha-gluster-write-check'];
const progress = (): void => undefined;

let lab: Lab;

beforeAll(async () => {
  await takeDown(root, name, true, progress).catch(() => undefined);
  await bringUp({root, name, controllers: 3, compute: 1, progress});
  lab = await openLab(name);
}, 900_000);

afterAll(async () => {
  if (lab !== undefined) await takeDown(root, name, true, progress);
}, 120_000);

async function on(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command, {timeoutMs: 300_000});
  expect(exitCode, `${host}: ${command}\n${stdout}\n${stderr}`).toBe(0);
  return stdout.trim();
}

function hpcha(words: readonly string[], config = lab.config): Promise<CliResult> {
  return cli([...words, '--config', config], {timeoutMs: 900_000});
}

const converge = ['start', '--start-phase', '0', '--end-phase', '2', '--yes'];
const stopAll = ['stop', '--yes', '--confirm', name, '--reason', 'a test'];

async function expectDone(words: readonly string[], config?: string): Promise<CliResult> {
  const result = await hpcha(words, config);
  expect(result.exitCode, `${words.join(' ')}\n${result.stdout}\n${result.stderr}`).toBe(0);
  return result;
}

async function mainPids(): Promise<Readonly<Record<string, string>>> {
  const pids = await Promise.all(
    controllers.map((host) => on(host, `systemctl show --value -p MainPID ${daemons.join(' ')} | xargs`)),
  );
  return Object.fromEntries(controllers.map((host, index) => [host, pids[index] ?? '']));
}

/** Writes a changed copy of the lab's configuration, and returns its path. */
function variant(tag: string, change: (yaml: string) => string): string {
  const path = join(lab.paths.dir, `${tag}.yaml`);
  writeFileSync(path, change(readFileSync(lab.config, 'utf8')), {mode: 0o600});
  return path;
}

const wsrep = (key: string) => `mariadb -NBe "SHOW GLOBAL STATUS LIKE '${key}'" | cut -f2`;

describe('a server with standalone databases', () => {
  it('is not overwritten: the phase refuses, names them, and touches nothing', async () => {
    await on(
      'server2',
      'apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -q install -y --no-install-recommends mariadb-server >/dev/null && systemctl start mariadb',
    );
    await on(
      'server2',
      'mariadb -e "CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY); INSERT INTO shop.orders VALUES (7)"',
    );
    const refused = await hpcha(converge);
    expect(refused.exitCode).toBe(77);
    expect(refused.stdout + refused.stderr).toMatch(/server2[^\n]*\bshop\b/);
    expect(await on('server2', 'mariadb -NBe "SELECT id FROM shop.orders"')).toBe('7');
    expect(await on('server1', 'test -e /etc/hpcha-firewall.nft || echo untouched')).toBe('untouched');
  });

  it('keeps running when those databases are dropped', async () => {
    await on('server2', 'mariadb -e "DROP DATABASE shop"');
    expect(await on('server2', 'systemctl is-active mariadb')).toBe('active');
  });
});

describe('phases 0 to 2 on bare hosts', () => {
  it('end with one Primary cluster of three and one volume mounted on every controller', async () => {
    await expectDone(converge);
    for (const host of controllers) {
      expect(await on(host, wsrep('wsrep_cluster_size'))).toBe('3');
      expect(await on(host, wsrep('wsrep_local_state_comment'))).toBe('Synced');
      expect(await on(host, 'findmnt -n -o FSTYPE /mnt/glusterfs')).toBe('fuse.glusterfs');
      // In the cgroup of an ssh session, the client would be stopped at shutdown before the services that use it.
      expect(await on(host, 'cat /proc/$(pgrep -o -f process-name.fuse)/cgroup')).toMatch(
        /:name=systemd:\/system\.slice\/mnt-glusterfs\.mount|^0::\/system\.slice\/mnt-glusterfs\.mount/m,
      );
    }
  });

  it('replicate a row and a file to the other controllers', async () => {
    await on(
      'server1',
      'mariadb -e "CREATE TABLE auth_db.proof (id INT PRIMARY KEY); INSERT INTO auth_db.proof VALUES (42)"',
    );
    expect(await on('server3', 'mariadb -NBe "SET SESSION wsrep_sync_wait=7; SELECT id FROM auth_db.proof"')).toBe(
      '42',
    );
    await on('server1', 'echo proof > /mnt/glusterfs/proof');
    expect(await on('server2', 'cat /mnt/glusterfs/proof')).toBe('proof');
  });

  it('grant minimal privileges and create no account for all hosts', async () => {
    const accounts = await on('server2', `mariadb -NBe "SELECT User FROM mysql.global_priv WHERE Host='%'"`);
    expect(accounts).toBe('');
    const monitor = await on('server2', 'mariadb -NBe "SHOW GRANTS FOR hpcha_monitor@localhost"');
    expect(monitor).toMatch(/^GRANT PROCESS, BINLOG MONITOR, (SLAVE|REPLICA) MONITOR ON \*\.\*/);
    const slurm = await on('server2', 'mariadb -NBe "SHOW GRANTS FOR slurm@localhost"');
    expect(slurm.split('\n').map((line) => line.replace(/ TO .*/, ''))).toEqual([
      'GRANT USAGE ON *.*',
      'GRANT ALL PRIVILEGES ON `slurm_acct_db`.*',
    ]);
  });

  it('close the service ports to hosts outside the cluster and leave ssh open', async () => {
    // The host that runs this test is on the lab's network, but is not a member of the cluster.
    const address = (await lab.status()).find((machine) => machine.name === 'server1')?.address ?? '';
    const probe = (port: number) => reachable(address, port);
    expect(await probe(3306)).toBe(false);
    expect(await probe(24007)).toBe(false);
    expect(await probe(22)).toBe(true);
    expect(await on('server2', `timeout 3 bash -c '</dev/tcp/${address}/3306' && echo open`)).toBe('open');
  });

  it('change nothing and restart nothing when run again', async () => {
    const before = await mainPids();
    const again = await expectDone(converge);
    expect(again.stdout).toMatch(/\b0 changed, \d+ unchanged, 0 failed/);
    expect(await mainPids()).toEqual(before);
  });
});

function reachable(address: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({host: address, port, timeout: 2_000});
    const end = (answer: boolean): void => {
      socket.destroy();
      resolve(answer);
    };
    socket.once('connect', () => end(true));
    socket.once('timeout', () => end(false));
    socket.once('error', () => end(false));
  });
}

describe('a database node that is down', () => {
  it('joins again, and the others are not touched', async () => {
    const before = await mainPids();
    await on('server3', 'systemctl stop mariadb');
    const result = await expectDone(['start', '--phase', '2', '--yes']);
    expect(result.stdout).toMatch(/\b1 changed,/);
    const after = await mainPids();
    expect({...after, server3: ''}).toEqual({...before, server3: ''});
    expect(await on('server3', wsrep('wsrep_local_state_comment'))).toBe('Synced');
  });
});

describe('a changed setting', () => {
  it('is applied by a rolling restart', async () => {
    const config = variant('flush2', (yaml) => yaml.replace(/^database:$/m, 'database:\n  flush_at_commit: 2'));
    const result = await expectDone(['start', '--phase', '2', '--yes'], config);
    const restarts = [...result.stdout.matchAll(/(server\d)\s+restart the database node/g)].map(([, host]) => host);
    expect(restarts).toEqual(['server3', 'server2', 'server1']);
    for (const host of controllers) {
      expect(await on(host, 'mariadb -NBe "SELECT @@innodb_flush_log_at_trx_commit"')).toBe('2');
      // The new executable has also marked the services of later phases, which are not deployed here.
      const pending = await on(host, 'ls /var/lib/hpcha/pending');
      expect(pending.split('\n')).toEqual(['hpcha-slurm-store', 'hpcha-user-checks', 'hpcha-web', 'slurmctld']);
    }
    await expectDone(['config', 'pull', '--revision', '1']);
    await expectDone(['start', '--phase', '2', '--yes']);
  });
});

describe('a volume with a different layout', () => {
  it('is refused with the actual and the configured layout', async () => {
    const config = variant('replica2', (yaml) =>
      yaml.replace(/replica_count: 3/, 'replica_count: 2\n    accept_replica_2: true'),
    );
    const refused = await hpcha(['start', '--phase', '1', '--yes'], config);
    expect(refused.exitCode).toBe(77);
    expect(refused.stdout + refused.stderr).toMatch(/exists as replica 3 on .*specifies replica 2 on /);
    expect(await on('server1', 'gluster volume info data_volume | grep -c ^Brick[0-9]')).toBe('3');
  });
});

describe('stop, then start', () => {
  it('leaves no daemon running, records and flags the last database node, and makes the mount point unwritable', async () => {
    await expectDone(stopAll);
    for (const host of controllers) {
      expect(await on(host, 'cat /var/lib/hpcha/galera-last-out')).toBe('server1');
      expect(await on(host, "pgrep -l -x 'mariadbd|glusterd|glusterfsd|glusterfs' || echo none")).toBe('none');
      expect(await on(host, 'touch /mnt/glusterfs/x 2>/dev/null || echo refused')).toBe('refused');
    }
    expect(await on('server1', 'grep safe_to_bootstrap /var/lib/mysql/grastate.dat')).toBe('safe_to_bootstrap: 1');
    const again = await expectDone(stopAll);
    expect(again.stdout).toMatch(/\b0 changed,/);
  });

  it('bootstraps from the node that stopped last and keeps all data', async () => {
    const result = await expectDone(converge);
    expect(result.stdout).toMatch(/server1\s+bootstrap from the node that stopped last/);
    expect(await on('server2', 'mariadb -NBe "SET SESSION wsrep_sync_wait=7; SELECT id FROM auth_db.proof"')).toBe(
      '42',
    );
    expect(await on('server3', 'cat /mnt/glusterfs/proof')).toBe('proof');
    expect((await expectDone(converge)).stdout).toMatch(/\b0 changed,/);
  });

  it('refuses a stale safe_to_bootstrap flag, because a node with a higher seqno would lose commits', async () => {
    await expectDone([...stopAll, '--service', 'mariadb']);
    const record = '/var/lib/mysql/grastate.dat';
    const seqno = Number(await on('server1', `awk '/^seqno/{print $2}' ${record}`));
    // The original file is restored afterwards, because the server could not join with a seqno that it does not have.
    await on('server2', `cp -a ${record} /root/grastate.dat && sed -i 's/^seqno:.*/seqno:   ${seqno + 10}/' ${record}`);
    const refused = await hpcha(['start', '--phase', '2', '--yes']);
    expect(refused.exitCode).toBe(77);
    expect(refused.stdout + refused.stderr).toMatch(/server2 \(seqno \d+\) is ahead/);
    expect(await on('server1', 'systemctl is-active mariadb || true')).toBe('inactive');
    await on('server2', `cp -a /root/grastate.dat ${record}`);
    await expectDone(['start', '--phase', '2', '--yes']);
  });
});
