// Judges Slurm under the lease: the quorum, the active controller, the saved state and lost jobs.

import {type LostJobsReport, timeText} from '../../base/core/facts/slurm-lease.ts';
import type {Finding} from '../../base/core/finding.ts';
import {isRunning} from '../../base/core/service.ts';
import {leasePaths, leaseSeconds, maxDiskFaultSeconds} from '../../base/core/slurm-lease.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {isSlurmctldDown, mayBeAlive, type SlurmHost, type SlurmView} from '../../engine/cluster/slurm.ts';
import type {LeaseView} from '../../engine/cluster/slurm-lease.ts';
import {leaseVoters} from '../../engine/config/hosts.ts';
import type {JudgeInput} from '../judge-types.ts';

const service = 'slurm';
const onCluster = {service, where: 'cluster'} as const;

/** Judges whether a slurmctld is serving, and if not, why. */
export function judgeLeaseControl(input: JudgeInput, view: SlurmView, lease: LeaseView): readonly Finding[] {
  const evidence = leaseEvidence(view);
  const isServing = view.inControl !== null;
  const problems = view.hosts.flatMap((host) => judgeSupervisor(host, isServing));
  const findings = [...problems, ...judgeActiveHost(input, view, lease, problems.length > 0)];
  return findings.map((finding) => ({...finding, evidence}));
}

function judgeActiveHost(
  input: JudgeInput,
  view: SlurmView,
  lease: LeaseView,
  isExplained: boolean,
): readonly Finding[] {
  const [primary = '?'] = view.order;
  if (view.inControl !== null) {
    const params = {controller: view.inControl.host, primary};
    return params.controller === primary ? [] : [{...onCluster, code: 'SlurmBackupInControl', level: 'info', params}];
  }
  if (!lease.hasQuorum) {
    // The controllers that were read may be the minority, while the unreachable ones serve.
    const level = view.hosts.some((host) => mayBeAlive(input, host)) ? 'unknown' : 'critical';
    const remedy = level === 'critical' ? {remedy: 'start'} : {};
    return [{...onCluster, code: 'SlurmLeaseNoQuorum', level, params: lease.votes, ...remedy}];
  }
  const holder = view.hosts.find(({host}) => host === lease.holder);
  if (holder !== undefined && isSlurmctldDown(input, holder)) {
    const params = {controller: holder.host, left: leaseSeconds(view.timeout)};
    return [{...onCluster, code: 'SlurmTakeoverUnderWay', level: 'critical', params}];
  }
  return isExplained && view.hosts.some(({facts}) => facts?.lease?.supervisor?.problem?.kind === 'state')
    ? []
    : [{...onCluster, code: 'SlurmNobodyInControl', level: 'critical', params: {}}];
}

function judgeSupervisor({host: where, facts}: SlurmHost, isServing: boolean): readonly Finding[] {
  const {problem = null, role, isDiskHung} = facts?.lease?.supervisor ?? {};
  if (isDiskHung) {
    const params = {path: leasePaths.data, seconds: maxDiskFaultSeconds};
    return [{service, where, level: 'critical', code: 'SlurmDiskHung', params}];
  }
  // A missing majority is reported once for the cluster, or for the voter that is cut off. HostBehind says the rest.
  if (problem === null || problem.kind === 'quorum' || problem.kind === 'behind') return [];
  const level = isServing && role === 'standby' ? 'warning' : 'critical';
  const base = {service, where, level, params: {detail: problem.detail}} as const;
  const restore = isServing ? {} : {remedy: 'restore-slurm-state'};
  if (problem.kind === 'save') return [{...base, code: 'SlurmStateNotSaved'}];
  const isAboutState = problem.kind === 'state' || /to recover|did not load job_state|'-i'/.test(problem.detail);
  return [isAboutState ? {...base, code: 'SlurmStateDamaged', ...restore} : {...base, code: 'SlurmctldFailed'}];
}

/** Reports degraded lease voters and replicas while Slurm is serving, and jobs that were lost. */
export function judgeLeaseHealth(input: JudgeInput, view: SlurmView, lease: LeaseView): readonly Finding[] {
  const evidence = leaseEvidence(view);
  const base = {service, level: 'warning', evidence} as const;
  // A voter whose host is down has its own finding.
  const absentVoters = leaseVoters(input.config)
    .map(({hostname}) => hostname)
    .filter((host) => !lease.votingHosts.includes(host) && presenceFromPeers(input, host).presence !== 'lost');
  const unresponsiveSupervisors = view.hosts.filter(
    ({facts}) => isRunning(facts?.slurmctld) && facts?.lease?.supervisor === null,
  );
  return [
    ...(lease.hasQuorum ? absentVoters : []).map(
      (where): Finding => ({...base, code: 'SlurmLeaseVoterDown', where, params: {}, remedy: 'start'}),
    ),
    ...unresponsiveSupervisors.map(
      ({host}): Finding => ({...base, code: 'SlurmSupervisorUnresponsive', where: host, params: {}}),
    ),
    ...view.hosts.flatMap(({host: where, facts}): readonly Finding[] => {
      const detail = facts?.lease?.supervisor?.hookFault;
      return detail === undefined ? [] : [{...base, code: 'SlurmJobsUnprotected', where, params: {detail}}];
    }),
    ...lease.stores.flatMap(({host: where, replicaError: detail, usesReserve, sharesDisk}): readonly Finding[] => [
      ...(detail === null ? [] : [{...base, code: 'SlurmReplicaIncomplete', where, params: {detail}} as const]),
      ...(usesReserve ? [{...base, code: 'SlurmDiskReserveInUse', where, params: {}} as const] : []),
      ...(sharesDisk ? [{...base, code: 'SlurmDiskShared', where, params: {}} as const] : []),
    ]),
    ...lease.lostJobs.map(judgeLostJobs),
  ];
}

const maxNamedJobs = 5;

function judgeLostJobs({cause, at, host, directory, count, jobs}: LostJobsReport): Finding {
  const named = jobs.slice(0, maxNamedJobs).map(({id, user}) => `${id} (${user ?? '?'})`);
  const raw = jobs
    .map(({id, user, name}) => `${id} ${user ?? '?'} ${name ?? '?'} ${directory}/${id}/script`)
    .join('\n');
  const common = {
    service,
    where: 'cluster',
    params: {
      // The name distinguishes the reports of different failovers.
      name: `${jobs[0]?.id}`,
      count,
      time: timeText(at),
      jobs: `${named.join(', ')}${count > named.length ? ', …' : ''}`,
      scripts: `${host}:${directory}`,
    },
    evidence: {command: `ls ${directory} on ${host}`, raw},
    remedy: 'acknowledge-lost-jobs',
  } as const;
  return cause === 'failover'
    ? {...common, code: 'SlurmJobsNotSaved', level: 'warning'}
    : {...common, code: 'SlurmQueueShrank', level: 'critical'};
}

function leaseEvidence({hosts}: SlurmView): NonNullable<Finding['evidence']> {
  const lines = hosts.flatMap(({host, facts}) => {
    if (facts?.lease === undefined) return [];
    const {supervisor, store} = facts.lease;
    const etcd = store === null ? 'no status' : (store.quorumError ?? `holder ${store.leaseHolder ?? 'none'}`);
    return [
      `${host}: supervisor: ${supervisor?.role ?? 'no status'} ${supervisor?.problem?.detail ?? ''}`.trimEnd(),
      `${host}: store: ${etcd}; voting: ${store?.votingHosts.join(' ') || 'none'}`,
    ];
  });
  return {command: 'cat /run/hpcha-slurm/*.json', raw: lines.join('\n')};
}
