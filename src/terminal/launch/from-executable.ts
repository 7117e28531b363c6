// The entry point of the single executable, which has the scripts and their code caches as assets.

import {getRawAsset} from 'node:sea';
import {codeCacheAssetOf, compileScript, runScript} from './program-script.ts';
import {fromAsset} from './script-asset.ts';
import {scriptFor} from './scripts.ts';
import {statusCachePath} from './status-run.ts';

const argv = process.argv.slice(2);
const script = scriptFor(argv);
const source = fromAsset(script, Buffer.from(getRawAsset(script.name))).toString('latin1');
const builtInCache = new Uint8Array(getRawAsset(codeCacheAssetOf(script.name)));
const cachePath = await statusCachePath(argv);

if (cachePath === null) await runScript(compileScript(source, builtInCache), import.meta);
else
  await (await import('./run-with-status-cache.ts')).runWithStatusCache(cachePath, source, import.meta, builtInCache);
