// Every secret is rotated while jobs run and every store takes writes. Afterwards the old value must be refused.

import {readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it, vi} from 'vitest';
import {parse} from 'yaml';
import {stateDirectory} from '../../src/engine/runner/record/run-directory.ts';
import {type OwnLab, ownLab, startLoad} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';
import {administrator, person} from '../lab/support/web-people.ts';
import {appCode} from '../portal/support/memory-sign-in.ts';
import {trustSnapshotStore} from './support/snapshot-store.ts';

let site: OwnLab;
/** Every value that was in use at some time. None may appear in an output or a run log. */
const secretsSeen = new Set<string>();
const outputs: string[] = [];

const succeeds = async (host: string, command: string) => (await site.lab.ssh(host, command)).exitCode === 0;
const onAll = <T>(ask: (host: string) => Promise<T>) => Promise.all(controllers.map(ask));
const asKim = (command: string) => site.on('server1', 'runuser -l kim', command);
const stored = (name: string) => site.on('server2', `cat /etc/hpcha/secrets/${name}`);
const everywhere = (value: boolean) => controllers.map(() => value);

/** Resolves to the values before and after. */
async function rotate(words: string, read: () => Promise<readonly string[]> | readonly string[]) {
  const before = await read();
  outputs.push(await site.run(`rotate ${words} --verbose`));
  const after = await read();
  for (const value of [...before, ...after]) secretsSeen.add(value);
  expect(after.filter((value) => before.includes(value))).toEqual([]);
  return {before, after};
}

const isConnected = (unit: string) => succeeds('server2', `systemctl is-active ${unit}`);

/** Starts a client that stays logged in. */
async function connect(unit: string, command: string) {
  await site.on('server2', `systemd-run --unit=${unit} ${command}`);
  expect(await isConnected(unit)).toBe(true);
}

const sqlAccepts = (user: string, password: string) =>
  onAll((host) => succeeds(host, `mariadb -h 127.0.0.1 -u ${user} '-p${password}' -e 'SELECT 1'`));
const redisAccepts = (login: string, port: number) =>
  onAll((host) => succeeds(host, `echo 'AUTH ${login}' | redis-cli -p ${port} | grep -qx OK`));

async function expectRedisPassword(accepted: string, refused: string) {
  for (const port of [6379, 26379]) {
    expect(await redisAccepts(accepted, port)).toEqual(everywhere(true));
    expect(await redisAccepts(refused, port)).toEqual(everywhere(false));
  }
}

beforeAll(async () => {
  site = await ownLab('hpcharotate', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  site.edit((file) => {
    file.setIn(['network', 'vip_ssh_port'], 22);
    file.set('users', [{name: 'kim', uid: 2001}]);
    file.set('backup', {repository: `sftp:root@${site.net}.202:/srv/restic`, password: 'kept in the safe'});
    file.deleteIn(['nodes', 'compute_nodes', 1]);
  });
  await trustSnapshotStore(site);
  await site.run('setup');
});
afterAll(() => site.end());

describe('under load', () => {
  let load: Awaited<ReturnType<typeof startLoad>>;
  let longJob: string;
  const shortJobs: string[] = [];

  /** Enough short jobs that Slurm starts and finishes some at every moment of the next rotation. */
  async function queueShortJobs(count: number) {
    const submit = `sbatch --parsable --mem=10 --no-requeue --output=/dev/null --wrap 'sleep 1'`;
    shortJobs.push(...(await asKim(`for _ in $(seq ${count}); do ${submit}; done`)).split('\n'));
  }

  beforeAll(async () => {
    load = await startLoad(site, controllers);
    longJob = await asKim(`sbatch --parsable --mem=10 --no-requeue --wrap 'sleep 3000'`);
    await vi.waitUntil(async () => (await asKim(`squeue -h -j ${longJob} -o %T`)) === 'RUNNING', {timeout: 60_000});
  });

  it('database: the old passwords are refused, also for a root account that shared one', async () => {
    const variables = ['DB_ROOT_PASSWORD', 'DB_SLURM_PASSWORD', 'DB_AUTH_PASSWORD'];
    const password = `mysql_native_password USING PASSWORD('${site.variable('DB_ROOT_PASSWORD')}')`;
    await site.on('server1', 'mariadb', `ALTER USER root@localhost IDENTIFIED VIA unix_socket OR ${password}`);
    await queueShortJobs(10);

    await connect(
      'sql-client',
      `mariadb -h server1 -u admin -p${site.variable('DB_ROOT_PASSWORD')} -e 'DO SLEEP(3000)'`,
    );

    const {before, after} = await rotate('database', () => variables.map(site.variable));

    expect(await isConnected('sql-client')).toBe(false);
    for (const [index, user] of ['admin', 'slurm', 'auth'].entries()) {
      expect(await sqlAccepts(user, after[index])).toEqual(everywhere(true));
      expect(await sqlAccepts(user, before[index])).toEqual(everywhere(false));
    }
    const rootAccepts = (value: string) =>
      succeeds('server2', `runuser -u kim -- mariadb -u root -p${value} -e 'DO 1'`);
    expect([await rootAccepts(before[0]), await rootAccepts(after[0])]).toEqual([false, true]);
  });

  it('redis: servers and sentinels refuse the old password', async () => {
    await connect('redis-client', `redis-cli -h server1 -a ${site.variable('REDIS_PASSWORD')} subscribe news`);

    const {before, after} = await rotate('redis', () => [site.variable('REDIS_PASSWORD')]);

    expect(await isConnected('redis-client')).toBe(false);
    await expectRedisPassword(after[0], before[0]);
  });

  it('monitor: MariaDB and Redis refuse the old password', async () => {
    const {before, after} = await rotate('monitor', async () => [await stored('monitor')]);

    for (const [[password], isAccepted] of [
      [before, false],
      [after, true],
    ]) {
      expect(await sqlAccepts('hpcha_monitor', password)).toEqual(everywhere(isAccepted));
      expect(await redisAccepts(`hpcha_monitor ${password}`, 6379)).toEqual(everywhere(isAccepted));
    }
  });

  it('munge: a credential made with the old key is refused, and a drained partition stays drained', async () => {
    const oldCredential = await site.on('server1', 'munge -n --ttl=3600');
    await site.on('server1', 'scontrol create PartitionName=closed Nodes=node001 State=DRAIN');
    await queueShortJobs(10);

    await rotate('munge', async () => [await stored('munge')]);

    const newCredential = await site.on('server1', 'munge -n');
    for (const host of [...controllers, 'node001']) {
      expect(await succeeds(host, `echo ${oldCredential} | unmunge`)).toBe(false);
      expect(await succeeds(host, `echo ${newCredential} | unmunge`)).toBe(true);
    }
    const states = await site.on('server1', `sinfo -h -o '%R %a' | grep -v ' up$'`);
    expect(states).toBe('closed drain');
    await site.on('server1', 'scontrol delete PartitionName=closed');
  });

  it('web: a session from before is refused, and signing in works', async () => {
    const admin = await administrator(site.config, `${site.net}.100`);
    expect((await admin.visitor.ask('GET', '/api/auth/me')).status).toBe(200);

    await rotate('web', async () => [
      ...['JWT_SECRET', 'SESSION_SECRET'].map(site.variable),
      ...(await Promise.all(['web_cluster', 'web_peer'].map(stored))),
    ]);

    expect((await admin.visitor.ask('GET', '/api/auth/me')).status).toBe(401);
    expect((await admin.visitor.ask('POST', '/api/auth/refresh')).status).toBe(401);
    const again = await administrator(site.config, `${site.net}.100`);
    expect((await again.visitor.ask('GET', '/api/auth/me')).status).toBe(200);
  });

  it("second-factor: a user's app still works, and a row that the old key encrypted does not", async () => {
    const admin = await administrator(site.config, `${site.net}.100`);
    const {visitor, name, password} = await person(admin, {name: 'lee', role: 'user', unix: null});
    const setup = await visitor.expect(200, 'POST', '/api/auth/second-factor/start', {json: {name, password}});
    const code = (laterMs) => appCode(String(setup.field('key')), Date.now() + laterMs);
    await visitor.expect(200, 'POST', '/api/auth/second-factor/confirm', {
      json: {ticket: setup.field('ticket'), code: code(0)},
    });
    const sql = (statement) => site.on('server1', 'mariadb -N auth_db', `SET wsrep_sync_wait = 1; ${statement}`);
    const oldRow = await sql('SELECT encrypted_key FROM second_factors');
    const signIn = async () =>
      (await visitor.ask('POST', '/api/auth/login', {json: {name, password, code: code(30_000)}})).status;

    const {after} = await rotate('second-factor', async () => [await stored('web_second_factor')]);

    expect(await onAll((host) => site.on(host, 'cat /etc/hpcha/web/secrets/second_factor_key'))).toEqual(
      controllers.map(() => after[0]),
    );
    expect(await signIn()).toBe(200);
    await sql(`UPDATE second_factors SET last_step = 0, encrypted_key = '${oldRow}'`);
    // The portal reports that it cannot decrypt the row.
    expect(await signIn()).toBe(409);
  });

  it('backup: only the new password opens the repository, which keeps its snapshots', async () => {
    await site.run('backup');
    const snapshots = (password) =>
      site.lab.ssh(
        'server2',
        `RESTIC_PASSWORD='${password}' restic -r sftp:root@${site.net}.202:/srv/restic list snapshots`,
      );
    const {stdout: kept} = await snapshots('kept in the safe');

    const {before, after} = await rotate('backup', () => [parse(readFileSync(site.config, 'utf8')).backup.password]);

    expect((await snapshots(before[0])).stderr).toContain('wrong password');
    expect([(await snapshots(after[0])).stdout, kept]).toEqual([kept, expect.stringMatching(/^\w{64}$/m)]);
    await site.run('backup');
  });

  it('web-ca: only the new CA verifies the portal', async () => {
    await site.on('server1', 'cp /etc/hpcha/web/tls/ca.crt /root/old-ca.crt');
    const verifies = (ca: string) => onAll((host) => succeeds('server1', `curl -sS --cacert ${ca} https://${host}/`));

    await rotate('web-ca', async () => [await stored('web_ca')]);

    expect(await verifies('/etc/hpcha/web/tls/ca.crt')).toEqual(everywhere(true));
    expect(await verifies('/root/old-ca.crt')).toEqual(everywhere(false));
  });

  it('slurm-ca: etcd and the state stores refuse a certificate from the old CA', async () => {
    await site.on('server1', 'rm -rf /root/old-lease && cp -r /etc/hpcha-slurm /root/old-lease');
    const accepts = (keys: string, port: number) =>
      onAll((host) => {
        const certificate = `--http1.1 --insecure --cert ${keys}/host.crt --key ${keys}/host.key`;
        return succeeds('server1', `curl -sS ${certificate} https://${host}:${port}/version`);
      });
    await queueShortJobs(20);

    await rotate('slurm-ca', async () => [await stored('slurm_ca')]);

    for (const port of [5012, 5013, 5014]) {
      expect(await accepts('/etc/hpcha-slurm', port)).toEqual(everywhere(true));
      expect(await accepts('/root/old-lease', port)).toEqual(everywhere(false));
    }
  });

  it('vip-ssh: the VIP presents a new host key', async () => {
    await rotate('vip-ssh', async () => [await site.on('node001', `ssh-keyscan ${site.net}.100 | grep ed25519`)]);
    // This key is public, and the check prints it.
    for (const value of secretsSeen) if (value.includes('ssh-ed25519')) secretsSeen.delete(value);
  });

  it('no write was lost, no job was killed, and accounting has every job', async () => {
    await load.end('server3');
    const states = () => asKim(`sacct -nXP -o state -j ${shortJobs.join()}`);
    await expect.poll(states, {timeout: 180_000, interval: 3000}).toBe(shortJobs.map(() => 'COMPLETED').join('\n'));
    expect(await asKim(`squeue -h -j ${longJob} -o %T`)).toBe('RUNNING');
    await asKim(`scancel ${longJob}`);
    await site.calm();
  });
});

it('setup finds nothing to change afterwards', async () => {
  expect(await site.run('setup')).toMatch(/\b0 changed/);
});

it('a password that was changed in the file alone is applied with --from-config', async () => {
  const [old, chosen] = [site.variable('REDIS_PASSWORD'), '비밀&번호#1;%s|/'];
  site.edit((file) => file.setIn(['environment', 'REDIS_PASSWORD'], chosen));

  outputs.push(await site.run('rotate redis --from-config'));

  secretsSeen.add(chosen);
  await expectRedisPassword(chosen, old);
});

it('a rotation that loses the Redis master is finished without it, and for it when it is back', async () => {
  const old = site.variable('REDIS_PASSWORD');
  const isMaster = (host: string) => succeeds(host, `REDISCLI_AUTH='${old}' redis-cli role | grep -qx master`);
  const victim = controllers[(await onAll(isMaster)).indexOf(true)];
  const interrupted = site.attempt('rotate redis');
  const acceptsTwoPasswords = () => succeeds(victim, `grep -q '^user default .*#.*#' /etc/redis/redis-6379.conf`);
  await expect.poll(acceptsTwoPasswords, {timeout: 60_000, interval: 100}).toBe(true);
  await site.lab.poweroff(victim);
  expect((await interrupted).exitCode).not.toBe(0);
  const wanted = site.variable('REDIS_PASSWORD');

  const refused = await site.attempt('setup');
  expect([refused.exitCode, refused.stderr]).toEqual([77, expect.stringContaining('hpcha-tui rotate redis')]);
  await site.run('rotate redis');
  await site.lab.poweron(victim);
  await expect.poll(() => succeeds(victim, 'systemctl is-active redis-sentinel nginx'), {timeout: 120_000}).toBe(true);
  await site.run('rotate redis');

  expect(site.variable('REDIS_PASSWORD')).toBe(wanted);
  await expectRedisPassword(wanted, old);
  await site.calm();
});

it('no old or new value is in any output or run log', () => {
  const runs = join(stateDirectory(process.env), 'runs');
  const logs = readdirSync(runs, {recursive: true, withFileTypes: true})
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'));
  expect(logs.filter((text) => text.includes('rotate-begin')).length).toBeGreaterThan(0);
  const lines = [...secretsSeen].flatMap((value) => value.split('\n')).filter((line) => !line.startsWith('-----'));
  expect(lines.filter((line) => line.length > 8 && [...outputs, ...logs].some((text) => text.includes(line)))).toEqual(
    [],
  );
});
