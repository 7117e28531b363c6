// The files of the current change, according to git.

import {execFileSync} from 'node:child_process';

function git(...args: readonly string[]): readonly string[] {
  return execFileSync('git', args, {encoding: 'utf8'})
    .split('\n')
    .filter((line) => line !== '');
}

/**
 * Everything that has changed since this branch left the commit `since`. Without one, these are the uncommitted files,
 * or those of the last commit if the tree is clean.
 */
export function changedFiles(since?: string): readonly string[] {
  const base = since === undefined ? ['HEAD'] : ['--merge-base', since];
  const changed = [...git('diff', '--name-only', ...base, '--'), ...git('ls-files', '--others', '--exclude-standard')];
  return changed.length > 0 || since !== undefined ? changed : git('diff', '--name-only', 'HEAD~1', 'HEAD');
}
