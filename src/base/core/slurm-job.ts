// Parses every form of job ID that squeue, sacct and scontrol print. The sources are Slurm's job_array.html and
// heterogeneous_jobs.html, and its parser unfmt_job_id_string (20.11 to 26.05).

export type TaskRange = {readonly first: number; readonly last: number; readonly step: number};

export type SlurmJobPart =
  /** `126`: a job, a whole array, or all components of a heterogeneous job. */
  | {readonly kind: 'whole'}
  /** `123_4` */
  | {readonly kind: 'task'; readonly task: number}
  /**
   * `123_[0-100:10%4]`, `123_[1,3-5]`: pending array tasks on one line. `isCut` means that squeue truncated the list
   * (`…,1...]`, or no closing bracket). The ID then stands for all pending tasks, and `ranges` has only some of them.
   */
  | {readonly kind: 'tasks'; readonly ranges: readonly TaskRange[]; readonly isCut: boolean}
  /** `126+1` */
  | {readonly kind: 'component'; readonly offset: number};

export type SlurmJobId = {
  /**
   * The ID of the job, of its array or of its first component. Since 25.11 it can be a SLUID, which is `s` and 13
   * characters.
   */
  readonly job: string;
  readonly part: SlurmJobPart;
  /** `batch`, `extern`, `interactive`, `0` or `0+1`. It is null if the ID does not name a step. */
  readonly step: string | null;
};

const jobIdPattern =
  /^(?:([1-9]\d{0,9})(?:_(\d{1,7})|_\[([\d,:%.-]*)(\]?)|\+(\d{1,4}))?|(s[0-9A-HJKMNP-TV-Z]{13}))(?:\.(batch|extern|interactive|TBD|\d{1,10}(?:\+\d{1,4})?))?$/;

/** Returns null for text that is not a Slurm job ID. */
export function parseJobId(text: string): SlurmJobId | null {
  const found = jobIdPattern.exec(text);
  if (found === null) return null;
  const [, number, task, list, bracket, offset, sluid, step = null] = found;
  const job = number ?? sluid ?? '';
  if (task !== undefined) return {job, part: {kind: 'task', task: Number(task)}, step};
  if (offset !== undefined) return {job, part: {kind: 'component', offset: Number(offset)}, step};
  if (list === undefined) return {job, part: {kind: 'whole'}, step};
  const part = step === null ? parseTasks(list, bracket === ']') : null;
  return part === null ? null : {job, part, step};
}

function parseTasks(list: string, isClosed: boolean): SlurmJobPart | null {
  const [tasks = '', limit, ...more] = list.split('%');
  if (more.length > 0 || (isClosed && limit !== undefined && !/^\d+$/.test(limit))) return null;
  const dots = tasks.indexOf('...');
  const isCut = !isClosed || dots >= 0;
  if (dots >= 0 && dots + 3 < tasks.length) return null;
  const entries = (dots >= 0 ? tasks.slice(0, dots) : tasks).split(',');
  // The last number before the truncation may be incomplete.
  if (isCut) entries.pop();
  const ranges = entries.map(parseRange);
  const known = ranges.filter((range) => range !== null);
  if (known.length < ranges.length || (known.length === 0 && !isCut)) return null;
  return {kind: 'tasks', ranges: known, isCut};
}

function parseRange(entry: string): TaskRange | null {
  const found = /^(\d{1,7})(?:-(\d{1,7})(?::([1-9]\d{0,6}))?)?$/.exec(entry);
  if (found === null) return null;
  const first = Number(found[1]);
  const last = Number(found[2] ?? first);
  return last < first ? null : {first, last, step: Number(found[3] ?? 1)};
}

/**
 * The ID in a form that `squeue --jobs` and `sacct --jobs` accept in every version. Neither accepts a list of tasks,
 * and some versions of squeue accept no component.
 */
export function jobToQuery({job, part}: SlurmJobId): string {
  return part.kind === 'task' ? `${job}_${part.task}` : job;
}

/** More tasks would make the argument too long. */
const maxNamedTasks = 500;

/**
 * Like `jobToQuery`, but names each task of a short list individually. Otherwise squeue shows pending tasks as one row
 * with the state of the first, and with `--array` it omits the last task of a range that has a step (bitstring.c,
 * bitfmt2int, 20.11 to 26.05).
 */
export function tasksToQuery(id: SlurmJobId): string {
  const {job, part} = id;
  if (part.kind !== 'tasks' || part.isCut) return jobToQuery(id);
  const tasks = expandTasks(part.ranges, maxNamedTasks + 1);
  return tasks.length > maxNamedTasks ? job : tasks.map((task) => `${job}_${task}`).join(',');
}

/**
 * The ID in a form that scancel and `scontrol hold` accept in every version, that is, without an array's limit or step.
 * Returns null if squeue truncated the list. The caller must then query Slurm for the pending tasks.
 */
export function jobToControl({job, part, step}: SlurmJobId): string | null {
  const suffix = step === null ? '' : `.${step}`;
  switch (part.kind) {
    case 'whole':
      return `${job}${suffix}`;
    case 'task':
      return `${job}_${part.task}${suffix}`;
    case 'component':
      return `${job}+${part.offset}${suffix}`;
    case 'tasks':
      return part.isCut ? null : `${job}_[${plainTasks(part.ranges)}]`;
  }
}

/** Lists the tasks of the ranges, up to a limit. */
export function expandTasks(ranges: readonly TaskRange[], limit = Number.POSITIVE_INFINITY): readonly number[] {
  const tasks: number[] = [];
  for (const {first, last, step} of ranges) {
    for (let task = first; task <= last && tasks.length < limit; task += step) tasks.push(task);
  }
  return tasks;
}

/** Lists the tasks of a text such as `1,3-5`. */
export function tasksIn(list: string): readonly number[] {
  return expandTasks(list.split(',').flatMap((entry) => parseRange(entry) ?? []));
}

/** The inverse of `tasksIn`, for tasks in any order. */
export function compressTasks(tasks: readonly number[]): string {
  const ranges: {first: number; last: number; step: 1}[] = [];
  for (const task of tasks.toSorted((a, b) => a - b)) {
    const previous = ranges.at(-1);
    if (previous?.last === task - 1) previous.last = task;
    else ranges.push({first: task, last: task, step: 1});
  }
  return plainTasks(ranges);
}

/** Numbers and ranges without a step, such as `1,3-5`. */
export function plainTasks(ranges: readonly TaskRange[]): string {
  return ranges
    .flatMap(({first, last, step}) => {
      if (first === last) return [`${first}`];
      if (step === 1) return [`${first}-${last}`];
      return expandTasks([{first, last, step}]).map(String);
    })
    .join(',');
}

/**
 * Whether a row of squeue or sacct overlaps the requested ID. For example, `123_4` matches `123`, and `123_[1-9]` and
 * `123_4` match each other.
 */
export function belongsTo(row: SlurmJobId, requested: SlurmJobId): boolean {
  if (row.job !== requested.job) return false;
  const [a, b] = [row.part, requested.part];
  if (a.kind === 'whole' || b.kind === 'whole') return true;
  if (a.kind === 'component' || b.kind === 'component') {
    return a.kind === 'component' && b.kind === 'component' && a.offset === b.offset;
  }
  if ((a.kind === 'tasks' && a.isCut) || (b.kind === 'tasks' && b.isCut)) return true;
  const others = rangesIn(b);
  return rangesIn(a).some((one) => others.some((other) => overlap(one, other)));
}

function rangesIn(part: Extract<SlurmJobPart, {kind: 'task' | 'tasks'}>): readonly TaskRange[] {
  return part.kind === 'tasks' ? part.ranges : [{first: part.task, last: part.task, step: 1}];
}

function overlap(a: TaskRange, b: TaskRange): boolean {
  const [wide, narrow] = a.step > b.step ? [a, b] : [b, a];
  const skipped = Math.max(0, Math.ceil((narrow.first - wide.first) / wide.step));
  for (let task = wide.first + skipped * wide.step; task <= Math.min(wide.last, narrow.last); task += wide.step) {
    if ((task - narrow.first) % narrow.step === 0) return true;
  }
  return false;
}

/** Whether a pending job's reason says that it is held. squeue joins the reasons of an array's tasks with commas. */
export function isHeld(reason: string | null): boolean {
  return reason?.split(',').some((one) => one === 'JobHeldUser' || one === 'JobHeldAdmin') ?? false;
}

/** How many jobs a row of squeue stands for. It is a lower bound if squeue has truncated an array's task list. */
export function taskCount(id: string): number {
  const part = id.includes('[') ? parseJobId(id)?.part : undefined;
  if (part?.kind !== 'tasks') return 1;
  return Math.max(
    1,
    part.ranges.reduce((sum, {first, last, step}) => sum + Math.floor((last - first) / step) + 1, 0),
  );
}
