// Judges the Slurm daemons on each controller, and whether all use the same key and configuration.

import type {SlurmFacts} from '../../base/core/facts/slurm.ts';
import type {CodeWith, Finding} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import type {SlurmHost, SlurmView} from '../../engine/cluster/slurm.ts';
import {canAuthenticate, hasStandbys, isWaitingForTakeover, pingedUp} from '../../engine/cluster/slurm.ts';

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
  if (isWaitingForTakeover(host)) return false;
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
 * docs/development/services.md#posture-lints).
 */
function judgeDrift(view: SlurmView): readonly Finding[] {
  return [
    ...driftFindings(view, 'SlurmMungeKeyDrift', 'critical', (facts) => facts.mungeKeyDigest),
    ...driftFindings(
      view,
      'SlurmConfigDrift',
      haveSameSettings(view) ? 'info' : 'warning',
      (facts) => facts.configDigest,
    ),
    ...view.hosts.flatMap(notCompared),
  ];
}

function haveSameSettings({hosts}: SlurmView): boolean {
  const digests = new Set(hosts.flatMap(({facts}) => (facts?.configDigest == null ? [] : [facts.settingsDigest])));
  return digests.size === 1 && !digests.has(undefined);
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
  level: Finding['level'],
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
