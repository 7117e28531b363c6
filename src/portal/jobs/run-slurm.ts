// Runs a Slurm command as the current process user.

import path from 'node:path';
import {cleanText} from '../../base/core/clean-text.ts';
import {type SlurmProgram, type SlurmRunner, slurmEnvironment} from '../../base/core/slurm/runner.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {WebRefusal} from '../app/web-refusal.ts';

export type SlurmCommand = SlurmProgram | 'sbatch' | 'scancel';

export type SlurmRun = {
  readonly bin: string;
  readonly account: {readonly name: string; readonly home: string; readonly shell: string};
  readonly signal: AbortSignal;
};

export type SlurmOutput = {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Whether the output exceeded the limit. This is possible only with `mayBeCut`. */
  readonly isCut: boolean;
};

export type SlurmOptions = {
  readonly stdin?: Buffer | null;
  readonly mayBeCut?: boolean;
  /** Prints array task lists in full, regardless of their length. */
  readonly allTasks?: boolean;
};

/** This is enough for 120,000 jobs. */
const outputLimit = 64 * 1024 * 1024;
/** A slurmctld failover takes 12 s with the default settings, and the commands wait for it. */
const deadlineMs = 30_000;

/**
 * Resolves with any exit code. Rejects with `slurm-down` if the command cannot be run or times out. A timeout of sbatch
 * is `submit-unknown`, because the job may have been accepted. Oversized output is `slurm-unreadable`, unless
 * `mayBeCut` is set.
 */
export async function runSlurm(
  run: SlurmRun,
  command: SlurmCommand,
  args: readonly string[],
  {stdin = null, mayBeCut = false, allTasks = false}: SlurmOptions = {},
): Promise<SlurmOutput> {
  const result = await runProcess([path.join(run.bin, command), ...args], {
    cwd: '/',
    env: environmentOf(run, command, allTasks),
    extendEnv: false,
    stripFinalNewline: false,
    maxBuffer: outputLimit,
    cancelSignal: run.signal,
    timeout: deadlineMs,
    killSignal: 'SIGKILL',
    ...(stdin && {input: stdin}),
  });
  const {exitCode, signal, stdout, isMaxBuffer: isCut} = result;
  if (isCut && !mayBeCut) throw new WebRefusal('slurm-unreadable', {command});
  if (exitCode === undefined && !isCut) {
    if (signal === undefined || result.isCanceled)
      throw new WebRefusal('slurm-down', {why: result.originalMessage || 'cancelled'});
    if (command === 'sbatch') throw new WebRefusal('submit-unknown');
    throw new WebRefusal('slurm-down', {why: `${command} timed out (${signal})`});
  }
  return {code: isCut ? 0 : (exitCode ?? 0), stdout, stderr: cleanText(result.stderr.slice(0, 65_536)).trim(), isCut};
}

/** sbatch passes its environment to the job, so none of the helper's variables may leak into it. */
export function environmentOf(run: SlurmRun, command: SlurmCommand, allTasks: boolean): NodeJS.ProcessEnv {
  const {account, bin} = run;
  return {
    PATH: bin === '/usr/bin' ? '/usr/local/bin:/usr/bin:/bin' : `${bin}:/usr/local/bin:/usr/bin:/bin`,
    HOME: account.home,
    USER: account.name,
    LOGNAME: account.name,
    SHELL: account.shell,
    LANG: 'C.UTF-8',
    ...(command === 'sbatch' ? {} : slurmEnvironment({allTasks})),
  };
}

const unresponsive =
  /unable to contact slurm|connection refused|socket timed out|connect failure|communication|zero bytes|munge|talking to the database/i;

/** Maps a failed command to a refusal, distinguishing an unresponsive Slurm from a rejected request. */
export function slurmRefusal(output: {readonly code: number | null; readonly stderr: string}): WebRefusal {
  const printed = output.stderr.replaceAll(/^(sbatch|squeue|sacct|scancel|scontrol|sinfo|sstat): (error: )?/gm, '');
  const why = printed.slice(0, 500) || `exit code ${output.code}`;
  return new WebRefusal(unresponsive.test(printed) ? 'slurm-down' : 'job-refused', {why});
}

/** sacct talks only to slurmdbd, so a failover of slurmctld is not what its user is waiting for. */
function namingDaemon<T>(program: SlurmProgram, thrown: T): T | WebRefusal {
  const isAccounting = program === 'sacct' && thrown instanceof WebRefusal && thrown.refusal === 'slurm-down';
  return isAccounting ? new WebRefusal('accounting-down', thrown.params, {cause: thrown}) : thrown;
}

export function runnerOf(run: SlurmRun): SlurmRunner {
  return {
    installation: run.bin,
    async attempt(program, args, {mayTruncate: mayBeCut = false, allTasks = false, onChunk} = {}) {
      const {code, stdout, stderr, isCut} = await runSlurm(run, program, args, {mayBeCut, allTasks}).catch(
        (thrown: unknown) => {
          throw namingDaemon(program, thrown);
        },
      );
      onChunk?.(Buffer.from(stdout));
      return {exitCode: code, stdout, stderr, truncated: isCut};
    },
    failure: (program, {exitCode, stderr}) => namingDaemon(program, slurmRefusal({code: exitCode, stderr})),
    unreadable: (command) => new WebRefusal('slurm-unreadable', {command}),
  };
}
