import type {Finding} from '../core/finding.ts';
import {type CauseKind, type Incident, type IncidentStage, incidentStages} from '../core/incident.ts';
import type {Instant} from '../core/reading.ts';
import {outageOf} from './consequences.ts';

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
