// Slurm's commands for browser tests: `node slurm-command.ts FOLDER squeue …` over jobs that lie as JSON files in a folder.
// It prints whatever columns it is asked for, so a service that asks for others needs nothing here but the column's name.

import {existsSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import type {SlurmJob} from './slurm.ts';

const [folder = '', command = '', ...words] = process.argv.slice(2);

const fail = (text: string): never => {
  process.stderr.write(`${command}: error: ${text}\n`);
  process.exit(1);
};
const option = (name: string): string | undefined =>
  words.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3);

const fileOf = (id: string): string => path.join(folder, 'jobs', `${id.replace(/[^\w]/g, '-')}.json`);
const read = (): SlurmJob[] =>
  readdirSync(path.join(folder, 'jobs')).map((name) =>
    JSON.parse(readFileSync(path.join(folder, 'jobs', name), 'utf8')),
  );
const write = (job: SlurmJob): void => writeFileSync(fileOf(job.id), JSON.stringify(job), {mode: 0o666});
const baseOf = (id: string): string => id.split(/[_+]/)[0] ?? '';

/**
 * As Slurm names jobs: one by its whole id, an array or a heterogeneous job by its number. Lists of tasks are known to what orders, without the
 * limit that squeue prints.
 */
const named = (jobs: readonly SlurmJob[], id: string): SlurmJob[] =>
  jobs.filter((job) => [job.id.replace(/%\d+\]/, ']'), job.rawId, baseOf(job.id)].includes(id));

const clock = (seconds: number): string => {
  const two = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  const days = Math.floor(seconds / 86_400);
  const rest = `${two((seconds % 86_400) / 3600)}:${two((seconds % 3600) / 60)}:${two(seconds % 60)}`;
  return days > 0 ? `${days}-${rest}` : rest;
};

const elapsed = (job: SlurmJob): number =>
  job.startedAt === null ? 0 : Math.floor((job.endedAt ?? Date.now() / 1000) - job.startedAt);

const resources = ({cpus, memory, gpus}: SlurmJob): string =>
  `cpu=${cpus}${memory === '0' ? '' : `,mem=${memory}`},node=1${gpus === undefined ? '' : `,gres/gpu=${gpus}`}`;
const holds = (condition: string): boolean => existsSync(path.join(folder, condition));

/** Columns of squeue(1) and sacct(1) by their names there. */
const columns: Readonly<Record<string, (job: SlurmJob) => string | number>> = {
  JobArrayID: ({id}) => id,
  JobID: ({id, rawId}) => (command === 'sacct' ? id : rawId),
  JobIDRaw: ({rawId}) => rawId,
  UserName: ({user}) => user,
  User: ({user}) => user,
  Account: () => 'default',
  Partition: ({partition}) => partition,
  QOS: () => 'normal',
  State: ({state}) => state,
  Reason: ({reason}) => reason,
  NumNodes: () => 1,
  NNodes: () => 1,
  NumCPUs: ({cpus}) => cpus,
  NCPUS: ({cpus}) => cpus,
  MinMemory: ({memory, memoryPerCpu}) => memoryPerCpu ?? memory,
  'tres-alloc': resources,
  ReqTRES: resources,
  Dependency: ({dependency}) => dependency ?? '(null)',
  TRESUsageInTot: ({id, usage}) => (id.includes('.') ? (usage ?? '') : ''),
  ReqMem: ({memory}) => memory,
  NodeList: ({startedAt}) => (startedAt === null ? '' : 'node001'),
  TimeLimit: ({timeLimit}) => timeLimit,
  Timelimit: ({timeLimit}) => timeLimit,
  TimeUsed: (job) => clock(elapsed(job)),
  ElapsedRaw: elapsed,
  SubmitTime: ({submittedAt}) => submittedAt,
  Submit: ({submittedAt}) => submittedAt,
  StartTime: ({startedAt, expectedAt}) => startedAt ?? expectedAt ?? 'N/A',
  Start: ({startedAt}) => startedAt ?? 'Unknown',
  EndTime: ({endedAt}) => endedAt ?? 'N/A',
  End: ({endedAt}) => endedAt ?? 'Unknown',
  exit_code: ({exitCode, signal = 0}) => exitCode * 256 + signal,
  ExitCode: ({exitCode, signal = 0}) => `${exitCode}:${signal}`,
  WorkDir: ({workDir}) => workDir,
  STDOUT: ({output}) => output,
  STDERR: ({output}) => output,
  StdOut: ({output}) => output,
  StdErr: () => '',
  SubmitLine: ({submitLine}) => submitLine,
  Comment: () => '',
  Name: ({name}) => name,
  JobName: ({name}) => name,
  AllocTRES: (job) => (job.startedAt === null ? '' : resources(job)),
  Eligible: ({submittedAt}) => submittedAt,
  Suspended: () => '00:00:00',
  TotalCPU: (job) => clock(job.id.includes('.') ? 0 : elapsed(job)),
  TimelimitRaw: () => 120,
};

const partition: Readonly<Record<string, string>> = {
  PartitionName: 'main',
  Partition: 'main*',
  Available: 'up',
  Time: 'infinite',
  NodeAIOT: '1/1/0/2',
  CPUsState: '4/4/0/8',
  NodeList: 'node001',
};

/** `Column:mark,…` of `--Format`; each column is followed by its mark. */
const marked = (value: (column: string) => string | number | undefined): string =>
  (option('Format') ?? '')
    .split(',')
    .map((part) => {
      const at = part.indexOf(':');
      const column = part.slice(0, at);
      return `${value(column) ?? fail(`the tests' Slurm has no column ${column}`)}${part.slice(at + 1)}`;
    })
    .join('');

const filtered = (jobs: readonly SlurmJob[]): SlurmJob[] =>
  jobs.filter(
    (job) =>
      (option('user') ?? job.user) === job.user &&
      (option('partition') ?? job.partition) === job.partition &&
      (option('states') !== 'PENDING' || job.state === 'PENDING') &&
      (option('jobs') ?? baseOf(job.id)).split(',').some((id) => named([job], id).length > 0),
  );

/** Tasks of an array that waits, `16_[1-4%1]`: one row each where `--array` is given. */
const tasksOf = (job: SlurmJob): SlurmJob[] => {
  const [, from, to] = /_\[(\d+)-(\d+)/.exec(job.id) ?? [];
  if (from === undefined) return [job];
  const count = Number(to) - Number(from) + 1;
  return Array.from({length: count}, (_, n) => ({...job, id: `${baseOf(job.id)}_${Number(from) + n}`}));
};

/** `--format` of squeue: letters instead of names. */
const letters: Readonly<Record<string, (job: SlurmJob) => string>> = {
  i: ({id}) => id,
  K: ({id}) => id.split('_')[1] ?? 'N/A',
  T: ({state}) => state,
};

function squeue(): void {
  const known = read().filter(({forgotten}) => !forgotten);
  const jobs = filtered(known);
  if (option('jobs') !== undefined && jobs.length === 0) fail('Invalid job id specified');
  const rows = words.includes('--array') ? jobs.flatMap(tasksOf) : jobs;
  const format = option('format');
  for (const job of rows) {
    const row = format?.replace(/%(.)/g, (_, letter: string) => letters[letter]?.(job) ?? fail(`no format %${letter}`));
    process.stdout.write(`${row ?? marked((column) => columns[column]?.(job))}\n`);
  }
}

function sacct(): void {
  if (holds('sacct-down')) fail('Problem talking to the database: Connection refused');
  if (holds('old-sacct') && option('format')?.includes('StdOut')) fail('Invalid field requested: "StdOut"');
  if (words.includes('--batch-script')) {
    for (const {id, script} of filtered(read()))
      process.stdout.write(`Batch Script for ${id}\n${'-'.repeat(80)}\n${script}\n`);
    return;
  }
  const mark = option('delimiter') ?? '|';
  const days = Number(/now-(\d+)days/.exec(option('starttime') ?? '')?.[1] ?? 10_000);
  const since = Date.now() / 1000 - days * 86_400;
  const jobs = filtered(read()).filter(({endedAt}) => (endedAt ?? Date.now()) >= since);
  const hasStep = ({usage, endedAt}: SlurmJob) => usage !== undefined && endedAt !== null;
  const steps = words.includes('--allocations') ? [] : jobs.filter(hasStep);
  for (const job of [...jobs, ...steps.map((step) => ({...step, id: `${step.id}.batch`}))]) {
    const row = (option('format') ?? '').split(',').map((column) => {
      return `${columns[column]?.(job) ?? fail(`the tests' Slurm has no column ${column}`)}${mark}`;
    });
    process.stdout.write(`${words.includes('--parsable2') ? row.join('').slice(0, -1) : row.join('')}\n`);
  }
}

function sbatch(): void {
  const script = readFileSync(0, 'utf8');
  const given = (name: string): string | undefined =>
    option(name) ?? new RegExp(`^#SBATCH\\s+--${name}[= ](.+)$`, 'm').exec(script)?.[1]?.trim();
  if ((given('partition') ?? 'main') !== 'main') fail(`invalid partition specified: ${given('partition')}`);
  if (words.includes('--test-only')) return;
  const id = String(Math.max(0, ...read().map((job) => Number(baseOf(job.id)))) + 1);
  const array = given('array');
  const workDir = given('chdir') ?? '/tmp';
  write({
    id: array === undefined ? id : `${id}_[${array}]`,
    rawId: id,
    name: given('job-name') ?? 'sbatch',
    user: process.env['USER'] ?? '',
    partition: 'main',
    state: 'PENDING',
    reason: 'Priority',
    cpus: Number(given('cpus-per-task') ?? 1),
    memory: given('mem') ?? '0',
    timeLimit: given('time') ?? 'UNLIMITED',
    submittedAt: Math.floor(Date.now() / 1000),
    startedAt: null,
    endedAt: null,
    exitCode: 0,
    workDir,
    output: given('output') ?? `${workDir}/slurm-%j.out`,
    submitLine: ['sbatch', ...words].join(' '),
    script,
    forgotten: false,
  });
  process.stdout.write(`${id}\n`);
}

/** Changes the jobs of that name as their owner may. */
function order(id: string, change: (job: SlurmJob) => Partial<SlurmJob>): void {
  const jobs = named(read(), id).filter(({state}) => (option('state') ?? state) === state);
  if (jobs.length === 0) fail('Invalid job id specified');
  for (const job of jobs) {
    if (job.user !== process.env['USER'] && process.env['USER'] !== 'root') fail('Access/permission denied');
    if (command === 'scancel' && id.includes('+') && job.state === 'PENDING')
      fail('Unable to modify whole heterogeneous job');
    write({...job, ...change(job)});
  }
}

function scontrol(): void {
  const [verb, id = ''] = words;
  if (verb === 'show' && id === 'config') {
    const hidden = path.join(folder, 'private');
    process.stdout.write(`PrivateData = ${existsSync(hidden) ? readFileSync(hidden, 'utf8') : 'none'}\n`);
  } else if (verb === 'hold') order(id, () => ({reason: 'JobHeldUser'}));
  else if (verb === 'release') order(id, () => ({reason: 'Priority'}));
  else if (verb === 'update') order(id.replace('JobId=', ''), () => ({timeLimit: words[2]?.split('=')[1] ?? ''}));
  else if (verb === 'write') {
    const job = named(read(), words[2] ?? '').find(({forgotten}) => !forgotten);
    process.stdout.write(job?.script ?? fail('job script retrieval failed: Invalid job id specified'));
  } else fail(`the tests' Slurm does not know ${words.join(' ')}`);
}

const node: Readonly<Record<string, string>> = {
  ...partition,
  CPUsLoad: '3.90',
  Memory: '64000',
  AllocMem: '4096',
  StateLong: 'idle',
  Reason: 'none',
  Gres: 'gpu:a100:4(S:0-1)',
  GresUsed: 'gpu:a100:3(IDX:0,2-3)',
};

function sinfo(): void {
  const nodes = holds('nodes.json') ? JSON.parse(readFileSync(path.join(folder, 'nodes.json'), 'utf8')) : [{}];
  const rows = words.includes('--Node') ? nodes.map((own: object) => ({...node, ...own})) : [partition];
  for (const values of rows) process.stdout.write(`${marked((column) => values[column])}\n`);
}

const commands: Readonly<Record<string, () => void>> = {
  squeue,
  sacct,
  sbatch,
  scontrol,
  sinfo,
  sstat: () => {
    for (const {rawId, usage = ''} of filtered(read())) process.stdout.write(`${rawId}.batch|${usage}\n`);
  },
  scancel: () =>
    order(words.at(-1) ?? '', ({endedAt}) =>
      endedAt === null ? {state: 'CANCELLED', reason: 'None', endedAt: Math.floor(Date.now() / 1000)} : {},
    ),
};
(commands[command] ?? (() => fail('there is no such command')))();
