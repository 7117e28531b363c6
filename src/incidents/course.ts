// An incident over time: when it began, its stages, and the level that it has meanwhile.

import {vipOwners} from '../cluster/keepalived.ts';
import {redisHosts, sentinelView} from '../cluster/redis.ts';
import type {Observed} from '../cluster/service-hosts.ts';
import {slurmView} from '../cluster/slurm.ts';
import {controllerNamed} from '../config/order.ts';
import {
  type CellLevel,
  compareLevels,
  type Finding,
  type FindingLevel,
  type Level,
  rollUp,
  sortFindings,
} from '../core/finding.ts';
import {type CauseKind, type Incident, type IncidentStage, incidentStages} from '../core/incident.ts';
import {type Instant, type Reading, seenValue} from '../core/reading.ts';
import {type HostName, majorityOf, mapServices, type ServiceId} from '../core/service.ts';
import {readingOf} from '../core/snapshot.ts';
import type {Cell, Judgement, ServiceVerdict} from '../core/verdict.ts';
import {outageOf} from './causes.ts';

export type Roles = Partial<Readonly<Record<ServiceId, HostName>>>;

/** Who holds the address, is master of Redis, is in control of Slurm; absent where that is nobody or several. */
export function holdersOf(observed: Observed): Roles {
  const [owner, second] = vipOwners(observed);
  const master =
    observed.config.redis.mode === 'sentinel' ? sentinelView(redisHosts(observed)).master?.host : undefined;
  const control = slurmView(observed).inControl?.host;
  return {
    ...(owner === undefined || second !== undefined ? {} : {keepalived: owner}),
    ...(master === undefined ? {} : {redis: master}),
    ...(control === undefined ? {} : {slurm: control}),
  };
}

/** The last sign of life of a controller: an answer to us, or to a sentinel, which asks every second. */
export function lastSeen({snapshot, config}: Observed, host: HostName): Instant | undefined {
  const own = Object.values(snapshot.hosts).flatMap((column) => {
    const reading: Reading<unknown> | undefined = column[host];
    return reading?.kind === 'seen' ? [reading.at] : reading?.kind === 'lost' ? (reading.last?.at ?? []) : [];
  });
  const pinged = Object.values(snapshot.hosts.redis).flatMap((reading) => {
    const ago = seenValue(reading)?.sentinel?.sentinels?.find(
      ({ip}) => controllerNamed(config, ip)?.hostname === host,
    )?.lastOkPingMs;
    return reading.kind === 'seen' && typeof ago === 'number' ? [reading.at - reading.tookMs - ago] : [];
  });
  return own.length === 0 ? undefined : Math.max(...own, ...pinged);
}

/** When that controller took the role, at the latest: keepalived writes it down, the others are seen. */
export function takenAt({snapshot}: Observed, service: ServiceId, host: HostName): Instant {
  const reading = readingOf(snapshot, 'keepalived', host);
  if (service !== 'keepalived' || reading.kind !== 'seen') return snapshot.at;
  const {lastTransitionAt, vrrpState, now} = reading.value;
  return lastTransitionAt === null || vrrpState !== 'MASTER'
    ? reading.at
    : reading.at - Math.max(0, now - lastTransitionAt);
}

const signsOfStage: readonly (readonly [IncidentStage, RegExp])[] = [
  ['starts', /(Node|Sentinel|Slurmctld|Slurmdbd|Munge|Glusterd|Keepalived|Proxy|Service)Down$|Starting$|MountMissing$/],
  ['transfers', /^(GaleraJoining|GaleraDonor|RedisLoading|RedisReplica(Syncing|LinkDown)|RedisStaleMaster)$/],
  ['heals', /^Gluster(Heal|Brick)/],
];

/** Of a cause that is gone, by what is left of it. It does not go backwards. */
export function wayBackStage(kind: CauseKind, left: readonly Finding[], before: IncidentStage): IncidentStage {
  const isUnread = left.some(({code, params}) => code === 'ReadingLost' && params['service'] === 'host');
  const stage =
    isUnread && kind === 'controller'
      ? 'boots'
      : (signsOfStage.find(([, signs]) => left.some(({code}) => signs.test(code)))?.[0] ?? 'settles');
  return before === 'over' || before === 'settles' || incidentStages.indexOf(stage) > incidentStages.indexOf(before)
    ? stage
    : before;
}

/** Outages that go on are closed where nothing tells of them any more, and new ones are opened. */
export function outagesAfter(
  before: Incident['outages'],
  findings: readonly Finding[],
  at: Instant,
  sinceOf: (finding: Finding) => Instant,
): Incident['outages'] {
  const out = new Map(
    findings.flatMap((finding) => {
      const service = outageOf(finding);
      return service === undefined ? [] : [[service, sinceOf(finding)] as const];
    }),
  );
  const begun = [...out].filter(([service]) => !before.some((each) => each.service === service && each.until === null));
  return [
    ...before.map((each) => (each.until === null && !out.has(each.service) ? {...each, until: at} : each)),
    ...begun.map(([service, from]) => ({service, from, until: null})),
  ].slice(-50);
}

/** A lull between two stages is no stage, and an end counts only where the cause itself came again. */
export function courseWith({course, since}: Incident, stage: IncidentStage, at: Instant): Incident['course'] {
  if (course.at(-1)?.stage === stage) return course;
  const stages = course.filter((each) =>
    each.stage === 'over' ? stage === 'holds' : each.stage !== 'settles' || stage === 'over',
  );
  return stages.at(-1)?.stage === stage
    ? stages
    : [...stages.slice(-49), {at: course.length === 0 ? since : at, stage}];
}

// Levels over time: a failover within its time is a warning, and `unknown` is left for what nobody can tell.

/** A controller or its service says nothing; the others do. */
const silences = [
  'ControllerUnreachable',
  'RedisNotAnswering',
  'RedisSentinelNotAnswering',
  'GaleraSqlSilent',
  'SlurmctldUnasked',
  'GlusterBrickUnseen',
];

/** Whether most controllers of that service were seen, and understood. */
function majorityReports({services: all}: Judgement, service: ServiceId): boolean {
  const cells = Object.values(all[service].controllers).filter(({reading}) => reading !== 'none');
  return (
    cells.filter(({reading, level}) => reading === 'seen' && level !== 'unknown').length >= majorityOf(cells.length)
  );
}

export function majorityAnswers({controllers}: Judgement): boolean {
  const all = Object.values(controllers);
  return all.filter(({reach}) => reach === 'seen').length >= majorityOf(all.length);
}

/** `isPassing`: it was seen to begin, and is within its time. An answer that is refused or not understood stays unknown. */
export function levelOverTime(finding: Finding, raw: Judgement, isPassing: boolean): FindingLevel {
  const {code, level, service = 'host', params} = finding;
  if (level === 'critical') return isPassing ? 'warning' : level;
  if (level !== 'unknown' || !majorityAnswers(raw)) return level;
  const isSilence =
    silences.includes(code) ||
    (code === 'ReadingLost' && ['timeout', 'unreachable'].includes(String(params['reason'])));
  return isPassing || finding.follows !== undefined || (isSilence && majorityReports(raw, service)) ? 'warning' : level;
}

/** The judgement with those findings, and every level that rests on them. A cell that was not seen stays what it is. */
export function withFindings(raw: Judgement, findings: readonly Finding[]): Judgement {
  const services = mapServices((id) => serviceWith(raw, id, findings));
  const level = rollUp([...Object.values(services), ...findings].map((each) => each.level));
  const sawNothing = raw.level === 'unknown' && level === 'ok';
  return {...raw, level: sawNothing ? 'unknown' : level, services, findings: sortFindings(findings)};
}

function serviceWith(raw: Judgement, id: ServiceId, findings: readonly Finding[]): ServiceVerdict {
  const verdict = raw.services[id];
  if (verdict.level === 'none' || verdict.level === 'ok') return verdict;
  const worst = (all: readonly Finding[], ...locations: readonly string[]): Level =>
    rollUp(
      all.flatMap((each) =>
        each.service === id && (locations.length === 0 || locations.includes(each.where)) ? [each.level] : [],
      ),
    );
  const lowered = (level: CellLevel, to: Level): CellLevel =>
    level === 'none' || compareLevels(level, to) > 0 ? level : to;
  const cells = Object.entries(verdict.controllers).map(([host, cell]): [HostName, Cell] => {
    const [was, is] = [worst(raw.findings, host, 'cluster'), worst(findings, host, 'cluster')];
    const own =
      worst(raw.findings, host) === cell.level &&
      !findings.some((each) => each.service === id && each.where === 'cluster' && each.level === cell.level);
    return [
      host,
      cell.reading !== 'seen'
        ? cell
        : {...cell, level: own ? worst(findings, host) : was === is ? cell.level : lowered(cell.level, is)},
    ];
  });
  const levels = cells.map(([, cell]) => (cell.reading === 'lost' && majorityAnswers(raw) ? 'warning' : cell.level));
  // Unknown without a cell or a finding that says so: too few have answered to know whether it is deployed at all.
  const isUnfounded = verdict.level === 'unknown' && !majorityAnswers(raw);
  return {
    ...verdict,
    controllers: Object.fromEntries(cells),
    level: isUnfounded ? 'unknown' : lowered(verdict.level, rollUp([...levels, worst(findings)])),
  };
}
