// Runs the built program as a user does, and returns its output, exit code and duration.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {resolve} from 'node:path';
import {createInterface} from 'node:readline';
import {execa, type Options} from 'execa';

export const program = resolve(import.meta.dirname, '../../../bin/hpcha-tui');

export type CliResult = {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly tookMs: number;
};

/** Runs without a terminal, colours or the CI variable. Resolves for any exit code, and rejects after `timeoutMs`. */
export async function cli(
  argv: readonly string[],
  options: {readonly timeoutMs?: number; readonly env?: Readonly<Record<string, string>>; readonly cwd?: string} = {},
): Promise<CliResult> {
  const started = performance.now();
  const result = await execa(program, [...argv], cliOptions(options));
  if (result.timedOut) throw new Error(`hpcha-tui ${argv.join(' ')} did not end\n${result.stdout}\n${result.stderr}`);
  return {
    exitCode: result.exitCode ?? 255,
    stdout: result.stdout,
    stderr: result.stderr,
    tookMs: performance.now() - started,
  };
}

export type StartedCli = {
  /** Resolves to the first matching line of output, including earlier lines. Rejects if the program exits first. */
  readonly untilLine: (pattern: RegExp) => Promise<string>;
  readonly kill: (signal: NodeJS.Signals) => void;
  readonly ended: Promise<{readonly exitCode: number; readonly output: string}>;
};

/** Starts the program in the background, for a run that the test interrupts. */
export function startCli(argv: readonly string[]): StartedCli {
  const child = spawn(program, [...argv], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {...process.env, CI: '', NO_COLOR: '1'},
  });
  let output = '';
  const listeners = new Set<() => void>();
  const take = (chunk: Buffer): void => {
    output += chunk.toString();
    for (const listener of listeners) listener();
  };
  child.stdout.on('data', take);
  child.stderr.on('data', take);
  const ended = once(child, 'close').then(([code]) => ({exitCode: typeof code === 'number' ? code : 255, output}));
  const untilLine = (pattern: RegExp): Promise<string> =>
    new Promise((resolve, reject) => {
      const look = (): void => {
        const line = output.split('\n').find((each) => pattern.test(each));
        if (line !== undefined) resolve(line);
      };
      listeners.add(look);
      look();
      void ended.then(() => reject(new Error(`it ended without a line like ${pattern}:\n${output}`)));
    });
  return {untilLine, kill: (signal) => void child.kill(signal), ended};
}

function cliOptions(options: {
  readonly timeoutMs?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
}) {
  return {
    reject: false,
    stdin: 'ignore',
    timeout: options.timeoutMs ?? 300_000,
    env: {...options.env, CI: '', NO_COLOR: '1'},
    ...(options.cwd === undefined ? {} : {cwd: options.cwd}),
  } as const satisfies Options;
}

/** `status --json` as data, with its exit code. */
export async function statusOf(
  config: string,
  extra: readonly string[] = [],
): Promise<{readonly code: number; readonly status: Status; readonly tookMs: number}> {
  const result = await cli(['status', '--json', '--config', config, ...extra]);
  let status: Status;
  try {
    status = JSON.parse(result.stdout);
  } catch (cause) {
    throw new Error(
      `status --json printed no JSON (exit ${result.exitCode}): ${result.stdout.slice(0, 500)}\n${result.stderr}`,
      {cause},
    );
  }
  return {code: result.exitCode, status, tookMs: result.tookMs};
}

/** The contract that other readers depend on. */
export type Status = {
  readonly schema: 1;
  readonly at: string;
  readonly cluster: string;
  readonly verdict: 'ok' | 'warning' | 'critical' | 'unknown';
  readonly tolerance: Readonly<Record<string, number | null>>;
  readonly users?: Readonly<Record<string, string>>;
  readonly vip: {readonly address: string; readonly owners: readonly string[]};
  readonly controllers: Readonly<Record<string, {readonly address: string; readonly reach: string}>>;
  readonly services: Readonly<
    Record<
      string,
      {
        readonly verdict: string;
        readonly line: string;
        readonly facts?: Readonly<Record<string, unknown>>;
        readonly controllers: Readonly<
          Record<
            string,
            {readonly reading: string; readonly verdict: string; readonly facts: Readonly<Record<string, unknown>>}
          >
        >;
      }
    >
  >;
  readonly findings: readonly {
    readonly code: string;
    readonly level: string;
    readonly where: string;
    readonly what: string;
    readonly service?: string;
  }[];
};

/** What `setup` deploys, and the machines themselves. */
export const deployedServices = ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web', 'host'] as const;

/**
 * Watches `status` until `complaints` is empty, or fails with the last complaints. It uses one process, because each
 * start costs a second of CPU time.
 */
async function untilStatus(
  config: string,
  deadlineMs: number,
  complaints: (status: Status) => readonly string[],
): Promise<Status> {
  const end = performance.now() + deadlineMs;
  const watch = execa(
    program,
    ['status', '--json', '--watch', '--config', config],
    cliOptions({timeoutMs: deadlineMs + 60_000}),
  );
  try {
    for await (const line of createInterface({input: watch.stdout})) {
      const status: Status = JSON.parse(line);
      const left = complaints(status);
      if (left.length === 0) return status;
      if (performance.now() > end) throw new Error(`after ${deadlineMs} ms:\n${left.join('\n')}`);
    }
    throw new Error(`status --watch ended: ${(await watch).stderr}`);
  } finally {
    watch.kill();
    await watch;
  }
}

const lineOf = ({level, where, code, what}: Status['findings'][number]): string => `${level} ${where} ${code}: ${what}`;

export function untilGreen(config: string, deadlineMs: number): Promise<Status> {
  return untilStatus(config, deadlineMs, ({verdict, findings}) =>
    verdict === 'ok' ? [] : [verdict, ...findings.map(lineOf)],
  );
}

/** Waits until the cluster is healthy. It ignores VipFlapping, because the tests move the VIP often. */
export function untilCalm(config: string, deadlineMs = 60_000): Promise<Status> {
  return untilStatus(config, deadlineMs, ({findings}) =>
    findings.filter(({level, code}) => level !== 'info' && code !== 'VipFlapping').map(lineOf),
  );
}
