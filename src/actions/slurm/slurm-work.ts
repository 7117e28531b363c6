// Slurm's nodes and jobs from the console: drain and resume with a reason, hold, release and cancel.

import {slurmView} from '../../cluster/slurm.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import type {Finding} from '../../core/finding.ts';
import type {Check, Operation} from '../../core/operation.ts';
import type {Danger, PlanResult} from '../../core/plan.ts';
import {expandHosts} from '../../core/slurm-conf.ts';
import {jobToOrder, parseJobId, tasksToQuery} from '../../core/slurm-job.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import type {ActionContext} from '../action.ts';
import {check, never, shellProgram, step, succeeds} from '../step.ts';
import {slurmControl} from './control.ts';
import type {JobOrder} from './job-orders.ts';
import {jobOperation} from './job-orders.ts';
import {slurmPlaces} from './paths.ts';

export const slurmWorkNeeds: readonly ProbeId[] = ['reach', 'slurm'];

/** `nodes` as Slurm writes them: node001, or a list node[001-064]. `job`: any id that squeue prints. */
export type NodeInput = {readonly nodes: string; readonly mode: 'drain' | 'resume' | 'reboot'; readonly why: string};
export type JobInput = {
  readonly job: string;
  readonly mode: JobOrder | 'requeue' | 'limit';
  readonly limits?: readonly string[];
};
/** Without settings it is deleted. */
export type ReservationInput = {readonly name: string; readonly settings: readonly string[]};

type Work = {
  readonly action: string;
  readonly title: string;
  readonly danger: Danger;
  readonly target: string;
  readonly operation: Operation;
  readonly undo?: Operation;
  readonly after?: readonly Check[];
  readonly mayLose: string;
};

export function planNodes(context: ActionContext<NodeInput>): PlanResult {
  const {nodes, mode, why} = context.input;
  if (mode === 'reboot') return planReboot(context);
  const drain = mode === 'drain';
  return work(context, {
    action: 'slurm-node',
    title: drain ? `drain ${nodes}: ${why}` : `let ${nodes} take jobs again`,
    danger: 'safe',
    target: nodes,
    operation: nodeOperation(context.config, nodes, mode, why),
    undo: drain
      ? nodeOperation(context.config, nodes, 'resume', '')
      : nodeOperation(context.config, nodes, 'drain', 'resume undone'),
    mayLose: drain ? 'Nothing: running jobs end, no new ones begin there.' : 'Nothing.',
  });
}

/** Drains nodes or lets them take jobs again; nothing to do where all of them are there already. */
export function nodeOperation(config: ClusterConfig, nodes: string, mode: NodeInput['mode'], why: string): Operation {
  const {bin} = slurmPlaces(config);
  const drain = mode === 'drain';
  const state = `State=${drain ? 'DRAIN' : 'RESUME'}`;
  return {
    kind: 'exec',
    argv: [`${bin}scontrol`, 'update', `NodeName=${nodes}`, state, ...(drain ? [`Reason=${why}`] : [])],
    unless: succeeds(shellProgram('slurm/nodes-are', `${bin}scontrol`, nodes, mode)),
  };
}

export function planJob(context: ActionContext<JobInput>): PlanResult {
  const {job, mode} = context.input;
  if (mode === 'requeue' || mode === 'limit') return planJobChange(context);
  const cancel = mode === 'cancel';
  const back = {hold: 'release', release: 'hold', cancel: null} as const;
  const way = back[mode];
  const {bin} = slurmPlaces(context.config);
  return work(context, {
    action: 'slurm-job',
    title: `${mode} job ${job}`,
    danger: cancel ? 'disruptive' : 'safe',
    target: job,
    operation: jobOperation(bin, job, mode),
    ...(way === null ? {} : {undo: jobOperation(bin, job, way)}),
    mayLose: {
      hold: 'Nothing: a job that runs already goes on; it is held if it is queued again.',
      release: 'Nothing.',
      cancel: `What job ${job} has computed and not stored.`,
    }[mode],
  });
}

function planJobChange(context: ActionContext<JobInput>): PlanResult {
  const {job, mode, limits = []} = context.input;
  const id = parseJobId(job);
  if (id === null) throw new TypeError(`${job} is no job id of Slurm`);
  const words = mode === 'requeue' ? [mode] : ['update', `JobId=${jobToOrder(id) ?? id.job}`, ...limits];
  return work(context, {
    action: 'slurm-job',
    title: mode === 'requeue' ? `requeue job ${job}` : `give job ${job} the limits ${limits.join(' ')}`,
    danger: 'disruptive',
    target: job,
    ...told(
      shellProgram('slurm/change-job', slurmPlaces(context.config).bin, tasksToQuery(id), ...words),
      context.config,
    ),
    mayLose:
      mode === 'requeue'
        ? `What job ${job} has computed and not stored.`
        : 'A job that has run for longer than its new limit is ended.',
  });
}

/** Each node when its jobs have ended; it takes no new ones until then, and again afterwards. */
function planReboot(context: ActionContext<NodeInput>): PlanResult {
  const {
    config,
    snapshot,
    input: {nodes, why},
  } = context;
  const named = /^all$/i.test(nodes) ? config.nodes.compute_nodes.map(({hostname}) => hostname) : expandHosts(nodes);
  const base = {level: 'critical', service: 'slurm', params: {}} as const;
  const findings: readonly Finding[] = [
    ...config.nodes.controllers
      .filter(({hostname}) => named.includes(hostname))
      .map(({hostname}) => ({...base, code: 'SlurmRebootOfController', where: hostname})),
    ...(slurmView({snapshot, config}).hosts.some(({facts}) => facts?.conf?.reboots)
      ? []
      : [{...base, code: 'SlurmNoRebootProgram', where: 'cluster'}]),
  ];
  if (findings.length > 0) return {kind: 'refusal', findings};
  return work(context, {
    action: 'slurm-node',
    title: `reboot ${nodes} when their jobs have ended`,
    danger: 'disruptive',
    target: nodes,
    ...told(
      [`${slurmPlaces(config).bin}scontrol`, 'reboot', 'ASAP', 'nextstate=RESUME', `reason=${why}`, nodes],
      config,
    ),
    mayLose: 'Nothing: running jobs end, no new ones begin there.',
  });
}

export function planReservation(context: ActionContext<ReservationInput>): PlanResult {
  const {name, settings} = context.input;
  const scontrol = `${slurmPlaces(context.config).bin}scontrol`;
  const creates = settings.length > 0;
  return work(context, {
    action: 'slurm-reservation',
    title: creates ? `reserve ${name}: ${settings.join(' ')}` : `end the reservation ${name}`,
    danger: 'safe',
    target: name,
    ...told([scontrol, creates ? 'create' : 'delete', `ReservationName=${name}`, ...settings], context.config),
    mayLose: 'Nothing.',
  });
}

/** An order that slurmctld carries out before it answers, and whose answer is shown. */
function told(argv: Argv, config: ClusterConfig): Pick<Work, 'operation' | 'after'> {
  return {
    operation: {kind: 'exec', argv, unless: never, tells: true},
    after: [check('slurm-in-control', {bin: slurmPlaces(config).bin})],
  };
}

/** Asked of the controller in control; every state is read back, because Slurm's own "done" only says that it was received. */
function work({snapshot, config}: ActionContext<object>, wanted: Work): PlanResult {
  const {inControl} = slurmControl(snapshot, config);
  if (inControl === undefined) {
    const finding: Finding = {
      code: 'SlurmNobodySeenInControl',
      level: 'critical',
      where: 'cluster',
      service: 'slurm',
      params: {},
    };
    return {kind: 'refusal', findings: [finding]};
  }
  const {action, title, danger, target, operation, undo, mayLose} = wanted;
  return {
    kind: 'plan',
    plan: {
      action,
      title,
      danger,
      target,
      stages: [{id: 'slurm-work', title, mode: 'parallel'}],
      steps: [
        step({
          stage: 'slurm-work',
          on: inControl,
          title,
          operation,
          ...(undo === undefined ? {} : {undo}),
          after: wanted.after ?? [],
          timeoutMs: 30_000,
        }),
      ],
      mayLose,
      notes: [],
      decidedBy: {inControl},
    },
  };
}
