// The three services that serve a built front end: immutable assets, and the index page for every other URL.

import {randomBytes} from 'node:crypto';
import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import {getAssetKeys, getRawAsset, isSea} from 'node:sea';
import {HpchaError} from '../../core/error.ts';
import {webServices} from '../../core/web/services.ts';
import type {RegisterService, WebApp} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';

export type FrontEndName = 'dashboard' | 'monitoring' | 'admin';

/** Maps a path in the front end's directory, such as `assets/index-abc.js.br`, to its content. */
export type BuiltPages = ReadonlyMap<string, Buffer>;

/**
 * Loads a front end from the single executable, or from dist/web in a checkout. Throws `missing` if it has not been
 * built with `npm run build`.
 */
export function readBuiltPages(name: FrontEndName): BuiltPages {
  const pages = isSea() ? fromExecutable(name) : fromFolder(name);
  if (pages.has('index.html')) return pages;
  throw new HpchaError({
    code: 'missing',
    where: `pages of ${name}`,
    what: 'not built',
    hint: 'npm run build',
  });
}

function fromExecutable(name: FrontEndName): BuiltPages {
  const prefix = `web/${name}/`;
  const keys = getAssetKeys().filter((key) => key.startsWith(prefix));
  return new Map(keys.map((key) => [key.slice(prefix.length), Buffer.from(getRawAsset(key))]));
}

/** The bundle is in dist/ or in a chunk directory below it. The sources are three levels below the project root. */
const candidates = ['web', '../web', '../../../dist/web'];

function fromFolder(name: FrontEndName): BuiltPages {
  const folder = candidates
    .map((candidate) => path.join(import.meta.dirname, candidate, name))
    .find((candidate) => existsSync(path.join(candidate, 'index.html')));
  if (folder === undefined) return new Map();
  return new Map(filesBelow(folder).map((file) => [path.relative(folder, file), readFileSync(file)]));
}

function filesBelow(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((name) => {
    const file = path.join(folder, name);
    return statSync(file).isDirectory() ? filesBelow(file) : [file];
  });
}

/** The build writes this placeholder into the page (scripts/build/web.ts). */
const nonceMark = /__HPCHA_NONCE__/g;

export type IndexPage = {readonly body: string; readonly policy: string};

/** Returns the index page and its Content Security Policy, with a new nonce for each response (CSP3 §7.1). */
export function indexPage(html: string, showsSession = false): IndexPage {
  const nonce = randomBytes(16).toString('base64');
  return {body: html.replace(nonceMark, nonce), policy: policyWith(nonce, showsSession)};
}

/** `showsSession` relaxes the policy, because xterm.js writes styles without a nonce and noVNC uses data: URLs. */
function policyWith(nonce: string, showsSession: boolean): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    // The component library writes its variables into style elements and is given the nonce.
    `style-src 'self' '${showsSession ? 'unsafe-inline' : `nonce-${nonce}`}'`,
    `img-src 'self'${showsSession ? ' data:' : ''}`,
    "font-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join('; ');
}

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
