// The health check: a fault on only this host releases the VIP, and a fault on all hosts does not.

import {spawn} from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import {createServer, type Server} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, onTestFinished, test} from 'vitest';
import {renderPlain} from '../../../../src/actions/render.ts';

let directory: string;
let peer: Server;
let says: string;
let nginxPort: number;
let peers: readonly string[];

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'vrrp-check-'));
  says = 'in-service';
  // Nothing listens there, whereas the machine may use port 80.
  nginxPort = 1;
  peers = ['127.0.0.1'];
  peer = createServer((socket) => socket.end(`${says}\n`));
  await new Promise<void>((resolve) => peer.listen(0, '127.0.0.1', resolve));
});

afterEach(async () => {
  rmSync(directory, {recursive: true});
  await new Promise((resolve) => peer.close(resolve));
});

/** Runs the check of galera against a server that says this (null: it does not respond) and one peer. */
async function check(database: string | null): Promise<{readonly exit: number | null; readonly result: string}> {
  const {exit, said} = await run('galera', database);
  return {exit, result: said.split(' ')[0] ?? ''};
}

async function run(
  name: string,
  database: string | null,
  answer = database === null ? 'exit 1' : `printf '${database}'`,
  env = {},
): Promise<{readonly exit: number | null; readonly said: string}> {
  const address = peer.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const text = renderPlain('keepalived/vrrp-check.sh', {
    mountPoint: '/mnt',
    writeMark: join(directory, 'written'),
    webMark: join(directory, 'in-service'),
    port,
  });
  writeFileSync(
    join(directory, 'vrrp-check'),
    text
      .replaceAll('/run/hpcha', directory)
      .replace('127.0.0.1/80', `127.0.0.1/${nginxPort}`)
      .replace('/run/nginx.pid', join(directory, 'nginx.pid'))
      .replace('/proc/self/mounts', join(directory, 'mounts')),
  );
  writeFileSync(join(directory, 'mariadb'), `#!/bin/sh\n${answer}\n`);
  chmodSync(join(directory, 'mariadb'), 0o755);
  const child = spawn('/usr/bin/bash', [join(directory, 'vrrp-check'), name, ...peers], {
    env: {PATH: `${directory}:${onlyThese()}`, ...env},
    timeout: 10_000,
  });
  const exit = await new Promise<number | null>((resolve) => child.on('close', resolve));
  const result = join(directory, 'check', name);
  return {exit, said: existsSync(result) ? readFileSync(result, 'utf8').trim() : ''};
}

/** Runs three times every two seconds on each controller: every program that it starts counts, and no other is there to be started. */
function onlyThese(): string {
  const programs = join(directory, 'programs');
  if (!existsSync(programs)) {
    mkdirSync(programs);
    for (const name of ['timeout', 'bash', 'stat', 'mv', 'mkdir'])
      symlinkSync(`/usr/bin/${name}`, join(programs, name));
  }
  return programs;
}

const rows = (state: number, status: string) =>
  `wsrep_cluster_status\\t${status}\\nwsrep_local_state\\t${state}\\nwsrep_ready\\tON\\n`;

test.each([
  ['synced', 4],
  ['a donor', 2],
])('a database that is %s is in service', async (_word, state) => {
  expect(await check(rows(state, 'Primary'))).toEqual({exit: 0, result: 'ok'});
});

test.each([
  ['does not respond', null],
  ['is joining', rows(1, 'Primary')],
  ['is outside the primary component', rows(4, 'non-Primary')],
])('a database that %s releases the VIP while a peer is in service', async (_word, database) => {
  expect(await check(database)).toEqual({exit: 1, result: 'fail'});
});

test('a good response passes although bash fails to wait for the finished process, as 5.2 sometimes does', async () => {
  const {exit, said} = await run('galera', rows(4, 'Primary'), undefined, {'BASH_FUNC_wait%%': '() { return 255; }'});
  expect({exit, said}).toMatchObject({exit: 0, said: expect.stringMatching(/^ok/)});
});

test('a database that hangs in the middle of its answer is given up', async () => {
  const {exit, said} = await run('galera', null, `printf 'wsrep_ready\\tON\\n'; exec /usr/bin/sleep 30`);
  expect(exit).toBe(1);
  expect(said).toMatch(/^fail \d+ the database does not respond; 127/);
});

test.each(['failing', 'maintenance', ''])(
  'while the only peer says "%s" the address stays, and the result still says fail',
  async (word) => {
    says = word;
    expect(await check(null)).toEqual({exit: 0, result: 'fail'});
  },
);

test.each([
  [0, 0],
  [5, 1],
  [-3600, 1],
])('%i s after no peer was in service, a failed check exits with %i if one is', async (seconds, exit) => {
  says = 'failing';
  await check(null);
  const record = join(directory, 'no-healthy-peer');
  expect(Number(readFileSync(record, 'utf8'))).toBeCloseTo(Date.now() / 1000, -2);
  const now = Math.floor(Date.now() / 1000);
  writeFileSync(record, `${now - seconds}\n`);
  says = 'in-service';
  expect(await check(null)).toEqual({exit, result: 'fail'});
});

// keepalived fails a check after 5 s, so the timeouts of dead peers must not add up.
test('all peers are queried at the same time, and one that is in service is enough', async () => {
  peers = Array(4).fill('127.0.0.1');
  const open = new Set();
  peer.removeAllListeners('connection').on('connection', (socket) => {
    open.add(socket.resume().on('end', () => open.delete(socket)));
    if (open.size === peers.length) socket.end('in-service\n');
  });
  expect(await check(null)).toEqual({exit: 1, result: 'fail'});
});

test('nginx that does not respond gives the address away while web is in service and a peer is better off', async () => {
  writeFileSync(join(directory, 'in-service'), '');
  const {exit, said} = await run('web', null);
  expect(exit).toBe(1);
  expect(said).toMatch(/^fail \d+ nginx does not respond; 127\.0\.0\.1 is in service$/);
});

test.each([
  {state: 'is busy', accepts: true, isRunnable: true, silentSeconds: 0, exit: 0},
  {state: 'has been busy for over a minute', accepts: true, isRunnable: true, silentSeconds: 61, exit: 1},
  {state: 'is frozen', accepts: true, isRunnable: false, silentSeconds: 0, exit: 1},
  {state: 'refuses connections', accepts: false, isRunnable: true, silentSeconds: 0, exit: 1},
])('the check exits with $exit if nginx $state', async ({accepts, isRunnable, silentSeconds, exit}) => {
  const nginx = createServer((socket) => socket.resume());
  nginx.once('connection', (socket) => socket.end('HTTP/1.1 301 Moved Permanently\r\n'));
  await new Promise<void>((resolve) => nginx.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void nginx.close());
  nginxPort = nginx.address().port;
  writeFileSync(join(directory, 'in-service'), '');
  writeFileSync(join(directory, 'nginx.pid'), '7\n');
  writeFileSync(join(directory, 'pgrep'), `#!/bin/sh\n${isRunnable}\n`, {mode: 0o755});
  expect((await run('web', null)).said).toMatch(/^ok \d+ nginx responds/);

  const lastResponse = join(directory, 'nginx-responded');
  writeFileSync(lastResponse, `${Number(readFileSync(lastResponse, 'utf8')) - silentSeconds}\n`);
  if (!accepts) nginxPort = 1;
  expect((await run('web', null)).exit).toBe(exit);
});

test('without the mark that web is in service nobody looks for nginx, and the result says what is true then', async () => {
  const {exit, said} = await run('web', null);
  expect(exit).toBe(0);
  expect(said).toMatch(/^ok \d+ the portal was stopped on all controllers, or is not deployed yet$/);
});

const mounted = (at: string, type: string): void =>
  writeFileSync(join(directory, 'mounts'), `proc /proc proc rw 0 0\ns1:/vol ${at} ${type} rw,relatime 0 0\n`);

test('a mount that was written to a moment ago is in service', async () => {
  mounted('/mnt', 'fuse.glusterfs');
  writeFileSync(join(directory, 'written'), '');
  expect(await run('gluster', null)).toMatchObject({
    exit: 0,
    said: expect.stringMatching(/^ok \d+ last write [01] s ago$/),
  });
});

test('a mount whose last write is too old gives the address away', async () => {
  mounted('/mnt', 'fuse.glusterfs');
  writeFileSync(join(directory, 'written'), '');
  const before = Date.now() / 1000 - 100;
  utimesSync(join(directory, 'written'), before, before);
  expect(await run('gluster', null)).toMatchObject({
    exit: 1,
    said: expect.stringMatching(/last write 10[01] s ago; 127/),
  });
});

test('a mount that has accepted no write since the boot passes for a minute, and then releases the VIP', async () => {
  mounted('/mnt', 'fuse.glusterfs');
  expect((await run('gluster', null)).exit).toBe(0);
  const since = join(directory, 'first-write-awaited');
  writeFileSync(since, `${Number(readFileSync(since, 'utf8')) - 61}\n`);
  expect(await run('gluster', null)).toMatchObject({exit: 1, said: expect.stringContaining('no write has succeeded')});
});

test.each([
  ['/mnt', 'ext4'],
  ['/mnt/below', 'fuse.glusterfs'],
])('%s as %s is not the mount', async (at, type) => {
  mounted(at, type);
  expect(await run('gluster', null)).toMatchObject({exit: 1, said: expect.stringContaining('/mnt is not mounted;')});
});

test('a check that nobody knows moves nothing', async () => {
  expect(await run('nonsense', null)).toEqual({exit: 0, said: ''});
});
