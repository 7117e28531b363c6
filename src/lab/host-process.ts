// Programs on the host: running one, and knowing and ending a process that a lab started.

import {readdir, readFile} from 'node:fs/promises';
import {delimiter} from 'node:path';
import {execa} from 'execa';
import {HpchaError} from '../core/error.ts';

/** A process as state.json records it: boot id and start time (clock ticks since boot) make the pid unmistakable. */
export type ProcessMark = {readonly pid: number; readonly start: string};

type Stat = {readonly ppid: number; readonly state: string; readonly start: string};

let boot: Promise<string> | undefined;

/** Which boot of the host this is: after a reboot pids and start times begin again. */
function bootId(): Promise<string> {
  boot ??= readFile('/proc/sys/kernel/random/boot_id', 'utf8').then((text) => text.trim());
  return boot;
}

/** /proc/PID/stat, or undefined when the process is gone. The name in parentheses may hold spaces and parentheses. */
async function readStat(pid: number): Promise<Stat | undefined> {
  const text = await readFile(`/proc/${pid}/stat`, 'utf8').catch(goneIsUndefined);
  if (text === undefined) return undefined;
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return {state: fields[0] ?? '', ppid: Number(fields[1]), start: `${await bootId()}:${fields[19] ?? ''}`};
}

/** ENOENT and ESRCH are how /proc says "no such process"; anything else is a real error. */
function goneIsUndefined(error: unknown): undefined {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'ENOENT' || code === 'ESRCH') return undefined;
  throw error;
}

export async function markOf(pid: number): Promise<ProcessMark | undefined> {
  const stat = await readStat(pid);
  return stat === undefined ? undefined : {pid, start: stat.start};
}

/** Whether that very process runs. A zombie does not run: it is only waiting to be reaped. */
export async function isRunning(mark: ProcessMark | undefined): Promise<boolean> {
  if (mark === undefined) return false;
  const stat = await readStat(mark.pid);
  return stat !== undefined && sameStart(stat.start, mark.start) && stat.state !== 'Z';
}

/** A mark written before boot ids were recorded holds the ticks alone. */
function sameStart(now: string, recorded: string): boolean {
  return now === recorded || (!recorded.includes(':') && now.endsWith(`:${recorded}`));
}

/** Sends a signal to that very process; false when it is gone. */
export async function signalProcess(mark: ProcessMark | undefined, signal: NodeJS.Signals | number): Promise<boolean> {
  if (mark === undefined || !(await isRunning(mark))) return false;
  try {
    process.kill(mark.pid, signal);
    return true;
  } catch (error) {
    return goneIsUndefined(error) !== undefined;
  }
}

async function allPids(): Promise<readonly number[]> {
  return (await readdir('/proc')).filter((name) => /^\d+$/.test(name)).map(Number);
}

/** PID 1 of the machine that this nspawn process runs: its child whose innermost pid is 1 (NSpid, proc(5)). */
export async function findLeader(nspawn: number): Promise<ProcessMark | undefined> {
  for (const pid of await allPids()) {
    const stat = await readStat(pid);
    if (stat?.ppid !== nspawn) continue;
    const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(goneIsUndefined);
    const inner = /^NSpid:\s+(.*)$/m.exec(status ?? '')?.[1]?.split(/\s+/) ?? [];
    if (inner.length > 1 && inner.at(-1) === '1') return {pid, start: stat.start};
  }
  return undefined;
}

/** Processes whose argv holds exactly this argument: finds a launcher that was started but not yet recorded. */
export async function findByArgument(argument: string): Promise<readonly ProcessMark[]> {
  const found: ProcessMark[] = [];
  for (const pid of await allPids()) {
    const argv = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(goneIsUndefined);
    const mark = argv?.split('\0').includes(argument) === true ? await markOf(pid) : undefined;
    if (mark !== undefined) found.push(mark);
  }
  return found;
}

/** Processes of the host that entered a machine through its PID 1 (`nsenter --target PID`) and wait there for their child. */
export async function findEntrants(leader: number): Promise<readonly ProcessMark[]> {
  const found: ProcessMark[] = [];
  for (const pid of await allPids()) {
    const argv = (await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(goneIsUndefined))?.split('\0') ?? [];
    const entered = argv[0]?.endsWith('nsenter') === true && argv[argv.indexOf('--target') + 1] === String(leader);
    const mark = entered ? await markOf(pid) : undefined;
    if (mark !== undefined) found.push(mark);
  }
  return found;
}

// Runs external programs for the lab: argv arrays only, each with a timeout, a cancel signal and an error that says what failed.

// Where the lab looks for the host's programs: PATH, and the sbin directories that a plain `su` leaves out of it.

const ALWAYS = ['/usr/local/sbin', '/usr/sbin', '/sbin', '/usr/local/bin', '/usr/bin', '/bin'];

/** The PATH for everything that the lab starts. */
export function searchPath(env: Readonly<Record<string, string | undefined>>): string {
  const given = (env['PATH'] ?? '').split(delimiter).filter((dir) => dir !== '');
  return [...given, ...ALWAYS.filter((dir) => !given.includes(dir))].join(delimiter);
}

export type RunOptions = {
  readonly signal?: AbortSignal | undefined;
  /** Milliseconds; 30 s unless told. */
  readonly timeoutMs?: number;
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Sent SIGKILL by the kernel when this program dies, however it dies (setpriv --pdeathsig). */
  readonly dieWithUs?: boolean;
};

export type Outcome = {readonly exitCode: number; readonly stdout: string; readonly stderr: string};

const DEFAULT_TIMEOUT_MS = 30_000;
const PDEATHSIG = ['setpriv', '--pdeathsig', 'KILL'] as const;

/**
 * Process and mount namespaces of its own: when the program or its parent is killed, the kernel removes all that it started and mounted.
 * Only for work that mounts (debootstrap): such a namespace also pins the mounts of running labs while it lives.
 */
export const CONFINED: readonly string[] = [
  'unshare',
  '--pid',
  '--fork',
  '--kill-child',
  '--mount',
  '--propagation',
  'slave',
  '--mount-proc',
  '--',
];

/** Runs a program; any exit code is an answer. Throws `timeout`, `cancelled` or `missing`. */
export async function attempt(argv: readonly string[], options: RunOptions = {}): Promise<Outcome> {
  const full = options.dieWithUs === true ? [...PDEATHSIG, ...argv] : [...argv];
  const [file = '', ...args] = full;
  const timeout = options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  const result = await execa(file, args, {
    reject: false,
    timeout,
    forceKillAfterDelay: 3000,
    stdin: options.input === undefined ? 'ignore' : 'pipe',
    ...(options.input === undefined ? {} : {input: options.input}),
    ...(options.signal === undefined ? {} : {cancelSignal: options.signal}),
    env: {PATH: searchPath(process.env), LC_ALL: 'C.UTF-8', DEBIAN_FRONTEND: 'noninteractive', ...options.env},
  });
  const where = argv[0] ?? 'command';
  const shown = argv.join(' ');
  if (result.isCanceled) throw new HpchaError({code: 'cancelled', where, what: `cancelled: ${shown}`});
  if (result.timedOut)
    throw new HpchaError({code: 'timeout', where, what: `no end after ${timeout / 1000} s: ${shown}`});
  if (result.exitCode === undefined && result.signal === undefined) {
    throw new HpchaError({
      code: 'missing',
      where,
      what: `cannot be started: ${result.shortMessage ?? shown}`,
      hint: 'install it, or check PATH',
    });
  }
  return {exitCode: result.exitCode ?? 128, stdout: result.stdout, stderr: result.stderr};
}

/** Runs a program and returns its stdout. Throws `command` with its last words unless it exits 0. */
export async function run(argv: readonly string[], options: RunOptions = {}): Promise<string> {
  const outcome = await attempt(argv, options);
  if (outcome.exitCode === 0) return outcome.stdout;
  const words = lastLines(outcome.stderr === '' ? outcome.stdout : outcome.stderr, 6);
  throw new HpchaError({
    code: 'command',
    where: argv[0] ?? 'command',
    what: `exit ${outcome.exitCode}: ${argv.join(' ')}: ${words}`,
  });
}

/** The last lines of what a program said, on one line, without the escapes that systemd's console and apt put in. */
export function lastLines(text: string, count: number): string {
  const plain = text.replace(/\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0b-\x1f\x7f]/g, '');
  return plain.trimEnd().split('\n').slice(-count).join(' | ');
}
