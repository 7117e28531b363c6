// Removes the GFID handle of a file for which no brick has a name (docs/development/volume.md#handles-without-a-name).

import {lstat, rm} from 'node:fs/promises';
import {isHpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {handleOf} from './attributes.ts';
import {isNameless} from './choose-version.ts';
import type {Repair} from './repair-names.ts';
import type {Brick} from './replica-set.ts';
import {type Copy, printable, unlessAbsent} from './walk.ts';

/** `formerPath` is the name under which the content is kept. Returns whether the handle was removed. */
export async function removeNamelessHandle(
  {copies, volume, log}: Repair,
  own: Brick,
  gfid: string,
  formerPath: string,
): Promise<boolean> {
  if (!isNameless(await Promise.all(copies.map((copy) => namesOf(copy, gfid))))) return false;
  const local = {brick: own, root: own.path};
  const handle = handleOf(local, gfid);
  const hasOnlyHandle = async () => (await unlessAbsent(lstat(`${own.path}${handle}`)))?.nlink === 1;
  if (!(await hasOnlyHandle())) return false;
  try {
    if (!own.isArbiter)
      log(`kept the version of ${own.host} as ${printable(await volume.keep(local, handle, formerPath))}`);
  } catch (thrown) {
    if (!isHpchaError(thrown)) throw thrown;
    log(thrown.message);
    return false;
  }
  // The copy takes time, and a heal may have given the file a name meanwhile.
  if (!(await hasOnlyHandle())) return false;
  await rm(`${own.path}${handle}`);
  log(`removed the GFID handle ${gfid}, for which no brick has a name`);
  return true;
}

/** A view does not count the handle as a link. */
async function namesOf(view: Copy, gfid: string): Promise<number | 'unknown'> {
  try {
    return (await lstat(`${view.root}${handleOf(view, gfid)}`)).nlink;
  } catch (thrown) {
    return systemCode(thrown) === 'ENOENT' ? 0 : 'unknown';
  }
}
