// How to start this same program again.

import {isSea} from 'node:sea';
import {HpchaError} from '../core/error.ts';

/** Either the single executable, or node with the main file. */
export function ownCommand(): readonly [string, ...string[]] {
  if (isSea()) return [process.execPath];
  const main = process.argv[1];
  if (main === undefined) {
    throw new HpchaError({code: 'bug', where: 'runner', what: 'cannot determine how this program was started'});
  }
  return [process.execPath, ...process.execArgv, main];
}
