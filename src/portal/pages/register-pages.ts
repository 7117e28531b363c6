// The three services that serve a built front end: immutable assets, and the index page for every other URL.

import path from 'node:path';
import {webServices} from '../../base/core/web/services.ts';
import type {RegisterService, WebApp} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {ServiceLoaders} from '../serve.ts';
import {type BuiltPages, type FrontEndName, readBuiltPages} from './built-pages.ts';
import {indexPage} from './index-page.ts';

const types: Readonly<Record<string, string>> = {
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
};

export type PageFile = {
  readonly body: Buffer;
  readonly type: string;
  /** Null means uncompressed. */
  readonly encoding: 'br' | 'gzip' | null;
};

/** Returns the smallest encoding that the browser accepts, or undefined for a missing file or an unknown type. */
export function pageFile(pages: BuiltPages, name: string, acceptEncoding: string): PageFile | undefined {
  const body = pages.get(name);
  const type = types[path.extname(name)];
  if (body === undefined || type === undefined) return undefined;
  for (const [encoding, ending] of [
    ['br', '.br'],
    ['gzip', '.gz'],
  ] as const) {
    const packed = accepts(acceptEncoding, encoding) ? pages.get(name + ending) : undefined;
    if (packed !== undefined) return {body: packed, type, encoding};
  }
  return {body, type, encoding: null};
}

/** A simplified RFC 9110 §12.5.3: the encoding must be listed and must not have `q=0`. */
function accepts(header: string, encoding: string): boolean {
  return header.split(',').some((part) => {
    const [word = '', ...params] = part.trim().toLowerCase().split(';');
    return word.trim() === encoding && !params.some((param) => /^\s*q=0(\.0*)?\s*$/.test(param));
  });
}

export const pageServices: ServiceLoaders = {
  dashboard: async () => pagesOf('dashboard'),
  monitoring: async () => pagesOf('monitoring'),
  admin: async () => pagesOf('admin'),
};

export function pagesOf(name: FrontEndName): RegisterService {
  return async (app) => addPages(app, name, readBuiltPages(name));
}

/** Serves `assets/…`, and the index page for every other URL, since routing happens in the browser. */
export function addPages(app: WebApp, name: FrontEndName, pages: BuiltPages): void {
  const html = pages.get('index.html')?.toString('utf8') ?? '';
  app.get<{Params: {'*': string}}>('/assets/*', async (request, reply) => {
    const file = pageFile(pages, `assets/${request.params['*']}`, request.headers['accept-encoding'] ?? '');
    if (file === undefined) throw new WebRefusal('not-found');
    if (file.encoding !== null) reply.header('content-encoding', file.encoding);
    return (
      reply
        .header('vary', 'accept-encoding')
        // The file name contains a content hash.
        .header('cache-control', 'public, max-age=31536000, immutable')
        .type(file.type)
        .send(file.body)
    );
  });
  const foreign = foreignPaths(name);
  const page = async (path: string): Promise<ReturnType<typeof indexPage>> => {
    if (foreign.some((other) => path === other || path.startsWith(`${other}/`))) throw new WebRefusal('not-found');
    return indexPage(html, path.startsWith('/apps/session/'));
  };
  for (const route of ['/', '/*']) {
    app.get(route, async (request, reply) => {
      const {body, policy} = await page(request.url.split('?')[0] ?? '');
      return reply
        .header('content-security-policy', policy)
        .header('cache-control', 'no-cache')
        .type('text/html; charset=utf-8')
        .send(body);
    });
  }
}

/** The dashboard is served at the site root, so it must not respond for the paths of other services. */
function foreignPaths(name: FrontEndName): readonly string[] {
  if (name !== 'dashboard') return [];
  return ['/api', '/internal', ...webServices.map(({path}) => path).filter((path) => path !== '')];
}
