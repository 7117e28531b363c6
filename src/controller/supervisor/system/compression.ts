// Decompresses packs. Format 2 uses Zstandard, and format 1 used gzip.

import {promisify} from 'node:util';
import {gunzip, zstdDecompress} from 'node:zlib';

const gzipMagic = 0x1f8b;

/** Each chunk of output is one round trip to the thread pool. */
const chunkSize = 256 * 1024;

export function decompress(bytes: Buffer): Promise<Buffer> {
  return promisify(bytes.readUInt16BE() === gzipMagic ? gunzip : zstdDecompress)(bytes, {chunkSize});
}
