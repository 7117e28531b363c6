// Judges the Slurm daemons on each controller, and whether all use the same key and configuration.

import {
  canAuthenticate,
  hasStandbys,
  hostNamed,
  pingedUp,
  type SlurmHost,
  type SlurmView,
} from '../../cluster/slurm.ts';
import type {SlurmClusterFacts, SlurmFacts} from '../../core/facts/services.ts';
import {asFinding, type CodeWith, type Finding} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {conditionDurationMs, type JudgeInput} from '../judge-kit.ts';

export function judgeDaemons(view: SlurmView): readonly Finding[] {
  return [...view.hosts.flatMap((host) => judgeHost(view, host)), ...judgeDrift(view)];
}

function judgeHost(view: SlurmView, host: SlurmHost): readonly Finding[] {
  const {facts} = host;
  if (facts === null) return [];
  const found: Finding[] = [];
  const base = {where: host.host, service: 'slurm' as const};
  // If an external cluster manager moves a single slurmctld, it is meant to be stopped on all hosts but one.
  const isSpare = facts.conf?.movedBetween !== undefined;
  if (!isRunning(facts.slurmctld)) {
    const evidence = unitEvidence(facts.slurmctld);
    const params = {state: facts.slurmctld.active};
    if (!isSpare) found.push({...base, code: 'SlurmctldDown', level: 'warning', params, evidence, remedy: 'start'});
  } else if (isUnresponsive(view, host)) found.push(unresponsiveFinding(view, host));
  if (!canAuthenticate(facts)) {
    const level = view.inControl?.host === host.host || !hasStandbys(view) ? 'critical' : 'warning';
    const evidence = unitEvidence(facts.munge);
    found.push({
      ...base,
      code: 'SlurmMungeDown',
      level,
      params: {state: facts.munge.active},
      evidence,
      remedy: 'start',
    });
  }
  if (facts.fatal !== undefined) found.push(fatalErrorFinding(host.host, facts));
  if (facts.conf === null) {
    const evidence = {command: 'grep slurm.conf', raw: facts.problems.join('\n')};
    found.push({...base, code: 'SlurmConfUnread', level: 'unknown', params: {}, evidence});
  }
  return found;
}

function fatalErrorFinding(where: HostName, {fatal = '', conf}: SlurmFacts): Finding {
  const base = {
    level: 'warning',
    where,
    service: 'slurm',
    params: {line: fatal, state: conf?.stateSaveLocation ?? 'StateSaveLocation'},
  } as const;
  if (/CLUSTER ID MISMATCH/.test(fatal)) return {...base, code: 'SlurmClusterIdMismatch'};
  return /to recover|incompatible version|'-i'/.test(fatal)
    ? {...base, code: 'SlurmStateUnreadable'}
    : {...base, code: 'SlurmctldGivesUp'};
}

/** Under the lease only the active controller runs slurmctld, and its supervisor reports that it is running. */
function isUnresponsive(view: SlurmView, host: SlurmHost): boolean {
  if (view.lease === null) return pingedUp(view, host) !== true && !hasFreshHeartbeat(view, host);
  return view.inControl === host && pingedUp(view, host) === false;
}

/**
 * A fresh heartbeat is better evidence than a missing ping result. The ping may have timed out on another controller.
 */
function hasFreshHeartbeat(view: SlurmView, host: SlurmHost): boolean {
  const fresh = view.heartbeat !== null && view.heartbeat.ageSeconds <= 2 * view.beat + 1;
  return fresh && view.inControl?.host === host.host && pingedUp(view, host) === null;
}

/** slurmctld runs but no ping succeeded. An explicit DOWN is a fault. If no ping completed, the state is unknown. */
function unresponsiveFinding(view: SlurmView, host: SlurmHost): Finding {
  const isReportedDown = pingedUp(view, host) === false;
  const raw = view.hosts
    .flatMap((from) =>
      (from.facts?.ping ?? []).map((ping) => `${from.host}: ${ping.role} ${ping.host} ${ping.up ? 'UP' : 'DOWN'}`),
    )
    .join('\n');
  const hangs = isReportedDown && view.inControl !== null && view.inControl.host !== host.host;
  return {
    ...(hangs ? {remedy: 'takeover-slurm'} : {}),
    code: isReportedDown ? 'SlurmctldNotAnswering' : 'SlurmctldUnasked',
    level: isReportedDown ? (view.inControl?.host === host.host ? 'critical' : 'warning') : 'unknown',
    where: host.host,
    service: 'slurm',
    params: {},
    evidence: {command: 'scontrol ping', raw: raw === '' ? (host.facts?.problems.join('\n') ?? '') : raw},
  };
}

function unitEvidence(unit: SlurmFacts['slurmctld']): NonNullable<Finding['evidence']> {
  return {command: `systemctl show ${unit.unit}`, raw: `ActiveState=${unit.active} SubState=${unit.sub}`};
}

/**
 * A different munge key cuts a host off. A different slurm.conf changes behaviour after a failover (L05,
 * docs/services.md#posture-lints).
 */
function judgeDrift(view: SlurmView): readonly Finding[] {
  return [
    ...driftFindings(view, 'SlurmMungeKeyDrift', 'critical', (facts) => facts.mungeKeyDigest),
    ...driftFindings(view, 'SlurmConfigDrift', 'warning', (facts) => facts.configDigest),
    ...view.hosts.flatMap(notCompared),
  ];
}

/**
 * Reports files that could not be compared, so they are not assumed equal. A restricted account may not read the key.
 */
function notCompared(host: SlurmHost): readonly Finding[] {
  const {facts} = host;
  if (facts === null || (facts.mungeKeyDigest !== null && facts.configDigest !== null)) return [];
  const what = [
    ...(facts.mungeKeyDigest === null ? ['munge.key'] : []),
    ...(facts.configDigest === null ? ['slurm.conf'] : []),
  ].join(', ');
  const evidence = {command: 'sha256sum', raw: facts.problems.join('\n')};
  return [{code: 'SlurmNotCompared', level: 'info', where: host.host, service: 'slurm', params: {what}, evidence}];
}

function driftFindings(
  view: SlurmView,
  code: CodeWith<'groups'>,
  level: 'warning' | 'critical',
  digestOf: (facts: SlurmFacts) => string | null,
): readonly Finding[] {
  const known = view.hosts.flatMap((host) => {
    const digest = host.facts === null ? null : digestOf(host.facts);
    return digest === null ? [] : [{host: host.host, digest}];
  });
  const digests = [...new Set(known.map((each) => each.digest))];
  if (digests.length < 2) return [];
  const groups = digests.map((digest) =>
    known
      .filter((each) => each.digest === digest)
      .map((each) => each.host)
      .join('+'),
  );
  const raw = known.map((each) => `${each.digest}  ${each.host}`).join('\n');
  return [
    asFinding({
      code,
      level,
      where: 'cluster',
      service: 'slurm',
      params: {groups: groups.join(' ≠ ')},
      evidence: {command: 'sha256sum', raw},
      remedy: 'start',
    }),
  ];
}

export function judgeAccounting(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (!input.config.slurm.accounting) return [];
  const cluster = seenValue(input.snapshot.shared.slurmCluster) ?? null;
  const down = dbdHosts(view).filter((host) => host.facts !== null && !isRunning(host.facts.slurmdbd));
  return [
    ...down.map(dbdDown),
    ...judgeDbdResponse(view, cluster),
    ...judgeQueue(input, view, cluster),
    ...judgeLayout(view),
  ];
}

/** Returns the hosts that slurm.conf names for slurmdbd (at most two). Without slurm.conf, those that have the unit. */
export function dbdHosts(view: SlurmView): readonly SlurmHost[] {
  const conf = view.hosts.map((host) => host.facts?.conf ?? null).find((each) => each?.accountingHost != null);
  if (conf === null || conf === undefined) {
    return view.hosts.filter((host) => host.facts !== null && host.facts.slurmdbd.active !== 'not-found');
  }
  return [conf.accountingHost, conf.accountingBackupHost].flatMap((name) => {
    const host = hostNamed(view.hosts, name);
    return host === undefined ? [] : [host];
  });
}

function dbdDown(host: SlurmHost): Finding {
  const unit = host.facts?.slurmdbd;
  return {
    code: 'SlurmdbdDown',
    level: 'warning',
    where: host.host,
    service: 'slurm',
    params: {state: unit?.active ?? '?'},
    evidence: {command: 'systemctl show slurmdbd.service', raw: `ActiveState=${unit?.active ?? '?'}`},
    remedy: 'start',
  };
}

/** An unresponsive slurmdbd is not an outage, because slurmctld queues its messages up to a limit (see judgeQueue). */
function judgeDbdResponse(view: SlurmView, cluster: SlurmClusterFacts | null): readonly Finding[] {
  if (cluster?.dbdAnswers !== false) return [];
  const raw = dbdHosts(view).map((host) => `${host.host}: slurmdbd ${host.facts?.slurmdbd.active ?? 'not seen'}`);
  return [
    {
      code: 'SlurmAccountingDown',
      level: 'warning',
      where: 'cluster',
      service: 'slurm',
      params: {queue: cluster.dbdQueue ?? '?'},
      evidence: {command: 'sacctmgr show cluster', raw: [`${cluster.askedOf}: no response`, ...raw].join('\n')},
    },
  ];
}

/** Beyond the limit, messages are discarded and runaway jobs result (slurm.conf(5), MaxDBDMsgs). */
function judgeQueue(input: JudgeInput, view: SlurmView, cluster: SlurmClusterFacts | null): readonly Finding[] {
  const queue = cluster?.dbdQueue ?? 0;
  if (cluster === null || queue === 0) return [];
  const limit = queueLimit(view, cluster);
  const queuedMs = conditionDurationMs(
    input,
    (snapshot) => (seenValue(snapshot.shared.slurmCluster)?.dbdQueue ?? 0) > 0,
  );
  const share = queue / limit;
  const level =
    share > 0.75 ? 'critical' : share > 0.25 || (queuedMs !== null && queuedMs >= 60_000) ? 'warning' : 'info';
  return [
    {
      code: 'SlurmAccountingQueue',
      level,
      where: 'cluster',
      service: 'slurm',
      params: {queue, limit, percent: Math.round(share * 100)},
      evidence: {command: 'sdiag', raw: `DBD Agent queue size: ${queue}`},
    },
  ];
}

/** Returns how many messages slurmctld queues before it discards them. */
export function queueLimit(view: SlurmView, cluster: SlurmClusterFacts): number {
  const conf = view.hosts.map((host) => host.facts?.conf ?? null).find((each) => each !== null);
  // The documented default is the larger of 10000 and MaxJobCount * 2 + nodes * 4. MaxJobCount defaults to 10000.
  return conf?.maxDbdMessages ?? Math.max(10_000, (conf?.maxJobCount ?? 10_000) * 2 + cluster.nodesTotal * 4);
}

/** Matches the names by which a host refers to itself. */
const localhostPattern = /^(localhost(\.localdomain)?|127(\.\d+){3}|::1)$/i;

/** L18: with one slurmdbd per controller, several write to the same database, or one is missing after a failover. */
function judgeLayout(view: SlurmView): readonly Finding[] {
  const local = view.hosts.filter((host) => localhostPattern.test(host.facts?.conf?.accountingHost ?? ''));
  if (local.length === 0 || view.order.length < 2) return [];
  const raw = local
    .map((host) => `${host.host}: AccountingStorageHost=${host.facts?.conf?.accountingHost ?? ''}`)
    .join('\n');
  const evidence = {command: 'grep AccountingStorageHost slurm.conf', raw};
  return [
    {
      code: 'SlurmAccountingLocalhost',
      level: 'warning',
      where: 'cluster',
      service: 'slurm',
      params: {},
      evidence,
      remedy: 'start',
    },
  ];
}
