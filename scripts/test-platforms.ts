// `npm run test:platforms [RELEASE...] [--keep]`: deploys a cluster on each Debian release and tests its recovery. It
// updates the release's row in docs/development/measurements.md and the readings that test/platforms replays. A failed
// lab stays up.

import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {join, resolve} from 'node:path';
import {gzipSync} from 'node:zlib';
import {surveyOf} from '../src/actions/platform.ts';
import {type DrillReport, worstRto} from '../src/base/core/drill/report.ts';
import {displayVersion} from '../src/base/core/package-version.ts';
import {loadConfig} from '../src/engine/config/load.ts';
import {collect} from '../src/engine/monitor/collect.ts';
import {createRedactor} from '../src/engine/runner/record/redact.ts';
import {openTransport} from '../src/engine/transport/open-transport.ts';
import {type Lab, openLab} from '../src/lab/handle.ts';
import {statusProbes} from '../src/probes/services.ts';
import {cli, statusOf, untilCalm, untilGreen} from '../test/lab/support/cli.ts';
import {Recorder} from '../test/support/transcript.ts';

type Platform = {
  readonly release: string;
  readonly traits?: string;
  readonly says: string;
  readonly configure: (lab: Lab) => Promise<string>;
};

const platforms: readonly Platform[] = [
  {
    release: 'bullseye',
    traits: 'ubuntu,ufw-on',
    says: 'all traits of Ubuntu, ufw on, a file of the old scripts, Redis as a cluster',
    configure: ({name}) => succeed('lab', 'config', '--format', 'legacy', '--name', name),
  },
  {
    release: 'bookworm',
    traits: 'no-sources',
    says: 'no package source, from a bundle',
    configure: async (lab) => {
      await succeed('bundle', '--release', 'bookworm', '--output', join(lab.paths.dir, 'bundle'));
      return `${readFileSync(lab.config, 'utf8')}\npackages:\n  offline: bundle\n`;
    },
  },
  {
    release: 'trixie',
    says: 'Valkey, firewalld on one controller',
    configure: async (lab) => {
      const {exitCode, stderr} = await lab.ssh(
        'server3',
        'apt-get -qq update && apt-get -qq install --no-install-recommends firewalld && firewall-cmd --state',
        {timeoutMs: 300_000},
      );
      assert.equal(exitCode, 0, stderr);
      return readFileSync(lab.config, 'utf8').replace('redis:\n', 'redis:\n  program: valkey\n');
    },
  },
];

const root = resolve(import.meta.dirname, '..');

async function succeed(...words: readonly string[]): Promise<string> {
  const {exitCode, stdout, stderr} = await cli(words, {timeoutMs: 3_600_000});
  assert.equal(exitCode, 0, `${words.join(' ')}\n${stdout.slice(-3000)}\n${stderr}`);
  return stdout;
}

/** Returns the duration in whole seconds. */
async function timed(title: string, work: () => Promise<unknown>): Promise<number> {
  process.stdout.write(`  ${title} … `);
  const since = performance.now();
  await work();
  const seconds = Math.round((performance.now() - since) / 1000);
  process.stdout.write(`${seconds} s\n`);
  return seconds;
}

/** Records the hosts' responses to one status query, and returns their package versions. */
async function record(release: string, file: string): Promise<string> {
  const {config, secrets} = await loadConfig(file, {});
  const signal = AbortSignal.timeout(60_000);
  const transport = openTransport(config, {secrets, signal});
  try {
    const survey = surveyOf(await collect(['reach', 'survey'], {config, transport, now: Date.now}, signal), 'server1');
    assert(survey !== undefined);
    const recorder = new Recorder(transport);
    const at = Date.now();
    await collect(statusProbes, {config, transport: recorder.transport, now: Date.now}, signal);
    const {cluster, network, storage, redis, nodes} = config;
    const withoutSsh = (key: string, value: unknown): unknown => (key === 'ssh' ? undefined : value);
    const kept = JSON.stringify(
      {
        config: {lab: true, cluster, network, storage, nodes, redis: {mode: redis.mode}},
        survey,
        transcript: recorder.transcript(release, at),
      },
      withoutSsh,
    );
    writeFileSync(join(root, `test/platforms/${release}.json.gz`), gzipSync(createRedactor(secrets)(kept)));
    const programs = {
      slurmctld: 'Slurm',
      'mariadb-server': 'MariaDB',
      'redis-server': 'Redis',
      'valkey-server': 'Valkey',
      'glusterfs-server': 'GlusterFS',
      keepalived: 'keepalived',
    };
    return Object.entries(programs)
      .flatMap(([name, title]) =>
        survey.packages[name] === undefined ? [] : `${title} ${displayVersion(survey.packages[name])}`,
      )
      .join(', ');
  } finally {
    await transport.close();
  }
}

async function testPlatform({release, traits, says, configure}: Platform): Promise<readonly unknown[]> {
  const name = `p${release}`;
  await cli(['lab', 'down', '--wipe', '--name', name]);
  await timed('hosts', () =>
    succeed(
      'lab',
      'up',
      '--install-host-packages',
      '--name',
      name,
      '--release',
      release,
      ...(traits ? ['--traits', traits] : []),
    ),
  );
  const lab = await openLab(name);
  const file = join(lab.paths.dir, 'platform.yaml');
  await timed('configuration', async () => writeFileSync(file, await configure(lab), {mode: 0o600}));
  const run = (...words: readonly string[]) => succeed(...words, '--yes', '--config', file);
  const withConfirmation = async (...words: readonly string[]): Promise<readonly string[]> => {
    const {target} = JSON.parse(await succeed(...words, '--dry-run', '--json', '--config', file));
    return [...words, '--yes', '--config', file, '--confirm', target, '--reason', 'test of the platform'];
  };
  const confirmed = async (...words: readonly string[]): Promise<string> =>
    succeed(...(await withConfirmation(...words)));
  const sql = async (host: string, text: string) => (await lab.ssh(host, 'mariadb -NB', {input: text})).stdout.trim();
  const setup = await timed('setup', () => run('setup'));
  const {findings} = await untilGreen(file, 300_000);
  const again = await timed('setup again', async () => assert.match(await run('setup'), /^0 changed/m));
  const versions = await record(release, file);

  // A Redis cluster does not rebalance its masters after a failover, which is a finding.
  const rebalanceRedis = async (): Promise<void> => {
    if ((await statusOf(file)).status.findings.some(({code}) => code === 'RedisClusterColocatedMasters'))
      await confirmed('switch-redis');
  };
  let outages = '';
  await timed('D14', async () => {
    const {report}: {readonly report: DrillReport} = JSON.parse(
      (await cli(await withConfirmation('drill', 'run', 'D14', '--json'), {timeoutMs: 1_200_000})).stdout,
    );
    outages = report.services
      .map(
        (each) =>
          `${each.service} ${((worstRto(each) ?? 0) / 1000).toFixed(1)}${each.loss ? ` (${each.loss.lost})` : ''}`,
      )
      .join(', ');
    process.stdout.write(`${outages}; ${report.findings.map(({code}) => code).join(' ')}; `);
    assert.notEqual(report.healMs, null);
    // Times are reported but not asserted, because the machine is shared.
    for (const name of ['mariadb', 'glusterfs', 'redis'])
      assert.equal(report.services.find(({service}) => service === name)?.loss?.lost, 0, name);
  });
  const restore = await timed('backup and restore', async () => {
    await sql(
      'server1',
      'CREATE DATABASE kept; CREATE TABLE kept.t (id INT PRIMARY KEY) ENGINE=Aria; INSERT INTO kept.t VALUES (7); CREATE TABLE kept.v (id INT PRIMARY KEY) WITH SYSTEM VERSIONING',
    );
    await run('backup');
    await sql('server1', 'DROP DATABASE kept');
    await confirmed('restore', '--host', 'server1');
    assert.equal(await sql('server3', 'SET wsrep_sync_wait = 1; SELECT id FROM kept.t'), '7');
  });
  await rebalanceRedis();
  await untilCalm(file, 120_000);
  const tests = await timed('test --all', () => confirmed('test', '--all'));

  await rebalanceRedis();
  const back = await timed('power cut of all', async () => {
    // The VIP moves of the earlier tests would count as flapping.
    for (const machine of (await lab.state()).machines)
      await lab.ssh(machine.name, 'truncate -cs0 /var/log/hpcha/vrrp-events.log');
    await lab.save('cut');
    await untilGreen(file, 600_000);
  });
  if (!process.argv.includes('--keep')) await succeed('lab', 'down', '--wipe', '--name', name);
  return [
    release,
    says,
    versions,
    setup,
    again,
    back,
    outages,
    restore,
    tests,
    [...new Set(findings.map(({code}) => code))].join(', ') || 'none',
  ];
}

const named = process.argv.slice(2).filter((word) => !word.startsWith('--'));
const chosen = platforms.filter(({release}) => named.length === 0 || named.includes(release));
assert(chosen.length >= named.length, `releases: ${platforms.map(({release}) => release).join(', ')}`);
let failed = 0;
for (const platform of chosen) {
  process.stdout.write(`${platform.release}: ${platform.says}\n`);
  try {
    const row = `| ${(await testPlatform(platform)).join(' | ')} |`;
    const page = join(root, 'docs/development/measurements.md');
    writeFileSync(page, readFileSync(page, 'utf8').replace(new RegExp(`^\\| ${platform.release} \\|.*`, 'm'), row));
  } catch (thrown) {
    failed += 1;
    process.stdout.write(`failed\n${String(thrown)}\n`);
  }
}
process.stdout.write(`${chosen.length - failed} passed, ${failed} failed\n`);
process.exitCode = failed === 0 ? 0 : 1;
