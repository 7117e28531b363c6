// Slurm's nodes and jobs from the console: drain and resume with a reason, hold, release and cancel.

import {programText} from '../../assets.ts';
import {slurmView} from '../../cluster/slurm.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {ActionInput} from '../../core/action-form.ts';
import type {Argv} from '../../core/argv.ts';
import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Check, Operation} from '../../core/operation.ts';
import type {Danger, PlanResult} from '../../core/plan.ts';
import {expandHosts} from '../../core/slurm-conf.ts';
import {
  jobToOrder,
  memoryWord,
  parseJobId,
  plainTasks,
  type SlurmJobId,
  tasksToQuery,
  timeWord,
} from '../../core/slurm-job.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {type ActionContext, textOf, wrongInput} from '../action.ts';
import {check, never, shellProgram, step, succeeds} from '../step.ts';
import {slurmControl} from './control.ts';
import {slurmPaths} from './paths.ts';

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
  readonly title: Text;
  readonly danger: Danger;
  readonly target: string;
  readonly operation: Operation;
  readonly undo?: Operation;
  readonly after?: readonly Check[];
  readonly mayLose: Text;
};

export function planNodes(context: ActionContext<NodeInput>): PlanResult {
  const {nodes, mode, why} = context.input;
  if (mode === 'reboot') return planReboot(context);
  const drain = mode === 'drain';
  return work(context, {
    action: 'slurm-node',
    title: drain ? t('drain {nodes}: {why}', {nodes, why}) : t('resume {nodes}', {nodes}),
    danger: 'safe',
    target: nodes,
    operation: nodeOperation(context.config, nodes, mode, why),
    undo: drain
      ? nodeOperation(context.config, nodes, 'resume', '')
      : nodeOperation(context.config, nodes, 'drain', 'resume undone'),
    mayLose: drain ? t('Nothing. Running jobs finish normally, and no new jobs start on these nodes.') : t('Nothing.'),
  });
}

/** Drains nodes or lets them take jobs again; nothing to do where all of them are there already. */
export function nodeOperation(config: ClusterConfig, nodes: string, mode: NodeInput['mode'], why: string): Operation {
  const {bin} = slurmPaths(config);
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
  const {bin} = slurmPaths(context.config);
  return work(context, {
    action: 'slurm-job',
    title: t(`${mode} job {job}`, {job}),
    danger: cancel ? 'disruptive' : 'safe',
    target: job,
    operation: jobOperation(bin, job, mode),
    ...(way === null ? {} : {undo: jobOperation(bin, job, way)}),
    mayLose: {
      hold: t('Nothing. A running job keeps running, and is held if it is requeued.'),
      release: t('Nothing.'),
      cancel: t('Results that job {job} has not saved yet.', {job}),
    }[mode],
  });
}

function planJobChange(context: ActionContext<JobInput>): PlanResult {
  const {job, mode, limits = []} = context.input;
  const id = parseJobId(job);
  if (id === null) throw new TypeError(`${job} is not a Slurm job ID`);
  const args = mode === 'requeue' ? [mode] : ['update', `JobId=${jobToOrder(id) ?? id.job}`, ...limits];
  return work(context, {
    action: 'slurm-job',
    title:
      mode === 'requeue'
        ? t('requeue job {job}', {job})
        : t('change the limits of job {job}: {limits}', {job, limits: limits.join(' ')}),
    danger: 'disruptive',
    target: job,
    ...reported(
      shellProgram('slurm/change-job', slurmPaths(context.config).bin, tasksToQuery(id), ...args),
      context.config,
    ),
    mayLose:
      mode === 'requeue'
        ? t('Results that job {job} has not saved yet.', {job})
        : t('The job is killed if it has already run longer than its new time limit.'),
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
      .map(({hostname}) => ({...base, code: 'SlurmRebootOfController', where: hostname}) as const),
    ...(slurmView({snapshot, config}).hosts.some(({facts}) => facts?.conf?.reboots)
      ? []
      : [{...base, code: 'SlurmNoRebootProgram', where: 'cluster'} as const]),
  ];
  if (findings.length > 0) return {kind: 'refusal', findings};
  return work(context, {
    action: 'slurm-node',
    title: t('reboot {nodes} after running jobs finish', {nodes}),
    danger: 'disruptive',
    target: nodes,
    ...reported(
      [`${slurmPaths(config).bin}scontrol`, 'reboot', 'ASAP', 'nextstate=RESUME', `reason=${why}`, nodes],
      config,
    ),
    mayLose: t('Nothing. Running jobs finish normally, and no new jobs start on these nodes.'),
  });
}

export function planReservation(context: ActionContext<ReservationInput>): PlanResult {
  const {name, settings} = context.input;
  const scontrol = `${slurmPaths(context.config).bin}scontrol`;
  const creates = settings.length > 0;
  return work(context, {
    action: 'slurm-reservation',
    title: creates
      ? t('create reservation {name}: {settings}', {name, settings: settings.join(' ')})
      : t('delete reservation {name}', {name}),
    danger: 'safe',
    target: name,
    ...reported([scontrol, creates ? 'create' : 'delete', `ReservationName=${name}`, ...settings], context.config),
    mayLose: t('Nothing.'),
  });
}

/** An order that slurmctld carries out before it answers, and whose answer is shown. */
function reported(argv: Argv, config: ClusterConfig): Pick<Work, 'operation' | 'after'> {
  return {
    operation: {kind: 'exec', argv, unless: never, tells: true},
    after: [check('slurm-in-control', {bin: slurmPaths(config).bin})],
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

// What the actions on Slurm's nodes, jobs and reservations take; each throws HpchaError `usage` for anything else.

/** Slurm's own form of node names and lists; nothing else reaches its command line. */
export function readNodes({nodes, mode, why}: ActionInput): NodeInput {
  const names = textOf('slurm-node', 'nodes', nodes);
  if (!/^[A-Za-z0-9][A-Za-z0-9_.,[\]-]{0,500}$/.test(names))
    throw wrongInput(
      'slurm-node',
      t('--nodes {given}: expected a node name or list, such as node001 or node[001-064]', {given: names}),
    );
  if (mode !== 'drain' && mode !== 'resume' && mode !== 'reboot')
    throw wrongInput(
      'slurm-node',
      t('{given}: one of {names}', {given: `--mode ${String(mode)}`, names: 'drain, resume, reboot'}),
    );
  return {nodes: names, mode, why: mode !== 'resume' ? textOf('slurm-node', 'why', why).slice(0, 200) : ''};
}

export function readJob({job, mode, ...rest}: ActionInput): JobInput {
  const id = textOf('slurm-job', 'job', typeof job === 'number' ? String(job) : job);
  const parsed = parseJobId(id);
  if (parsed === null)
    throw wrongInput(
      'slurm-job',
      t('--job {given}: expected a job ID as squeue prints it, such as 123, 123_4, 123_[5-9] or 123+1', {given: id}),
    );
  if (parsed.step !== null && mode !== 'cancel')
    throw wrongInput('slurm-job', t('--job {given}: a job step can only be cancelled', {given: id}));
  if (mode === 'limit') return {job: id, mode, limits: readLimits(rest)};
  if (mode === 'requeue' || mode === 'hold' || mode === 'release' || mode === 'cancel') return {job: id, mode};
  throw wrongInput(
    'slurm-job',
    t('{given}: one of {names}', {given: `--mode ${String(mode)}`, names: 'hold, release, cancel, requeue, limit'}),
  );
}

/** `Key=value` for each field that was given. */
function settingsOf(
  action: string,
  input: ActionInput,
  forms: readonly (readonly [
    field: string,
    key: string,
    form: RegExp,
    example: string,
    word?: (text: string) => string,
  ])[],
): readonly string[] {
  return forms.flatMap(([field, key, form, example, word = String]) => {
    const given = String(input[field] ?? '').trim();
    if (given === '') return [];
    if (form.test(word(given))) return `${key}=${word(given)}`;
    throw wrongInput(
      action,
      t('--{flag} {value} is not valid. Example: {example}', {flag: field, value: given, example}),
    );
  });
}

const time = /^(\d[\d:-]{0,15}|UNLIMITED|INFINITE)$/i;
const names = /^\w[\w.,[\]-]{0,500}$/;

/** scontrol takes megabytes. */
function megabytes(text: string): string {
  const [, amount, unit] = /^(\d+)([KMGT])$/.exec(memoryWord(text)) ?? [];
  return unit === undefined ? text : String(Math.ceil(Number(amount) * 1024 ** ('KMGT'.indexOf(unit) - 1)));
}

function readLimits(input: ActionInput): readonly string[] {
  const limits = settingsOf('slurm-job', input, [
    ['time', 'TimeLimit', time, '2h', timeWord],
    ['cpus', 'NumCPUs', /^[1-9]\d*$/, '4'],
    ['memory', 'MinMemoryNode', /^\d+$/, '8G', megabytes],
    ['partition', 'Partition', names, 'normal'],
    ['qos', 'QOS', names, 'normal'],
  ]);
  if (limits.length > 0) return limits;
  throw wrongInput(
    'slurm-job',
    t('--mode limit requires at least one limit to change'),
    '--time, --cpus, --memory, --partition, --qos',
  );
}

export function readReservation(input: ActionInput): ReservationInput {
  const action = 'slurm-reservation';
  const name = textOf(action, 'name', input['name']);
  if (!/^\w[\w.-]{0,63}$/.test(name))
    throw wrongInput(
      action,
      t('--{flag} {value} is not valid. Example: {example}', {flag: 'name', value: name, example: 'course'}),
    );
  if (input['mode'] === 'delete') return {name, settings: []};
  const whole = {
    nodes: textOf(action, 'nodes', input['nodes']),
    time: textOf(action, 'time', input['time']),
    start: input['start'] || 'now',
    users: input['users'] || 'root',
  };
  const settings = settingsOf(action, whole, [
    ['nodes', 'Nodes', names, 'node[001-004]'],
    [
      'start',
      'StartTime',
      /^(now(\+\d+[a-z]*)?|\d{4}-\d\d-\d\d(T\d\d:\d\d)?)$/,
      '2027-01-09T08:00',
      (text) => text.replace(' ', 'T'),
    ],
    ['time', 'Duration', time, '2h', timeWord],
    ['users', 'Users', names, 'kim,lee'],
  ]);
  return {name, settings: input['users'] ? settings : [...settings, 'Flags=MAINT,IGNORE_JOBS']};
}

// Holding, releasing and cancelling a job of Slurm in any form that squeue names it, and how to see that it is done.

export type JobOrder = 'hold' | 'release' | 'cancel';

/** States in which slurmctld has done with a job (squeue(1), JOB STATE CODES). */
const over = 'CANCELLED|COMPLETED|COMPLETING|FAILED|TIMEOUT|NODE_FAIL|PREEMPTED|BOOT_FAIL|DEADLINE|OUT_OF_MEMORY';

/** What the look must print when nothing is left to do: `STATE PRIORITY;` of each task that counts, each of them so. */
const settled = {
  hold: '^((PENDING|RUNNING|SUSPENDED) 0;)+$',
  release: `^(((PENDING|RUNNING|SUSPENDED|CONFIGURING) [1-9][0-9]*|(${over}) [0-9]+);)+$`,
  // No longer known: it ended long ago. Silence and any other error are not that.
  cancel: `^(gone|((${over}) [0-9]+;)+)$`,
} as const;

const jobCommand = programText('slurm/read-job.sh');

const stepQuery = programText('slurm/read-step.sh');

const orderWaiting = programText('slurm/order-waiting.sh');

const cancelComponent = programText('slurm/cancel-component.sh');

/** `bin` ends in a slash or is empty; `job` is any id that squeue prints. Throws TypeError for what is none. */
export function jobOperation(bin: string, job: string, mode: JobOrder): Operation {
  const id = parseJobId(job);
  if (id === null) throw new TypeError(`${job} is not a Slurm job ID`);
  if (id.step !== null) {
    const unless = ['sh', '-c', stepQuery, 'hpcha-job', `${bin}squeue`, jobToOrder(id) ?? job] as const;
    return {
      kind: 'exec',
      argv: orderArgs(bin, id, mode),
      unless: {argv: unless, expect: {kind: 'stdout-is', text: 'gone'}},
    };
  }
  return {
    kind: 'exec',
    argv: orderArgs(bin, id, mode),
    unless: {
      argv: ['sh', '-c', jobCommand, 'hpcha-job', `${bin}squeue`, tasksToQuery(id), partOf(id), mode],
      expect: {kind: 'stdout-matches', pattern: settled[mode]},
    },
  };
}

function orderArgs(bin: string, id: SlurmJobId, mode: JobOrder): Argv {
  const {part, job} = id;
  const exact = jobToOrder(id);
  const isExact = exact !== null && (part.kind === 'task' || part.kind === 'tasks');
  if (mode === 'cancel') {
    if (part.kind === 'component' && id.step === null)
      return ['sh', '-c', cancelComponent, 'hpcha-job', `${bin}squeue`, `${bin}scancel`, job, `+${part.offset}`];
    return exact === null ? [`${bin}scancel`, '--state=PENDING', job] : [`${bin}scancel`, exact];
  }
  if (isExact) return [`${bin}scontrol`, mode, exact];
  return ['sh', '-c', orderWaiting, 'hpcha-job', `${bin}squeue`, job, `${bin}scontrol`, mode];
}

function partOf({part}: SlurmJobId): string {
  switch (part.kind) {
    case 'whole':
      return '';
    case 'component':
      return `+${part.offset}`;
    case 'task':
      return `${part.task}`;
    case 'tasks':
      return part.isCut ? 'waiting' : plainTasks(part.ranges);
  }
}
