// The report of a drill as it is stored in JSON, and the findings that follow from its measurements.

import type {Finding} from '../finding.ts';
import type {Params, Text} from '../message.ts';
import type {HostName, ServiceId} from '../service.ts';
import type {Attempt} from './attempt.ts';
import type {CanaryRoute, CanaryService, DrillClass, DrillSpec, DrillState, StreamSpec} from './drill.ts';
import {type DrillMoments, durationMs, measureStream, type StreamMeasure} from './measure.ts';
import {buildTimeline, type Timeline} from './timeline.ts';
import {type FinalReads, findLostWrites, type WriteLoss} from './write-loss.ts';

export type StreamReport = StreamSpec & {readonly measure: StreamMeasure};

export type ServiceReport = {
  readonly service: CanaryService;
  /**
   * The worst recovery time per observer: 0 if not interrupted, null if not recovered, absent if not measured there.
   */
  readonly rtoMs: {readonly console?: number | null; readonly controller?: number | null};
  /** The longest interruption that began while the fault was active. Reports of earlier versions lack it. */
  readonly longestInterruptionMs?: number;
  /** The longest interruption that began after the fault was undone. Reports of earlier versions lack it. */
  readonly longestFailbackMs?: number;
  readonly predictedMs: number | null;
  readonly aimMs: number | null;
  /** null if the service's canary writes nothing, as for the VIP, or if no node could be read at the end. */
  readonly loss: {
    readonly acked: number;
    readonly lost: number;
    readonly unexpected: number;
    readonly recovered: number;
    readonly differ: boolean;
    readonly firstLost: readonly string[];
  } | null;
  /** Writes were acknowledged, but no node could be read at the end, so it is unknown whether they survived. */
  readonly unread?: true;
  readonly failbacks: number;
};

export type DrillReport = {
  readonly schema: 1;
  readonly runId: string;
  readonly drill: string;
  readonly class: DrillClass;
  readonly title: Text;
  readonly cluster: string;
  readonly target: HostName;
  /** The controller of the second observer. It is null if there was none, and `vantageWhy` then gives the reason. */
  readonly vantage: HostName | null;
  readonly vantageWhy: Text | null;
  readonly startedAt: string;
  readonly by: string;
  readonly reason: string | null;
  readonly result: 'passed' | 'failed' | 'aborted';
  readonly states: readonly {readonly state: DrillState; readonly at: number}[];
  readonly moments: DrillMoments;
  /** The time until the cluster was healthy again: `healMs` from undoing the fault, `outageMs` from injecting it. */
  readonly healMs: number | null;
  readonly outageMs: number | null;
  readonly services: readonly ServiceReport[];
  readonly streams: readonly StreamReport[];
  readonly findings: readonly Finding[];
  /** The causes of the incidents during the drill, as the console would have reported them. */
  readonly causes?: readonly Finding[];
  /** The finding codes between the fault and the recovery, each with the time of its first appearance. */
  readonly seen: readonly {readonly code: string; readonly where: string; readonly at: number}[];
  readonly timeline: Timeline;
  /** The conditions of the measurement, such as the load of the measuring host and the alignment of the clocks. */
  readonly conditions: Params;
};

export type DrillMeasurements = {
  readonly spec: DrillSpec;
  readonly moments: DrillMoments;
  readonly attempts: readonly Attempt[];
  readonly reads: Readonly<Partial<Record<CanaryService, FinalReads>>>;
  readonly controllerWatched: boolean;
};

const routesThroughVip: readonly CanaryRoute['kind'][] = ['sql-vip', 'web', 'ssh'];

export function serviceReports({spec, moments, attempts, reads, controllerWatched}: DrillMeasurements): {
  readonly services: readonly ServiceReport[];
  readonly streams: readonly StreamReport[];
} {
  const byStream = Map.groupBy(attempts, ({stream}) => stream);
  const watched = spec.streams.filter(({vantage}) => vantage === 'console' || controllerWatched);
  const measure = ({id, periodMs, way, vantage}: StreamSpec): StreamMeasure => {
    const vip = watched.find((each) => each.way.kind === 'knock' && each.vantage === vantage);
    const vipOutages = vip !== undefined && routesThroughVip.includes(way.kind) ? measure(vip).interruptions : [];
    return measureStream(byStream.get(id) ?? [], periodMs, moments, vipOutages);
  };
  const streams = watched.map((stream): StreamReport => ({...stream, measure: measure(stream)}));
  const byService = Map.groupBy(streams, ({service}) => service);
  const services = [...byService].map(([service, list]): ServiceReport => {
    const own = list.flatMap(({id}) => byStream.get(id) ?? []);
    const finals = reads[service];
    const loss = finals === undefined ? null : findLostWrites(own, finals);
    return {
      service,
      rtoMs: {...worstRtoByObserver(list, 'console'), ...worstRtoByObserver(list, 'controller')},
      longestInterruptionMs: Math.max(0, ...list.flatMap((each) => each.measure.interruptions.map(durationMs))),
      longestFailbackMs: Math.max(0, ...list.flatMap((each) => each.measure.failbacks.map(durationMs))),
      predictedMs: spec.predicted[service] ?? null,
      aimMs: spec.aims[service] ?? null,
      loss: loss === null ? null : lossCounts(loss),
      ...(finals !== undefined && loss === null && own.some(({result}) => result === 'ok') ? {unread: true} : {}),
      failbacks: Math.max(0, ...list.map((each) => each.measure.failbacks.length)),
    };
  });
  return {services, streams};
}

function worstRtoByObserver(list: readonly StreamReport[], observer: 'console' | 'controller') {
  const values = list.filter((each) => each.vantage === observer).map(({measure}) => measure.rtoMs);
  if (values.length === 0) return {};
  return {[observer]: values.includes(null) ? null : Math.max(...values.map((value) => value ?? 0))};
}

function lossCounts({acked, lost, unexpected, recovered, differ}: WriteLoss): ServiceReport['loss'] {
  const counts = {acked, lost: lost.length, unexpected: unexpected.length, recovered: recovered.length};
  return {...counts, differ, firstLost: lost.slice(0, 10)};
}

/** The worst recovery time of a service across both observers. */
export function worstRto({rtoMs}: ServiceReport): number | null {
  const values = Object.values(rtoMs);
  return values.includes(null) ? null : Math.max(0, ...values.map((value) => value ?? 0));
}

/**
 * Reports recovery times that contradict the prediction or miss the target, and lost writes
 * (docs/development/services.md#failover-times).
 */
export function reportFindings(spec: DrillSpec, services: readonly ServiceReport[]): readonly Finding[] {
  return services.flatMap((service) => [...rtoFindings(spec, service), ...lossFindings(spec, service)]);
}

/** sshd is not a managed service. What the drill measures is the VIP's part in it. */
function serviceOfFindings(service: CanaryService): ServiceId {
  return service === 'ssh' ? 'keepalived' : service;
}

/** For a service without a target. */
const toleratedFailbackMs = 5_000;

function rtoFindings({drill, target}: DrillSpec, report: ServiceReport): readonly Finding[] {
  const {service, predictedMs, aimMs, longestInterruptionMs = 0, longestFailbackMs = 0} = report;
  const rto = worstRto(report);
  const base = {where: target, service: serviceOfFindings(service)};
  if (rto === null) return [{code: 'DrillNotRecovered', level: 'critical', ...base, params: {service, drill}}];
  const found: Finding[] = [];
  const params = {service, drill, measured: seconds(rto)};
  if (predictedMs !== null && isMuchLonger(rto, predictedMs)) {
    found.push({
      code: 'DrillRtoDisagrees',
      level: 'warning',
      ...base,
      params: {...params, predicted: seconds(predictedMs)},
    });
  }
  if (aimMs !== null && rto > aimMs) {
    found.push({code: 'DrillRtoOverAim', level: 'warning', ...base, params: {...params, aim: seconds(aimMs)}});
  }
  // A returning node may interrupt a service for as long as a failover may.
  const isFailbackTooLong = longestFailbackMs > (aimMs ?? toleratedFailbackMs);
  const laterOutageMs = Math.max(longestInterruptionMs, isFailbackTooLong ? longestFailbackMs : 0);
  if (isMuchLonger(laterOutageMs, rto)) {
    const longest = seconds(laterOutageMs);
    found.push({code: 'DrillInterruptedAgain', level: 'warning', ...base, params: {...params, longest}});
  }
  return found;
}

function isMuchLonger(actualMs: number, expectedMs: number): boolean {
  return actualMs > expectedMs * 1.5 + 500;
}

function lossFindings({drill, target, lossless}: DrillSpec, report: ServiceReport): readonly Finding[] {
  const {service, loss} = report;
  const base = {where: target, service: serviceOfFindings(service)};
  if (report.unread === true) return [{code: 'DrillWritesUnread', level: 'unknown', ...base, params: {service, drill}}];
  if (loss === null) return [];
  const level = lossless.includes(service) ? 'critical' : 'warning';
  return [
    ...(loss.lost > 0
      ? [
          {
            code: 'DrillWritesLost',
            level,
            ...base,
            params: {service, drill, lost: loss.lost, acked: loss.acked},
          } as const,
        ]
      : []),
    ...(loss.unexpected > 0
      ? [
          {
            code: 'DrillUnexpectedWrites',
            level: 'critical',
            ...base,
            params: {service, drill, count: loss.unexpected},
          } as const,
        ]
      : []),
  ];
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(ms < 1000 ? 2 : 1)} s`;
}

/**
 * A drill passes only if every service recovered in time, and the lossless services were verified to have lost nothing.
 */
export function isDrillFailed({lossless}: DrillSpec, findings: readonly Finding[]): boolean {
  return findings.some(
    ({level, code, service}) =>
      level === 'critical' ||
      code === 'DrillRtoOverAim' ||
      (code === 'DrillWritesUnread' && lossless.some((each) => each === service)),
  );
}

/** The timeline runs from five seconds before the fault until the canaries stopped. */
export function reportTimeline(
  streams: readonly string[],
  attempts: readonly Attempt[],
  moments: DrillMoments,
): Timeline {
  const from = Math.max(0, (moments.injectAt ?? 0) - 5_000);
  const to = moments.endAt;
  return buildTimeline(streams, attempts, {from, to}, 96);
}
