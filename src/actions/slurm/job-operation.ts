// The commands that hold, release or cancel a Slurm job, and the queries that confirm the result. They accept every
// form of job ID that squeue prints.

import {programText} from '../../assets.ts';
import type {Argv} from '../../core/argv.ts';
import type {Operation} from '../../core/operation.ts';
import {jobToOrder, parseJobId, plainTasks, type SlurmJobId, tasksToQuery} from '../../core/slurm-job.ts';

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
