// How a script is stored in the single executable. The smaller scripts repeat the same libraries, so they are
// compressed. The whole program is not, because every command would wait for its decompression.

import {gunzipSync, gzipSync} from 'node:zlib';
import {type BundledScript, scripts} from './scripts.ts';

/** A script fits into one chunk. Many small chunks would leave holes in the heap of a process that runs for weeks. */
const chunkSize = 16 * 1024 * 1024;

export function toAsset(script: BundledScript, source: Buffer): Buffer {
  return script === scripts.program ? source : gzipSync(source);
}

export function fromAsset(script: BundledScript, asset: Buffer): Buffer {
  return script === scripts.program ? asset : gunzipSync(asset, {chunkSize});
}
