// Reading the canary data back after a drill. An unreadable node never counts as a loss.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import type {Attempt} from '../../../src/base/core/drill/attempt.ts';
import type {DrillSpec} from '../../../src/base/core/drill/drill.ts';
import {HpchaError} from '../../../src/base/core/error.ts';
import {clearCanaryStores, readCanaryStores} from '../../../src/engine/runner/drill/canary-stores.ts';
import type {DrillDeps} from '../../../src/engine/runner/drill/drill-deps.ts';
import {makePermit} from '../../../src/engine/runner/permit.ts';
import type {HostConnection} from '../../../src/engine/transport/host.ts';
import {buildDrillSpec} from '../../state/builders/drill.ts';
import {labConfig} from '../../support/lab-config.ts';
import {FakeHost} from '../fake-host.ts';

const never = (): never => {
  throw new Error('a final read asks for nothing else');
};

const built = buildDrillSpec();
const spec: DrillSpec = {...built, streams: built.streams.filter(({way}) => way.kind === 'redis').slice(0, 1)};
const stream = spec.streams[0]?.id ?? '';
const attempts = [1, 2, 3].map((seq): Attempt => ({stream, seq, from: seq, to: seq, result: 'ok'}));

/** Each of the three instances has one of the three keys, as masters of a cluster share them out. */
function deps(mode: 'sentinel' | 'cluster', mute: readonly string[], told: string[]): DrillDeps {
  return {
    support: {
      config: labConfig({redis: {mode}}),
      power: null,
      program: () => ({path: null, why: 'none'}),
      ask: async () => never(),
      read: async () => never(),
    },
    ...{runId: 'abcdef', state: '', cluster: 'lab', by: 'root@c1', reason: null, step: 's'},
    clock: {now: () => 0, sleep: async () => undefined},
    permit: makePermit('test', 'hash'),
    secrets: new Map(),
    connection: (host) => {
      const plain = new FakeHost(host).connection();
      const redis: HostConnection['writer']['redis'] = async (_port, [, ...names]) => {
        if (mute.includes(host)) throw new HpchaError({code: 'timeout', where: host, what: 'no answer'});
        return names.map((name) => (name.endsWith(`#${host.slice(-1)}`) ? 'v' : null));
      };
      return {...plain, writer: {...plain.writer, redis}};
    },
    ...{emit: never, stopRequested: () => null, executePlan: async () => never()},
    progress: (line) => told.push(String(line)),
  };
}

const read = async (mode: 'sentinel' | 'cluster', mute: readonly string[] = [], told: string[] = []) =>
  (await readCanaryStores(spec, attempts, deps(mode, mute, told), new AbortController().signal)).redis;

describe('the keys of a Redis cluster', () => {
  it('are the union of the keys of all nodes', async () => {
    expect(await read('cluster')).toEqual({cluster: [`${stream}#1`, `${stream}#2`, `${stream}#3`]});
  });

  it('are unknown if one node is unreadable, because its keys would count as lost', async () => {
    const told: string[] = [];
    expect(await read('cluster', ['server2'], told)).toEqual({});
    expect(told.join()).toContain('cannot read the canary data back on server2');
    expect(await read('cluster', ['server1', 'server2', 'server3'])).toEqual({});
  });
});

describe('the keys of a master with replicas', () => {
  it('are read per node, and an unreadable node is left out', async () => {
    expect(await read('sentinel', ['server2'])).toEqual({server1: [`${stream}#1`], server3: [`${stream}#3`]});
  });
});

/** Answers `--format` as print.c of squeue does: a width fills up and cuts off. */
const fakeSqueue = `#!${process.execPath}
const jobs = [['7', 'hpcha-drill-abcdef'], ['8', 'mine'], ['9', 'x\\n8 hpcha-drill-1'], ['10', 'hpcha-drill-left']];
const format = process.argv.find((word) => word.startsWith('--format=')).slice(9);
for (const [id, name] of jobs) {
  const column = (_, width) => (width === '' ? name : name.slice(0, Number(width)).padEnd(Number(width)));
  console.log(format.replace('%i', id).replace(/%(\\d*)j/, column));
}
`;

it('cancels drill jobs, but not a job ID that is embedded in a job name', async () => {
  const prefix = mkdtempSync(path.join(tmpdir(), 'hpcha-drill-jobs-'));
  onTestFinished(() => rmSync(prefix, {recursive: true}));
  writeFileSync(`${prefix}/squeue`, fakeSqueue, {mode: 0o755});
  writeFileSync(`${prefix}/scancel`, `#!/bin/sh\necho "$@" > ${prefix}/cancelled\n`, {mode: 0o755});
  const made = deps('sentinel', [], []);
  const run: HostConnection['writer']['run'] = async ([program, ...words]) => {
    if (words.includes('hpcha-drill-jobs')) execFileSync(program, [...words.slice(0, -1), `${prefix}/`]);
    return {exitCode: 0, stdout: '', stderr: '', tookMs: 0, truncated: false};
  };
  const connection: DrillDeps['connection'] = (host) => {
    const plain = made.connection(host);
    return {...plain, writer: {...plain.writer, run}};
  };
  const jobs = {...built, streams: built.streams.filter(({way}) => way.kind === 'job').slice(0, 1)};
  expect(jobs.streams).toHaveLength(1);
  await clearCanaryStores(jobs, [], {...made, connection}, new AbortController().signal);
  expect(readFileSync(`${prefix}/cancelled`, 'utf8')).toBe('7 10\n');
});
