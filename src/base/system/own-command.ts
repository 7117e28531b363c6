// How to start this same program again.

import {isSea} from 'node:sea';

/** Either the single executable, or node with the main file. */
export function ownCommand(): readonly [string, ...string[]] {
  return isSea() ? [process.execPath] : [process.execPath, ...process.execArgv, ...process.argv.slice(1, 2)];
}
