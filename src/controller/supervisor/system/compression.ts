// Compresses packs with Zstandard, which is fast enough for every save to wait for it. Format 1 used gzip.

import {constants, createGunzip, createZstdCompress, createZstdDecompress} from 'node:zlib';

const gzipMagic = 0x1f8b;

/** Each chunk of output is one round trip to the thread pool. */
const chunkSize = 256 * 1024;

/** The parts are not joined first, because job_state can have 100 MB. */
export async function compress(parts: readonly Buffer[]): Promise<Buffer> {
  const stream = createZstdCompress({chunkSize, params: {[constants.ZSTD_c_compressionLevel]: 1}});
  for (const part of joinSmallParts(parts)) stream.write(part);
  return Buffer.concat(await stream.end().toArray());
}

/** Each part is a round trip to the thread pool too. */
function* joinSmallParts(parts: readonly Buffer[]): Generator<Buffer> {
  let small: Buffer[] = [];
  for (const part of parts) {
    if (part.length < chunkSize) small.push(part);
    else {
      yield* [Buffer.concat(small), part];
      small = [];
    }
  }
  yield Buffer.concat(small);
}

export async function decompress(bytes: Buffer): Promise<Buffer> {
  const stream = bytes.readUInt16BE() === gzipMagic ? createGunzip({chunkSize}) : createZstdDecompress({chunkSize});
  return Buffer.concat(await stream.end(bytes).toArray());
}
