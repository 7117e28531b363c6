// Runs the program from one classic script. Unlike a module, a script can be serialised after it has run, so its code
// cache includes every function that the run compiled (docs/decisions/0004-one-executable.md).

import {Script} from 'node:vm';

/** The directory in dist/ with the script and the other parts of the single executable. */
export const partsDirectory = 'executable';
export const scriptName = 'program.js';

export function codeCacheAssetOf(name: string): string {
  return `${name}.code-cache`;
}

/** The first line of the script has the digest of the rest. V8 itself compares only the length of a cache's source. */
export function buildIdOf(source: string): string {
  return source.slice(0, source.indexOf('\n'));
}

/** V8 ignores a code cache from another runtime, and then compiles the source. */
export function compileScript(source: string, codeCache?: Uint8Array): Script {
  return new Script(source, {filename: 'hpcha-tui', ...(codeCache !== undefined && {cachedData: codeCache})});
}

/** A script has no `import.meta`, so it is an async function that receives the caller's. */
export async function runScript(script: Script, importMeta: ImportMeta): Promise<void> {
  const main: (meta: ImportMeta) => Promise<void> = script.runInThisContext();
  await main(importMeta);
}
