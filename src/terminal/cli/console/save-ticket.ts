// Saves the current screen for a support ticket, as text and with the console's state as JSON. Only the owner can read
// the files.

import {chmod, mkdir, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import type {ConsoleState} from '../../state/console-state.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Resolves to the path of the text file. The JSON file has the same base name. */
export async function saveTicket(
  screen: string,
  state: ConsoleState,
  world: {readonly env: Environment; readonly at: number},
): Promise<string> {
  const directory = join(stateDirectory(world.env), 'tickets');
  await mkdir(directory, {recursive: true, mode: 0o700});
  await chmod(directory, 0o700);
  const name = join(directory, new Date(world.at).toISOString().replaceAll(':', '-'));
  const {summary, judgement, snapshot, feed, runs} = state;
  // JSON numbers cannot hold 64-bit seqnos, so they are written as strings.
  const known = JSON.stringify(
    {schema: 1, at: new Date(world.at).toISOString(), summary, judgement, snapshot, feed, runs},
    (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
    2,
  );
  await writeFile(`${name}.txt`, screen, {mode: 0o600, flag: 'wx'});
  await writeFile(`${name}.json`, `${known}\n`, {mode: 0o600, flag: 'wx'});
  return `${name}.txt`;
}
