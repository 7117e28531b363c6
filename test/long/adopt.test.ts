// Discovers clusters that other tools built, diagnoses their faults, and adopts them under load.

import {readFileSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {type Fault, fillDisk, freezeUnit, killUnit, stopUnit} from '../../src/actions/drills/faults.ts';
import {type Lab, openLab} from '../../src/lab/handle.ts';
import {act} from '../lab/support/acts.ts';
import {cli, statusOf, untilCalm, untilGreen} from '../lab/support/cli.ts';
import {saveJournalsAndWipe} from '../lab/support/journals.ts';
import {isInThisPart} from './support/parts.ts';

const kept = process.env['HPCHA_TEST_LAB'];
const name = kept ?? 'hpchaothers';
const servers = ['server1', 'server2', 'server3'];
let lab: Lab;
let config: string;
let net: string;

async function on(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command, {timeoutMs: 180_000});
  expect(exitCode, `${host}: ${command}: ${stderr}`).toBe(0);
  return stdout.trim();
}

async function wipe(): Promise<void> {
  if (kept !== undefined) return;
  await saveJournalsAndWipe(name);
}

async function build(like: string): Promise<void> {
  await wipe();
  const up = await cli(['lab', 'up', '--install-host-packages', '--name', name, ...(kept ? [] : ['--like', like])], {
    timeoutMs: 1_200_000,
  });
  expect(up.exitCode, up.stderr).toBe(0);
  lab = await openLab(name);
  net = `10.77.${(await lab.state()).index}`;
  config = lab.config.replace(/[^/]+$/, 'found.yaml');
  const found = await discover(config);
  expect(found.exitCode, found.stderr).toBe(0);
}

function discover(output: string) {
  const beside = (file: string) => lab.config.replace(/[^/]+$/, file);
  return cli([
    'discover',
    `${net}.101`,
    '--output',
    output,
    '--force',
    '--identity',
    beside('id_ed25519'),
    '--known-hosts',
    beside('known_hosts'),
  ]);
}

/** `CODE@where` of each finding above the level info. */
async function found(): Promise<string[]> {
  const {status} = await statusOf(config);
  return [
    ...new Set(status.findings.filter(({level}) => level !== 'info').map(({code, where}) => `${code}@${where}`)),
  ].sort();
}

const soon = {timeout: 90_000, interval: 500};
const password = (key: string) => new RegExp(`${key}: "(.*)"`).exec(readFileSync(lab.config, 'utf8'))?.[1];
const sql = () => `MYSQL_PWD=${password('DB_ROOT_PASSWORD')} mariadb -N`;
const redis = () => `REDISCLI_AUTH=${password('REDIS_PASSWORD')} redis-cli -c`;

/** Adopts the cluster during writes, a job and a ping of the VIP, and checks that nothing was lost. */
async function adoptUnderLoad(change: (text: string) => string): Promise<void> {
  writeFileSync(
    config,
    `${change(readFileSync(config, 'utf8'))}lab: true\naccept: {no_home_backup: true, no_alerts: true, brick_on_system_disk: true}\n`,
  );
  const loop = (host: string, unit: string, write: string) =>
    on(
      host,
      `systemd-run --quiet --collect --unit=${unit} sh -c 'i=0; while sleep 0.2; do i=$(expr $i + 1); ${write} && echo $i >>/root/${unit}; done'`,
    );
  await on(
    'server1',
    `${sql()} -e 'CREATE DATABASE shop; CREATE TABLE shop.sold (id INT, host VARCHAR(9), PRIMARY KEY (id, host))'; mkdir /mnt/glusterfs/work`,
  );
  await on('server1', `for key in a b c d; do ${redis()} set $key kept; done; sacctmgr -i add account physics`);
  for (const host of servers) await loop(host, 'rows', `${sql()} -e "INSERT INTO shop.sold VALUES ($i, @@hostname)"`);
  await loop('node001', 'files', 'echo $i | dd status=none conv=fsync of=/mnt/glusterfs/work/$i');
  const job = await on(
    'server1',
    "sbatch --parsable -D /mnt/glusterfs --wrap 'until [ -e /root/enough ]; do sleep 1; done'",
  );
  await expect.poll(() => on('server1', `squeue -h -j ${job} -o %T`), soon).toBe('RUNNING');
  await on(
    'node001',
    `systemd-run --quiet --unit=pings sh -c 'exec stdbuf -oL ping -D -i 0.05 ${net}.100 >/root/pings'`,
  );

  const result = await act(config, name, 'adopt');
  expect(result.exitCode, result.stdout.slice(-3000) + result.stderr).toBe(0);

  const end = Number(await on('node001', 'date +%s.%N; systemctl stop pings files; touch /root/enough'));
  const answers = [...(await on('node001', "grep 'bytes from' /root/pings | cut -c2-16")).split('\n').map(Number), end];
  const gap = Math.max(...answers.slice(1).map((at, index) => at - (answers[index] ?? 0)));
  let rows = 0;
  for (const host of servers) {
    const written = (await on(host, 'systemctl stop rows; cat /root/rows')).split('\n');
    const stored = await on(
      'server2',
      `mariadb -N -e "SET wsrep_sync_wait=1; SELECT id FROM shop.sold WHERE host='${host}'"`,
    );
    expect(stored.split('\n')).toEqual(expect.arrayContaining(written));
    rows += written.length;
  }
  const files = (await on('node001', 'cat /root/files')).split('\n');
  expect((await on('server3', 'cat /mnt/glusterfs/work/*')).split('\n')).toEqual(expect.arrayContaining(files));
  process.stdout.write(
    `adopt: ${rows} rows, ${files.length} files of ${files.at(-1)}, the address away for ${gap.toFixed(2)} s at most\n`,
  );
  expect(gap).toBeLessThanOrEqual(1);
  expect(await on('server2', `for key in a b c d; do ${redis()} get $key; done`)).toBe('kept\nkept\nkept\nkept');
  await expect.poll(() => on('server1', `sacct -nPXD -j ${job} -o State`), soon).toBe('COMPLETED');
  expect(await on('server1', 'sacctmgr -nP show account physics; scontrol show config')).toMatch(
    /^physics.*PriorityWeightFairShare += 10000/s,
  );
  // VipFlapping counts the moves of the last ten minutes.
  await untilCalm(config, 120_000);
  await untilGreen(config, 660_000);
  const second = await act(config, name, 'adopt');
  expect(second.stdout, second.stderr).toMatch(/^0 changed, \d+ unchanged, 0 failed$/m);
}

describe.runIf(isInThisPart(0))('a cluster built by the legacy scripts', () => {
  let posture: string[];
  beforeAll(async () => {
    await build('legacy');
    posture = await found();
  });
  afterAll(wipe);
  const news = async () => (await found()).filter((each) => !posture.includes(each) && !each.startsWith('VipFlapping'));

  it('has configuration findings but no faults', () => {
    expect([...new Set(posture.map((each) => each.split('@')[0]))]).toEqual([
      'GaleraAddressEmpty',
      'GaleraFlushOff',
      'GlusterOption',
      'NoTolerance',
      'RedisMasterWithoutReplica',
      'RedisMayEvict',
      'SlurmAccountingLocalhost',
      'SlurmMountNotAwaited',
      'VipWeightTooSmall',
    ]);
  });

  const by = (inject: string, restore: string): Fault => ({inject, restore});
  const plainStop = (unit: string) => by(`systemctl stop ${unit}`, `systemctl start ${unit}`);
  const faults: [string, string, () => Fault, string][] = [
    ['mariadbd killed', 'server3', () => killUnit('mariadb'), 'GaleraNodeDown@server3'],
    ['mariadb stopped', 'server2', () => stopUnit('mariadb'), 'GaleraNodeDown@server2'],
    [
      'a database node desynced',
      'server2',
      () => by(`${sql()} -e 'SET GLOBAL wsrep_desync=1'`, `${sql()} -e 'SET GLOBAL wsrep_desync=0'`),
      'GaleraDesynced@server2',
    ],
    [
      'a database node isolated',
      'server3',
      () =>
        by(
          `${sql()} -e "SET GLOBAL wsrep_provider_options='gmcast.isolate=1'"`,
          `${sql()} -e "SET GLOBAL wsrep_provider_options='gmcast.isolate=0'"`,
        ),
      'GaleraPartitionMinority@server3',
    ],
    ['Redis killed', 'server2', () => killUnit('redis-server'), 'RedisNodeDown@server2'],
    ['a master without replica stopped', 'server1', () => stopUnit('redis-server'), 'RedisClusterDown@cluster'],
    ['Redis frozen', 'server3', () => freezeUnit('redis-server'), 'RedisNotAnswering@server3'],
    ['glusterd stopped', 'server2', () => stopUnit('glusterd'), 'GlusterdDown@server2'],
    [
      'a brick killed',
      'server3',
      () => by('kill "$(cat /run/gluster/vols/*/*-brick.pid)"', 'gluster --mode=script volume start data_volume force'),
      'GlusterBrickDown@server3',
    ],
    [
      'the volume unmounted',
      'server3',
      () => by('umount -l /mnt/glusterfs', 'systemctl start mnt-glusterfs.mount'),
      'GlusterMountMissing@server3',
    ],
    ['a standby slurmctld stopped', 'server3', () => plainStop('slurmctld'), 'SlurmctldDown@server3'],
    ['the first slurmctld stopped', 'server1', () => plainStop('slurmctld'), 'SlurmctldDown@server1'],
    ['slurmdbd stopped', 'server1', () => plainStop('slurmdbd'), 'SlurmAccountingDown@cluster'],
    ['munge stopped', 'server3', () => plainStop('munge'), 'SlurmMungeDown@server3'],
    [
      'a node down',
      'server1',
      () =>
        by('scontrol update NodeName=node001 State=DOWN Reason=test', 'scontrol update NodeName=node001 State=RESUME'),
      'SlurmNodesDown@cluster',
    ],
    [
      'slurm.conf changed on one',
      'server2',
      () => by('echo MaxJobCount=9999 >>/etc/slurm/slurm.conf', 'sed -i /MaxJobCount/d /etc/slurm/slurm.conf'),
      'SlurmConfigDrift@',
    ],
    ['keepalived of a standby stopped', 'server3', () => plainStop('keepalived'), 'KeepalivedDown@server3'],
    ['keepalived of the owner stopped', 'server1', () => plainStop('keepalived'), 'KeepalivedDown@server1'],
    [
      'a second owner of the VIP',
      'server3',
      () => by(`ip addr add ${net}.100/32 dev eth1`, `ip addr del ${net}.100/32 dev eth1`),
      'VipDuplicate@cluster',
    ],
    ['a disk nearly full', 'server3', () => fillDisk('/var/lib/mysql', 95), 'DiskFull@server3'],
  ];
  it.each(faults)('reports the fault and its recovery: %s', async (_title, host, fault, expected) => {
    await on(host, fault().inject);
    try {
      await expect.poll(async () => (await news()).join(' '), {timeout: 30_000}).toContain(expected);
    } finally {
      await on(host, fault().restore);
    }
    await expect.poll(news, soon).toEqual([]);
  });

  it('is discovered and judged with a controller off', async () => {
    await lab.poweroff('server3');
    try {
      expect((await discover(`${config}.off`)).exitCode).toBe(1);
      const text = (file: string) => readFileSync(file, 'utf8').replaceAll(/^(#| +SESSION_SECRET).*\n/gm, '');
      expect(text(`${config}.off`)).toBe(text(config));
      await expect
        .poll(news, soon)
        .toEqual(expect.arrayContaining(['ControllerLost@server3', 'RedisClusterDown@cluster']));
      expect((await cli(['adopt', '--dry-run', '--config', config])).exitCode).toBe(77);
    } finally {
      await lab.poweron('server3');
    }
    // Its fstab entry is tried only once, before glusterd responds.
    await on(
      'server3',
      'until systemctl start mnt-glusterfs.mount; do sleep 1; done; systemctl reset-failed; systemctl restart slurmdbd slurmctld',
    );
    // With Gluster's default settings, an entry that the first heal misses waits ten minutes for the next.
    await expect.poll(() => on('server1', 'gluster volume heal data_volume').then(news), soon).toEqual([]);
  });

  it('is refused by setup, and by an adoption that would lose settings', async () => {
    expect((await cli(['setup', '--dry-run', '--config', config])).stderr).toContain('adopt --dry-run');
    expect((await cli(['adopt', '--dry-run', '--config', lab.config])).stderr).toContain(
      'PriorityWeightFairshare=10000',
    );
  });

  it('is adopted under load without losing data', async () => {
    const shown = await cli(['adopt', '--dry-run', '--config', config]);
    expect(shown.stdout).toMatch(
      /unix_socket authentication for root.*keep the VIP.*redis\.conf.*slurmctld\.service aside/s,
    );
    await adoptUnderLoad((text) => text.replaceAll('web: false', 'web: true'));
  });
});

describe.runIf(isInThisPart(1))('built by hand', () => {
  beforeAll(() => build('by-hand'));
  afterAll(wipe);
  it('gets a replicated volume when it is adopted under load', async () => {
    expect(readFileSync(config, 'utf8')).toContain('master_name: mymaster');
    expect((await found()).join(' ')).not.toMatch(/Down|Lost|UnknownMember|Foreign/);
    await adoptUnderLoad((text) => text.replace('replica_count: 1', 'replica_count: 3'));
  });
});
