// Holding, releasing and cancelling a job of Slurm in any form that squeue names it, and how to see that it is done.

import type {Argv} from '../../core/argv.ts';
import type {Operation} from '../../core/operation.ts';
import type {SlurmJobId} from '../../core/slurm-job.ts';
import {jobToOrder, parseJobId, plainTasks, tasksToQuery} from '../../core/slurm-job.ts';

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

/**
 * $1 squeue, $2 whom it is asked for, $3 the part that counts: nothing (all), `+1`, `waiting`, or tasks `1,3-5`; $4 what is ordered. An array is
 * held when what still waits of it is held: tasks that run or have ended have no say in that.
 */
const jobLook = `if out=$("$1" --noheader --array --states=all --jobs="$2" --format="%i|%K|%T %Q;" 2>&1)
then printf '%s\\n' "$out" | awk -F'|' -v part="$3" -v order="$4" '
  function isMeant(n, i, ranges, ends) {
    if (part == "" || part == "waiting") return part == "" || $3 ~ /^PENDING /
    if (part ~ /^[+]/) return substr($1, length($1) - length(part) + 1) == part
    n = split(part, ranges, ",")
    for (i = 1; i <= n; i++) {
      split(ranges[i] "-" ranges[i], ends, "-")
      if ($2 + 0 >= ends[1] + 0 && $2 + 0 <= ends[2] + 0) return 1
    }
    return 0
  }
  NF > 2 && isMeant() && !seen[$3]++ { all = all $3; if ($3 ~ /^PENDING /) waits = waits $3 }
  END { printf "%s", order != "cancel" && waits != "" ? waits : all == "" ? "gone" : all }'
else case $out in *"Invalid job id"*) echo gone;; *) printf %s "$out";; esac; fi`;

/** $1 squeue, $2 a step: whether it is still listed. */
const stepLook = `if out=$("$1" --noheader --steps="$2" --format=%i 2>&1)
then [ -n "$out" ] && printf %s "$out" || echo gone
else case $out in *"Invalid job id"*) echo gone;; *) printf %s "$out";; esac; fi`;

/**
 * $1 squeue, $2 the job's number, $3 scontrol, $4 hold or release. Of an array only what waits: scontrol reports an error for each task that has
 * ended. Its list of tasks knows neither a limit nor a step width. Not `--array`: that leaves out the last task of a list with a step width
 * (bitstring.c, bitfmt2int, 20.11 to 26.05).
 */
const orderWaiting = `tasks=$(SLURM_BITSTR_LEN=0 "$1" --noheader --states=PENDING --jobs="$2" --format=%K | awk '
  function add(tasks) { list = list (list == "" ? "" : ",") tasks }
  !/^[0-9]/ { next }
  { sub(/%.*/, "") }
  !/:/ { add($1); next }
  { split($1, ends, /[-:]/); for (task = ends[1] + 0; task <= ends[2] + 0; task += ends[3]) add(task) }
  END { printf "%s", list }')
exec "$3" "$4" "$2\${tasks:+_[$tasks]}"`;

/** $1 squeue, $2 scancel, $3 the job's number, $4 the component. While it waits, a heterogeneous job is cancelled as a whole or not at all. */
const cancelComponent = `if [ -n "$("$1" --noheader --states=PENDING --jobs="$3" --format=%i)" ]
then exec "$2" "$3"
else exec "$2" "$3$4"
fi`;

/** `bin` ends in a slash or is empty; `job` is any id that squeue prints. Throws TypeError for what is none. */
export function jobOperation(bin: string, job: string, mode: JobOrder): Operation {
  const id = parseJobId(job);
  if (id === null) throw new TypeError(`${job} is no job id of Slurm`);
  if (id.step !== null) {
    const unless = ['sh', '-c', stepLook, 'hpcha-job', `${bin}squeue`, jobToOrder(id) ?? job] as const;
    return {
      kind: 'exec',
      argv: orderWords(bin, id, mode),
      unless: {argv: unless, expect: {kind: 'stdout-is', text: 'gone'}},
    };
  }
  return {
    kind: 'exec',
    argv: orderWords(bin, id, mode),
    unless: {
      argv: ['sh', '-c', jobLook, 'hpcha-job', `${bin}squeue`, tasksToQuery(id), partOf(id), mode],
      expect: {kind: 'stdout-matches', pattern: settled[mode]},
    },
  };
}

function orderWords(bin: string, id: SlurmJobId, mode: JobOrder): Argv {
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
