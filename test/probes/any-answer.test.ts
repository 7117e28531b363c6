// For any output of a host, probes and judges produce a value or `lost`. They never crash.

import {readFileSync} from 'node:fs';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {matchesGlob} from '../../src/base/core/glob.ts';
import type {Reading} from '../../src/base/core/reading.ts';
import {findingText} from '../../src/engine/findings/catalogue.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {parseAuditLine} from '../../src/engine/runner/audit/chain.ts';
import {parseRunEvent} from '../../src/engine/runner/record/follow-journal.ts';
import {bytesOfText, textOfBytes} from '../../src/engine/transport/lossless-text.ts';
import {parseJobs} from '../../src/portal/realtime/derive-events.ts';
import {wakeOfJournal} from '../../src/probes/change-events.ts';
import {fstabOptions} from '../../src/probes/glusterfs/parse-local.ts';
import {parseDisks} from '../../src/probes/host/parse.ts';
import {keepalivedConfPath, vrrpInstances} from '../../src/probes/keepalived/conf.ts';
import {eventsOfJournal} from '../../src/probes/keepalived/parse.ts';
import {galeraSettings} from '../../src/probes/mariadb/conf.ts';
import {parseGrastate} from '../../src/probes/mariadb/parse-datadir.ts';
import {parseGaleraRecords} from '../../src/probes/mariadb/parse-recovery.ts';
import {parseLogLine} from '../../src/probes/parse-log-line.ts';
import {parseSlurmConf} from '../../src/probes/slurm/conf.ts';
import {parseLoad} from '../../src/probes/slurm/parse-cluster.ts';
import {snapshotOf} from '../support/judged-scene.ts';
import {labConfig} from '../support/lab-config.ts';

const pieces = fc.constantFrom(
  '\n',
  '\r\n',
  ' ',
  '"',
  "'",
  '\\',
  '#',
  '!',
  '=',
  ':',
  '|',
  ',',
  '{',
  '}',
  '[',
  '<',
  '-1',
  '9'.repeat(30),
  '\\900',
  '한',
  ' '.repeat(64_000),
);
const noise = fc.array(pieces, {maxLength: 4}).map((list) => list.join(''));
/** Inserts random text, and drops part or all of the rest. */
const damage = fc.record({which: fc.nat(), at: fc.nat(), skip: fc.constantFrom(0, 1, 20, 1e9), put: noise});
const damaged = (text: string, {at, skip, put}: {at: number; skip: number; put: string}): string => {
  const cut = at % (text.length + 1);
  return text.slice(0, cut) + put + text.slice(cut + skip);
};
const scenes = [
  ['look/healthy', 'host'],
  ['look/healthy', 'mariadb'],
  ['look/gluster-brick-killed', 'glusterfs'],
  ['redis/sentinel-healthy', 'redis'],
  ['redis/cluster-healthy', 'redis'],
  ['slurm/node-drained', 'slurm'],
  ['keepalived/vip-healthy', 'keepalived'],
] as const;

describe.each(scenes)('%s, read for %s', (scene, service) => {
  const text = readFileSync(`test/fixtures/${scene}.json`, 'utf8').replaceAll('10.77.7.', '10.77.1.');
  const config = labConfig({redis: {mode: scene.includes('cluster') ? 'cluster' : 'sentinel'}});
  const judgedWith = async (change: (answer: string) => string) => {
    const transcript = JSON.parse(text, (key, value) =>
      typeof value === 'string' && /^(stdout|reply|Value|\d+)$/.test(key) ? change(value) : value,
    );
    const snapshot = await snapshotOf(service, transcript, config);
    const readings = [
      ...Object.values(snapshot.hosts).flatMap((column) => Object.values<Reading<unknown>>(column)),
      ...Object.values(snapshot.shared),
    ];
    // Damaged output may lead to a command that the recording does not contain.
    expect(
      readings.filter(
        (each) =>
          each.kind === 'lost' && each.error.code === 'bug' && !each.error.what.toString().includes('never asked'),
      ),
    ).toEqual([]);
    return judge({snapshot, config, history: [snapshot]});
  };

  it('does not crash on damaged output', async () => {
    const cases = fc.sample(damage, {seed: 21, numRuns: 40}).map((how) => {
      let count = 0;
      return judgedWith((answer) =>
        count++ % 11 === how.which % 11 ? damaged(answer, {...how, put: how.put.slice(0, 2000)}) : answer,
      );
    });
    for (const {findings} of await Promise.all(cases))
      for (const finding of findings) expect(findingText(finding)).not.toBe('');
  });

  it('is never ok when the output is random noise', async () => {
    for (const put of fc.sample(noise, {seed: 21, numRuns: 5}))
      expect((await judgedWith(() => put.slice(0, 100))).level).not.toBe('ok');
  });
});

const asFile = (path: string, text: string) => new Map([[path, text.split('\n')]]);
it.each<[string, string, (text: string) => unknown]>([
  [
    'my.cnf',
    '[galera]\n!include /etc/my.cnf\nwsrep_cluster_name = "a" # b',
    (text) => galeraSettings(asFile('/etc/my.cnf', text)),
  ],
  ['slurm.conf', 'SlurmctldHost="a(b)" \\\nStateSaveLocation=/s', parseSlurmConf],
  [
    'keepalived.conf',
    '$A=1\nvrrp_instance V {\n@h priority $A\nvirtual_ipaddress { 1.2.3.4 }\n}',
    (text) => vrrpInstances(asFile(keepalivedConfPath, text), 'h'),
  ],
  ['grastate.dat', 'uuid: 0\nseqno: -1 x', (text) => parseGrastate(text.split('\n'))],
  ['gvwstate.dat', '/var/lib/mysql/gvwstate.dat:view_id: 3 a 1', (text) => parseGaleraRecords(text, text)],
  ['df', 'head\n/a b 1 2 3 4%', (text) => parseDisks(text, new Set(), 'h')],
  ['sdiag', 'Jobs pending: 1\nJobs running: 2', (text) => parseLoad(text, 'h')],
  ['fstab', 'a:/v /m glusterfs x 0 0', (text) => fstabOptions(text.split('\n'), '/m')],
  ['squeue', '12_[1-3]|       PENDING|u|a', (text) => parseJobs(text, () => undefined)],
  [
    'the journal of systemd',
    '{"__REALTIME_TIMESTAMP":"1","MESSAGE":[1]}',
    (text) => [parseLogLine(text, 'h'), wakeOfJournal(text), eventsOfJournal(text, 'V')],
  ],
  [
    'our own records',
    '{"type":"heartbeat","seq":1,"at":1}',
    (text) => [parseRunEvent(text, 1, undefined), parseAuditLine(text)],
  ],
])('%s ends with a value or a parse error, also with 64,000 blanks in it', (_name, sample, parse) => {
  const ends = (how: Parameters<typeof damaged>[1]): void => {
    try {
      parse(damaged(sample, how));
    } catch (thrown) {
      expect(thrown).toMatchObject({code: 'parse'});
    }
  };
  fc.assert(fc.property(damage, ends), {seed: 21, numRuns: 300});
});

it('writes any bytes of a file back as they were', () => {
  fc.assert(
    fc.property(fc.uint8Array(), fc.string({unit: 'grapheme'}), (raw, text) => {
      const bytes = Buffer.concat([raw, Buffer.from(`\n${text}💀`)]);
      expect(bytesOfText(textOfBytes(bytes))).toEqual(bytes);
    }),
    {seed: 21},
  );
});

it('matches patterns as a regular expression would, also with many stars', () => {
  fc.assert(
    fc.property(fc.stringMatching(/^[ab]{0,6}$/), fc.stringMatching(/^[ab*?]{0,6}$/), (text, pattern) => {
      expect(matchesGlob(text, pattern)).toBe(
        new RegExp(`^${pattern.replaceAll('*', '.*').replaceAll('?', '.')}$`).test(text),
      );
    }),
    {seed: 21, numRuns: 500},
  );
  expect(matchesGlob('a'.repeat(200), `${'*a'.repeat(30)}b`)).toBe(false);
});
