// Converts between a directory view (path, filter, order and page) and its URL.

import type {FolderView} from '../../shared/api/files.ts';
import {sortKeys} from '../../shared/api/files.ts';

export function folderTo(path: string): string {
  return `files?${new URLSearchParams({path})}`;
}

export function fileTo(path: string): string {
  return `files/view?${new URLSearchParams({path})}`;
}

/** Default values are omitted from the URL. */
export function viewTo({path, filter, below, sort, descending, page}: FolderView): string {
  const query = new URLSearchParams({path});
  if (filter !== '') query.set('filter', filter);
  if (below) query.set('below', 'true');
  if (sort !== 'name') query.set('sort', sort);
  if (descending) query.set('order', 'desc');
  if (page !== 1) query.set('page', String(page));
  return `files?${query}`;
}

/** Invalid parameters fall back to their defaults. */
export function viewOf(path: string, query: URLSearchParams): FolderView {
  const page = Number(query.get('page') ?? 1);
  return {
    path,
    filter: (query.get('filter') ?? '').slice(0, 255),
    below: query.has('below'),
    sort: sortKeys.find((key) => key === query.get('sort')) ?? 'name',
    descending: query.get('order') === 'desc',
    page: Number.isSafeInteger(page) && page > 0 ? page : 1,
  };
}
