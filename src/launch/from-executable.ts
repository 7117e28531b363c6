// The entry point of the single executable, which has the script and its code cache as assets.

import {getRawAsset} from 'node:sea';
import {codeCacheAssetOf, compileScript, runScript, scriptName} from './program-script.ts';
import {statusCachePath} from './status-run.ts';

const source = Buffer.from(getRawAsset(scriptName)).toString('latin1');
const builtInCache = new Uint8Array(getRawAsset(codeCacheAssetOf(scriptName)));

const cachePath = await statusCachePath(process.argv.slice(2));

if (cachePath === null) await runScript(compileScript(source, builtInCache), import.meta);
else
  await (await import('./run-with-status-cache.ts')).runWithStatusCache(cachePath, source, import.meta, builtInCache);
