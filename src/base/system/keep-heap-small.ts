// Limits the memory of a process that polls for weeks on a head node.

import {flushCompileCache} from 'node:module';
import {setFlagsFromString} from 'node:v8';

/**
 * Makes the garbage collector run more often instead of growing the young generation. `--optimize-for-size` would save
 * another 40 MiB, but makes every key press and poll use a third more CPU time. Once a flag changes, V8 rejects
 * the cached code of modules that are loaded later.
 */
export function keepHeapSmall(): void {
  // Node keeps the compiled code of every file in memory until the cache is written.
  flushCompileCache();
  setFlagsFromString('--semi-space-growth-factor=1');
}
