// Judges Slurm's daemons on each controller, their common key and configuration, and accounting.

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
import {heldMs, type JudgeInput} from '../judge-kit.ts';

export function judgeDaemons(view: SlurmView): readonly Finding[] {
  return [...view.hosts.flatMap((host) => judgeHost(view, host)), ...judgeDrift(view)];
}

function judgeHost(view: SlurmView, host: SlurmHost): readonly Finding[] {
  const {facts} = host;
  if (facts === null) return [];
  const found: Finding[] = [];
  const base = {where: host.host, service: 'slurm' as const};
  // Where another program moves the one slurmctld, it is meant to rest on all hosts but one.
  const isSpare = facts.conf?.movedBetween !== undefined;
  if (!isRunning(facts.slurmctld)) {
    const evidence = unitEvidence(facts.slurmctld);
    const params = {state: facts.slurmctld.active};
    if (!isSpare) found.push({...base, code: 'SlurmctldDown', level: 'warning', params, evidence, remedy: 'start'});
  } else if (isUnresponsive(view, host)) found.push(notAnswering(view, host));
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
  if (facts.fatal !== undefined) found.push(givesUp(host.host, facts));
  if (facts.conf === null) {
    const evidence = {command: 'grep slurm.conf', raw: facts.problems.join('\n')};
    found.push({...base, code: 'SlurmConfUnread', level: 'unknown', params: {}, evidence});
  }
  return found;
}

function givesUp(where: HostName, {fatal = '', conf}: SlurmFacts): Finding {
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

/** Under the lease only the active controller has a slurmctld, and its supervisor says that it runs. */
function isUnresponsive(view: SlurmView, host: SlurmHost): boolean {
  if (view.lease === null) return pingedUp(view, host) !== true && !provesItself(view, host);
  return view.inControl === host && pingedUp(view, host) === false;
}

/** A heartbeat that goes on being written is better proof than a ping, which may have waited for another controller in vain. */
function provesItself(view: SlurmView, host: SlurmHost): boolean {
  const fresh = view.heartbeat !== null && view.heartbeat.ageSeconds <= 2 * view.beat + 1;
  return fresh && view.inControl?.host === host.host && pingedUp(view, host) === null;
}

/** It runs, and nobody heard it answer: a clear DOWN is a warning; nobody able to ask at all is unknown. */
function notAnswering(view: SlurmView, host: SlurmHost): Finding {
  const asked = pingedUp(view, host) === false;
  const raw = view.hosts
    .flatMap((from) =>
      (from.facts?.ping ?? []).map((ping) => `${from.host}: ${ping.role} ${ping.host} ${ping.up ? 'UP' : 'DOWN'}`),
    )
    .join('\n');
  const hangs = asked && view.inControl !== null && view.inControl.host !== host.host;
  return {
    ...(hangs ? {remedy: 'takeover-slurm'} : {}),
    code: asked ? 'SlurmctldNotAnswering' : 'SlurmctldUnasked',
    level: asked ? (view.inControl?.host === host.host ? 'critical' : 'warning') : 'unknown',
    where: host.host,
    service: 'slurm',
    params: {},
    evidence: {command: 'scontrol ping', raw: raw === '' ? (host.facts?.problems.join('\n') ?? '') : raw},
  };
}

function unitEvidence(unit: SlurmFacts['slurmctld']): NonNullable<Finding['evidence']> {
  return {command: `systemctl show ${unit.unit}`, raw: `ActiveState=${unit.active} SubState=${unit.sub}`};
}

/** Another munge key cuts a host off; another slurm.conf makes a takeover a surprise (L05, docs/services.md#posture-lints). */
function judgeDrift(view: SlurmView): readonly Finding[] {
  return [
    ...driftOf(view, 'SlurmMungeKeyDrift', 'critical', (facts) => facts.mungeKeyDigest),
    ...driftOf(view, 'SlurmConfigDrift', 'warning', (facts) => facts.configDigest),
    ...view.hosts.flatMap(notCompared),
  ];
}

/** What could not be read cannot be compared: said, so that nobody takes it for equal (a restricted account may not read the key). */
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

function driftOf(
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

// Judges accounting: slurmdbd active and backup, and how much slurmctld keeps for it (docs/services.md#slurm-accounting).

export function judgeAccounting(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (!input.config.slurm.accounting) return [];
  const cluster = seenValue(input.snapshot.shared.slurmCluster) ?? null;
  const down = dbdHosts(view).filter((host) => host.facts !== null && !isRunning(host.facts.slurmdbd));
  return [
    ...down.map(dbdDown),
    ...judgeAnswer(view, cluster),
    ...judgeQueue(input, view, cluster),
    ...judgeLayout(view),
  ];
}

/** slurm.conf names at most two; where it was not read, whoever has a slurmdbd. */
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

/** No outage by itself: slurmctld keeps the messages, up to a limit (judgeQueue). */
function judgeAnswer(view: SlurmView, cluster: SlurmClusterFacts | null): readonly Finding[] {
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

/** Beyond the limit messages are thrown away and jobs run away (slurm.conf manual, MaxDBDMsgs). */
function judgeQueue(input: JudgeInput, view: SlurmView, cluster: SlurmClusterFacts | null): readonly Finding[] {
  const queue = cluster?.dbdQueue ?? 0;
  if (cluster === null || queue === 0) return [];
  const limit = queueLimit(view, cluster);
  const held = heldMs(input, (snapshot) => (seenValue(snapshot.shared.slurmCluster)?.dbdQueue ?? 0) > 0);
  const share = queue / limit;
  const level = share > 0.75 ? 'critical' : share > 0.25 || (held !== null && held >= 60_000) ? 'warning' : 'info';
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

/** How many messages slurmctld keeps before it throws them away. */
export function queueLimit(view: SlurmView, cluster: SlurmClusterFacts): number {
  const conf = view.hosts.map((host) => host.facts?.conf ?? null).find((each) => each !== null);
  // The manual's default: the larger of 10000 and MaxJobCount * 2 + nodes * 4; MaxJobCount itself defaults to 10000.
  return conf?.maxDbdMessages ?? Math.max(10_000, (conf?.maxJobCount ?? 10_000) * 2 + cluster.nodesTotal * 4);
}

/** Every name of the machine that reads it. */
const ownMachine = /^(localhost(\.localdomain)?|127(\.\d+){3}|::1)$/i;

/** A slurmdbd for each controller writes one database several times over, or is missing after a takeover (L18). */
function judgeLayout(view: SlurmView): readonly Finding[] {
  const local = view.hosts.filter((host) => ownMachine.test(host.facts?.conf?.accountingHost ?? ''));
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
