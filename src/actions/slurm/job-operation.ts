// The commands that hold, release or cancel a Slurm job, and the queries that confirm the result. They accept every
// form of job ID that squeue prints.

import {programText} from '../../assets.ts';
import type {Argv} from '../../base/core/argv.ts';
import type {Operation} from '../../base/core/operation.ts';
import {jobToControl, parseJobId, plainTasks, type SlurmJobId, tasksToQuery} from '../../base/core/slurm-job.ts';

export type JobCommand = 'hold' | 'release' | 'cancel';

/** The states of a job that has finished (squeue(1), JOB STATE CODES). */
const finishedStates =
  'CANCELLED|COMPLETED|COMPLETING|FAILED|TIMEOUT|NODE_FAIL|PREEMPTED|BOOT_FAIL|DEADLINE|OUT_OF_MEMORY';

/** The query prints `STATE PRIORITY;` for each selected task. If all of them match, there is nothing left to do. */
const donePatterns = {
  hold: '^((PENDING|RUNNING|SUSPENDED) 0;)+$',
  release: `^(((PENDING|RUNNING|SUSPENDED|CONFIGURING) [1-9][0-9]*|(${finishedStates}) [0-9]+);)+$`,
  // `gone` means that Slurm no longer knows the job, which finished long ago. Empty output and other errors do not
  // count.
  cancel: `^(gone|((${finishedStates}) [0-9]+;)+)$`,
} as const;

const jobQueryScript = programText('slurm/read-job.sh');

const stepQueryScript = programText('slurm/read-step.sh');

const pendingTasksScript = programText('slurm/order-waiting.sh');

const cancelComponentScript = programText('slurm/cancel-component.sh');

/** `bin` ends in a slash or is empty. `job` is any job ID that squeue prints; anything else throws a TypeError. */
export function jobOperation(bin: string, job: string, mode: JobCommand): Operation {
  const id = parseJobId(job);
  if (id === null) throw new TypeError(`${job} is not a Slurm job ID`);
  if (id.step !== null) {
    const unless = ['sh', '-c', stepQueryScript, 'hpcha-job', `${bin}squeue`, jobToControl(id) ?? job] as const;
    return {
      kind: 'exec',
      argv: commandArguments(bin, id, mode),
      unless: {argv: unless, expect: {kind: 'stdout-is', text: 'gone'}},
    };
  }
  return {
    kind: 'exec',
    argv: commandArguments(bin, id, mode),
    unless: {
      argv: ['sh', '-c', jobQueryScript, 'hpcha-job', `${bin}squeue`, tasksToQuery(id), taskSelection(id), mode],
      expect: {kind: 'stdout-matches', pattern: donePatterns[mode]},
    },
  };
}

function commandArguments(bin: string, id: SlurmJobId, mode: JobCommand): Argv {
  const {part, job} = id;
  const exact = jobToControl(id);
  const isExact = exact !== null && (part.kind === 'task' || part.kind === 'tasks');
  if (mode === 'cancel') {
    if (part.kind === 'component' && id.step === null)
      return ['sh', '-c', cancelComponentScript, 'hpcha-job', `${bin}squeue`, `${bin}scancel`, job, `+${part.offset}`];
    return exact === null ? [`${bin}scancel`, '--state=PENDING', job] : [`${bin}scancel`, exact];
  }
  if (isExact) return [`${bin}scontrol`, mode, exact];
  return ['sh', '-c', pendingTasksScript, 'hpcha-job', `${bin}squeue`, job, `${bin}scontrol`, mode];
}

function taskSelection({part}: SlurmJobId): string {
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
