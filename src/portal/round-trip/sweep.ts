// Removes the jobs and files that web tests have left behind.

import {rmdir} from 'node:fs/promises';
import path from 'node:path';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import {testAccount, testJobName, testWorkPrefix} from '../../base/core/web/test-account.ts';
import {retry} from '../../base/system/retry.ts';
import {pathOf, rootsOf} from '../files/path-rules.ts';
import {openMount} from '../helpers/user/files/walk.ts';
import type {UnixAccount} from '../helpers/user/unix-account.ts';
import type {WebSettings} from '../settings.ts';
import type {CommandOutput, RunCommand} from './run-command.ts';

export type Sweep = {
  readonly run: RunCommand;
  readonly settings: WebSettings;
  readonly account: Pick<UnixAccount, 'name' | 'uid' | 'gid'>;
  /** This is false only in tests. */
  readonly mustBeMounted: boolean;
};

const settleMs = 20_000;

/** Cancels this controller's test jobs. Rejects if any remain or the queue cannot be read. */
export async function sweepJobs({run, settings, account}: Sweep): Promise<void> {
  const slurm = (name: string): string => path.join(settings.slurm.bin, name);
  const whose = [`--user=${account.name}`, `--name=${testJobName(settings.node)}`];
  // The exit code is ignored, because there may be no jobs or they may just have finished. The queue is checked
  // instead.
  await run(slurm('scancel'), whose);
  const queue = await retry(() => run(slurm('squeue'), ['--noheader', '--format=%i %T', ...whose]), {
    until: ({code, stdout}) => code !== 0 || stdout.trim() === '',
    pauseMs: 500,
    timeoutMs: settleMs,
  });
  if (queue.code !== 0) throw failed('squeue', queue);
  const left = queue.stdout.trim();
  if (left !== '') throw new HpchaError({code: 'command', where: 'squeue', what: `jobs remain: ${left}`});
}

/**
 * Removes test directories from the account's first root, or the whole root for the test account. The commands run as
 * the account, so that a symlink cannot mislead root.
 */
export async function sweepFiles({run, settings, account, mustBeMounted}: Sweep): Promise<void> {
  const {mount, otherMounts, roots} = settings.files;
  const folders = rootsOf(mount, roots, account.name);
  const root = pathOf(folders[0] ?? []);
  await (await openMount({mount, otherMounts, roots: folders, node: settings.node, mustBeMounted})).close();
  const isThere = await run('test', ['-d', root], account);
  if (isThere.code !== 0) return;
  const isOwn = account.name === testAccount.name;
  const which = isOwn ? [] : ['-maxdepth', '1', '-name', `${testWorkPrefix}*`];
  const how = isOwn ? ['-delete'] : ['-exec', 'rm', '-rf', '--', '{}', '+'];
  const removed = await run('find', [root, '-xdev', '-mindepth', '1', ...which, ...how], account);
  if (removed.code !== 0) throw failed('find', removed);
  if (!isOwn) return;
  // The parent belongs to root, and rmdir(2) removes only an empty directory.
  await rmdir(root).catch((thrown: unknown) => {
    throw toHpchaError(thrown, root);
  });
}

function failed(where: string, {code, stderr}: CommandOutput): HpchaError {
  return new HpchaError({code: 'command', where, what: stderr.trim().slice(0, 500) || `exit code ${code}`});
}
