// The files API for archives, the search, text files and the trash.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {contentHref, entry, kind} from './files.ts';
import {ignoredBody, maybe, object, string, timestamp} from './schema.ts';
import {withAccount} from './session-account.ts';

/** The address of an archive, and the request that checks it in advance. */
export function archiveOf(path: string, names: readonly string[]): {href: string; check: ApiRequest<unknown>} {
  const query = new URLSearchParams({path, names: names.join('/')});
  return {
    href: withAccount(`/api/files/archive?${query}`),
    check: {path: `/api/files/archive-readable?${query}`, schema: ignoredBody},
  };
}

/** The address at which an image or a PDF is displayed. */
export function viewHref(path: string): string {
  return `${contentHref(path)}&view=true`;
}

const found = object({entries: z.array(entry), isComplete: z.boolean()});

export function searchBelow(path: string, text: string): ApiRequest<z.infer<typeof found>> {
  return {path: `/api/files/search?${new URLSearchParams({path, text})}`, schema: found, seconds: 40};
}

const fileText = object({
  text: maybe(string),
  size: z.number(),
  tag: string,
  isWhole: z.boolean(),
  isUtf8: z.boolean(),
});

export type FileText = z.infer<typeof fileText>;

export function readText(path: string, part: 'start' | 'end'): ApiRequest<FileText> {
  return {path: `/api/files/text?${new URLSearchParams({path, part})}`, schema: fileText};
}

export function saveText(path: string, tag: string, text: string): ApiRequest<{readonly tag: string}> {
  return {path: '/api/files/text', method: 'PUT', body: {path, tag, text}, schema: object({tag: string}), seconds: 60};
}

const trashItem = object({id: string, path: string, kind, size: z.number(), deletedAt: timestamp});
const trash = object({items: z.array(trashItem), total: z.number()});

export type TrashItem = z.infer<typeof trashItem>;

/** The service also deletes expired items, so the files page sends this request at every visit. */
export function listTrash(offset: number, limit: number): ApiRequest<z.infer<typeof trash>> {
  return {path: `/api/files/trash?offset=${offset}&limit=${limit}`, schema: trash, seconds: 40};
}

export function restoreItem(id: string): ApiRequest<{readonly path: string}> {
  return {path: `/api/files/trash/${id}/restore`, method: 'POST', schema: object({path: string})};
}

/** Without an ID, this empties the trash. */
export function purgeTrash(id = ''): ApiRequest<null> {
  return {path: `/api/files/trash/${id}`, method: 'DELETE', schema: ignoredBody, seconds: 120};
}
