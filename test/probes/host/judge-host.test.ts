// The judge of the hosts themselves.

import {readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import type {HostFacts} from '../../../src/base/core/facts/host.ts';
import {collect} from '../../../src/engine/monitor/collect.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {backupFindings} from '../../../src/probes/host/judge-backups.ts';
import {parseMarkerFiles} from '../../../src/probes/host/parse.ts';
import {type HostTranscript, replay, type Transcript} from '../../support/transcript.ts';
import {codesOf, configOf, healthy, hostFacts, seen, unit, withHost} from '../support/readings.ts';

const config = configOf();
const disk = (path: string, used: number, over: Partial<HostFacts['disks'][number]> = {}) => ({
  path,
  sizeBytes: 100,
  usedBytes: used,
  inodesUsedPercent: 1,
  readOnly: false,
  ...over,
});

function findings(over: Partial<HostFacts>, given = config): readonly string[] {
  const snapshot = withHost(healthy(given), 'host', {server2: seen(hostFacts('server2', over))});
  return codesOf(judge({snapshot, config: given, history: []}));
}

describe('hosts', () => {
  it('a filling disk is a warning, a full one is critical, and the data directory has its own limit', () => {
    expect(findings({disks: [disk('/', 79)]})).toEqual([]);
    expect(findings({disks: [disk('/', 80)]})).toEqual(['warning DiskFilling server2']);
    expect(findings({disks: [disk('/', 50), disk('/data', 91)]})).toEqual(['critical DiskFull server2']);
    expect(findings({disks: [disk('/', 50), disk('/var/lib/mysql', 96)]})).toEqual([
      'critical DiskDatadirFull server2',
    ]);
  });

  it('inodes and read-only filesystems count like full ones', () => {
    expect(findings({disks: [disk('/', 5, {inodesUsedPercent: 85})]})).toEqual(['warning InodesFilling server2']);
    expect(findings({disks: [disk('/', 5, {inodesUsedPercent: null})]})).toEqual([]);
    expect(findings({disks: [disk('/', 5, {readOnly: true})]})).toEqual(['critical FilesystemReadOnly server2']);
  });

  it('clocks are compared with each other, not with ours', () => {
    expect(findings({clockOffsetMs: 1500})).toEqual(['warning ClockSkew server2']);
    expect(findings({clockOffsetMs: -6000})).toEqual(['critical ClockSkew server2']);
    const shifted = Object.fromEntries(
      ['server1', 'server2', 'server3'].map((host) => [host, seen(hostFacts(host, {clockOffsetMs: 9000}))]),
    );
    const all = judge({snapshot: withHost(healthy(config), 'host', shifted), config, history: []});
    expect(all.findings.map((each) => `${each.level} ${each.code}`)).toEqual(['info OwnClockDiffers']);
    expect(all.level).toBe('ok');
  });

  it('an unsynchronised clock is a warning, except in a lab', () => {
    expect(findings({timeSynchronised: false})).toEqual(['warning TimeNotSynchronised server2']);
    expect(findings({timeSynchronised: false}, configOf(3, {lab: true}))).toEqual([]);
  });

  it('a failed managed unit is a warning, and any other is info', () => {
    const units = [unit('mariadb.service')];
    expect(findings({units, failedUnits: ['mariadb.service']})).toEqual(['warning UnitFailed server2']);
    expect(findings({units, failedUnits: ['apt-daily.service']})).toEqual(['info UnitFailed server2']);
    expect(findings({units: [{...unit('mariadb.service', 'inactive'), enabled: 'masked-runtime'}]})).toEqual([
      'warning UnitMasked server2',
    ]);
  });

  it('pending restarts, drill leftovers, low memory and a wrong host name are reported', () => {
    expect(findings({pendingRestarts: ['mariadb']})).toEqual(['warning RestartPending server2']);
    expect(findings({leftovers: ['table inet hpcha_drill']})).toEqual(['warning DrillResidue server2']);
    expect(findings({memory: {totalBytes: 100, availableBytes: 1}})).toEqual(['critical MemoryLow server2']);
    expect(findings({hostname: 'localhost'})).toEqual(['warning HostCallsItselfOtherwise server2']);
    expect(findings({hostname: 'server2.example.org'})).toEqual([]);
  });

  it('a held cluster lock is reported once, as info with a remedy', () => {
    const held = ['server1', 'server3'].reduce(
      (snapshot, host) => withHost(snapshot, 'host', {[host]: seen(hostFacts(host, {locked: true}))}),
      healthy(config),
    );
    const judged = judge({snapshot: held, config, history: []});
    expect(codesOf(judged)).toEqual(['info OperationLockHeld cluster']);
    expect(judged.findings[0]).toMatchObject({params: {hosts: 'server1, server3'}, remedy: 'runs list'});
    expect(judged.level).toBe('ok');
    expect(findings({locked: false})).toEqual([]);
  });
});

describe('database backups', () => {
  const at = Date.parse('2026-12-18T12:00:00Z');
  const told = (copies: Readonly<Record<string, readonly string[]>>, given = config) => {
    const snapshot = Object.entries(copies).reduce(
      (so, [host, backups]) => withHost(so, 'host', {[host]: seen(hostFacts(host, {backups}))}),
      {...healthy(given), at},
    );
    return backupFindings({snapshot, config: given, history: []});
  };

  it('are old if no controller has one from the last two nights', () => {
    const [old] = told({server1: ['20261216T023000Z', '20261215T023000Z'], server2: ['20261214T023000Z']});
    expect(old).toMatchObject({code: 'BackupsOld', level: 'warning', params: {hours: 57}, remedy: 'backup'});
    expect(told({server1: ['20261214T023000Z'], server2: ['20261217T023000Z']})).toEqual([]);
  });

  it('are not reported if there never were any, or nightly backups are disabled', () => {
    expect(told({server1: [], server2: []})).toEqual([]);
    const byHand = {...config, backup: {...config.backup, at: false as const}};
    expect(told({server1: ['20261001T023000Z']}, byHand)).toEqual([]);
  });
});

describe('the results that the backup scripts record', () => {
  const withRepository = {...config, backup: {...config.backup, repository: '/mnt/backup'}};
  const weekOfBackups = ['20261212T023000Z', '20261218T023000Z'];
  const findingsFor = (
    markers: Readonly<Record<string, readonly string[]>>,
    given = config,
    backups = weekOfBackups,
  ) => {
    const snapshot = given.nodes.controllers.reduce(
      (so, {hostname}) => {
        const files = [...backups, ...(markers[hostname] ?? [])].map((name) => `/var/lib/hpcha/backups/${name}\n`);
        const parsed = parseMarkerFiles(files.join(''));
        const facts = hostFacts(hostname, {backups: parsed.backups, backupResults: parsed.backupResults});
        return withHost(so, 'host', {[hostname]: seen(facts)});
      },
      {...healthy(given), at: Date.parse('2026-12-18T12:00:00Z')},
    );
    return backupFindings({snapshot, config: given, history: []}).map(({code, where}) => `${code} ${where}`);
  };
  const verified = '.dump.restore.ok.20261214T030000Z';

  it('make backups unverified after nine days without a test restore, but not in a new cluster', () => {
    expect(findingsFor({server2: [verified]})).toEqual([]);
    expect(findingsFor({})).toEqual(['BackupUnverified cluster']);
    expect(findingsFor({server2: ['.dump.restore.ok.20261208T030000Z']})).toEqual(['BackupUnverified cluster']);
    expect(findingsFor({server2: [verified]}, withRepository)).toEqual(['BackupUnverified cluster']);
    expect(findingsFor({}, config, ['20261218T023000Z'])).toEqual([]);
  });

  it('report the dumps of each controller separately', () => {
    const server1 = ['.dump.restore.failed.20261213T030000Z', '.dump.content.failed.20261218T023000Z'];
    expect(findingsFor({server1, server2: [verified]})).toEqual([
      'BackupVerifyFailed server1',
      'BackupIncomplete server1',
    ]);
  });

  it.each([
    ['daily', '20261216T130000Z', []],
    ['daily', '20261216T023000Z', ['BackupSnapshotsOld cluster']],
    ['hourly', '20261218T070000Z', []],
    ['hourly', '20261218T023000Z', ['BackupSnapshotsOld cluster']],
  ])('with %s snapshots, of which the last finished at %s, give %j', (every, time, findings) => {
    const server1 = [verified, '.snapshot.restore.ok.20261214T030000Z', '.snapshot.content.ok.20261201T023000Z'];
    const scheduled = {...withRepository, backup: {...withRepository.backup, every}};
    expect(findingsFor({server1, server2: [`.snapshot.content.ok.${time}`]}, scheduled)).toEqual(findings);
  });

  it('report a failed snapshot only until another controller has a newer result', () => {
    const server1 = [verified, '.snapshot.restore.failed.20261216T030000Z'];
    expect(findingsFor({server1}, withRepository)).toEqual(['BackupVerifyFailed server1']);
    expect(findingsFor({server1, server2: ['.snapshot.restore.ok.20261217T030000Z']}, withRepository)).toEqual([]);
  });
});

describe('recorded chrony output', () => {
  const text = readFileSync(new URL('../../fixtures/look/healthy.json', import.meta.url), 'utf8');
  const synchronised = async (chronyc: HostTranscript['looks'][string], active: string) => {
    const transcript: Transcript = JSON.parse(
      text.replaceAll(/(Id=chrony\.service\\nLoadState=loaded\\nActiveState=)active/g, `$1${active}`),
    );
    const hosts = Object.entries(transcript.hosts).map(([host, heard]) => [
      host,
      {...heard, looks: {...heard.looks, 'chronyc -c tracking': chronyc}},
    ]);
    const changed = {...transcript, hosts: Object.fromEntries(hosts)};
    const snapshot = await collect(['host'], {config, ...replay(changed)}, new AbortController().signal);
    const reading = snapshot.hosts.host['server2'];
    return reading?.kind === 'seen' ? reading.value.timeSynchronised : 'not seen';
  };
  const silent = {exitCode: 1, stdout: '506 Cannot talk to daemon\n', stderr: ''};

  it('a stopped daemon means unsynchronised, and one that refuses the query means unknown', async () => {
    expect(await synchronised(silent, 'inactive')).toBe(false);
    expect(await synchronised(silent, 'failed')).toBe(false);
    expect(await synchronised(silent, 'active')).toBeNull();
  });

  it('a host without chrony may be synchronised by something else', async () => {
    const missing = {error: {code: 'missing' as const, what: 'chronyc is not installed'}};
    // Its start script outlives a removed package, and systemd shows a stopped unit for it.
    expect(await synchronised(missing, 'inactive')).toBeNull();
  });
});
