// What every part of a running campaign works with, and how it runs commands on the lab's machines.

import {programText} from '../../assets.ts';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {hostOf, inHost, isOn, type LabContext} from '../context.ts';
import {attempt, lastLines, type Outcome} from '../run-program.ts';
import {waitUntil} from '../wait-until.ts';
import type {History} from './history.ts';

/** The ordinary user who submits jobs and writes files. Every lab machine has this account. */
export const LOAD_USER = 'operator1';
/** On each machine's own disk, so that it does not depend on the services under test. */
export const LOCAL_DIRECTORY = '/var/lib/hpcha-chaos';
export const JOB_LOG = `${LOCAL_DIRECTORY}/job-starts`;
export const JOB_NAME_PREFIX = 'chaos-';

export type Campaign = {
  readonly lab: LabContext;
  /** Part of every key, so that nothing from an earlier campaign can be mistaken for this one's. */
  readonly id: string;
  /** The hpcha-tui that watches and operates the cluster. */
  readonly program: readonly [string, ...string[]];
  readonly controllers: readonly [string, string, string, ...string[]];
  readonly nodes: readonly [string, ...string[]];
  /** The campaign's directory on the shared volume. */
  readonly sharedDirectory: string;
  /** Without GlusterFS, the shared directory is on the site's file server, which no fault targets. */
  readonly hasGluster: boolean;
  readonly history: History;
  /** Prints a line of the timeline. */
  readonly log: (line: string) => void;
};

export function allHosts({controllers, nodes}: Campaign): readonly string[] {
  return [...controllers, ...nodes];
}

/** The command line that enters a machine without its network, so that no fault can hide the result. */
export async function enter({lab}: Campaign, host: string, argv: readonly string[]): Promise<readonly string[]> {
  const machine = hostOf(lab, host);
  if (machine.leader === undefined || !(await isOn(machine)))
    throw new HpchaError({code: 'unreachable', where: host, what: 'is powered off'});
  return inHost(machine.leader.pid, argv);
}

/** Any exit code is a result. A command that hangs is stopped inside the machine and has exit code 124 or 137. */
export async function attemptOn(
  campaign: Campaign,
  host: string,
  argv: readonly string[],
  seconds = 30,
): Promise<Outcome> {
  const command = await enter(campaign, host, ['timeout', '-k', '2', String(seconds), ...argv]);
  return attempt(command, {timeoutMs: (seconds + 30) * 1000, signal: campaign.lab.signal});
}

export async function runOn(campaign: Campaign, host: string, argv: readonly string[], seconds = 30): Promise<string> {
  const outcome = await attemptOn(campaign, host, argv, seconds);
  if (outcome.exitCode === 0) return outcome.stdout;
  throw new HpchaError({code: 'command', where: host, what: `${argv.join(' ').slice(0, 120)}: ${failureOf(outcome)}`});
}

export function failureOf({exitCode, stdout, stderr}: Outcome): string {
  return `exit ${exitCode}: ${lastLines(stderr === '' ? stdout : stderr, 2)}`;
}

export function asUser(argv: readonly string[]): readonly string[] {
  return ['setpriv', '--reuid', LOAD_USER, '--regid', LOAD_USER, '--clear-groups', ...argv];
}

/** Calls a function of programs/lab/chaos-data.sh. */
export function dataFunction(name: 'ask_redis' | 'read_unsynced', argument: string): readonly string[] {
  return ['sh', '-c', `${programText('lab/chaos-data.sh')}\n${name} "$1"`, 'sh', argument];
}

/** The same campaign for work that must finish after Ctrl-C too, such as removing a fault. */
export function uninterruptible(campaign: Campaign): Campaign {
  return {...campaign, lab: {...campaign.lab, signal: undefined}};
}

/** Whether the condition held within the time. Here a timeout is an observation and not an error. */
export async function holdsWithin(
  {lab}: Campaign,
  timeoutMs: number,
  condition: () => boolean | Promise<boolean>,
  everyMs = 500,
): Promise<boolean> {
  const where = 'chaos campaign';
  try {
    await waitUntil(async () => condition(), {what: 'a condition', where, timeoutMs, everyMs, signal: lab.signal});
    return true;
  } catch (error) {
    if (isHpchaError(error) && error.code === 'timeout' && error.where === where) return false;
    throw error;
  }
}
