// The entry point in a checkout and in the npm package. Most commands load only their own chunks.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {statusCachePath} from './status-run.ts';

const cachePath = await statusCachePath(process.argv.slice(2));

if (cachePath === null) await import('../../main.ts');
else {
  const {partsDirectory, scriptName} = await import('./program-script.ts');
  const {runWithStatusCache} = await import('./run-with-status-cache.ts');
  const source = readFileSync(join(import.meta.dirname, partsDirectory, scriptName), 'latin1');
  await runWithStatusCache(cachePath, source, import.meta);
}
