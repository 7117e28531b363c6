// Runs the program with the code that an earlier `status` compiled. That saves a quarter of its CPU time.

import {readCodeCache, writeCodeCache} from './code-cache-file.ts';
import {buildIdOf, compileScript, runScript} from './program-script.ts';
import {fullStatusChannel} from './status-run.ts';

/** `builtInCache` is used until a `status` has stored its own. */
export async function runWithStatusCache(
  path: string,
  source: string,
  importMeta: ImportMeta,
  builtInCache?: Uint8Array,
): Promise<void> {
  const stored = readCodeCache(path, buildIdOf(source));
  const script = compileScript(source, stored ?? builtInCache);
  // A run that ends early, such as `status --help`, has compiled too little to be worth storing.
  let hasRunFullStatus = false;
  fullStatusChannel.subscribe(() => {
    hasRunFullStatus = true;
  });
  await runScript(script, importMeta);
  const needsCache = stored === undefined || script.cachedDataRejected === true;
  if (needsCache && hasRunFullStatus) await writeCodeCache(path, buildIdOf(source), script.createCachedData());
}
