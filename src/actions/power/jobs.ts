// Slurm's part in powering nodes off and on: the check for running jobs, and the drain and resume of the nodes.

import type {Finding} from '../../base/core/finding.ts';
import {poweredOffReason} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmNodes} from '../../engine/config/hosts.ts';
import type {ActionContext, JobQuery} from '../action.ts';
import {idempotentProgram, shellProgram, waitOnly} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {slurmControl} from '../slurm/control.ts';
import {changeForReason} from '../slurm/nodes.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {isKnownToRun, powerOf} from './host-power.ts';
import type {PowerInput} from './input.ts';

type Context = ActionContext<PowerInput>;

/** Epilogs and KillWait can delay the end of a job. */
const evictionTimeoutMs = 600_000;

export function slurmNodesAmong({config}: Context, hosts: readonly HostName[]): readonly HostName[] {
  const selected = new Set(hosts);
  return hostnames(slurmNodes(config)).filter((host) => selected.has(host));
}

/** The selected nodes that may be running a job. */
function nodesToEmpty(context: Context): readonly HostName[] {
  const {snapshot, input} = context;
  const isOn = (host: HostName): boolean => isKnownToRun(powerOf(snapshot, host));
  return input.state === 'off' ? slurmNodesAmong(context, input.hosts).filter(isOn) : [];
}

/** Without an active slurmctld, as after `stop`, each node is asked for its job steps instead. */
export function jobQueries(context: Context): readonly JobQuery[] {
  const {snapshot, config} = context;
  const nodes = nodesToEmpty(context);
  const on = slurmControl(snapshot, config).inControl;
  if (on === undefined || nodes.length === 0)
    return nodes.map((node) => ({on: node, argv: shellProgram('slurm/job-steps')}));
  return [{on, argv: shellProgram('slurm/jobs-on-nodes', slurmPaths(config).bin, compressHostlist(nodes))}];
}

export function jobBlockers(context: Context): readonly Finding[] {
  const {snapshot, config} = context;
  const nodes = compressHostlist(nodesToEmpty(context));
  const jobs = snapshot.jobCount ?? {why: t('it was not queried')};
  const base = {level: 'critical', where: 'cluster', service: 'slurm', overridable: true} as const;
  if (nodes === '' || ('count' in jobs && jobs.count === 0)) return [];
  if ('why' in jobs) return [{...base, code: 'PowerJobsUnknown', params: {nodes, why: jobs.why}}];
  const code = slurmControl(snapshot, config).inControl === undefined ? 'PowerJobsWithoutSlurm' : 'PowerJobsRunning';
  return [{...base, code, params: {nodes, count: jobs.count}}];
}

/** A job can start between the plan and the drain, so the nodes are checked again afterwards. */
export function emptyNodes(context: Context): PlanFragment {
  const {snapshot, config, input, overrides} = context;
  const on = slurmControl(snapshot, config).inControl;
  const nodes = compressHostlist(nodesToEmpty(context));
  if (on === undefined || nodes === '') return noStages;
  const {bin} = slurmPaths(config);
  const noJobs = check('command-succeeds', {argv: shellProgram('slurm/evict-jobs', 'check', bin, nodes)});
  const evict: HostStep = {
    on,
    title: t('requeue or cancel the jobs on {nodes}', {nodes}),
    operation: {...idempotentProgram('slurm/evict-jobs', 'evict', bin, nodes), tells: true},
    // The jobs of a node that hangs never finish.
    after: [input.force ? check('slurm-in-control', {bin}) : noJobs],
    timeoutMs: evictionTimeoutMs,
  };
  const confirm: HostStep = {on, title: t('check that no job is running'), operation: waitOnly, before: [noJobs]};
  const mayEvict = overrides.some((override) => override.startsWith('PowerJobs'));
  return stageFragment('power-drain', t('drain the nodes'), [
    {
      on,
      title: t('drain {nodes}: {why}', {nodes, why: poweredOffReason}),
      operation: changeForReason(config, nodes, 'drain', poweredOffReason),
      undo: changeForReason(config, nodes, 'resume', poweredOffReason),
    },
    mayEvict ? evict : confirm,
  ]);
}

export function resumeNodes(context: Context, hosts: readonly HostName[]): PlanFragment {
  const on = slurmControl(context.snapshot, context.config).inControl;
  const nodes = compressHostlist(slurmNodesAmong(context, hosts));
  if (on === undefined || nodes === '') return noStages;
  const title = t('resume {nodes} if power off has drained them', {nodes});
  const operation = changeForReason(context.config, nodes, 'resume', poweredOffReason);
  return stageFragment('power-resume', title, [{on, title, operation}]);
}
