// Operations on real controllers: VIP switchover and repair, two operators, a changed plan, and the audit log.

import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {beforeAll, describe, expect, it, onTestFinished, vi} from 'vitest';
import {loadConfig} from '../../../src/engine/config/load.ts';
import {readOneService} from '../../../src/engine/monitor/one-service.ts';
import {openTransport} from '../../../src/engine/transport/open-transport.ts';
import type {Lab} from '../../../src/lab/handle.ts';
import {cli, startCli, statusOf, untilCalm} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {expectRefused} from '../support/galera-cases.ts';

const hosts = ['server1', 'server2', 'server3'] as const;
let lab: Lab;
let vip = '';

beforeAll(async () => {
  // A separate state directory keeps out the runs of an earlier cluster with the same name.
  const state = mkdtempSync(join(tmpdir(), 'hpcha-operate-'));
  vi.stubEnv('XDG_STATE_HOME', state);
  const world = await deployedLab();
  lab = world.lab;
  vip = world.status.vip.address;
  return () => {
    vi.unstubAllEnvs();
    rmSync(state, {recursive: true, force: true});
  };
});

async function ownerNow(): Promise<string> {
  const {status} = await statusOf(lab.config);
  const [owner, ...more] = status.vip.owners;
  if (owner === undefined || more.length > 0) throw new Error(`owners: ${status.vip.owners.join(', ')}`);
  return owner;
}

/** Reads as `status` does, but without the program's start-up and logins, whose time depends on the host's load. */
async function connectedReader() {
  const {config, secrets} = await loadConfig(lab.config, process.env);
  const transport = openTransport(config, {secrets});
  onTestFinished(() => transport.close());
  const deps = {config, transport, now: Date.now};
  const read = async () =>
    (await readOneService('keepalived', deps, AbortSignal.timeout(30_000), performance.now())).judgement;
  await read();
  return read;
}

/** Records when one controller adds or removes the VIP. All hosts of a lab share one clock. */
async function watchAddress(host: string): Promise<void> {
  await lab.ssh(
    host,
    `systemctl stop hpcha-test-watch 2>/dev/null; rm -f /run/hpcha-test-watch; systemd-run --quiet --collect --unit=hpcha-test-watch --property=StandardOutput=file:/run/hpcha-test-watch ip -ts -o monitor address`,
  );
}

/** The intervals in which that controller held the VIP, in milliseconds. */
async function held(host: string, atFirst: boolean): Promise<readonly (readonly [number, number])[]> {
  const {stdout} = await lab.ssh(host, 'systemctl stop hpcha-test-watch 2>/dev/null; cat /run/hpcha-test-watch');
  const spans: [number, number][] = [];
  let since: number | null = atFirst ? 0 : null;
  for (const line of stdout.split('\n').filter((each) => each.includes(`${vip}/`))) {
    const at = Date.parse(`${/\[([^\]]+)\]/.exec(line)?.[1] ?? ''}Z`);
    if (line.includes('Deleted')) {
      if (since !== null) spans.push([since, at]);
      since = null;
    } else since ??= at;
  }
  if (since !== null) spans.push([since, Number.MAX_SAFE_INTEGER]);
  return spans;
}

describe('failover-vip on real controllers', () => {
  it('moves the VIP to the target with at most 300 ms of downtime, and never has two owners', async () => {
    const from = await ownerNow();
    const to = hosts.find((host) => host !== from) ?? 'server1';
    for (const host of hosts) await watchAddress(host);
    const result = await cli([
      ...['failover-vip', '--to', to, '--config', lab.config],
      ...['--yes', '--confirm', to, '--reason', 'a test of the move'],
    ]);
    expect(result.exitCode, result.stdout + result.stderr).toBe(0);
    const gap = /longest downtime (\d+) ms \((\d+) ping replies/.exec(result.stdout);
    expect(Number(gap?.[2])).toBeGreaterThan(20);
    expect(Number(gap?.[1])).toBeLessThanOrEqual(300);
    expect(await ownerNow()).toBe(to);
    const spans = (await Promise.all(hosts.map(async (host) => held(host, host === from)))).flat();
    for (const [index, [begin, end]] of spans.entries())
      for (const [other, [b, e]] of spans.entries())
        if (index < other)
          expect(Math.min(end, e) <= Math.max(begin, b), `two owners: ${begin}–${end} and ${b}–${e}`).toBe(true);
    const flags = await Promise.all(hosts.map((host) => lab.ssh(host, 'cat /run/hpcha/vrrp.maint')));
    expect(flags.map(({stdout}) => stdout.trim())).toEqual(['0', '0', '0']);
  });

  it('refuses an unhealthy target with its reasons', async () => {
    const from = await ownerNow();
    const to = hosts.find((host) => host !== from) ?? 'server1';
    await lab.ssh(to, 'systemctl stop keepalived');
    const result = await cli(['failover-vip', '--to', to, '--config', lab.config, '--dry-run']);
    await lab.ssh(to, 'systemctl start keepalived');
    expect(result.exitCode).toBe(77);
    expect(result.stderr).toContain(`keepalived on ${to} is inactive`);
    await untilCalm(lab.config);
  });

  it('reports the orphaned VIP of a killed keepalived within 3 s, and repair-vip removes it', async () => {
    const from = await ownerNow();
    const readKeepalived = await connectedReader();
    onTestFinished(async () => {
      // This also runs after a failure, because the following tests need the daemon.
      await lab.ssh(
        from,
        'systemctl unmask --runtime keepalived; systemctl reset-failed keepalived; systemctl start keepalived',
      );
    });
    // The processes are frozen first. Otherwise the VRRP process may notice that its parent died, and remove the VIP.
    const kill = ['STOP', 'KILL'].map((signal) => `systemctl kill --kill-whom=all -s ${signal} keepalived`);
    await lab.ssh(from, ['systemctl mask --runtime keepalived', ...kill].join('; '));
    const killed = Date.now();
    const {at, findings} = await readKeepalived();
    expect(findings).toContainEqual(expect.objectContaining({code: 'VipOrphaned', where: from}));
    expect(at - killed).toBeLessThanOrEqual(3000);
    const {status} = await statusOf(lab.config, ['--service', 'keepalived']);
    expect(status.findings.map(({code}) => code)).toContain('VipOrphaned');
    const result = await cli([
      'repair-vip',
      '--config',
      lab.config,
      '--yes',
      '--confirm',
      from,
      '--reason',
      'a test of the repair',
    ]);
    expect(result.exitCode, result.stdout + result.stderr).toBe(0);
    const left = await lab.ssh(from, `ip -o -4 addr show to ${vip}/32`);
    expect(left.stdout).toBe('');
    await lab.ssh(
      from,
      'systemctl unmask --runtime keepalived; systemctl reset-failed keepalived; systemctl start keepalived',
    );
    await untilCalm(lab.config);
  });
});

describe('two operators', () => {
  it('the second gets 75 and the name of the first', async () => {
    const from = await ownerNow();
    const to = hosts.find((host) => host !== from) ?? 'server2';
    // The target is named, because the most advanced replica changes between readings.
    const replica = await redisTarget();
    const first = startCli([
      ...['switch-redis', '--to', replica, '--config', lab.config],
      ...['--yes', '--confirm', replica, '--reason', 'the first of two'],
    ]);
    await first.untilLine(/── /);
    const second = await cli([
      'failover-vip',
      '--to',
      to,
      '--config',
      lab.config,
      '--yes',
      '--confirm',
      to,
      '--reason',
      'the second',
    ]);
    const {exitCode, output} = await first.ended;
    expect(second.exitCode, second.stderr).toBe(75);
    expect(second.stderr).toMatch(/locked by \S+@\S+.*switch-redis.*the first of two/s);
    expect(exitCode, output).toBe(0);
    await untilCalm(lab.config);
  });
});

describe('the audit log', () => {
  it('is consistent on the console and all controllers, and contains no secret', async () => {
    const verified = await cli(['journal', 'verify', '--config', lab.config]);
    expect(verified.stdout).toMatch(/all 4 replicas of the audit log are intact and consistent/);
    const {stdout} = await lab.ssh('server2', 'cat /var/log/hpcha/audit.jsonl; stat -c %a /var/log/hpcha/audit.jsonl');
    expect(stdout.trimEnd().endsWith('640')).toBe(true);
    const secrets = await lab.ssh(
      'server1',
      'cat /etc/hpcha/secrets/*; awk \'$1=="requirepass"{gsub(/"/,"",$2);print $2}\' /etc/redis/redis.conf',
    );
    for (const secret of secrets.stdout.split('\n').filter((line) => line.length > 7))
      expect(stdout).not.toContain(secret);
  });

  it('fails verification if a replica was modified or truncated', async () => {
    const file = '/var/log/hpcha/audit.jsonl';
    await lab.ssh('server3', `cp -a ${file} /root/audit.kept; sed -i 's/a test of the move/nothing at all/' ${file}`);
    const changed = await cli(['journal', 'verify', '--config', lab.config]);
    await lab.ssh('server3', `cp -a /root/audit.kept ${file}; sed -i '$d' ${file}; sed -i '$d' ${file}`);
    const cut = await cli(['journal', 'verify', '--config', lab.config]);
    await lab.ssh('server3', `cp -a /root/audit.kept ${file}`);
    expect(changed.exitCode).toBe(2);
    expect(changed.stdout).toMatch(/server3, line \d+: the entry of run \w+ was modified after it was written/);
    expect(cut.exitCode).toBe(2);
    expect(cut.stdout).toMatch(/server3: an entry from before run \w+ is missing or was rewritten/);
  });
});

describe('bootstrap-galera on a healthy cluster', () => {
  it('is refused, and shows why', async () => {
    await expectRefused(
      lab.config,
      ['--dry-run'],
      [/server1, server2, server3 is in a Primary component/, /0\w+|[1-9]\w+/],
    );
  });
});

async function redisTarget(): Promise<string> {
  const dry = await cli(['switch-redis', '--config', lab.config, '--dry-run', '--json']);
  const {target} = JSON.parse(dry.stdout) as {readonly target: string};
  return target;
}
