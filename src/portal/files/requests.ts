// The schemas of the helper's requests for archives, tasks, text files, the search and the trash, and of their results.

import * as z from 'zod';
import {entryKinds} from './entry.ts';

/** A path as the client sent it. path-rules.ts validates it. */
export const pathSchema = z.string().min(1).max(8192);

/** The names of entries in one directory: at most one page of a listing. */
const names = z.array(z.string().min(1).max(255)).min(1).max(200);

export const archiveSchema = z.strictObject({path: pathSchema, names});

/** Each task creates one new entry at `to`, which may be relative, as for a move. */
export const fileTaskSchema = z.discriminatedUnion('task', [
  z.strictObject({task: z.literal('copy'), path: pathSchema, to: pathSchema}),
  z.strictObject({task: z.literal('pack'), path: pathSchema, names, to: pathSchema}),
  z.strictObject({task: z.literal('unpack'), path: pathSchema, to: pathSchema}),
]);
export type FileTask = z.output<typeof fileTaskSchema>;

/** A task reports its progress every second, and its result at the end. `totalBytes` is null if it is not known. */
export type TaskReport = {readonly doneBytes: number; readonly totalBytes: number | null} | {readonly path: string};

export const searchSchema = z.strictObject({path: pathSchema, text: z.string().min(1).max(255)});

/** The time of the deletion in milliseconds, and a random part. */
export const trashIdSchema = z.string().regex(/^\d{13}-[0-9a-f]{8}$/);

export const trashSchema = z.object({
  /** The newest items first. */
  items: z.array(
    z.object({id: z.string(), path: z.string(), kind: z.enum(entryKinds), size: z.number(), deletedAt: z.string()}),
  ),
  total: z.number(),
});
export type Trash = z.output<typeof trashSchema>;

export const contentRequests = [
  archiveSchema.extend({kind: z.literal('archive')}),
  archiveSchema.extend({kind: z.literal('archive-check')}),
  z.strictObject({kind: z.literal('task'), task: fileTaskSchema}),
  z.strictObject({kind: z.literal('save'), path: pathSchema, tag: z.string().max(100), size: z.int().min(0)}),
  z.strictObject({kind: z.literal('checksums'), path: pathSchema, size: z.int().min(0)}),
  searchSchema.extend({kind: z.literal('search')}),
  z.strictObject({kind: z.literal('trash'), path: pathSchema}),
  z.strictObject({kind: z.literal('trash-list'), offset: z.int().min(0), limit: z.int().min(0).max(200)}),
  z.strictObject({kind: z.literal('trash-restore'), id: trashIdSchema}),
  z.strictObject({kind: z.literal('trash-purge'), id: trashIdSchema.nullable()}),
] as const;
