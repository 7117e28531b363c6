// What the actions on Slurm's nodes, jobs and reservations take; each throws HpchaError `usage` for anything else.

import type {ActionInput} from '../../core/action-offer.ts';
import {memoryWord, parseJobId, timeWord} from '../../core/slurm-job.ts';
import {textOf, wrongInput} from '../action.ts';
import type {JobInput, NodeInput, ReservationInput} from './slurm-work.ts';

/** Slurm's own form of node names and lists; nothing else reaches its command line. */
export function readNodes({nodes, mode, why}: ActionInput): NodeInput {
  const names = textOf('slurm-node', 'nodes', nodes);
  if (!/^[A-Za-z0-9][A-Za-z0-9_.,[\]-]{0,500}$/.test(names))
    throw wrongInput('slurm-node', `--nodes ${names}: node001, or node[001-064]`);
  if (mode !== 'drain' && mode !== 'resume' && mode !== 'reboot')
    throw wrongInput('slurm-node', `--mode ${String(mode)}: one of drain, resume, reboot`);
  return {nodes: names, mode, why: mode !== 'resume' ? textOf('slurm-node', 'why', why).slice(0, 200) : ''};
}

export function readJob({job, mode, ...rest}: ActionInput): JobInput {
  const id = textOf('slurm-job', 'job', typeof job === 'number' ? String(job) : job);
  const parsed = parseJobId(id);
  if (parsed === null)
    throw wrongInput('slurm-job', `--job ${id}: an id as squeue prints it: 123, 123_4, 123_[5-9], 123+1`);
  if (parsed.step !== null && mode !== 'cancel')
    throw wrongInput('slurm-job', `--job ${id}: a step can only be cancelled`);
  if (mode === 'limit') return {job: id, mode, limits: readLimits(rest)};
  if (mode === 'requeue' || mode === 'hold' || mode === 'release' || mode === 'cancel') return {job: id, mode};
  throw wrongInput('slurm-job', `--mode ${String(mode)}: one of hold, release, cancel, requeue, limit`);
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
    throw wrongInput(action, `--${field} ${given}: such as ${example}`);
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
  throw wrongInput('slurm-job', 'which limit?', '--time, --cpus, --memory, --partition, --qos');
}

export function readReservation(input: ActionInput): ReservationInput {
  const action = 'slurm-reservation';
  const name = textOf(action, 'name', input['name']);
  if (!/^\w[\w.-]{0,63}$/.test(name)) throw wrongInput(action, `--name ${name}: such as course`);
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
