// The findings that follow from a drill's measurements: missed predictions, missed targets and lost writes.

import {describe, expect, it} from 'vitest';
import type {Attempt} from '../../../src/base/core/drill/attempt.ts';
import type {DrillSpec, StreamSpec} from '../../../src/base/core/drill/drill.ts';
import {isDrillFailed, reportFindings, serviceReports} from '../../../src/base/core/drill/report.ts';
import type {FinalReads} from '../../../src/base/core/drill/write-loss.ts';
import {buildDrillSpec} from '../../state/builders/drill.ts';

const moments = {injectAt: 10_000, restoreAt: 30_000, greenAt: 40_000, endAt: 45_000};
const built = buildDrillSpec();

function streamOf(service: StreamSpec['service'], vantage: StreamSpec['vantage']): StreamSpec {
  const known = built.streams.find((each) => each.service === service && each.vantage === vantage);
  if (known === undefined) throw new Error(`nobody watches ${service} from ${vantage}`);
  return known;
}

const here = streamOf('mariadb', 'console');
const there = streamOf('mariadb', 'controller');
const spec: DrillSpec = {...built, streams: [here, there], predicted: {mariadb: 2_000}, aims: {mariadb: 5_000}};

/** An attempt every tenth of a second, none of which is acknowledged for so long after the fault. */
function attempts(outageMs: number, stream = here.id): readonly Attempt[] {
  return Array.from({length: 450}, (_, index): Attempt => {
    const from = index * 100;
    const out = from >= moments.injectAt && from < moments.injectAt + outageMs;
    return {stream, seq: index + 1, from, to: from + 5, result: out ? 'fail' : 'ok'};
  });
}

type Given = {readonly spec?: DrillSpec; readonly reads?: FinalReads; readonly controllerWatched?: boolean};

function found(list: readonly Attempt[], {spec: given = spec, reads, controllerWatched = false}: Given = {}) {
  const measured = {spec: given, moments, attempts: list, controllerWatched};
  const {services} = serviceReports({...measured, reads: reads === undefined ? {} : {mariadb: reads}});
  return reportFindings(given, services);
}

const codes = (findings: ReturnType<typeof found>) =>
  findings.map(({level, code, where}) => `${level} ${code} ${where}`);

describe('recovery', () => {
  it('that never came is critical, for the service, on the target', () => {
    const findings = found(attempts(60_000));
    expect(codes(findings)).toEqual([`critical DrillNotRecovered ${spec.target}`]);
    expect(findings[0]).toMatchObject({service: 'mariadb', params: {service: 'mariadb', drill: 'D14'}});
  });

  it('that was not measured is not reported as uninterrupted', () => {
    expect(codes(found([]))).toEqual([`critical DrillNotRecovered ${spec.target}`]);
  });

  it('that only one of two observers saw counts as not recovered', () => {
    const both = [...attempts(1_000), ...attempts(60_000, there.id)];
    expect(codes(found(both, {controllerWatched: true}))).toEqual([`critical DrillNotRecovered ${spec.target}`]);
    expect(found(both)).toEqual([]);
  });

  it('that exceeds 1.5 times the prediction plus half a second gives a warning', () => {
    expect(found(attempts(3_400))).toEqual([]);
    const findings = found(attempts(3_600));
    expect(codes(findings)).toEqual([`warning DrillRtoDisagrees ${spec.target}`]);
    expect(findings[0]?.params).toMatchObject({measured: '3.6 s', predicted: '2.0 s'});
  });

  it('that is followed by a much longer interruption gives a warning', () => {
    const withSecond = (lengthMs) =>
      attempts(2_000).map((each) =>
        each.from >= 20_000 && each.from < 20_000 + lengthMs ? {...each, result: 'fail'} : each,
      );
    expect(found(withSecond(3_000))).toEqual([]);
    const findings = found(withSecond(8_000));
    expect(codes(findings)).toEqual([`warning DrillInterruptedAgain ${spec.target}`]);
    expect(findings[0]?.params).toMatchObject({measured: '2.0 s', longest: '8.1 s'});
  });

  it('behind the VIP includes the move of the VIP, even if the baseline had longer pauses', () => {
    const vip = streamOf('keepalived', 'console');
    const web: StreamSpec = {...vip, id: 'web', service: 'web', way: {kind: 'web'}};
    const withPauses = ({id}) =>
      attempts(800, id).filter(({result, from}) => result === 'ok' && (from < 2_000 || from > 3_500));
    const {services} = serviceReports({
      spec: {...spec, streams: [vip, web, here]},
      attempts: [...attempts(700, vip.id), ...withPauses(web), ...withPauses(here)],
      moments,
      reads: {},
      controllerWatched: false,
    });
    expect(services.map(({service, rtoMs}) => `${service} ${rtoMs.console}`)).toEqual([
      'keepalived 705',
      'web 805',
      'mariadb 0',
    ]);
  });

  it('that misses its target gives a separate warning', () => {
    const unpredicted: DrillSpec = {...spec, predicted: {}};
    expect(found(attempts(4_900), {spec: unpredicted})).toEqual([]);
    const findings = found(attempts(5_000), {spec: unpredicted});
    expect(codes(findings)).toEqual([`warning DrillRtoOverAim ${spec.target}`]);
    expect(findings[0]?.params).toMatchObject({measured: '5.0 s', aim: '5.0 s'});
    expect(codes(found(attempts(7_000)))).toEqual([
      `warning DrillRtoDisagrees ${spec.target}`,
      `warning DrillRtoOverAim ${spec.target}`,
    ]);
  });
});

describe('acknowledged writes', () => {
  const list = attempts(1_000);
  const acked = list.filter(({result}) => result === 'ok').map(({stream, seq}) => `${stream}#${seq}`);
  const short = {n1: acked, n2: acked.slice(2)};

  it('that a node lacks are critical for a lossless service, and a warning otherwise', () => {
    const findings = found(list, {reads: short});
    expect(codes(findings)).toEqual([`critical DrillWritesLost ${spec.target}`]);
    expect(findings[0]?.params).toMatchObject({lost: 2, acked: acked.length});
    expect(codes(found(list, {reads: short, spec: {...spec, lossless: []}}))).toEqual([
      `warning DrillWritesLost ${spec.target}`,
    ]);
  });

  it('that could not be read on any node are unknown, not preserved', () => {
    const findings = found(list, {reads: {}});
    expect(codes(findings)).toEqual([`unknown DrillWritesUnread ${spec.target}`]);
    expect(isDrillFailed(spec, findings)).toBe(true);
    expect(isDrillFailed({...spec, lossless: []}, findings)).toBe(false);
    expect(found(list)).toEqual([]);
  });

  it('are not lost if every node has them, and unacknowledged writes never are', () => {
    expect(found(list, {reads: {n1: acked, n2: acked}})).toEqual([]);
  });
});
