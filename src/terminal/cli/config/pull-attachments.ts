// Updates the local files that a pulled configuration refers to.

import {mkdir, readFile, realpath, stat, utimes} from 'node:fs/promises';
import {dirname, relative, sep} from 'node:path';
import {unlessMissing} from '../../../base/core/system-code.ts';
import {writeDurably} from '../../../base/system/write-durably.ts';
import {type Attachment, attachedPaths, readAttachments} from '../../../engine/config/revisions/attachments.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';

export type PulledAttachments = {
  /** Changed by both sides. The local version is saved as PATH.before. */
  readonly conflicts: readonly string[];
  /** Not kept on the controllers, or not ours to write. `isStale` if another version is there. */
  readonly unwritten: readonly {readonly path: string; readonly isStale: boolean}[];
};

/** `base` has the attachments that the local ones descend from. */
export async function pullAttachments(
  config: ClusterConfig,
  directory: string,
  {base, theirs}: Readonly<Record<'base' | 'theirs', readonly Attachment[]>>,
): Promise<PulledAttachments> {
  const local = await readAttachments(config);
  const conflicts: string[] = [];
  const unwritten: PulledAttachments['unwritten'][number][] = [];
  for (const {key, path} of attachedPaths(config)) {
    const [old, own, other] = [base, local, theirs].map((side) => side.find((each) => each.key === key));
    if (other === undefined || own?.digest === other.digest) continue;
    if (own !== undefined && old?.digest === other.digest) continue;
    if (other.content === undefined || !(await isInside(directory, path))) {
      unwritten.push({path, isStale: own !== undefined});
      continue;
    }
    await mkdir(dirname(path), {recursive: true});
    const mode = own === undefined ? 0o600 : (await stat(path)).mode & 0o777;
    if (own !== undefined) await writeDurably(`${path}.before`, await readFile(path));
    if (own !== undefined && own.digest !== old?.digest) conflicts.push(path);
    await writeDurably(path, Buffer.from(other.content, 'base64'), {mode});
    if (other.seconds !== undefined) await utimes(path, other.seconds, other.seconds);
  }
  return {conflicts, unwritten};
}

/** The paths come from a host. The directory may be a home directory, so hidden files such as .bashrc are spared too. */
async function isInside(directory: string, path: string): Promise<boolean> {
  const isVisibleBelow = (parent: string, inner: string) =>
    !relative(parent, inner)
      .split(sep)
      .some((part) => part.startsWith('.'));
  const existing = async (each: string): Promise<string> =>
    (await unlessMissing(realpath(each))) ?? existing(dirname(each));
  return isVisibleBelow(directory, path) && isVisibleBelow(await realpath(directory), await existing(path));
}
