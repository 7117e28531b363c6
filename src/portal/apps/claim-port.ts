// Gives a new session the next of its user's ports. A page of an earlier session may still be open at a port, so each
// port is reused as late as possible. Different users can have the same port, because they use different browsers.

import {randomInt} from 'node:crypto';
import {mkdir, rm, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {systemCode} from '../../base/core/system-code.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {listUserDirectory} from './user-files.ts';

/** More than the number of starts that one user can have in progress on all controllers. */
const claimsRetained = 64;

/**
 * `folder` has one empty file for each claim, named by a growing number. Creating it is atomic, so concurrent starts on
 * different controllers get different ports. Throws `sessions-too-many` if all ports are in use.
 */
export async function claimPort(folder: string, ports: readonly number[], inUse: ReadonlySet<number>): Promise<number> {
  await mkdir(folder, {recursive: true, mode: 0o700});
  const {names} = await listUserDirectory(folder, claimsRetained * 4);
  const claims = names
    .filter((name) => /^\d{1,15}$/.test(name))
    .map(Number)
    .sort((a, b) => b - a);
  const next = (claims[0] ?? randomInt(ports.length)) + 1;
  for (let claim = next; claim < next + ports.length; claim++) {
    const port = ports[claim % ports.length];
    if (port === undefined || inUse.has(port) || !(await createNew(join(folder, String(claim))))) continue;
    for (const old of claims.slice(claimsRetained)) await rm(join(folder, String(old)), {force: true});
    return port;
  }
  throw new WebRefusal('sessions-too-many', {limit: ports.length});
}

async function createNew(path: string): Promise<boolean> {
  try {
    await writeFile(path, '', {flag: 'wx', mode: 0o600});
    return true;
  } catch (thrown) {
    if (systemCode(thrown) === 'EEXIST') return false;
    throw thrown;
  }
}
