// What a drill's report says about the measurement, and when a drill passes or fails.

import {describe, expect, it} from 'vitest';
import type {Attempt} from '../../../src/base/core/drill/attempt.ts';
import type {DrillSpec} from '../../../src/base/core/drill/drill.ts';
import type {DrillReport} from '../../../src/base/core/drill/report.ts';
import {findingText} from '../../../src/engine/findings/catalogue.ts';
import {composeReport, type ReportInput} from '../../../src/engine/runner/drill/compose-report.ts';
import type {DrillDeps} from '../../../src/engine/runner/drill/drill-deps.ts';
import {makePermit} from '../../../src/engine/runner/permit.ts';
import {buildDrillSpec} from '../../state/builders/drill.ts';
import {labConfig} from '../../support/lab-config.ts';

const never = (): never => {
  throw new Error('a report asks for nothing');
};

const deps: DrillDeps = {
  support: {
    config: labConfig(),
    power: null,
    program: () => ({path: null, why: 'none'}),
    ask: async () => never(),
    read: async () => never(),
  },
  ...{runId: 'abcdef', state: '', cluster: 'lab', by: 'root@c1', reason: null, step: 's'},
  clock: {now: () => 0, sleep: async () => undefined},
  permit: makePermit('test', 'hash'),
  secrets: new Map(),
  ...{connection: never, emit: never, progress: never, stopRequested: () => null, executePlan: async () => never()},
};

const built = buildDrillSpec();
const stream = built.streams.find(({service, vantage}) => service === 'mariadb' && vantage === 'console');
const spec: DrillSpec = {
  ...built,
  streams: stream === undefined ? [] : [stream],
  predicted: {},
  aims: {mariadb: 5_000},
};

/** None is acknowledged for so long after the fault. */
function attempts(outageMs: number): readonly Attempt[] {
  return Array.from({length: 450}, (_, index): Attempt => {
    const from = index * 100;
    const out = from >= 10_000 && from < 10_000 + outageMs;
    return {stream: stream?.id ?? '', seq: index + 1, from, to: from + 5, result: out ? 'fail' : 'ok'};
  });
}

function report(over: Partial<ReportInput> = {}): DrillReport {
  return composeReport({
    ...{spec, deps, attempts: attempts(1_000), reads: {}, states: [], seen: [], findings: [], startedAt: ''},
    moments: {injectAt: 10_000, restoreAt: 30_000, greenAt: 40_000, endAt: 45_000},
    machine: {processors: 2, load: [0.5, 0.5, 0.5]},
    ...{aborted: false, vantageWhy: null, clockOffset: null, dropped: 0},
    ...over,
  });
}

const found = ({findings}: DrillReport) => findings.map(({level, code, where}) => `${level} ${code} ${where}`);

describe('a report', () => {
  it('passes without findings with two observers on an idle host', () => {
    expect(found(report())).toEqual([]);
    expect(report()).toMatchObject({result: 'passed', vantage: spec.vantage, healMs: 10_000, outageMs: 30_000});
  });

  it('says which service was not measured, and why', () => {
    const why = 'the configuration enables them on no other controller';
    const {conditions} = report({spec: {...spec, unwatched: {web: why}}});
    expect(conditions).toMatchObject({web: `not measured: ${why}`});
  });

  it('passes with one observer and says why there was no second', () => {
    const one = report({vantageWhy: 'there is no executable to send'});
    expect(found(one)).toEqual([`info DrillOneVantage ${spec.target}`]);
    expect(one).toMatchObject({result: 'passed', vantage: null, vantageWhy: 'there is no executable to send'});
    for (const finding of one.findings) expect(findingText(finding, 'en')).toContain('there is no executable to send');
  });

  it('notes an overloaded measuring host from a load of four per CPU', () => {
    expect(found(report({machine: {processors: 2, load: [7.9, 1, 1]}}))).toEqual([]);
    const busy = report({machine: {processors: 2, load: [8, 1, 1]}});
    expect(found(busy)).toEqual([`info DrillBusyMachine ${spec.target}`]);
    expect(busy.findings[0]?.params).toEqual({drill: 'D14', load: '8', processors: 2});
    expect(busy.result).toBe('passed');
  });

  it('fails a drill whose recovery missed its target or never happened', () => {
    const slow = report({attempts: attempts(6_000)});
    expect(found(slow)).toEqual([`warning DrillRtoOverAim ${spec.target}`]);
    expect(slow.result).toBe('failed');
    expect(report({attempts: attempts(60_000)})).toMatchObject({
      result: 'failed',
      findings: [{code: 'DrillNotRecovered', level: 'critical'}],
    });
  });

  const failingAfterRestore = (from: number, to: number) =>
    attempts(1_000).map((each) => (each.from >= from && each.from < to ? {...each, result: 'fail'} : each));

  it('fails a drill whose service stops answering after the fault was undone', () => {
    expect(report({attempts: failingAfterRestore(33_000, 45_000)})).toMatchObject({
      result: 'failed',
      findings: [{code: 'DrillNotRecovered', level: 'critical'}],
    });
  });

  it('warns of an interruption after the fault was undone that is longer than the target', () => {
    expect(found(report({attempts: failingAfterRestore(31_000, 39_000)}))).toEqual([
      `warning DrillInterruptedAgain ${spec.target}`,
    ]);
    expect(found(report({attempts: failingAfterRestore(31_000, 35_000)}))).toEqual([]);
  });

  it('passes although the last attempts were cut off by the end of the drill', () => {
    expect(report({attempts: failingAfterRestore(44_000, 45_000)})).toMatchObject({result: 'passed', findings: []});
  });

  it('fails a drill for lost writes only if the service must be lossless', () => {
    const list = attempts(1_000);
    const keys = list.filter(({result}) => result === 'ok').map((each) => `${each.stream}#${each.seq}`);
    const reads = {mariadb: {server1: keys, server2: keys.slice(1)}};
    const lost = report({reads});
    expect(found(lost)).toEqual([`critical DrillWritesLost ${spec.target}`]);
    expect(lost.result).toBe('failed');
    expect(report({reads, spec: {...spec, lossless: []}}).result).toBe('passed');
  });
});
