// The directory of each run on the console's host, $XDG_STATE_HOME/hpcha/runs/RUNID. Only its owner can read it.

import {randomBytes} from 'node:crypto';
import {chmod, mkdir, readdir, rm} from 'node:fs/promises';
import {join} from 'node:path';
import {HpchaError} from '../../../base/core/error.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {t} from '../../../base/text/phrases.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Follows the XDG base directory specification: ~/.local/state is used unless XDG_STATE_HOME is an absolute path. */
export function stateDirectory(env: Environment): string {
  const given = env['XDG_STATE_HOME'];
  if (given?.startsWith('/')) return join(given, 'hpcha');
  const home = env['HOME'];
  if (home?.startsWith('/')) return join(home, '.local', 'state', 'hpcha');
  throw new HpchaError({
    code: 'config',
    where: 'hpcha-tui',
    what: t('cannot store run logs, because neither XDG_STATE_HOME nor HOME is set to an absolute path'),
    hint: 'export HOME=/root',
  });
}

export function runDirectory(state: string, runId: string): string {
  return join(state, 'runs', runId);
}

/** Creates a run's directory and its parents with mode 0700. It fails if the run ID already exists. */
export async function makeRunDirectory(state: string, runId: string): Promise<string> {
  await mkdir(join(state, 'runs'), {recursive: true, mode: 0o700});
  await chmod(state, 0o700);
  const directory = runDirectory(state, runId);
  await mkdir(directory, {mode: 0o700});
  return directory;
}

/** The IDs of all stored runs. The list is empty if the directory does not exist. */
export async function runIds(state: string): Promise<readonly string[]> {
  try {
    return (await readdir(join(state, 'runs'))).filter((name) => /^[0-9a-f]{4,16}$/.test(name));
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return [];
    throw thrown;
  }
}

export async function removeRun(state: string, runId: string): Promise<void> {
  await rm(runDirectory(state, runId), {recursive: true, force: true});
}

/** A run ID is short enough to type, and random enough that collisions are unlikely. */
export function newRunId(): string {
  return randomBytes(3).toString('hex');
}
