// Finds and signals the processes of lab hosts through /proc.

import {readdir, readFile} from 'node:fs/promises';
import {systemCode} from '../base/core/system-code.ts';

/** A process as recorded in state.json. The boot ID and the start time in clock ticks guard against PID reuse. */
export type ProcessIdentity = {readonly pid: number; readonly start: string};

type Stat = {readonly ppid: number; readonly state: string; readonly start: string};

let boot: Promise<string> | undefined;

/** PIDs and start times repeat after a reboot, so they are qualified with the boot ID. */
function bootId(): Promise<string> {
  boot ??= readFile('/proc/sys/kernel/random/boot_id', 'utf8').then((text) => text.trim());
  return boot;
}

/** Returns undefined if the process does not exist. The command name may contain spaces and parentheses. */
async function readStat(pid: number): Promise<Stat | undefined> {
  const text = await readFile(`/proc/${pid}/stat`, 'utf8').catch(undefinedIfMissing);
  if (text === undefined) return undefined;
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return {state: fields[0] ?? '', ppid: Number(fields[1]), start: `${await bootId()}:${fields[19] ?? ''}`};
}

/** /proc reports a missing process as ENOENT or ESRCH. Any other error is rethrown. */
function undefinedIfMissing(error: unknown): undefined {
  const code = systemCode(error);
  if (code === 'ENOENT' || code === 'ESRCH') return undefined;
  throw error;
}

export async function identifyProcess(pid: number): Promise<ProcessIdentity | undefined> {
  const stat = await readStat(pid);
  return stat === undefined ? undefined : {pid, start: stat.start};
}

/** Whether exactly this process is running. A zombie counts as not running. */
export async function isRunning(identity: ProcessIdentity | undefined): Promise<boolean> {
  if (identity === undefined) return false;
  const stat = await readStat(identity.pid);
  return stat !== undefined && sameStart(stat.start, identity.start) && stat.state !== 'Z';
}

/** State files of older versions record the start time without a boot ID. */
function sameStart(now: string, recorded: string): boolean {
  return now === recorded || (!recorded.includes(':') && now.endsWith(`:${recorded}`));
}

/** Returns false if the process no longer exists. */
export async function signalProcess(
  identity: ProcessIdentity | undefined,
  signal: NodeJS.Signals | number,
): Promise<boolean> {
  if (identity === undefined || !(await isRunning(identity))) return false;
  try {
    process.kill(identity.pid, signal);
    return true;
  } catch (error) {
    return undefinedIfMissing(error) !== undefined;
  }
}

async function allPids(): Promise<readonly number[]> {
  return (await readdir('/proc')).filter((name) => /^\d+$/.test(name)).map(Number);
}

export async function findChild(parent: number): Promise<ProcessIdentity | undefined> {
  for (const pid of await allPids()) {
    const stat = await readStat(pid);
    if (stat?.ppid === parent) return {pid, start: stat.start};
  }
  return undefined;
}

/** Finds the host's PID 1: the child of this nspawn process whose innermost PID is 1 (NSpid, proc(5)). */
export async function findLeader(nspawn: number): Promise<ProcessIdentity | undefined> {
  for (const pid of await allPids()) {
    const stat = await readStat(pid);
    if (stat?.ppid !== nspawn) continue;
    const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(undefinedIfMissing);
    const inner = /^NSpid:\s+(.*)$/m.exec(status ?? '')?.[1]?.split(/\s+/) ?? [];
    if (inner.length > 1 && inner.at(-1) === '1') return {pid, start: stat.start};
  }
  return undefined;
}

/** Finds processes with exactly this argument, such as a launcher that was started but not yet recorded. */
export async function findByArgument(argument: string): Promise<readonly ProcessIdentity[]> {
  const found: ProcessIdentity[] = [];
  for (const pid of await allPids()) {
    const argv = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(undefinedIfMissing);
    const identity = argv?.split('\0').includes(argument) === true ? await identifyProcess(pid) : undefined;
    if (identity !== undefined) found.push(identity);
  }
  return found;
}

/** Finds the `nsenter --target PID` processes that have entered a host and wait for their child. */
export async function findNsenterProcesses(leader: number): Promise<readonly ProcessIdentity[]> {
  const found: ProcessIdentity[] = [];
  for (const pid of await allPids()) {
    const argv = (await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(undefinedIfMissing))?.split('\0') ?? [];
    const entered = argv[0]?.endsWith('nsenter') === true && argv[argv.indexOf('--target') + 1] === String(leader);
    const identity = entered ? await identifyProcess(pid) : undefined;
    if (identity !== undefined) found.push(identity);
  }
  return found;
}
