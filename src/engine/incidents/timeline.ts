// The timeline of an incident: its stages and the outages of services.

import type {Finding} from '../../base/core/finding.ts';
import {
  type CauseKind,
  currentStage,
  type Incident,
  type IncidentStage,
  incidentStages,
} from '../../base/core/incident.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {outageOf} from './consequences.ts';
import {isCauseUnread} from './unread-cause.ts';

const signsOfStage: readonly (readonly [IncidentStage, RegExp])[] = [
  ['starts', /(Node|Sentinel|Slurmctld|Slurmdbd|Munge|Glusterd|Keepalived|Proxy|Service)Down$|Starting$|MountMissing$/],
  ['transfers', /^(GaleraJoining|GaleraDonor|RedisLoading|RedisReplica(Syncing|LinkDown)|RedisStaleMaster)$/],
  ['heals', /^Gluster(Heal|Brick)/],
];

/** What one judgement shows of an incident. A wider incident may have claimed `found`, and then it does not count. */
export type Evidence = {
  readonly found: Finding | undefined;
  readonly effects: readonly Finding[];
  readonly hasFindings: boolean;
};

/**
 * An incident does not advance while its cause cannot be read. One that only says that something could not be read may
 * end, because a wider cause then says the same.
 */
export function nextStage(
  incident: Incident,
  {found, effects, hasFindings}: Evidence,
  snapshot: Snapshot,
): IncidentStage {
  const before = currentStage(incident);
  const isUnread = found === undefined && before !== 'over' && isCauseUnread(incident, snapshot);
  if (isUnread && (hasFindings || incident.cause.level !== 'unknown')) return before;
  if (!hasFindings) return 'over';
  const isRecovering = found === undefined || found.code === 'ControllerReturning';
  return isRecovering ? stageOfRecovery(incident.kind, effects, before) : 'holds';
}

/** The recovery stage after the cause has cleared, from the remaining findings. It never moves backwards. */
function stageOfRecovery(kind: CauseKind, remaining: readonly Finding[], before: IncidentStage): IncidentStage {
  const isUnread = remaining.some(({code, params}) => code === 'ReadingLost' && params['service'] === 'host');
  const stage =
    isUnread && kind === 'controller'
      ? 'boots'
      : (signsOfStage.find(([, signs]) => remaining.some(({code}) => signs.test(code)))?.[0] ?? 'settles');
  return before === 'over' || before === 'settles' || incidentStages.indexOf(stage) > incidentStages.indexOf(before)
    ? stage
    : before;
}

/** Closes the outages that no finding reports any more, and opens new ones. */
export function outagesAfter(
  before: Incident['outages'],
  findings: readonly Finding[],
  at: Instant,
  sinceOf: (finding: Finding) => Instant,
): Incident['outages'] {
  const current = new Map(
    findings.flatMap((finding) => {
      const service = outageOf(finding);
      return service === undefined ? [] : [[service, sinceOf(finding)] as const];
    }),
  );
  const begun = [...current].filter(
    ([service]) => !before.some((each) => each.service === service && each.until === null),
  );
  return [
    ...before.map((each) => (each.until === null && !current.has(each.service) ? {...each, until: at} : each)),
    ...begun.map(([service, from]) => ({service, from, until: null})),
  ].slice(-50);
}

/** Appends a stage. A `settles` between two other stages is dropped, and so is an `over` unless the cause recurred. */
export function timelineWith({course, since}: Incident, stage: IncidentStage, at: Instant): Incident['course'] {
  if (course.at(-1)?.stage === stage) return course;
  const stages = course.filter((each) =>
    each.stage === 'over' ? stage === 'holds' : each.stage !== 'settles' || stage === 'over',
  );
  return stages.at(-1)?.stage === stage
    ? stages
    : [...stages.slice(-49), {at: course.length === 0 ? since : at, stage}];
}
