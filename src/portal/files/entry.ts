// A directory entry as the Files API returns it, its ETag, and the sort options of a listing.

import type {BigIntStats} from 'node:fs';
import * as z from 'zod';

export const entryKinds = ['file', 'folder', 'link', 'other'] as const;

/** The resolved target of a symbolic link, or the reason why it cannot be followed. */
const linkEndSchema = z.object({
  /** The real path, without links. */
  path: z.string().nullable(),
  kind: z.enum(entryKinds).nullable(),
  size: z.number(),
  /** The code of the refusal that following it would cause, for example `path-outside`. */
  refusal: z.string().nullable(),
});
export type LinkEnd = z.output<typeof linkEndSchema>;

export const entrySchema = z.object({
  name: z.string(),
  path: z.string(),
  kind: z.enum(entryKinds),
  /** In bytes. 0 for anything but a regular file. */
  size: z.number(),
  modifiedAt: z.string(),
  /** `rwxr-x---` */
  mode: z.string(),
  uid: z.number(),
  gid: z.number(),
  /** The literal target of a symbolic link, or null for other entries. */
  target: z.string().nullable(),
  /** Set for a symbolic link in a listing. */
  leadsTo: linkEndSchema.nullable(),
  /** False if the name is not UTF-8. Such an entry is listed, but cannot be requested. */
  addressable: z.boolean(),
});
export type Entry = z.output<typeof entrySchema>;

export function kindOf(facts: BigIntStats): Entry['kind'] {
  return facts.isFile() ? 'file' : facts.isDirectory() ? 'folder' : facts.isSymbolicLink() ? 'link' : 'other';
}

/** Builds an entry from the result of stat. `name` and `path` are spelled as on disk. */
export function entryOf(
  facts: BigIntStats,
  given: Pick<Entry, 'name' | 'path' | 'target' | 'leadsTo' | 'addressable'>,
): Entry {
  const kind = kindOf(facts);
  return {
    ...given,
    kind,
    size: kind === 'file' ? Number(facts.size) : 0,
    modifiedAt: new Date(Number(facts.mtimeNs / 1_000_000n)).toISOString(),
    mode: modeText(Number(facts.mode)),
    uid: Number(facts.uid),
    gid: Number(facts.gid),
  };
}

/**
 * A strong ETag. The inode, size and mtime are the same on every controller, because Gluster derives the inode from the
 * gfid and stores times in the volume (features.ctime). A download can therefore resume on another controller.
 */
export function entityTag(facts: BigIntStats): string {
  return `"${facts.ino.toString(16)}-${facts.size.toString(16)}-${facts.mtimeNs.toString(16)}"`;
}

export function modeText(mode: number): string {
  return [...'rwxrwxrwx'].map((letter, at) => ((mode >> (8 - at)) & 1 ? letter : '-')).join('');
}

export const sortKeys = ['name', 'size', 'modified'] as const;

export type ListOrder = {
  readonly sort: (typeof sortKeys)[number];
  readonly descending: boolean;
  /** A case-insensitive substring of the name. Empty matches all entries. */
  readonly filter: string;
};

/** Shared by the API's query string and the helper's request. */
export const listOrderFields = {
  sort: z.enum(sortKeys).default('name'),
  filter: z.string().max(255).default(''),
} as const;
