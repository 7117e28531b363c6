// Groups the findings of successive judgements into incidents, each with one cause and its consequences. The tracker
// takes the time from the judgements, so a recording is judged exactly like a live cluster.

import {amendFinding, type Finding, findingKey, withoutField} from '../../base/core/finding.ts';
import {
  type CauseKind,
  currentStage,
  type Incident,
  type IncidentStage,
  incidentEndTime,
  isAlarming,
  type RoleFailover,
} from '../../base/core/incident.ts';
import {worstLevel} from '../../base/core/level.ts';
import type {Instant} from '../../base/core/reading.ts';
import {type HostName, services} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import type {Observed} from '../cluster/service-hosts.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {type Candidate, isConsequence, keysByPriority, leadMs, type Tracked} from './attribution.ts';
import {type Cause, causesOf, controllerReturning} from './causes.ts';
import {disturbs, isDiagnosedCause} from './consequences.ts';
import {levelOverTime, withFindings} from './levels.ts';
import {holdersOf, lastSeen, type Roles, takenAt} from './roles.ts';
import {flickerMs, Sightings} from './sightings.ts';
import {type Evidence, nextStage, outagesAfter, timelineWith} from './timeline.ts';

/** A cause that recurs within this time, such as a flapping link, continues the same incident. */
const reopenMs = 60_000;
/**
 * The delay before an alert (the on-delay of ISA-18.2). It leaves time to detect a planned operation or a wider cause.
 */
const confirmMs: Readonly<Record<CauseKind, number>> = {
  blind: 0,
  controller: 0,
  path: 3000,
  ordered: 0,
  maintenance: 2000,
  service: 2000,
  finding: 10_000,
};

type Moved = Omit<RoleFailover, 'withinMs'> & {readonly at: Instant};

export class IncidentTracker {
  readonly #config: ClusterConfig;
  readonly #sightings = new Sightings();
  #tracked: readonly Tracked[] = [];
  #holders: Roles = {};
  #moved: readonly Moved[] = [];
  #at: Instant = 0;

  constructor(config: ClusterConfig) {
    this.#config = config;
  }

  /**
   * Returns the judgement that operators see: unconfirmed findings are held back, and the others are marked as cause or
   * consequence. In the first judgement nothing is held back and no critical finding is lowered, because its duration
   * is unknown.
   */
  follow(raw: Judgement, snapshot: Snapshot): Judgement {
    const observed = {snapshot, config: this.#config};
    this.#at = raw.at;
    this.#sightings.record(raw.findings, raw.at);
    this.#recordMoves(observed);
    const suspected = this.#sightings.suspected(raw.findings, snapshot);
    const remaining = new Set(raw.findings.filter((each) => each.level !== 'info' && !suspected.includes(each)));
    const explained = this.#explainFindings(remaining, raw, observed);
    this.#tracked = explained.map(({tracked}) => tracked);
    const rest = [...remaining].map((each) =>
      amendFinding(each, {level: levelOverTime(each, raw, this.#sightings.isPassing(each))}),
    );
    const findings = [
      ...explained.flatMap((each) => each.findings),
      ...rest,
      ...raw.findings.filter(({level}) => level === 'info'),
    ];
    const isVipInDoubt = suspected.some(({code}) => code === 'VipDuplicate' || code === 'VipAbsent');
    const vip = isVipInDoubt ? vipWhileUnconfirmed(raw.vip, this.#holders.keepalived) : raw.vip;
    return {...withFindings(raw, findings), vip, incidents: this.#tracked.map(({incident}) => incident)};
  }

  #recordMoves(observed: Observed): void {
    const holders = holdersOf(observed);
    const moved = services.flatMap((service): readonly Moved[] => {
      const [from, to] = [this.#holders[service], holders[service]];
      return from === undefined || to === undefined || from === to
        ? []
        : [{service, from, to, at: takenAt(observed, service, to)}];
    });
    this.#moved = [...this.#moved.filter((each) => this.#at - each.at < leadMs), ...moved];
    this.#holders = {...this.#holders, ...holders};
  }

  /** Removes from `remaining` every finding that belongs to an incident. */
  #explainFindings(remaining: Set<Finding>, raw: Judgement, observed: Observed): readonly Explained[] {
    const unexplained = [...remaining]
      .filter((each) => this.#sightings.of(each).witnessed || isDiagnosedCause(each))
      .map((finding): Cause => ({key: findingKey(finding), kind: 'finding', finding, scopes: []}));
    const causes = [...causesOf([...remaining], observed), ...unexplained];
    const known = this.#tracked.filter(({incident}) => this.#at - (incidentEndTime(incident) ?? this.#at) < reopenMs);
    const isUnclaimed = ({finding}: Cause): boolean => remaining.has(finding) || !raw.findings.includes(finding);
    const incidentOf = (key: string, cause: Cause | undefined): Tracked | undefined =>
      this.#openOrContinue(
        known.find((each) => each.key === key),
        cause,
        observed,
      );
    return keysByPriority(known, causes, this.#at).flatMap((key) => {
      const cause = causes.find((each) => each.key === key && isUnclaimed(each));
      const tracked = incidentOf(key, cause);
      if (tracked === undefined) return [];
      const effects = [...remaining].filter((each) => each !== cause?.finding && this.#explains(tracked, each));
      // Findings about the whole cluster would keep a recovered incident open, or reopen it, for as long as the next
      // fault and its recovery last.
      const present = causes
        .filter((each) => isUnclaimed(each) && !effects.includes(each.finding))
        .flatMap((each) => incidentOf(each.key, each) ?? []);
      const later = known.filter(({lastPresentAt}) => lastPresentAt > tracked.lastPresentAt);
      const successors = cause === undefined ? [...present, ...later].filter(({kind}) => kind !== 'finding') : [];
      const isSuperseded = effects.every((effect) => successors.some((each) => this.#explains(each, effect)));
      const evidence = {found: cause?.finding, effects: isSuperseded ? [] : effects};
      return this.#advanceIncident(tracked, evidence, remaining, raw, observed.snapshot) ?? [];
    });
  }

  #openOrContinue(old: Tracked | undefined, cause: Cause | undefined, observed: Observed): Tracked | undefined {
    const at = this.#at;
    if (cause === undefined || (old !== undefined && cause.finding.code === 'ControllerReturning')) return old;
    const finding = withoutField(cause.finding, 'evidence');
    if (old !== undefined) {
      // The peers reach a returning controller before we do. That is not a new management path failure.
      if (cause.kind === 'path' && old.incident.cause.code === 'ControllerLost' && old.incident.confirmed)
        return {...old, lastPresentAt: at};
      const scopes = [
        ...new Map([...old.scopes, ...cause.scopes].map((each) => [`${each.service}@${each.host}`, each])).values(),
      ];
      const isSame = currentStage(old.incident) === 'holds' && scopes.length === old.scopes.length;
      const keepsCause =
        old.incident.confirmed &&
        (cause.kind === 'service' ||
          finding.code === 'ControllerUnreachable' ||
          (cause.kind === 'controller' && finding.code === old.incident.cause.code));
      const incident = {...old.incident, kind: cause.kind, cause: keepsCause ? old.incident.cause : finding};
      const beganAt = currentStage(old.incident) === 'holds' ? old.beganAt : this.#beginning(cause, observed);
      return {...cause, scopes, incident, beganAt, lastPresentAt: at, changedAt: isSame ? old.changedAt : at};
    }
    const {witnessed} = this.#sightings.of(cause.finding);
    const since = this.#beginning(cause, observed);
    const id = incidentId(since, cause.key);
    const blank = {
      confirmed: false,
      level: 'ok',
      worst: 'ok',
      course: [],
      consequences: [],
      moves: [],
      outages: [],
    } as const;
    return {
      ...cause,
      incident: {id, kind: cause.kind, cause: finding, since, witnessed, ...blank},
      beganAt: since,
      lastPresentAt: at,
      changedAt: at,
    };
  }

  /** A controller failed when it last responded, which is some seconds before a probe times out. */
  #beginning({key, finding}: Cause, observed: Observed): Instant {
    const {since} = this.#sightings.of(finding);
    return Math.min(since, (key.startsWith('controller@') ? lastSeen(observed, finding.where) : undefined) ?? since);
  }

  #explains(tracked: Tracked, finding: Finding): boolean {
    const candidate: Candidate = {
      ...this.#sightings.of(finding),
      finding,
      isPassing: this.#sightings.isPassing(finding),
      hasOwnAlert: this.#hasOwnAlert(finding, tracked.incident),
      isInherited: this.#isInherited(finding, tracked.incident),
    };
    return isConsequence(tracked, candidate, this.#at);
  }

  #isInherited(finding: Finding, {id}: Incident): boolean {
    return this.#tracked.some(
      ({incident}) =>
        (incident.id === id || currentStage(incident) !== 'holds') &&
        incident.consequences.includes(findingKey(finding)),
    );
  }

  #hasOwnAlert(finding: Finding, {id}: Incident): boolean {
    return this.#tracked.some(
      ({kind, incident}) =>
        kind === 'service' &&
        incident.id !== id &&
        isAlarming(incident) &&
        findingKey(incident.cause) === findingKey(finding),
    );
  }

  #advanceIncident(
    tracked: Tracked,
    {found, effects}: Pick<Evidence, 'found' | 'effects'>,
    remaining: Set<Finding>,
    raw: Judgement,
    snapshot: Snapshot,
  ): Explained | undefined {
    const at = this.#at;
    const {kind, incident: old} = tracked;
    const isFound = found !== undefined && remaining.delete(found);
    for (const each of effects) remaining.delete(each);
    const hasFindings = isFound || effects.length > 0;
    if (!hasFindings && !old.confirmed && kind !== 'ordered') return undefined;
    const stage = nextStage(old, {found, effects, hasFindings}, snapshot);
    if (!hasFindings && stage !== 'over') return {tracked, findings: []};
    const head = found ?? headWithoutCause(old, stage);
    const marked = hasFindings
      ? [amendFinding(head, {heads: old.id}), ...effects.map((each) => amendFinding(each, {follows: old.id}))]
      : [];
    const findings = marked.map((each) =>
      amendFinding(each, {
        level: levelOverTime(each, raw, this.#sightings.isPassing(each) || isStillStarting(old, stage, each)),
      }),
    );
    const level = worstLevel(findings.map((each) => each.level));
    const delayMs =
      level === 'critical'
        ? Math.min(confirmMs.service, confirmMs[kind])
        : old.cause.code === 'ControllerUnreachable'
          ? confirmMs.path
          : confirmMs[kind];
    // A failover can be observed before its cause recurs. It is attributed when the cause is observed too.
    const isDormant = currentStage(old) === 'over' && found === undefined;
    const moves = this.#moved.filter(
      ({service, from, at: then}) =>
        !isDormant &&
        from === old.cause.where &&
        tracked.scopes.some((scope) => disturbs(scope, service)) &&
        then >= old.since - flickerMs &&
        !old.moves.some((each) => each.service === service),
    );
    const incident: Incident = {
      ...old,
      confirmed:
        old.confirmed ||
        (hasFindings &&
          (!old.witnessed || at - tracked.changedAt >= delayMs) &&
          !(kind === 'finding' && this.#sightings.isPassing(head))),
      level,
      worst: worstLevel([old.worst, level]),
      course: timelineWith(old, stage, at),
      consequences: [...new Set([...old.consequences, ...effects.map(findingKey)])],
      moves: [
        ...old.moves,
        ...moves.map(({at: then, ...move}) => ({...move, withinMs: Math.max(100, then - tracked.beganAt)})),
      ],
      outages: outagesAfter(old.outages, findings, at, (each) => this.#sightings.of(each).since),
    };
    return {tracked: {...tracked, incident}, findings};
  }
}

type Explained = {readonly tracked: Tracked; readonly findings: readonly Finding[]};

/** The finding is on a controller that was observed to return and is not serving yet. */
function isStillStarting({witnessed, cause}: Incident, stage: IncidentStage, {where, code}: Finding): boolean {
  return (
    witnessed &&
    stage !== 'holds' &&
    where === cause.where &&
    where !== 'cluster' &&
    !/^(Vip|SlurmStateDirLocal)/.test(code)
  );
}

/** For example `261226-103000-server1`: the start in UTC, and what the incident is about. */
function incidentId(since: Instant, causeKey: string): string {
  const time = new Date(since).toISOString().slice(2, 19).replaceAll(/[-:]/g, '').replace('T', '-');
  return `${time}-${causeKey.replace('controller@', '').replaceAll(/\W+/g, '-')}`;
}

/** The finding that heads an incident whose cause has cleared or cannot be read, while its consequences remain. */
function headWithoutCause({kind, cause}: Incident, stage: IncidentStage): Finding {
  if (kind === 'ordered') return cause;
  const {where, service = 'host'} = cause;
  if (kind !== 'service') return controllerReturning(where);
  const code = stage === 'holds' ? 'ServiceStateUnknown' : 'ServiceReturning';
  return {code, level: 'warning', where, service, params: {service}};
}

/** While the VIP's owner is unconfirmed, reports the new claimant if there is one, or else the previous owner. */
function vipWhileUnconfirmed(vip: Judgement['vip'], holder: HostName | undefined): Judgement['vip'] {
  return holder === undefined ? vip : {...vip, owners: [vip.owners.find((owner) => owner !== holder) ?? holder]};
}
