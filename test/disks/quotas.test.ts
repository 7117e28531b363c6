// Quotas, from the configuration through the plan to the findings, the table and the report.

import {existsSync, readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {diskSettings, diskUsageSetup} from '../../src/actions/storage/deploy-quotas.ts';
import {programText} from '../../src/assets.ts';
import {quotasSchema} from '../../src/base/core/disk-usage.ts';
import {HpchaError} from '../../src/base/core/error.ts';
import {quotasInBytes} from '../../src/base/core/quotas.ts';
import {tableRecords} from '../../src/base/text/table-cells.ts';
import {quotaSchema} from '../../src/engine/config/quota-schema.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {diskSections} from '../../src/engine/report/disk-section.ts';
import {readDisks, readDiskTable} from '../../src/engine/workload/read-disks.ts';
import {configOf} from '../actions/support/cluster.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';
import {scratchHost} from '../support/scratch-host.ts';

const sample = (name: string) => JSON.parse(readFileSync(`test/compat/disk-usage/${name}-1.json`, 'utf8'));
const quotas = {default: '20M', users: {kim: '1.5GiB', lee: 'unlimited'}, groups: {crash: '2 TB'}};
const record = sample('usage');

describe('the configuration', () => {
  it('becomes the quotas of format 1', () => {
    expect(quotasInBytes(quotaSchema.parse(quotas))).toEqual(quotasSchema.parse(sample('quotas')));
  });

  it.each([500, '500', '0G', '-1G', '10K', '5000T', '1e3G', ''])('rejects the size %j', (size) => {
    expect(quotaSchema.safeParse({default: size}).error?.issues[0].message).toContain('such as 500G');
  });

  it('rejects a name that is a path', () => {
    expect([{users: {'../x': '1G'}}, {groups: {'a/b': '1G'}}].some((each) => quotaSchema.safeParse(each).success)).toBe(
      false,
    );
  });
});

describe('a controller measures', () => {
  const sources = (on: string, count: number, storage = {}) =>
    diskSettings(on, configOf(count, {storage})).places.map(({source, volume}) => volume ?? source);
  const nfs = {path: '/site', source: 'nas:/site', type: 'nfs'};

  it('its own brick without quotas, and nothing if it has no replica of the data', () => {
    expect(sources('server3', 4)).toEqual(['/data/gluster/data_volume/brick/home']);
    expect(sources('server4', 4)).toEqual([]);
    expect(sources('server3', 3, {gluster: {replica_count: 2, arbiter: true}})).toEqual([]);
  });

  it("with the volume's accounting if there are quotas", () => {
    expect(sources('server3', 4, {quotas})).toEqual([
      {name: 'data_volume', path: '/home'},
      {name: 'data_volume', path: '/groups'},
    ]);
  });

  it("the homes on the site's file system, for which the volume's accounting stays off", () => {
    const storage = {mounts: [nfs], homes: '/site/home', quotas: {default: '1G'}};
    expect(sources('server1', 3, storage)).toEqual(['/site/home']);
    expect(diskUsageSetup(configOf(3, {storage})).steps.at(-1).operation.argv.at(-1)).toMatch(/quotas\.json$/);
  });
});

describe('the step on the volume', () => {
  const gluster = `
case $* in
  'volume info v') cat info ;;
  *' enable') echo 'features.quota: on' >>info ;;
  *' disable') : >info ;;
  *timeout*) echo "features.$5: $6" >>info ;;
esac`;

  function controller(info = '') {
    const host = scratchHost({gluster, helper: 'echo "$*" >>calls', install: 'mkdir -p "${!#}"'}, {'/info': info});
    const run = (mode: string, ...wanted: readonly string[]) =>
      host.run(programText('storage/quotas.sh'), mode, 'v', `${host.root}/.hpcha/quotas.json`, ...wanted);
    return {...host, run, wanted: (text: string, group = 'root') => [text, 'helper', `${host.root}/groups`, group]};
  }

  it('changes nothing in a check, applies the quotas once, and again if they change', () => {
    const {run, wanted, read, root} = controller();
    expect([run('check', ...wanted('one')).status, read('/info'), existsSync(`${root}/groups`)]).toEqual([
      1,
      '',
      false,
    ]);
    expect(run('apply', ...wanted('one')).status).toBe(0);
    expect([read('/.hpcha/quotas.json'), read('/calls')]).toEqual(['one', 'helper measure-disks limits\n']);
    expect(['one', 'two'].map((text) => run('check', ...wanted(text)).status)).toEqual([0, 1]);
  });

  it('turns off the quotas that it turned on, but not those of the site', () => {
    const ours = controller();
    ours.run('apply', ...ours.wanted('one'));
    expect([...['check', 'apply', 'check'].map((mode) => ours.run(mode).status), ours.read('/info')]).toEqual([
      1,
      0,
      0,
      '',
    ]);
    expect(controller('features.quota: on\n').run('check').status).toBe(0);
  });

  it('names a group that does not exist, before it changes the volume', () => {
    const {run, wanted, read} = controller();
    expect([run('apply', ...wanted('one', 'nosuch')).stderr, read('/info')]).toEqual([
      'storage.quotas.groups: there is no group nosuch\n',
      '',
    ]);
  });
});

it('status warns once of a quota that is filling or not applied, from the newest record', async () => {
  const {config, snapshot} = await recordedCluster();
  const findingsWith = (records) => {
    const host = Object.entries(snapshot.hosts.host).map(([name, reading], index) => [
      name,
      {...reading, value: {...reading.value, diskWarnings: records[index]}},
    ]);
    const hosts = {...snapshot.hosts, host: Object.fromEntries(host)};
    const {findings} = judge({snapshot: {...snapshot, hosts}, config, history: []});
    return findings.filter(({code}) => code.startsWith('Quota')).map(({code, level, params}) => [code, level, params]);
  };
  expect(findingsWith([record, record])).toEqual([
    ['QuotaFilling', 'warning', {directories: 'kim 95%'}],
    ['QuotaNotApplied', 'warning', {directories: '/mnt/glusterfs/groups/crash'}],
  ]);
  expect(findingsWith([record, {...record, at: record.at + 1, directories: []}])).toEqual([]);
});

describe('the table', () => {
  /** Each controller has a record, has none (null), or is down (undefined). */
  const sourceWith = (...records: readonly unknown[]) => ({
    config: configOf(),
    transport: {
      connection: (host: string) => ({
        readLarge: async (_command, onChunk) => {
          const own = records[Number(host.at(-1)) - 1];
          if (own === undefined) throw new HpchaError({code: 'unreachable', where: host, what: 'timed out'});
          if (own !== null) onChunk(Buffer.from(JSON.stringify(own)));
        },
      }),
    },
  });
  const {signal} = new AbortController();

  it('lists the largest first, also if one controller is down and another has found nothing', async () => {
    const table = await readDiskTable(sourceWith(undefined, record, {...record, at: 2e12, directories: []}), signal);
    expect(table.problems).toEqual([]);
    expect(JSON.parse(JSON.stringify(tableRecords(table)))).toMatchObject([
      {name: 'crash', kind: 'group', enforced: false},
      {name: 'kim', kind: 'user', usedBytes: 19_922_944, quotaBytes: 20_971_520, percent: 95, files: 4, enforced: true},
      {name: 'lee', quotaBytes: null, percent: null, enforced: null},
    ]);
  });

  it.each([
    [[null, null, null], /No controller has measured/],
    [[null, null], /on server3 was not read: timed out/],
    [[{schema: 2}, null, null], /format of a later version/],
    [[{...record, errors: ['not connected']}], /on server1 failed: not connected/],
  ])('says why it may be incomplete', async (records, problem) => {
    expect((await readDiskTable(sourceWith(...records), signal)).problems.join()).toMatch(problem);
  });

  it('is in the report in GiB', async () => {
    const [section] = diskSections((await readDisks(sourceWith(record), signal)).disks, 'ko');
    expect(section.rows[0]).toEqual(['crash', '그룹', 100 / 1024, 1, 1]);
  });
});
