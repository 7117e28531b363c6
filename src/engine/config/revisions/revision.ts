// A stored revision. Its file has three lines: the lock record of the run that stored it, a header, and the content as
// compressed JSON in base64 (docs/development/formats.md).

import {dirname} from 'node:path';
import {gunzipSync, gzipSync} from 'node:zlib';
import * as z from 'zod';
import {HpchaError} from '../../../base/core/error.ts';
import {jsonOrUndefined} from '../../../base/core/json.ts';
import {t} from '../../../base/text/phrases.ts';
import {reviewConfig} from '../load.ts';
import type {ClusterConfig} from '../schema.ts';
import {withLocalPaths} from '../site-files.ts';
import {attachmentSchema, blobId} from './attachments.ts';

const runSchema = z.object({
  opId: z.string(),
  action: z.string(),
  operator: z.string(),
  startedAt: z.string(),
  reason: z.string().optional(),
});

const headerSchema = z.object({
  format: z.literal(1),
  /** The host and the path of the file that was applied. */
  origin: z.object({host: z.string(), path: z.string()}),
  /** The digests of the text and of the attachments, in this order. */
  digests: z.array(z.string()),
});

const contentSchema = z.object({
  text: z.string(),
  variables: z.record(z.string(), z.string()),
  attachments: z.array(attachmentSchema),
});

export type Origin = z.output<typeof headerSchema>['origin'];
/** It contains the secrets of the configuration. */
export type RevisionContent = z.output<typeof contentSchema>;

/** `name` is the number and the epoch of the lock, as in `12-40`. */
export type RevisionHeader = z.output<typeof headerSchema> & {
  readonly name: string;
  readonly number: number;
  readonly run: z.output<typeof runSchema>;
};

/** One read from a host returns at most 1 MiB. */
const maxPackedBytes = 960 * 1024;
const maxUnpackedBytes = 64 * 1024 * 1024;

export function digestsOf({text, attachments}: RevisionContent): readonly string[] {
  return [blobId(text), ...attachments.map(({digest}) => digest)];
}

/** The last two lines of the file. The controller adds the first. */
export function packRevision(content: RevisionContent, origin: Origin): string {
  const packed = gzipSync(JSON.stringify(content)).toString('base64');
  if (packed.length > maxPackedBytes)
    throw new HpchaError({
      code: 'config',
      where: origin.path,
      what: t('the configuration and the files that it refers to exceed 720 KiB when compressed'),
      hint: t('write the compute nodes as ranges, and move the sources under files into a directory'),
    });
  return `${JSON.stringify({format: 1, origin, digests: digestsOf(content)})}\n${packed}\n`;
}

export function parseHeader(name: string, file: string): RevisionHeader {
  const [first = '', second = ''] = file.split('\n', 2);
  const run = runSchema.safeParse(jsonOrUndefined(first));
  const header = headerSchema.safeParse(jsonOrUndefined(second));
  if (!run.success || !header.success) throw unreadable(name);
  return {...header.data, name, number: Number.parseInt(name, 10), run: run.data};
}

export function parseContent(name: string, file: string): RevisionContent {
  try {
    const json = gunzipSync(Buffer.from(file.split('\n')[2] ?? '', 'base64'), {maxOutputLength: maxUnpackedBytes});
    return contentSchema.parse(JSON.parse(json.toString()));
  } catch {
    // The error of the JSON parser would quote a part of the content.
    throw unreadable(name);
  }
}

function unreadable(name: string): HpchaError {
  return new HpchaError({
    code: 'parse',
    where: `revision ${name}`,
    what: t('the stored revision is damaged, or was written by a newer version of hpcha-tui'),
  });
}

/** The configuration as its author loaded it. Undefined if this version of the program cannot read it. */
export function configOf({text, variables}: RevisionContent, path: string): ClusterConfig | undefined {
  const {config} = reviewConfig(path, text, variables);
  return config && withLocalPaths(config, dirname(path));
}
