// The files API. All paths are absolute paths on the cluster's storage.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {ignoredBody, maybe, object, string, timestamp} from './schema.ts';
import {withAccount} from './session-account.ts';

const root = object({path: string, exists: z._default(z.boolean(), true)});

export const kind = z.enum(['file', 'folder', 'link', 'other']);

/** The final target of a symlink, or the refusal code for following it. */
const linkEnd = object({
  path: maybe(string),
  kind: maybe(kind),
  size: z._default(z.number(), 0),
  refusal: maybe(string),
});

export const entry = object({
  name: string,
  path: string,
  kind,
  size: z.number(),
  modifiedAt: timestamp,
  mode: z._default(string, ''),
  /** The symlink's literal target. */
  target: maybe(string),
  leadsTo: maybe(linkEnd),
  /** False if the name is not valid UTF-8. It can then be shown, but not used in a request. */
  addressable: z._default(z.boolean(), true),
});

const listing = object({
  /** The resolved path, which differs from the requested one if that contains symlinks. */
  path: string,
  entries: z.array(entry),
  /** The number of entries that match the filter. */
  total: z.number(),
  /** How many of them can be paged to. If it is missing, all can. */
  reachable: maybe(z.number()),
});

const unfinished = object({
  id: string,
  path: string,
  size: z.number(),
  offset: z.number(),
  placed: z.boolean(),
  /** Whether the upload replaces an existing file. */
  overwrite: z._default(z.boolean(), false),
  /** The modification time of the source file, if the client reported it. */
  modified: maybe(string),
  /** When the upload is deleted unless it is resumed. */
  expiresAt: maybe(timestamp),
});

export type Root = z.infer<typeof root>;
export type Entry = z.infer<typeof entry>;
export type Listing = z.infer<typeof listing>;
export type UnfinishedUpload = z.infer<typeof unfinished>;

export function listRoots(): ApiRequest<readonly Root[]> {
  return {path: '/api/files/roots', schema: z.array(root)};
}

export const sortKeys = ['name', 'size', 'modified'] as const;

export type FolderView = {
  readonly path: string;
  readonly filter: string;
  /** Whether the filter also searches the subdirectories. */
  readonly below: boolean;
  readonly sort: (typeof sortKeys)[number];
  readonly descending: boolean;
  /** The page number, starting at 1. */
  readonly page: number;
};

export const pageSize = 200;

/** Lists one page. The timeout is long because sorting 100,000 files by size or time is slow. */
export function listFolder({path, filter, sort, descending, page}: FolderView): ApiRequest<Listing> {
  const [limit, offset] = [String(pageSize), String((page - 1) * pageSize)];
  const query = new URLSearchParams({path, filter, sort, order: descending ? 'desc' : 'asc', offset, limit});
  return {path: `/api/files/list?${query}`, schema: listing, seconds: 60};
}

/** Checks a download in advance, because the browser cannot show why a download was refused. */
export function checkReadable(path: string): ApiRequest<unknown> {
  return {path: `/api/files/readable?${new URLSearchParams({path})}`, schema: z.unknown()};
}

export function statEntry(path: string): ApiRequest<Entry> {
  return {path: `/api/files/stat?${new URLSearchParams({path})}`, schema: entry};
}

/** The response is null if the file has another size. */
export function getChecksums(path: string, size: number): ApiRequest<readonly string[] | null> {
  const query = new URLSearchParams({path, size: String(size)});
  return {path: `/api/files/checksums?${query}`, schema: maybe(z.array(string)), seconds: 60};
}

const placed = object({path: string});

/** Returns the path itself, or a similar unused one if it exists. */
export function findFreePath(path: string): ApiRequest<{readonly path: string}> {
  return {path: `/api/files/free-path?${new URLSearchParams({path})}`, schema: placed};
}

export function listUnfinishedUploads(): ApiRequest<readonly UnfinishedUpload[]> {
  return {path: uploadsPath, schema: z.array(unfinished)};
}

export function removeUnfinished(id: string): ApiRequest<null> {
  return {path: `${uploadsPath}/${id}`, method: 'DELETE', headers: {'Tus-Resumable': '1.0.0'}, schema: ignoredBody};
}

export const uploadsPath = '/api/files/uploads';

export function contentHref(path: string): string {
  return withAccount(`/api/files/content?${new URLSearchParams({path})}`);
}

const change = {method: 'POST', schema: ignoredBody, seconds: 60} as const;

/** `parents` behaves like `mkdir -p`. */
export function makeFolder(path: string, parents = false): ApiRequest<{readonly path: string}> {
  return {path: '/api/files/mkdir', ...change, schema: placed, body: {path, parents}};
}

export function moveEntry(path: string, to: string): ApiRequest<null> {
  return {path: '/api/files/move', ...change, body: {path, to, overwrite: false}};
}

export function deleteEntry(path: string, isPermanent: boolean): ApiRequest<null> {
  return isPermanent
    ? {path: '/api/files/delete', ...change, seconds: 120, body: {path, recursive: true}}
    : {path: '/api/files/trash', ...change, body: {path}};
}

/** Returns the parent directory. The parent of '/' is '/'. */
export function parentOf(path: string): string {
  return path.replace(/\/[^/]*$/, '') || '/';
}

export function inFolder(folder: string, name: string): string {
  return `${folder === '/' ? '' : folder}/${name}`;
}

export function nameOf(path: string): string {
  return path.split('/').at(-1) ?? path;
}
