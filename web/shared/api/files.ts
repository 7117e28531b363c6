// Files as the File API shows them, and the questions about them. Paths are absolute paths on the cluster's storage.

import * as z from 'zod/mini';
import type {Question} from './ask.ts';
import {ignoredBody, maybe, object, string, timestamp} from './schema.ts';
import {withAccount} from './session-account.ts';

const root = object({path: string, exists: z._default(z.boolean(), true)});

const kind = z.enum(['file', 'folder', 'link', 'other']);

/** Where a link ends, or the code of the refusal that a visit would meet. */
const linkEnd = object({
  path: maybe(string),
  kind: maybe(kind),
  size: z._default(z.number(), 0),
  refusal: maybe(string),
});

const entry = object({
  name: string,
  path: string,
  kind,
  size: z.number(),
  modifiedAt: timestamp,
  mode: z._default(string, ''),
  /** Where a link says that it leads. */
  target: maybe(string),
  leadsTo: maybe(linkEnd),
  /** false: the name is no UTF-8; it can be shown, but not asked for. */
  addressable: z._default(z.boolean(), true),
});

const listing = object({
  /** The real path, where the one that was asked for has links in it. */
  path: string,
  entries: z.array(entry),
  /** Entries that match the filter. */
  total: z.number(),
  /** So many of them can be turned to; left out: all. */
  reachable: maybe(z.number()),
});

const unfinished = object({
  id: string,
  path: string,
  size: z.number(),
  offset: z.number(),
  placed: z.boolean(),
  /** Begun in order to replace what has that name. */
  overwrite: z._default(z.boolean(), false),
  /** When the file was changed where it comes from; null: nobody said. */
  modified: maybe(string),
  /** Deleted then, unless somebody goes on with it. */
  expiresAt: maybe(timestamp),
});

export type Root = z.infer<typeof root>;
export type Entry = z.infer<typeof entry>;
export type Listing = z.infer<typeof listing>;
export type UnfinishedUpload = z.infer<typeof unfinished>;

export function askRoots(): Question<readonly Root[]> {
  return {path: '/api/files/roots', schema: z.array(root)};
}

export const sortKeys = ['name', 'size', 'modified'] as const;

export type FolderView = {
  readonly path: string;
  readonly filter: string;
  readonly sort: (typeof sortKeys)[number];
  readonly descending: boolean;
  /** From 1. */
  readonly page: number;
};

export const pageSize = 200;

/** A page of a folder; sorting a hundred thousand files by what the storage knows of each takes its time there. */
export function askFolder({path, filter, sort, descending, page}: FolderView): Question<Listing> {
  const [limit, offset] = [String(pageSize), String((page - 1) * pageSize)];
  const query = new URLSearchParams({path, filter, sort, order: descending ? 'desc' : 'asc', offset, limit});
  return {path: `/api/files/list?${query}`, schema: listing, seconds: 60};
}

/** Why a download would be refused, before the browser begins one that can say nothing. */
export function askReadable(path: string): Question<unknown> {
  return {path: `/api/files/readable?${new URLSearchParams({path})}`, schema: z.unknown()};
}

const placed = object({path: string});

/** The path itself, or one beside it where it is taken. */
export function askFreePath(path: string): Question<{readonly path: string}> {
  return {path: `/api/files/free-path?${new URLSearchParams({path})}`, schema: placed};
}

export function askUnfinished(): Question<readonly UnfinishedUpload[]> {
  return {path: uploadsPath, schema: z.array(unfinished)};
}

export function removeUnfinished(id: string): Question<null> {
  return {path: `${uploadsPath}/${id}`, method: 'DELETE', headers: {'Tus-Resumable': '1.0.0'}, schema: ignoredBody};
}

export const uploadsPath = '/api/files/uploads';

export function contentHref(path: string): string {
  return withAccount(`/api/files/content?${new URLSearchParams({path})}`);
}

const change = {method: 'POST', schema: ignoredBody, seconds: 60} as const;

/** `parents`: with those above it, and content where it is there already. */
export function makeFolder(path: string, parents = false): Question<{readonly path: string}> {
  return {path: '/api/files/mkdir', ...change, schema: placed, body: {path, parents}};
}

export function moveEntry(path: string, to: string): Question<null> {
  return {path: '/api/files/move', ...change, body: {path, to, overwrite: false}};
}

export function deleteEntry(path: string, recursive: boolean): Question<null> {
  return {path: '/api/files/delete', ...change, body: {path, recursive}};
}

/** The folder that holds it; '/' holds itself. */
export function parentOf(path: string): string {
  return path.replace(/\/[^/]*$/, '') || '/';
}

export function inFolder(folder: string, name: string): string {
  return `${folder === '/' ? '' : folder}/${name}`;
}
