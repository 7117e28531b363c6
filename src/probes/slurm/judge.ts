// Judges Slurm from the readings of all controllers and the cluster summary: findings, cells and fault tolerance.

import type {SlurmFacts} from '../../base/core/facts/slurm.ts';
import {isSharedFileSystem} from '../../base/core/file-systems.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import {readingValue} from '../../base/core/reading.ts';
import {isRunning} from '../../base/core/service.ts';
import {leaseSeconds} from '../../base/core/slurm-lease.ts';
import {conditionOf} from '../../base/core/workload.ts';
import {joined, word} from '../../base/text/cells.ts';
import type {SlurmHost, SlurmView} from '../../engine/cluster/slurm.ts';
import {
  canAuthenticate,
  hasStandbys,
  isLeaseStandby,
  manualRoleOf,
  pingedUp,
  slurmView,
} from '../../engine/cluster/slurm.ts';
import {spareVoters} from '../../engine/cluster/slurm-lease.ts';
import type {CellFacts} from '../cells.ts';
import {serviceCells} from '../cells.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement} from '../service-judgement.ts';
import {judgeAccounting, queueLimit} from './judge-accounting.ts';
import {judgeControl} from './judge-control.ts';
import {judgeDaemons} from './judge-daemons.ts';
import {judgeLeaseHealth} from './judge-lease.ts';
import {judgeManualFailover} from './judge-manual-failover.ts';
import {judgeNodes} from './judge-nodes.ts';
import {judgeObstacles} from './judge-obstacles.ts';
import {judgeStateDir} from './judge-state-directory.ts';
import {countUsableNodes} from './obstacles.ts';

/**
 * Slurm's default is 120 s. With healthy shared state, 30 s or less is reasonable
 * (docs/development/services.md#slurm-takeover).
 */
const slowFailoverSeconds = 60;

/**
 * Reports a SlurmctldTimeout that makes a failover slow (L19, docs/development/services.md#posture-lints). There is one
 * finding for the cluster, because differences between the slurm.conf files have their own finding.
 */
export function judgeFailoverTime(view: SlurmView): readonly Finding[] {
  const confs = view.hosts.flatMap(({facts}) => (facts?.conf == null ? [] : [facts.conf]));
  const timeout = Math.max(0, ...confs.map(({controllerTimeoutSeconds}) => controllerTimeoutSeconds));
  const standbys = confs.some(({controllers}) => controllers.length > 1);
  if (!standbys || view.isManual || timeout < slowFailoverSeconds) return [];
  const evidence = {command: 'slurm.conf', raw: `SlurmctldTimeout=${timeout}`};
  return [
    {
      code: 'SlurmTakeoverSlow',
      level: 'info',
      where: 'cluster',
      service: 'slurm',
      params: {seconds: timeout},
      evidence,
      remedy: 'start',
    },
  ];
}

export function judgeSlurm(input: JudgeInput): ServiceJudgement {
  const view = slurmView(input);
  const control = judgeControl(input, view);
  const seen = allFindings(input, view, control);
  const {cells, lost} = serviceCells(input, {
    service: 'slurm',
    hosts: view.hosts,
    seen,
    cellContent: (host, value) => ({word: cellLabel(view, host), facts: cellFacts(view, host, value)}),
    hostDownFinding: controllerLost,
  });
  const findings = [...seen, ...lost];
  return serviceJudgement({
    cells,
    findings,
    line: view.hosts.every((host) => host.reading.kind === 'none')
      ? inactiveServiceLine(cells)
      : summaryLine(input, view),
    tolerance: slurmTolerance(view, control),
    facts: clusterFacts(input),
  });
}

function allFindings(input: JudgeInput, view: SlurmView, control: readonly Finding[]): readonly Finding[] {
  if (view.hosts.every((host) => host.reading.kind === 'none')) return [];
  const cluster = readingValue(input.snapshot.shared.slurmCluster);
  return [
    ...control,
    ...judgeStateDir(input, view),
    ...judgeDaemons(view),
    ...(view.lease === null ? [] : judgeLeaseHealth(input, view, view.lease)),
    ...judgeFailoverTime(view),
    ...judgeManualFailover(view),
    ...judgeAccounting(input, view),
    ...(cluster === undefined
      ? judgeUnreadCluster(input, view, control)
      : [...judgeNodes(cluster), ...judgeObstacles(cluster, view.inControl?.facts?.conf?.maxJobCount ?? undefined)]),
  ];
}

/** The summary could not be read. That is unknown, unless a critical finding about the controllers explains it. */
function judgeUnreadCluster(input: JudgeInput, view: SlurmView, control: readonly Finding[]): readonly Finding[] {
  const reading = input.snapshot.shared.slurmCluster;
  if (reading.kind !== 'lost' || view.hosts.every((host) => host.facts === null)) return [];
  if (control.some((finding) => finding.level === 'critical')) return [];
  const evidence = {command: 'sinfo; sdiag', raw: String(reading.error.what), at: reading.at};
  const params = {error: reading.error.what};
  return [{code: 'SlurmClusterUnread', level: 'unknown', where: 'cluster', service: 'slurm', params, evidence}];
}

function controllerLost(host: SlurmHost): Finding {
  const raw = host.reading.kind === 'lost' ? String(host.reading.error.what) : '';
  const evidence = {command: 'read slurm', raw};
  return {code: 'SlurmctldLost', level: 'warning', where: host.host, service: 'slurm', params: {}, evidence};
}

function cellLabel(view: SlurmView, host: SlurmHost): Message {
  const unit = host.facts?.slurmctld;
  if (unit === undefined || !isRunning(unit)) return word(unit?.active === 'activating' ? 'starting' : 'down');
  if (view.inControl?.host === host.host) return word('slurm.in-control');
  if (view.lease !== null) {
    const role = host.facts?.lease?.supervisor?.role;
    return word(
      role === undefined ? 'no-answer' : role === 'starting' ? role : `slurm.${role === 'active' ? 'stopping' : role}`,
    );
  }
  if (view.isManual) return word(manualRoleOf(host) === 'standby' ? 'slurm.standby' : 'starting');
  if (pingedUp(view, host) !== true) return word('no-answer');
  return word(hasStandbys(view) && view.inControl === null ? 'slurm.up' : 'slurm.standby');
}

/** Whether a standby could take over now: it runs, responds and can read the shared state. */
function isReadyStandby(view: SlurmView, host: SlurmHost): boolean {
  if (view.lease !== null) return isLeaseStandby(host);
  const {facts} = host;
  return (
    facts !== null &&
    host.host !== view.inControl?.host &&
    isRunning(facts.slurmctld) &&
    canAuthenticate(facts) &&
    (view.isManual ? manualRoleOf(host) === 'standby' : pingedUp(view, host) === true) &&
    isSharedFileSystem(facts.stateLocation?.fstype) &&
    facts.heartbeat !== null &&
    facts.heartbeatError === null
  );
}

/**
 * Counts the standbys that could take over now (docs/development/services.md#fault-tolerance). Returns 0 unless exactly
 * one controller is active and failover is automatic, and null if nothing was read.
 */
function slurmTolerance(view: SlurmView, control: readonly Finding[]): number | null {
  if (view.hosts.every((host) => host.facts === null)) return null;
  if (view.isManual || view.inControl === null || control.some((finding) => finding.level === 'critical')) return 0;
  const standbys = view.hosts.filter((host) => isReadyStandby(view, host)).length;
  if (view.lease === null) return standbys;
  return Math.max(0, Math.min(standbys, spareVoters(view.lease)));
}

function cellFacts(view: SlurmView, host: SlurmHost, facts: SlurmFacts): CellFacts {
  return {
    slurmctld: facts.slurmctld.active,
    slurmdbd: facts.slurmdbd.active,
    munge: facts.munge.active,
    answers: pingedUp(view, host),
    inControl: view.inControl === null ? null : view.inControl.host === host.host,
    ...(view.lease === null && {
      heartbeatIndex: facts.heartbeat?.index ?? null,
      heartbeatAgeSeconds: facts.heartbeat?.ageSeconds ?? null,
    }),
    stateDir: facts.stateLocation?.path ?? null,
    stateDirType: facts.stateLocation?.fstype ?? null,
    version: facts.version,
    configDigest: facts.configDigest?.slice(0, 12) ?? null,
    mungeKeyDigest: facts.mungeKeyDigest?.slice(0, 12) ?? null,
  };
}

function summaryLine(input: JudgeInput, view: SlurmView): Message {
  const control = view.inControl === null ? word('slurm.nobody') : word('slurm.controls', {host: view.inControl.host});
  const standbys = view.hosts.filter((host) => isReadyStandby(view, host)).length;
  const cluster = readingValue(input.snapshot.shared.slurmCluster);
  const nodes =
    cluster === undefined
      ? word('slurm.nodes-unread')
      : word('slurm.nodes', {up: countUsableNodes(cluster), total: cluster.nodesTotal});
  return joined([control, word('slurm.standbys', {count: standbys}), nodes]);
}

function clusterFacts(input: JudgeInput): CellFacts {
  const view = slurmView(input);
  const cluster = readingValue(input.snapshot.shared.slurmCluster);
  const byState = Object.entries(cluster?.nodesByState ?? {}).map(
    ([state, count]) => [`nodes.${state}`, count] as const,
  );
  return {
    inControl: view.inControl?.host ?? null,
    ...(view.lease === null
      ? {heartbeatAgeSeconds: view.heartbeat?.ageSeconds ?? null, controllerTimeoutSeconds: view.timeout}
      : {leaseHolder: view.lease.holder, leaseSeconds: leaseSeconds(view.timeout)}),
    nodesTotal: cluster?.nodesTotal ?? null,
    nodesDown: cluster?.nodesDown ?? null,
    nodesBusy: cluster === undefined ? null : busyNodes(cluster.nodesByState),
    ...Object.fromEntries(byState),
    jobsRunning: cluster?.jobsByState['running'] ?? null,
    ...(cluster?.gpus && {gpusUsed: cluster.gpus.used, gpusTotal: cluster.gpus.total}),
    jobsPending: cluster?.jobsByState['pending'] ?? null,
    partitions: cluster?.partitions.map((partition) => `${partition.name} ${partition.state}`).join(', ') ?? null,
    dbdQueue: cluster?.dbdQueue ?? null,
    dbdQueueLimit: cluster === undefined ? null : queueLimit(view, cluster),
    dbdAnswers: cluster?.dbdAnswers ?? null,
  };
}

/** After a failover, slurmctld reports each node as unknown until it has registered again. */
function busyNodes(nodesByState: Readonly<Record<string, number>>): number | null {
  if (Object.keys(nodesByState).some((state) => /^unknown$/i.test(state))) return null;
  return Object.entries(nodesByState)
    .filter(([state]) => ['allocated', 'mixed'].includes(conditionOf(state)))
    .reduce((sum, [, count]) => sum + count, 0);
}
