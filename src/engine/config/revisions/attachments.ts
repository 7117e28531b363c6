// The local files that a configuration refers to. A revision keeps a digest of each, and the content of the small ones.

import {createHash} from 'node:crypto';
import {readdir, readFile, stat} from 'node:fs/promises';
import {basename, join} from 'node:path';
import * as z from 'zod';
import {systemCode} from '../../../base/core/system-code.ts';
import type {ClusterConfig} from '../schema.ts';
import {localFiles} from '../site-files.ts';

export const attachmentSchema = z.object({
  /** Names the file by its purpose, because its path differs between administrators. */
  key: z.string(),
  digest: z.string(),
  /** In base64. */
  content: z.string().optional(),
  /** The modification time, by which an upload is compared. */
  seconds: z.number().optional(),
});

export type Attachment = z.output<typeof attachmentSchema>;

/** `isUpload` marks a source under `files`, which may be a directory or a large image. */
export type AttachedPath = {readonly key: string; readonly path: string; readonly isUpload: boolean};

const maxReadBytes = 1024 * 1024;
/** Enough for certificates, keys and licence files. */
const maxKeptUploadBytes = 32 * 1024;

/** The ID that git gives to this content, so that the history of a repository can be searched for it. */
export function blobId(content: Buffer | string): string {
  return createHash('sha1')
    .update(`blob ${Buffer.byteLength(content)}\0`)
    .update(content)
    .digest('hex');
}

export function attachedPaths(config: ClusterConfig): readonly AttachedPath[] {
  return [
    ...localFiles(config).map(({key, path}) => ({
      key: key
        .map((part) => (typeof part === 'number' ? `[${basename(path)}]` : `.${part}`))
        .join('')
        .slice(1),
      path,
      isUpload: false,
    })),
    ...(config.files ?? []).map(({source, to}) => ({
      key: `files[${to}:${basename(source)}]`,
      path: source,
      isUpload: true,
    })),
  ];
}

/** Leaves out what is missing or unreadable. The plan reports that, if it needs the file. */
export async function readAttachments(config: ClusterConfig): Promise<readonly Attachment[]> {
  const found = await Promise.all(
    attachedPaths(config).map((attached) =>
      readAttachment(attached).catch((thrown: unknown) => {
        if (['ENOENT', 'ENOTDIR', 'EACCES', 'ELOOP'].includes(systemCode(thrown) ?? '')) return [];
        throw thrown;
      }),
    ),
  );
  return found.flat();
}

async function readAttachment({key, path, isUpload}: AttachedPath): Promise<Attachment> {
  const facts = await stat(path);
  if (!facts.isFile() || facts.size > (isUpload ? maxKeptUploadBytes : maxReadBytes))
    return {key, digest: await digestOf(path)};
  const content = await readFile(path);
  return {key, digest: blobId(content), content: content.toString('base64'), seconds: Math.floor(facts.mtimeMs / 1000)};
}

/** Reading an image of many gigabytes for every plan would take too long, so a large file counts by its size. */
async function digestOf(path: string): Promise<string> {
  const facts = await stat(path);
  if (!facts.isDirectory())
    return blobId(facts.isFile() && facts.size <= maxReadBytes ? await readFile(path) : String(facts.size));
  const lines: string[] = [];
  for (const name of (await readdir(path)).sort()) lines.push(`${name} ${await digestOf(join(path, name))}`);
  return blobId(lines.join('\n'));
}
