// Tests the transport against a real sshd, sudo, MariaDB and Redis, and against the failure of each.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {afterEach, beforeAll, describe, expect, it} from 'vitest';
import type {Argv} from '../../../src/base/core/argv.ts';
import {type HpchaError, isHpchaError} from '../../../src/base/core/error.ts';
import {Permit} from '../../../src/base/core/permit.ts';
import type {ReadCommand} from '../../../src/base/core/read-command.ts';
import {Secret} from '../../../src/base/core/secret.ts';
import {type LoadedConfig, loadConfig} from '../../../src/engine/config/load.ts';
import type {SshConfig} from '../../../src/engine/config/schema.ts';
import type {HostConnection, ReadResult} from '../../../src/engine/transport/host.ts';
import {openTransport} from '../../../src/engine/transport/open-transport.ts';
import type {Lab} from '../../../src/lab/handle.ts';
import {bareMachines} from '../support/machines.ts';

const never = new AbortController().signal;
const permit = new Permit('test', 'test');
const monitorPassword = 'monitor-Passw0rd-of-the-test';

let lab: Lab;
let loaded: LoadedConfig;
let operatorPassword: Secret;
const closing: (() => Promise<void>)[] = [];

beforeAll(async () => {
  lab = await bareMachines();
  loaded = await loadConfig(lab.config, process.env);
  operatorPassword = new Secret(readFileSync(lab.paths.operatorPassword, 'utf8').trim());
  const install =
    'apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq -y install mariadb-server redis-server';
  const installed = await lab.ssh('server1', install, {timeoutMs: 600_000});
  expect(installed.exitCode, installed.stderr).toBe(0);
}, 900_000);

afterEach(async () => {
  for (const close of closing.splice(0)) await close();
});
type Asked = {count: number};

function connect(ssh: Partial<SshConfig> = {}, asked: Asked = {count: 0}, password = operatorPassword): HostConnection {
  const controllers = loaded.config.nodes.controllers.map((one) => ({...one, ssh: {...one.ssh, ...ssh}}));
  const config = {...loaded.config, nodes: {...loaded.config.nodes, controllers}};
  const transport = openTransport(config, {
    secrets: loaded.secrets,
    askPassword: async () => {
      asked.count += 1;
      return password;
    },
  });
  closing.push(() => transport.close());
  return transport.connection('server1');
}
const look = (argv: Argv, more: Partial<ReadCommand> = {}): ReadCommand => ({
  name: argv[0],
  argv,
  privileged: true,
  timeoutMs: 4000,
  ...more,
});

async function failure(work: Promise<unknown>): Promise<HpchaError> {
  const error = await work.then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  if (!isHpchaError(error)) throw new Error(`expected an HpchaError, got ${String(error)}`);
  return error;
}
const stdout = (result: ReadResult | undefined): string =>
  result?.kind === 'output' ? result.output.stdout.trim() : `${result?.error.code}: ${result?.error.what}`;
const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;

async function timed<T>(work: () => Promise<T>): Promise<{value: T; ms: number}> {
  const startedAt = performance.now();
  return {value: await work(), ms: performance.now() - startedAt};
}

describe('as root', () => {
  const eight: readonly ReadCommand[] = [
    look(['cat', '/proc/loadavg', '/proc/meminfo']),
    look(['ip', '-j', 'addr']),
    look(['df', '-P', '/data']),
    look(['systemctl', 'show', '-p', 'ActiveState,SubState,MainPID', 'ssh', 'mariadb', 'redis-server']),
    look(['stat', '-c', '%s %Y', '/var/lib/mysql/grastate.dat'], {acceptedExitCodes: [0, 1]}),
    look(['uname', '-r']),
    look(['hostname']),
    look(['cat', '/etc/machine-id'], {privileged: false}),
  ];

  it('runs eight reads concurrently on a new and on a reused connection, and prints the timings', async () => {
    const colds: number[] = [];
    for (let round = 0; round < 3; round += 1) {
      const cold = await timed(() => connect().reader.readAll(eight, never));
      expect(cold.value.map((result) => result.kind)).toEqual(eight.map(() => 'output'));
      colds.push(cold.ms);
    }
    const {reader} = connect();
    await reader.ping(never);
    const warm: number[] = [];
    for (let round = 0; round < 15; round += 1) warm.push((await timed(() => reader.readAll(eight, never))).ms);
    console.log(
      `eight looks: cold median ${median(colds).toFixed(0)} ms, warm median ${median(warm).toFixed(0)} ms, best ${Math.min(...warm).toFixed(0)} ms`,
    );
    // The comparison with a single query reveals a fixed delay or sequential queries, even on a busy host.
    const one = await Promise.all(
      [0, 1, 2].map(async () => (await timed(() => reader.readAll(eight.slice(0, 1), never))).ms),
    );
    expect(Math.min(...warm)).toBeLessThan(12 * Math.max(...one));
  });

  it('runs thirty concurrent reads without exceeding the MaxSessions of sshd', async () => {
    const {reader} = connect();
    const answers = await Promise.all(
      Array.from({length: 30}, (_, n) => reader.read(look(['echo', String(n)], {timeoutMs: 15_000}), never)),
    );
    expect(answers.map((output) => output.stdout.trim())).toEqual(Array.from({length: 30}, (_, n) => String(n)));
  });

  it('reports the user and a small clock offset on ping', async () => {
    const {reader} = connect();
    await reader.ping(never);
    const pong = await reader.ping(never);
    expect(pong.user).toBe('root');
    expect(Math.abs(pong.clockOffsetMs)).toBeLessThan(250);
  });

  it('writes a file with mode and owner, and keeps the old file if the disk is full', async () => {
    const {writer, inspector} = connect();
    const file = {path: '/etc/hpcha-test', content: 'a secret\n', mode: '0640', owner: 'mysql', group: 'adm'};
    await writer.writeFile(file, permit, never);
    expect(await inspector.readFile(file.path, never)).toEqual({
      content: 'a secret\n',
      mode: '640',
      owner: 'mysql',
      group: 'adm',
    });
    await writer.run(
      ['sh', '-c', 'mkdir -p /mnt/tiny && mount -t tmpfs -o size=64k none /mnt/tiny'],
      permit,
      {timeoutMs: 5000},
      never,
    );
    await writer.writeFile({...file, path: '/mnt/tiny/x'}, permit, never);
    const full = await failure(
      writer.writeFile({...file, path: '/mnt/tiny/x', content: 'y'.repeat(200_000)}, permit, never),
    );
    expect(full).toMatchObject({
      code: 'command',
      what: expect.stringContaining('No space left'),
      hint: expect.stringContaining('disk is full'),
    });
    expect((await inspector.readFile('/mnt/tiny/x', never))?.content).toBe('a secret\n');
    await writer.run(['umount', '/mnt/tiny'], permit, {timeoutMs: 5000}, never);
  });

  it('runs a command as another user, streams its lines, returns its exit code and enforces the timeout', async () => {
    const {writer} = connect();
    const lines: string[] = [];
    const output = await writer.run(
      ['sh', '-c', 'id -un; cat; printf "\\033]52;c;AA\\007half"; exit 5'],
      permit,
      {timeoutMs: 5000, stdin: 'in\n', user: 'mysql', onLine: (line) => lines.push(line)},
      never,
    );
    expect(output).toMatchObject({exitCode: 5, stdout: 'mysql\nin\nhalf'});
    expect(lines).toEqual(['mysql', 'in', 'half']);
    expect(await failure(writer.run(['sleep', '30'], permit, {timeoutMs: 500}, never))).toMatchObject({
      code: 'timeout',
    });
  });

  it('refuses a change without a permit', async () => {
    const {writer} = connect();
    const forged = JSON.parse('{"runId":"x","planHash":"y"}');
    expect(await failure(writer.run(['true'], forged, {timeoutMs: 1000}, never))).toMatchObject({code: 'refused'});
    expect(await failure(writer.sql('SELECT 1', forged, never))).toMatchObject({code: 'refused'});
  });
});

describe('SQL', () => {
  it('returns rows over the socket within milliseconds, without control characters', async () => {
    const {reader} = connect();
    const [row] = await reader.query(
      "SELECT 18446744073709551615 AS big, NULL AS nil, 'a\x1b[31mb' AS hostile, CAST('2026-01-02' AS DATE) AS day",
      never,
    );
    expect(row).toEqual({big: '18446744073709551615', nil: null, hostile: 'ab', day: '2026-01-02'});
    const warm: number[] = [];
    for (let round = 0; round < 50; round += 1)
      warm.push((await timed(() => reader.query("SHOW GLOBAL STATUS LIKE 'wsrep_%'", never))).ms);
    console.log(`SHOW GLOBAL STATUS LIKE 'wsrep_%': median ${median(warm).toFixed(1)} ms`);
    // Without TCP_NODELAY it is 44 ms.
    expect(Math.min(...warm)).toBeLessThan(10);
  });

  it('refuses a write that a reader hides in a stored function', async () => {
    const {reader, writer} = connect();
    for (const statement of [
      'CREATE DATABASE IF NOT EXISTS guarded',
      'CREATE TABLE IF NOT EXISTS guarded.t (n INT) ENGINE=InnoDB',
      'CREATE OR REPLACE FUNCTION guarded.f() RETURNS INT MODIFIES SQL DATA BEGIN INSERT INTO guarded.t VALUES (1); RETURN 1; END',
    ]) {
      await writer.sql(statement, permit, never);
    }
    expect(await failure(reader.query('SELECT guarded.f()', never))).toMatchObject({
      code: 'command',
      what: expect.stringContaining('1792'),
    });
    expect(await reader.query('SELECT COUNT(*) AS n FROM guarded.t', never)).toEqual([{n: '0'}]);
  });

  it('times out a hung statement and runs the next one on a new connection', async () => {
    const {writer} = connect();
    await writer.sql('SELECT 1 AS n', permit, never);
    const {value, ms} = await timed(() => failure(writer.sql('SELECT SLEEP(30)', permit, never, {timeoutMs: 400})));
    expect(value).toMatchObject({code: 'timeout'});
    expect(ms).toBeLessThan(2000);
    expect(await writer.sql('SELECT 1 AS n', permit, never)).toEqual([{n: '1'}]);
  });

  it('a statement that the server cannot parse is quoted without the passwords in it', async () => {
    const {writer} = connect();
    const password = loaded.secrets.get('redis.password')?.reveal() ?? '';
    expect(password.length).toBeGreaterThan(4);
    const error = await failure(writer.sql(`CREATE USSER x IDENTIFIED BY '${password}'`, permit, never));
    expect(error).toMatchObject({code: 'command', what: expect.stringContaining('1064')});
    expect(JSON.stringify(error) + error.stack).not.toContain(password);
  });

  it('reports a stopped server as missing, and reconnects after a restart', async () => {
    const {reader} = connect();
    await reader.query('SELECT 1 AS n', never);
    await lab.ssh('server1', 'systemctl stop mariadb', {timeoutMs: 60_000});
    expect(await failure(reader.query('SELECT 1 AS n', never))).toMatchObject({
      code: 'missing',
      what: expect.stringContaining('mysqld.sock'),
    });
    await lab.ssh('server1', 'systemctl start mariadb', {timeoutMs: 60_000});
    expect(await reader.query('SELECT 1 AS n', never)).toEqual([{n: '1'}]);
  });
});

describe('Redis', () => {
  it('authenticates when a password is set, and reconnects after a restart', async () => {
    const {reader, writer} = connect();
    expect(await reader.redis(6379, ['ROLE'], never)).toEqual(['master', 0, []]);
    const password = loaded.secrets.get('redis.password')?.reveal() ?? '';
    await writer.redis(6379, ['CONFIG', 'SET', 'requirepass', password], permit, never);
    const other = connect();
    const warm: number[] = [];
    for (let round = 0; round < 30; round += 1)
      warm.push((await timed(() => other.reader.redis(6379, ['INFO', 'replication'], never))).ms);
    console.log(`INFO replication: median ${median(warm).toFixed(1)} ms`);
    await writer.redis(6379, ['CONFIG', 'SET', 'requirepass', 'another'], permit, never);
    expect(await failure(connect().reader.redis(6379, ['PING'], never))).toMatchObject({
      code: 'auth',
      what: expect.stringContaining('WRONGPASS'),
    });
    await lab.ssh('server1', 'systemctl restart redis-server', {timeoutMs: 60_000});
    await expect
      .poll(() => reader.redis(6379, ['PING'], never).catch((error: HpchaError) => error.code), {timeout: 10_000})
      .toBe('PONG');
    expect(await failure(reader.redis(6380, ['PING'], never))).toMatchObject({
      code: 'missing',
      what: expect.stringContaining('127.0.0.1:6380'),
    });
  });
});

describe.each([
  ['operator1', 0],
  ['operator2', 1],
] as const)('as %s, through sudo', (user, questions) => {
  it(`looks, reads and writes as root, and asks for the password ${questions} times`, async () => {
    const asked = {count: 0};
    const {reader, inspector, writer} = connect({user}, asked);
    const looks = [look(['id', '-un']), look(['id', '-un'], {privileged: false}), look(['cat', '/etc/shadow'])];
    for (let round = 0; round < 2; round += 1) {
      const results = await reader.readAll(looks, never);
      expect(results.map(stdout)).toEqual(['root', user, expect.stringContaining('root:')]);
    }
    const file = {path: `/etc/hpcha-${user}`, content: 'first line\nä\n', mode: '0600', owner: 'root', group: 'root'};
    await writer.writeFile(file, permit, never);
    expect(await inspector.readFile(file.path, never)).toMatchObject({content: file.content, mode: '600'});
    const output = await writer.run(['sh', '-c', 'id -un; cat'], permit, {timeoutMs: 5000, stdin: 'payload'}, never);
    expect(output.stdout).toBe('root\npayload');
    expect(await inspector.inspect(['id', '-un'], {user: 'mysql', timeoutMs: 5000}, never)).toMatchObject({
      stdout: 'mysql\n',
      exitCode: 0,
    });
    expect(asked.count).toBe(questions);
  });

  it('queries MariaDB with the monitoring account and writes through the mariadb client', async () => {
    const {reader, inspector, writer} = connect({user});
    await writer.run(['mkdir', '-p', '-m', '0700', '/etc/hpcha/secrets'], permit, {timeoutMs: 5000}, never);
    await writer.sql(
      `GRANT PROCESS ON *.* TO hpcha_monitor@localhost IDENTIFIED BY '${monitorPassword}'`,
      permit,
      never,
    );
    await writer.writeFile(
      {path: '/etc/hpcha/secrets/monitor', content: `${monitorPassword}\n`, mode: '0600', owner: 'root', group: 'root'},
      permit,
      never,
    );
    expect(await reader.query('SELECT CURRENT_USER() AS me', never)).toEqual([{me: 'hpcha_monitor@localhost'}]);
    expect(await writer.sql("SELECT 'a<b&\"c' AS x, NULL AS y, '' AS z", permit, never)).toEqual([
      {x: 'a<b&"c', y: null, z: ''},
    ]);
    expect(await inspector.query("SELECT User FROM mysql.user WHERE User='hpcha_monitor'", never)).toEqual([
      {User: 'hpcha_monitor'},
    ]);
    expect(await failure(writer.sql('SELECT broken FROM', permit, never))).toMatchObject({
      code: 'command',
      what: expect.stringContaining('1064'),
    });
  });
});

describe('secrets', () => {
  it('a wrong sudo password is requested three times and then not retried', async () => {
    const asked = {count: 0};
    const {inspector} = connect({user: 'operator2'}, asked, new Secret('wrong'));
    for (let round = 0; round < 2; round += 1) {
      expect(await failure(inspector.inspect(['id'], {timeoutMs: 5000}, never))).toMatchObject({
        code: 'auth',
        what: expect.stringContaining('sudo rejected the password'),
      });
    }
    expect(asked.count).toBe(3);
  });

  it("passwords and file contents are in no process's arguments or environment at any moment", async () => {
    const path = join(mkdtempSync(join(tmpdir(), 'hpcha-samples-')), 'samples.json');
    const sampler = spawn(process.execPath, [resolve(import.meta.dirname, '../support/sample-processes.ts'), path], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await once(sampler.stdout, 'data');
    const {writer, reader} = connect({user: 'operator2'});
    const content = 'content-that-nobody-may-see';
    for (let round = 0; round < 10; round += 1) {
      await writer.writeFile(
        {path: '/etc/hpcha-hidden', content, mode: '0600', owner: 'root', group: 'root'},
        permit,
        never,
      );
      await writer.sql(`SET @a = '${monitorPassword}', @b = SLEEP(0.1)`, permit, never);
      await reader.query('SELECT 1 AS n', never);
    }
    sampler.kill('SIGTERM');
    await once(sampler, 'exit');
    const samples: {texts: string[]} = JSON.parse(readFileSync(path, 'utf8'));
    const all = samples.texts.join('\n');
    expect(all).toContain('mariadb');
    for (const secret of [operatorPassword.reveal(), content, monitorPassword]) expect(all).not.toContain(secret);
    rmSync(path);
  });

  it('an account that sudo allows one command can run only that command', async () => {
    const script = [
      'id operator3 >/dev/null 2>&1 || useradd --create-home --shell /bin/sh operator3',
      'install -d -m 700 -o operator3 ~operator3/.ssh && install -m 600 -o operator3 ~operator1/.ssh/authorized_keys ~operator3/.ssh/',
      "echo 'operator3 ALL=(root) NOPASSWD: /usr/bin/cat /etc/shadow' > /etc/sudoers.d/20-restricted && chmod 440 /etc/sudoers.d/20-restricted",
    ].join(' && ');
    expect(await lab.ssh('server1', script)).toMatchObject({exitCode: 0});
    const {reader} = connect({user: 'operator3'}, {count: 0}, new Secret('it has none'));
    const results = await reader.readAll(
      [look(['cat', '/etc/shadow']), look(['cat', '/etc/sudoers']), look(['id', '-un'], {privileged: false})],
      never,
    );
    expect(results.map(stdout)).toEqual([
      expect.stringContaining('root:'),
      expect.stringContaining('auth:'),
      'operator3',
    ]);
  });
});

describe('host keys', () => {
  it('a changed key is refused with its line, and an unknown one with the command to run', async () => {
    const dir = mkdtempSync(join(tmpdir(), 'hpcha-known-'));
    const real = readFileSync(lab.paths.knownHosts, 'utf8');
    const changed = join(dir, 'changed');
    writeFileSync(changed, real.replace(/(AAAAC3NzaC1lZDI1NTE5AAAAI)[A-Za-z0-9+/]{4}/g, '$1AAAA'));
    const error = await failure(connect({known_hosts: changed}).reader.ping(never));
    expect(error).toMatchObject({
      code: 'host-key',
      what: expect.stringMatching(/SHA256:.*changed:\d+ contains .*SHA256:/),
    });
    const empty = join(dir, 'empty');
    const unknown = await failure(connect({known_hosts: empty}).reader.ping(never));
    expect(unknown).toMatchObject({code: 'host-key', hint: expect.stringContaining('ssh-keyscan')});
    const learned = connect({known_hosts: empty, host_key: 'accept-new'});
    expect((await learned.reader.ping(never)).user).toBe('root');
    expect((await connect({known_hosts: empty}).reader.ping(never)).user).toBe('root');
  });
});

describe('a host that becomes unreachable', () => {
  it('with a stopped sshd keeps open sessions working, and new connections time out after 4 s', async () => {
    const open = connect();
    await open.reader.ping(never);
    await lab.ssh('server1', 'systemctl kill --kill-whom=main -s STOP ssh');
    try {
      expect((await open.reader.read(look(['hostname']), never)).stdout).toBe('server1\n');
      const {value, ms} = await timed(() => failure(connect().reader.ping(never)));
      expect(value).toMatchObject({code: 'unreachable', what: expect.stringContaining('sshd sent no banner')});
      expect(ms).toBeLessThan(5000);
    } finally {
      await open.writer.run(
        ['systemctl', 'kill', '--kill-whom=main', '-s', 'CONT', 'ssh'],
        permit,
        {timeoutMs: 5000},
        never,
      );
    }
  });

  it('through a cut link fails running commands within 5 s and is reconnected automatically', async () => {
    const {reader} = connect();
    await reader.ping(never);
    const work = [
      failure(reader.read(look(['sleep', '60'], {timeoutMs: 60_000}), never)),
      failure(reader.query('SELECT SLEEPY FROM (SELECT 1) t', never)),
    ];
    await work[1];
    await lab.cut('server1');
    const {value, ms} = await timed(async () => work[0]);
    expect(value).toMatchObject({code: 'unreachable'});
    expect(ms).toBeLessThan(5000);
    const {ms: next} = await timed(() => failure(reader.read(look(['hostname']), never)));
    expect(next).toBeLessThan(4500);
    await lab.mend('server1');
    await expect
      .poll(
        () =>
          reader.read(look(['hostname']), never).then(
            (output) => output.stdout,
            () => 'lost',
          ),
        {timeout: 15_000, interval: 500},
      )
      .toBe('server1\n');
  });

  it('through a power-off fails each read within 5 s and is reconnected after power-on', async () => {
    const {reader} = connect();
    await reader.ping(never);
    await lab.poweroff('server1');
    for (let round = 0; round < 3; round += 1) {
      const {value, ms} = await timed(() => reader.readAll([look(['hostname']), look(['id'])], never));
      expect(value.map((result) => result.kind === 'error' && result.error.code)).toEqual([
        'unreachable',
        'unreachable',
      ]);
      expect(ms).toBeLessThan(5000);
    }
    await lab.poweron('server1');
    await expect
      .poll(
        () =>
          reader.read(look(['hostname']), never).then(
            (output) => output.stdout,
            () => 'lost',
          ),
        {timeout: 30_000, interval: 500},
      )
      .toBe('server1\n');
  });
});
