// Decides why a job failed, from its state, exit code and signal.

const failureStates = new Set([
  'FAILED',
  'TIMEOUT',
  'OUT_OF_MEMORY',
  'NODE_FAIL',
  'BOOT_FAIL',
  'DEADLINE',
  'PREEMPTED',
]);

/** A cancelled job has not failed. */
export function isFailure(state: string): boolean {
  return failureStates.has(state);
}

export type FailureCause =
  | 'memory'
  | 'time'
  | 'deadline'
  | 'node'
  | 'preempted'
  | 'rejected'
  | 'output'
  | 'killed'
  | 'crashed'
  | 'signal'
  | 'not-found'
  | 'not-executable'
  | 'exit';

type Result = {
  readonly state: string;
  readonly exitCode: number | null;
  readonly signal: number | null;
  /** Whether a node was assigned. */
  readonly hasRun: boolean;
};

const byState: Readonly<Record<string, FailureCause>> = {
  OUT_OF_MEMORY: 'memory',
  TIMEOUT: 'time',
  DEADLINE: 'deadline',
  NODE_FAIL: 'node',
  BOOT_FAIL: 'node',
  PREEMPTED: 'preempted',
};

/** slurmd reports error 4021, ESLURMD_IO_ERROR, as a wait(2) status, and its low seven bits look like a signal. */
const outputErrorSignal = 53;

/** A shell exits with 128 plus the number of the signal that killed its last command. */
const byExitCode: Readonly<Record<number, FailureCause>> = {
  126: 'not-executable',
  127: 'not-found',
  134: 'crashed',
  137: 'killed',
  139: 'crashed',
};

/** Null unless the job has failed. */
export function failureCause({state, exitCode, signal, hasRun}: Result): FailureCause | null {
  if (state !== 'FAILED') return byState[state] ?? null;
  // slurmctld keeps a record of a job that it has rejected, with a status that looks like signal 1.
  if (!hasRun) return 'rejected';
  if (signal === outputErrorSignal) return 'output';
  return signal === null ? (byExitCode[exitCode ?? 0] ?? 'exit') : (byExitCode[128 + signal] ?? 'signal');
}
