// Every portal service responds through the VIP, and enforces roles and tokens.

import {generateKeyPairSync, sign} from 'node:crypto';
import {afterAll, beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import {diskUsageFile} from '../../../src/base/core/disk-usage.ts';
import {acted} from '../support/acts.ts';
import {cli, startCli} from '../support/cli.ts';
import {type DeployedLab, deployedLab} from '../support/deployed-lab.ts';
import {slurmOn} from '../support/slurm-lease.ts';
import {administrator, makeUnixAccount, type Person, person} from '../support/web-people.ts';
import {WebVisitor} from '../support/web-visitor.ts';

const controllers = ['server1', 'server2', 'server3'] as const;
const healthPaths = [
  ...['/api/auth', '/api/jobs', '/api/files', '/api/monitoring', '/ws', '', '/monitoring', '/admin'].map(
    (path) => `${path}/healthz`,
  ),
];

let world: DeployedLab;
let vip: string;
let admin: Person;
let plain: Person;

beforeAll(async () => {
  world = await deployedLab();
  vip = world.status.vip.address;
  admin = await administrator(world.config, vip);
  plain = await person(admin, {name: 'plain', role: 'user', unix: null});
}, 1_200_000);

async function on(host: string, command: string): Promise<string> {
  const result = await world.lab.ssh(host, command);
  if (result.exitCode !== 0) throw new Error(`${host}: ${command}: exit ${result.exitCode}\n${result.stderr}`);
  return `${result.stdout}\n${result.stderr}`;
}

describe('the eight services', () => {
  it('are ok on every controller and through the VIP', async () => {
    const health = await cli(['health', '--config', world.config]);
    expect(health.stdout.match(/\bok \d+ ms\b/g)).toHaveLength(24);
    expect(health.exitCode).toBe(0);
    const visitor = new WebVisitor(vip);
    for (const path of healthPaths) {
      const answer = await visitor.expect(200, 'GET', path);
      expect([path, answer.field('status')]).toEqual([path, 'ok']);
      expect(controllers).toContain(answer.headers['x-hpcha-node']);
    }
  });

  it('have a valid nginx configuration and a hardened unit', async () => {
    for (const host of controllers) {
      expect(await on(host, 'nginx -t')).toContain('test is successful');
      const said = await on(host, "systemd-analyze security --no-pager 'hpcha-web@auth' | tail -1");
      expect(Number(/: ([\d.]+) /.exec(said)?.[1])).toBeLessThanOrEqual(3);
    }
  });

  it('have secrets that only root can read, and are not given the secrets of other services', async () => {
    const modes = await on('server1', "find /etc/hpcha/web/secrets -printf '%m %u %y\\n' | sort -u");
    expect(modes.trim().split('\n')).toEqual(['600 root f', '700 root d']);
    for (const unit of ['jobs', 'files', 'dashboard']) {
      const seed = await on('server1', `ls /run/credentials/hpcha-web@${unit}.service 2>/dev/null || true`);
      expect(seed).not.toMatch(/jwt_seed|db_auth|peer_key/);
    }
  });

  it('get a deleted helper socket back from a run whose console is killed, and the socket survives repeated restarts', async () => {
    await on('server1', 'rm /etc/systemd/system/hpcha-peer.socket');
    const start = startCli(['start', '--phase', '6', '--yes', '--config', world.config]);
    const runId = /^run ([0-9a-f]+):/.exec(await start.untilLine(/^run [0-9a-f]+:/))?.[1] ?? '';
    start.kill('SIGKILL');
    await start.ended;
    const {runs} = JSON.parse((await cli(['runs', 'list', '--json', '--config', world.config])).stdout);
    expect(runs).toContainEqual(expect.objectContaining({runId, state: 'running'}));
    const again = await cli(['runs', 'attach', runId, '--config', world.config]);
    expect(again.stdout).toContain('restart the helper sockets if their units changed');
    expect(again.stdout + again.stderr).toMatch(/[1-9]\d* changed, \d+ unchanged, 0 failed/);
    expect(again.exitCode).toBe(0);
    // Four in ten failed with "address in use", as systemd's own children still held the old socket.
    const restart = 'systemctl try-restart hpcha-helpers.target; systemctl is-active hpcha-peer.socket';
    const said = await on('server1', `for i in $(seq 15); do ${restart}; systemctl reset-failed; done`);
    expect(said.trim().split('\n')).toEqual(Array.from({length: 15}, () => 'active'));
  });
});

describe('signing in', () => {
  it('gives cookies that scripts cannot read and other sites do not send', async () => {
    const answer = await new WebVisitor(vip).signIn(plain.name, plain.password);
    const cookies = answer.headers['set-cookie'] ?? [];
    const of = (name: string): string => cookies.find((line) => line.startsWith(`${name}=`)) ?? '';
    for (const name of ['__Host-hpcha_access', '__Host-hpcha_access_refresh'])
      for (const attribute of ['HttpOnly', 'Secure', 'SameSite=Strict']) expect(of(name)).toContain(`; ${attribute}`);
    expect(of('__Host-hpcha_access')).toContain('; Path=/;');
    expect(answer.headers['strict-transport-security']).toMatch(/^max-age=\d+/);
  });

  it('locks the account after wrong passwords until an administrator unlocks it', async () => {
    const guessed = await person(admin, {name: 'guessed', role: 'user', unix: null});
    const guesser = new WebVisitor(vip);
    const statuses: number[] = [];
    for (let attempt = 0; attempt < 8; attempt += 1) {
      const {status} = await guesser.ask('POST', '/api/auth/login', {json: {name: guessed.name, password: 'no'}});
      statuses.push(status);
      if (status === 429) break;
    }
    expect(statuses.at(-1)).toBe(429);
    expect(statuses.slice(0, -1).every((status) => status === 401)).toBe(true);
    const right = {json: {name: guessed.name, password: guessed.password}};
    const locked = await guesser.ask('POST', '/api/auth/login', right);
    expect([locked.status, Number(locked.headers['retry-after']) > 0]).toEqual([429, true]);
    await admin.visitor.expect(204, 'POST', `/api/auth/users/${guessed.id}/unlock`);
    await guesser.expect(200, 'POST', '/api/auth/login', right);
  });

  it('creates a session that is valid on every controller, and signing out revokes it everywhere', async () => {
    const leaver = new WebVisitor(vip);
    await leaver.signIn(plain.name, plain.password);
    const {status} = world;
    const addresses = controllers.map((host) => status.controllers[host]?.address ?? '');
    const elsewhere = addresses.map((address) => {
      const visitor = new WebVisitor(address);
      for (const [name, value] of leaver.cookies) visitor.cookies.set(name, value);
      return visitor;
    });
    for (const visitor of elsewhere) await visitor.expect(200, 'GET', '/api/auth/me');
    await leaver.expect(204, 'POST', '/api/auth/logout');
    for (const visitor of elsewhere) {
      // Each service caches the validity of a session for five seconds.
      await expect.poll(async () => (await visitor.ask('GET', '/api/auth/me')).status, {timeout: 8000}).toBe(401);
    }
  });
});

describe('the overview of a researcher', () => {
  let researcher: Person;
  let wasFirstActive = false;
  const switchSlurmTo = (host: string) => acted(world.config, host, 'takeover-slurm', '--to', host);

  beforeAll(async () => {
    // `scontrol show config`, on which the job routes depend, behaves differently unless the first controller is active.
    wasFirstActive = (await slurmOn(world.lab).active()) === 'server1';
    if (wasFirstActive) await switchSlurmTo('server2');
    await makeUnixAccount(world.lab, 'hana', 4731);
    researcher = await person(admin, {name: 'hana', role: 'user', unix: 'hana'});
  });

  afterAll(async () => {
    if (wasFirstActive) await switchSlurmTo('server1');
  });

  it('has the free CPUs of the partition, and a wait once a job has taken them all', async () => {
    const partition = async () => (await researcher.visitor.ask('GET', '/api/jobs/capacity')).field(0);
    const soon = {timeout: 90_000, interval: 2000};
    const total = Number(await on('server1', 'sinfo -h -n node001 -o %c | head -n 1'));
    await expect.poll(partition, soon).toMatchObject({
      isDefault: true,
      up: true,
      cpus: {free: total, total},
      gpus: {free: 0, total: 0},
      wait: {jobsAhead: 0, seconds: 0},
    });
    onTestFinished(async () => void (await on('server1', 'scancel --name=takes-all')));
    await on('server1', "sbatch -J takes-all --exclusive --time=30 -D /tmp -o /dev/null --wrap 'sleep 300'");
    await expect.poll(partition, soon).toMatchObject({
      cpus: {free: 0, total},
      wait: {jobsAhead: 0, seconds: expect.toSatisfy((seconds) => seconds > 25 * 60 && seconds <= 31 * 60)},
    });
  });

  it('has the disk usage of their directory on the volume', async () => {
    // A helper keeps the record that it found at its start, so no request to Files may come before the measurement.
    const home = '/mnt/glusterfs/home/hana';
    await on('server1', `install -d -o hana -g hana -m 700 ${home}`);
    const write = `mkdir -p ${home}/data && dd if=/dev/urandom of=${home}/data/file bs=1M count=4 conv=fsync`;
    await on('server1', `runuser -u hana -- sh -c '${write}'`);
    // A controller that measured the directory before this write would report that figure until its next walk.
    const measure = `systemctl stop hpcha-disk-usage; rm -f ${diskUsageFile}; systemctl start hpcha-disk-usage`;
    await Promise.all(controllers.map((host) => on(host, measure)));
    const usage = await researcher.visitor.expect(200, 'GET', '/api/files/usage');
    expect([usage.field('path'), usage.field('incomplete')]).toEqual([home, null]);
    expect(usage.field('bytes')).toBeGreaterThanOrEqual(4 * 2 ** 20);
    expect(usage.field('bytes')).toBeLessThan(6 * 2 ** 20);
    expect(usage.field('volume', 'totalBytes')).toBe(
      Number(await on('server1', `df -B1 --output=size ${home} | tail -1`)),
    );
  });

  it('has the partitions, but no disk usage, without a Unix account', async () => {
    expect((await plain.visitor.expect(200, 'GET', '/api/jobs/capacity')).field(0, 'isDefault')).toBe(true);
    await plain.visitor.expect(403, 'GET', '/api/files/usage');
  });

  it('has the list of their jobs while a controller other than the first runs slurmctld', async () => {
    expect((await researcher.visitor.expect(200, 'GET', '/api/jobs')).field('total')).toBe(0);
  });
});

describe('the API refuses', () => {
  it('a user on the routes for administrators', async () => {
    for (const [method, path] of [
      ['GET', '/api/auth/users'],
      ['GET', '/api/monitoring/actions'],
      ['GET', '/api/monitoring/logs'],
      ['GET', '/api/monitoring/config'],
      ['GET', '/api/jobs'],
    ] as const) {
      expect([path, (await plain.visitor.ask(method, path)).status]).toEqual([path, 403]);
    }
    const body = {json: {input: {nodes: 'node001', mode: 'drain', why: 'no'}}};
    await plain.visitor.expect(403, 'POST', '/api/monitoring/actions/slurm-node/plan', body);
    await plain.visitor.expect(403, 'PATCH', `/api/auth/users/${plain.id}`, {json: {role: 'admin'}});
  });

  it('a change without a CSRF token or from another origin', async () => {
    const path = `/api/auth/users/${plain.id}`;
    const json = {displayName: 'changed'};
    await admin.visitor.expect(403, 'PATCH', path, {json, csrf: false});
    await admin.visitor.expect(403, 'PATCH', path, {json, headers: {origin: 'https://elsewhere.example'}});
    expect((await admin.visitor.expect(200, 'GET', path)).field('displayName')).toBe('');
    await admin.visitor.expect(200, 'PATCH', path, {json: {displayName: ''}, headers: {origin: `https://${vip}`}});
  });

  it('a token that is unsigned, signed with another key, or has modified claims', async () => {
    const [header = '', claims = '', signature = ''] = (admin.visitor.cookies.get('__Host-hpcha_access') ?? '').split(
      '.',
    );
    const encoded = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
    const {privateKey} = generateKeyPairSync('ed25519');
    const forged = `${header}.${claims}`;
    const raised: Record<string, unknown> = JSON.parse(Buffer.from(claims, 'base64url').toString('utf8'));
    const tokens = {
      right: `${forged}.${signature}`,
      none: `${encoded({alg: 'none', typ: 'JWT'})}.${claims}.`,
      otherKey: `${forged}.${sign(null, Buffer.from(forged), privateKey).toString('base64url')}`,
      changed: `${header}.${encoded({...raised, name: 'other'})}.${signature}`,
    };
    const statuses: Record<string, readonly number[]> = {};
    for (const [name, token] of Object.entries(tokens)) {
      const headers = {authorization: `Bearer ${token}`};
      const stranger = new WebVisitor(vip);
      const auth = await stranger.ask('GET', '/api/auth/users', {headers});
      const metrics = await stranger.ask('GET', '/api/monitoring/actions', {headers});
      statuses[name] = [auth.status, metrics.status];
    }
    expect(statuses).toEqual({right: [200, 200], none: [401, 401], otherKey: [401, 401], changed: [401, 401]});
  });

  it('a body above the size limit of the service', async () => {
    const body = Buffer.alloc(2 * 1024 * 1024, 0x20);
    const headers = {'content-type': 'application/json'};
    await new WebVisitor(vip).expect(413, 'POST', '/api/auth/login', {body, headers});
  });

  it('an internal route requested from outside', async () => {
    await new WebVisitor(vip).expect(404, 'GET', '/internal/snapshot');
  });
});
