// Changes the heal index of the local brick. A running brick caches the index, so entries are added only before it starts.

import {randomUUID} from 'node:crypto';
import {link, mkdir, rm, writeFile} from 'node:fs/promises';

const indexOf = (brickPath: string): string => `${brickPath}/.glusterfs/indices/xattrop`;

/** Each entry is a hard link to a base file. The brick deletes a base file that has no other link. */
async function linkAll(brickPath: string, base: string, names: readonly string[]): Promise<void> {
  const index = indexOf(brickPath);
  await mkdir(index, {recursive: true, mode: 0o600});
  await writeFile(`${index}/${base}`, '', {mode: 0o600});
  for (const name of names) {
    await rm(`${index}/${name}`, {force: true});
    await link(`${index}/${base}`, `${index}/${name}`);
  }
}

/** The self-heal daemon examines these entries on all bricks, and heals in the direction of the accusations. */
export async function addToIndex(brickPath: string, gfids: readonly string[]): Promise<void> {
  if (gfids.length > 0) await linkAll(brickPath, `xattrop-${randomUUID()}`, gfids);
}

const [warningBase, warningLink] = ['xattrop-unsettled', 'xattrop-unsettled-link'];

/**
 * A directory listing normally takes the files' sizes from one brick. While any brick's index has a link, clients look
 * each file up on all bricks instead, and avoid a copy that is shorter (afr_get_need_heal). Both names here are those
 * of base files, so no heal is listed for them.
 */
export function warnClients(brickPath: string): Promise<void> {
  return linkAll(brickPath, warningBase, [warningLink]);
}

export async function stopWarningClients(brickPath: string): Promise<void> {
  for (const name of [warningLink, warningBase]) await rm(`${indexOf(brickPath)}/${name}`, {force: true});
}
