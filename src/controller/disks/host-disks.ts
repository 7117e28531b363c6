// Reads usage with `du` or from GlusterFS's quota attributes, and sets limits with its CLI.

import {existsSync} from 'node:fs';
import {readdir, readFile} from 'node:fs/promises';
import {quotaWarningPercent} from '../../base/core/quotas.ts';
import {retry} from '../../base/system/retry.ts';
import {type ProcessOptions, runProcess} from '../../base/system/run-process.ts';
import {parseDump} from '../bricks/attributes.ts';
import {storedValue} from '../bricks/replica-set.ts';
import {unlessAbsent} from '../bricks/walk.ts';
import type {Disks} from './measure.ts';

/** Shared storage is accessed by other processes, which can be killed if it hangs. */
const limited = {timeout: 60_000, killSignal: 'SIGKILL'} as const;

const attributePrefix = 'trusted.glusterfs.quota.';

/** Users delete files meanwhile, and the directory of the homes need not exist yet. */
const harmless = /: (No such file or directory|Stale file handle)$/;

export const hostDisks: Disks = {
  async list(path) {
    const find = ['find', '-H', path, '-mindepth', '1', '-maxdepth', '1', '-type', 'd'];
    const names = await output([...find, '!', '-name', '.*', '!', '-name', 'lost+found', '-printf', '%f\\0'], limited);
    return names.split('\0').filter(Boolean).sort();
  },

  // A mount hides these attributes, and `gluster volume quota list` takes the pool's lock.
  async counted(volume, paths) {
    if (!(await isBrickRunning(volume))) throw new Error('the brick is not running, so its totals may be out of date');
    const version = storedValue(await readFile(`/var/lib/glusterd/vols/${volume}/info`, 'utf8'), 'quota-version');
    const input = paths.map((path) => `${path}\0`).join('');
    const argv = ['xargs', '-0r', 'getfattr', '--absolute-names', '-hd', '-e', 'hex', '-m', `^${attributePrefix}`];
    const dump = parseDump(await output(argv, {...limited, input, encoding: 'latin1'}));
    return (path) => {
      const attributes = dump.get(Buffer.from(path).toString('latin1'));
      const counters = (name: string) => parseCounters(attributes?.get(`${attributePrefix}${name}.${version}`) ?? '');
      const [bytes, files = 0, directories = 1] = counters('size');
      const entries = bytes === undefined ? null : files + Math.max(0, directories - 1);
      return {bytes: bytes ?? null, entries, enforcedBytes: counters('limit-set')[0] || null};
    };
  },

  async setLimit(volume, inVolume, bytes) {
    const change =
      bytes === null ? ['remove', inVolume] : ['limit-usage', inVolume, String(bytes), `${quotaWarningPercent}%`];
    const argv = ['gluster', '--mode=script', 'volume', 'quota', volume, ...change];
    // The pool runs one command at a time, and the other controllers may be setting the same limit.
    const attempt = async (): Promise<void> => {
      const {failed, stdout, stderr} = await runProcess(argv, limited);
      const printed = `${stdout} ${stderr}`.trim();
      const wasRemoved = bytes === null && printed.includes('No data available');
      if (failed && !wasRemoved) throw new Error(`${argv.join(' ')}: ${printed || 'timed out'}`);
    };
    await retry(attempt, {retryIf: () => true, pauseMs: 1_000, randomize: true, timeoutMs: 15_000});
  },

  async walk(path) {
    const du = async (unit: string) => Number(/^\d+/.exec(await output(['du', '-sx', unit, '--', path]))?.[0] ?? 0);
    return {bytes: await du('--block-size=1'), entries: Math.max(0, (await du('--inodes')) - 1)};
  },
};

async function isBrickRunning(volume: string): Promise<boolean> {
  const directory = `/var/run/gluster/vols/${volume}`;
  const files = ((await unlessAbsent(readdir(directory))) ?? []).filter((name) => name.endsWith('.pid'));
  const pids = await Promise.all(files.map((name) => readFile(`${directory}/${name}`, 'utf8')));
  return pids.some((pid) => Number(pid) > 0 && existsSync(`/proc/${Number(pid)}`));
}

/** An attribute holds signed 64-bit numbers. A total can be negative for a moment while files are deleted. */
export function parseCounters(hex: string): readonly number[] {
  return (hex.match(/[0-9a-f]{16}/g) ?? []).map((each) => Math.max(0, Number(BigInt.asIntN(64, BigInt(`0x${each}`)))));
}

async function output(argv: readonly string[], options: ProcessOptions = {}): Promise<string> {
  const {failed, timedOut, stdout, stderr} = await runProcess(argv, {...options, env: {LC_ALL: 'C'}});
  const lines = stderr.split('\n').filter(Boolean);
  const problem = timedOut ? `${argv.slice(0, 3).join(' ')}: timed out` : lines.find((line) => !harmless.test(line));
  if (failed && (problem !== undefined || lines.length === 0)) throw new Error(problem ?? `${argv[0]} failed`);
  return stdout;
}
