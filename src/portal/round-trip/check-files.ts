// Checks the files API by uploading a file, downloading it and deleting it.

import {createHash, randomBytes} from 'node:crypto';
import {checkFailed, fieldOf, type Visitor} from './visitor.ts';

const tus = {'tus-resumable': '1.0.0'};
/** Encoded as hex, this is larger than one helper frame but small enough to be stored quickly. */
const randomByteCount = 150_000;

/** Returns the signed-in user's first root, which is the default directory for jobs and uploads. */
export async function firstRootOf(visitor: Visitor): Promise<string> {
  const path = fieldOf((await visitor.expect(200, '/api/files/roots')).body, 0, 'path');
  if (typeof path === 'string') return path;
  throw checkFailed('/api/files/roots', 'the response lists no directory');
}

export async function makeFolder(visitor: Visitor, path: string): Promise<void> {
  await visitor.expect(201, '/api/files/mkdir', {method: 'POST', json: {path}});
}

/** Deletes the directory recursively and verifies that it is gone. */
export async function deleteFolder(visitor: Visitor, path: string): Promise<void> {
  await visitor.expect(200, '/api/files/delete', {method: 'POST', json: {path, recursive: true}});
  await visitor.expect(404, `/api/files/stat?${query(path)}`);
}

export async function readText(visitor: Visitor, path: string): Promise<string> {
  return (await visitor.expect(200, `/api/files/content?${query(path)}`)).body;
}

/** Uploads in two chunks and queries the offset in between, as a client does after a broken connection. */
export async function checkFiles(visitor: Visitor, folder: string): Promise<string> {
  const text = randomBytes(randomByteCount).toString('hex');
  const path = `${folder}/uploaded file`;
  const location = await upload(visitor, path, text);
  if ((await readText(visitor, path)) !== text) throw checkFailed('download', 'the content differs from the upload');
  const part = await visitor.expect(206, `/api/files/content?${query(path)}`, {headers: {range: 'bytes=100-199'}});
  if (part.body !== text.slice(100, 200)) throw checkFailed('download', 'the range differs from the upload');
  // This deletes the record that is kept for a day after a completed upload.
  await visitor.expect(204, location, {method: 'DELETE', headers: tus});
  return `${text.length} bytes uploaded in two chunks; full and partial downloads match`;
}

/** Resolves to the upload's URL. */
async function upload(visitor: Visitor, path: string, text: string): Promise<string> {
  const encoded = (value: string): string => Buffer.from(value).toString('base64');
  const sha256 = createHash('sha256').update(text).digest('hex');
  const begun = await visitor.expect(201, '/api/files/uploads', {
    method: 'POST',
    headers: {
      ...tus,
      'upload-length': String(text.length),
      'upload-metadata': `path ${encoded(path)},sha256 ${encoded(sha256)}`,
    },
  });
  const location = begun.headers.location ?? '';
  if (!location.startsWith('/api/files/uploads/'))
    throw checkFailed('upload', `unexpected location: ${location || 'none'}`);
  const half = Math.floor(text.length / 2);
  for (const [from, piece] of [
    [0, text.slice(0, half)],
    [half, text.slice(half)],
  ] as const) {
    const requested = await visitor.expect(200, location, {method: 'HEAD', headers: tus});
    const offset = Number(requested.headers['upload-offset']);
    if (offset !== from) throw checkFailed('upload', `offset ${offset}, expected ${from}`);
    const headers = {...tus, 'upload-offset': String(from), 'content-type': 'application/offset+octet-stream'};
    await visitor.expect(204, location, {method: 'PATCH', headers, text: piece});
  }
  return location;
}

function query(path: string): string {
  return `path=${encodeURIComponent(path)}`;
}
