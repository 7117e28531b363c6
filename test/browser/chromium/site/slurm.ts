// A Slurm for browser tests: jobs as files in a folder, and the commands that read and write them. Services run them as they run the real ones.

import {chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import path from 'node:path';

export type SlurmJob = {
  /** As squeue shows it: `47`, `16_[1-4%1]`, `16_2`, `20+1`. */
  readonly id: string;
  readonly rawId: string;
  readonly name: string;
  readonly user: string;
  readonly partition: string;
  readonly state: string;
  readonly reason: string;
  readonly cpus: number;
  readonly memory: string;
  /** As Slurm writes it: `2:00:00`. */
  readonly timeLimit: string;
  /** Seconds since 1970. */
  readonly submittedAt: number;
  readonly startedAt: number | null;
  /** The start that Slurm plans for a pending job. */
  readonly expectedAt?: number;
  readonly endedAt: number | null;
  readonly exitCode: number;
  readonly signal?: number;
  /** The value of --mem-per-cpu, which squeue prints as MinMemory. */
  readonly memoryPerCpu?: string;
  readonly gpus?: number;
  readonly dependency?: string;
  /** The TRESUsageInTot of the batch step. */
  readonly usage?: string;
  readonly workDir: string;
  /** Path or pattern. */
  readonly output: string;
  readonly submitLine: string;
  readonly script: string;
  /** Only the accounting knows it: MinJobAge is over. */
  readonly forgotten: boolean;
};

export type Slurm = {
  /** Folder of the commands, for the settings. */
  readonly bin: string;
  readonly jobs: () => readonly SlurmJob[];
  /** Adds a job, or changes the one of that id; what is left out is as of an ordinary job that waits. */
  readonly put: (job: Partial<SlurmJob> & Pick<SlurmJob, 'id'>) => void;
  /** `sacct-down`: slurmdbd is unreachable. `old-sacct`: sacct has no output paths, as before Slurm 24.05. */
  readonly set: (condition: 'sacct-down' | 'old-sacct', holds: boolean) => void;
  /** Replaces the only node. The keys are sinfo's columns. */
  readonly setNodes: (nodes: readonly Readonly<Record<string, string>>[]) => void;
};

/** `home`: where a user's jobs work. */
export function makeSlurm(folder: string, home: (user: string) => string): Slurm {
  const [bin, jobs] = [path.join(folder, 'bin'), path.join(folder, 'jobs')];
  for (const one of [folder, bin, jobs]) mkdirSync(one, {recursive: true});
  chmodSync(folder, 0o755);
  // Whoever submits writes a file here.
  chmodSync(jobs, 0o777);
  const program = path.join(import.meta.dirname, 'slurm-command.ts');
  for (const command of ['squeue', 'sacct', 'sinfo', 'sbatch', 'scancel', 'scontrol', 'sstat']) {
    const file = path.join(bin, command);
    writeFileSync(file, `#!/bin/sh\numask 0\nexec ${process.execPath} ${program} ${folder} ${command} "$@"\n`);
    chmodSync(file, 0o755);
  }
  const all = (): SlurmJob[] =>
    readdirSync(jobs).map((name) => JSON.parse(readFileSync(path.join(jobs, name), 'utf8')));
  return {
    bin,
    jobs: all,
    set: (condition, holds) =>
      holds ? writeFileSync(path.join(folder, condition), '') : rmSync(path.join(folder, condition), {force: true}),
    setNodes: (nodes) => writeFileSync(path.join(folder, 'nodes.json'), JSON.stringify(nodes)),
    put: (given) => {
      const rawId = given.id.split(/[_+]/)[0] ?? '';
      const before = all().find(({id}) => id === given.id);
      const user = given.user ?? before?.user ?? 'mina';
      const job: SlurmJob = {
        rawId,
        name: 'sbatch',
        user,
        partition: 'main',
        state: 'PENDING',
        reason: 'None',
        cpus: 4,
        memory: '4G',
        timeLimit: '2:00:00',
        submittedAt: Math.floor(Date.now() / 1000),
        startedAt: null,
        endedAt: null,
        exitCode: 0,
        workDir: home(user),
        output: `${home(user)}/slurm-${rawId}.out`,
        submitLine: `sbatch --output=${home(user)}/slurm-%j.out`,
        script: '#!/bin/sh\n',
        forgotten: false,
        ...before,
        ...given,
      };
      const file = path.join(jobs, `${job.id.replace(/[^\w]/g, '-')}.json`);
      writeFileSync(file, JSON.stringify(job));
      chmodSync(file, 0o666);
    },
  };
}

/** What `squeue -o '%i|%.14T|%u|%.19j'` prints: job events are made of it, every second and a half. */
export function shortRows(jobs: readonly SlurmJob[]): string {
  const cell = (text: string, width: number): string => text.slice(0, width).padStart(width);
  return jobs
    .filter(({forgotten}) => !forgotten)
    .map(({id, state, user, name}) => `${id}|${cell(state, 14)}|${user}|${cell(name, 19)}\n`)
    .join('');
}

/** A small lab's day: waiting, running and ended jobs of mina, and one of oscar. */
export function someJobs(slurm: Slurm): void {
  const now = Math.floor(Date.now() / 1000);
  const ended = (minutes: number, state: string, exitCode = 0) => ({
    state,
    exitCode,
    submittedAt: now - minutes * 60,
    startedAt: now - minutes * 60,
    endedAt: now - minutes * 30,
  });
  const running = (minutes: number) => ({
    state: 'RUNNING',
    submittedAt: now - minutes * 60,
    startedAt: now - minutes * 30,
  });
  slurm.put({id: '48', name: 'relax-bulk', reason: 'Resources', submittedAt: now - 240, expectedAt: now + 2 * 3600});
  slurm.put({id: '47', name: 'train-unet', ...running(26), gpus: 1, usage: 'cpu=00:39:10,mem=3300M,gres/gpuutil=87'});
  slurm.put({id: '46', name: 'train-unet', user: 'oscar', ...running(88)});
  slurm.put({id: '45', name: 'post', ...ended(140, 'COMPLETED')});
  slurm.put({id: '44', name: 'md-300K', ...ended(190, 'FAILED', 1)});
  slurm.put({id: '43', name: 'md-280K', ...ended(260, 'TIMEOUT')});
}
