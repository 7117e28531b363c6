// How the queries of this directory run Slurm's commands. The caller decides where they run and as whom.

export type SlurmProgram = 'squeue' | 'sinfo' | 'sacct' | 'sacctmgr' | 'sshare' | 'sstat' | 'scontrol';

/** `stdout` is not sanitised. */
export type SlurmOutput = {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly truncated: boolean;
};

export type SlurmOptions = {
  readonly timeoutMs?: number;
  /** Allows the runner to truncate an oversized output instead of failing. */
  readonly mayTruncate?: boolean;
  /** Prints the lists of array tasks in full. */
  readonly allTasks?: boolean;
  /** Receives stdout instead of the result. */
  readonly onChunk?: (chunk: Buffer) => void;
};

export type SlurmRunner = {
  /** Names the installation, whose version decides which columns exist. */
  readonly installation: string;
  /** Runs a command with `slurmEnvironment`. Rejects only if the command did not run to its end. */
  attempt(program: SlurmProgram, args: readonly string[], options?: SlurmOptions): Promise<SlurmOutput>;
  /** The caller's error for an exit code other than 0. */
  failure(program: SlurmProgram, output: SlurmOutput): Error;
  /** The caller's error for output that cannot be parsed. */
  unreadable(program: SlurmProgram): Error;
};

/**
 * Epoch seconds avoid time zones and locales. Without a length, squeue silently truncates a list of array tasks in the
 * middle of a number (print.c, _print_job_job_id).
 */
export function slurmEnvironment({allTasks = false}: SlurmOptions = {}): Readonly<Record<string, string>> {
  return {SLURM_TIME_FORMAT: '%s', SLURM_BITSTR_LEN: allTasks ? '0' : '64'};
}

/** Resolves to stdout, and rejects unless the exit code is 0. */
export async function stdoutOf(
  slurm: SlurmRunner,
  program: SlurmProgram,
  args: readonly string[],
  options?: SlurmOptions,
): Promise<string> {
  const output = await slurm.attempt(program, args, options);
  if (output.exitCode !== 0) throw slurm.failure(program, output);
  return output.stdout;
}
