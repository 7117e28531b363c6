// A request to stop a run after its current steps. It is a file in the run's directory, so any shell of the same user
// can make it.

import {readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {systemCode} from '../../../base/core/system-code.ts';
import {runDirectory} from './run-directory.ts';

export async function requestCancel(state: string, runId: string, by: string): Promise<void> {
  await writeFile(join(runDirectory(state, runId), 'cancel'), `${by}\n`, {mode: 0o600});
}

/** The user who asked to cancel the run, or null if there is no request. */
export async function cancelRequestedBy(state: string, runId: string): Promise<string | null> {
  try {
    return (await readFile(join(runDirectory(state, runId), 'cancel'), 'utf8')).trim() || 'somebody';
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return null;
    throw thrown;
  }
}
