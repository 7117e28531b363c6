// Streams entries of a directory as a tar archive. tar stores a symbolic link as such, and never follows it.

import {lstatSync} from 'node:fs';
import {cleanText} from '../../../../base/core/clean-text.ts';
import {runProcess} from '../../../../base/system/run-process.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {parsePath, pathOf} from '../../../files/path-rules.ts';
import {inCleanEnvironment, type Program, startProgram} from './programs.ts';
import {type Location, openFolder} from './walk.ts';

export type Selection = {readonly path: string; readonly names: readonly string[]};

/** Resolves the links in the directory's path, and checks that each name is an entry of that directory. */
export async function resolveSelection(location: Location, {path, names}: Selection): Promise<Selection> {
  const folder = await openFolder(location, parsePath(path));
  try {
    for (const name of names) {
      if (name.includes('/') || parsePath(`/${name}`).length !== 1) throw new WebRefusal('path-malformed');
      lstatSync(folder.at(name));
    }
    return {path: pathOf(folder.names), names};
  } finally {
    await folder.close();
  }
}

/** tar exits with 1 if a file changed while it was read, which is normal for the log of a running job. */
export function tarOf({path, names}: Selection, options: readonly string[]): Program {
  const common = ['--create', '--format=posix', '--no-unquote', '--warning=none'];
  return {argv: ['tar', ...common, ...options, `--directory=${path}`, '--', ...names], alsoAccepts: 1};
}

/** The stream fails if an entry cannot be read, so that a client never takes a part for the whole. */
export async function* archiveChunks(selection: Selection): AsyncGenerator<Buffer> {
  const tar = startProgram(tarOf(selection, ['--blocking-factor=128', '--file=-']));
  try {
    yield* tar.stdout;
    const failure = await tar.failure;
    if (failure !== undefined) throw failure;
  } finally {
    await tar.stop();
  }
}

const checkMs = 5000;

/** Searches for a few seconds for an unreadable entry, because a browser does not show why a download broke off. */
export async function checkArchive(location: Location, requested: Selection): Promise<null> {
  const {path, names} = await resolveSelection(location, requested);
  const find = [
    'find',
    ...names.map((name) => `${path}/${name}`),
    '!',
    '-type',
    'l',
    '!',
    '-readable',
    '-print',
    '-quit',
  ];
  const {stdout} = await runProcess(inCleanEnvironment(find), {timeout: checkMs});
  if (stdout !== '') throw new WebRefusal('entry-unreadable', {path: cleanText(stdout)});
  return null;
}
