// Builds an earlier version of the program from the history of this checkout.

import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {execa} from 'execa';
import type {OwnLab} from '../../lab/support/own-lab.ts';

/** Deploys the lab with the program of that commit. */
export async function deployWith(commit: string, site: OwnLab) {
  const directory = mkdtempSync(join(tmpdir(), `hpcha-${commit}-`));
  let accepted: unknown;
  try {
    const cwd = resolve(import.meta.dirname, '../../..');
    await execa('sh', ['-c', 'git archive "$1" | tar -x -C "$2"', 'sh', commit, directory], {cwd});
    await execa('npm', ['run', 'build'], {cwd: directory});
    // Those versions reject keys that they do not know.
    site.edit((file) => {
      accepted = file.get('accept');
      file.delete('accept');
    });
    await execa(join(directory, 'bin/hpcha-tui'), ['setup', '--yes', '--config', site.config]);
    site.edit((file) => file.set('accept', accepted));
  } finally {
    rmSync(directory, {recursive: true, force: true});
  }
}
