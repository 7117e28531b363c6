// The three services that serve a built front end: files under names that never change their content, and the page for every address.

import {randomBytes} from 'node:crypto';
import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import {getAssetKeys, getRawAsset, isSea} from 'node:sea';
import {HpchaError} from '../../core/error.ts';
import {webServices} from '../../core/web/services.ts';
import type {RegisterService, WebApp} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';

// Where the built front ends are: inside of the single executable, in a checkout below dist/web. Read once, kept in memory.

export type FrontEndName = 'dashboard' | 'monitoring' | 'admin';

/** Path below the front end's folder (`assets/index-abc.js.br`) → content. */
export type BuiltPages = ReadonlyMap<string, Buffer>;

/** Throws `missing` where this build has no pages: in a checkout they are built by `npm run build`. */
export function readBuiltPages(name: FrontEndName): BuiltPages {
  const pages = isSea() ? fromExecutable(name) : fromFolder(name);
  if (pages.has('index.html')) return pages;
  throw new HpchaError({
    code: 'missing',
    where: `pages of ${name}`,
    what: 'they are not built',
    hint: 'npm run build',
  });
}

function fromExecutable(name: FrontEndName): BuiltPages {
  const prefix = `web/${name}/`;
  const keys = getAssetKeys().filter((key) => key.startsWith(prefix));
  return new Map(keys.map((key) => [key.slice(prefix.length), Buffer.from(getRawAsset(key))]));
}

/** The bundle lies in dist/ or in a folder of chunks below it; the sources three folders below the project's root. */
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

// The one page of a front end, with a policy of its own: no script but ours, no style but ours and what carries this answer's nonce.

/** Written into the page by the build (scripts/build/web.ts). */
const nonceMark = /__HPCHA_NONCE__/g;

export type IndexPage = {readonly body: string; readonly policy: string};

/** A new nonce for each answer, so that nobody can know it beforehand (CSP3 §7.1). */
export function indexPage(html: string, showsSession = false): IndexPage {
  const nonce = randomBytes(16).toString('base64');
  return {body: html.replace(nonceMark, nonce), policy: policyWith(nonce, showsSession)};
}

/** `showsSession`: xterm.js writes styles without a nonce, and noVNC decodes pictures from data: addresses. */
function policyWith(nonce: string, showsSession: boolean): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    // The component library writes its variables into style elements; it is handed the nonce.
    `style-src 'self' '${showsSession ? 'unsafe-inline' : `nonce-${nonce}`}'`,
    `img-src 'self'${showsSession ? ' data:' : ''}`,
    "font-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join('; ');
}

// One file of a front end as an answer: its type, and the smallest form that the browser takes.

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
  /** null: as it is. */
  readonly encoding: 'br' | 'gzip' | null;
};

/** undefined: there is no such file, or it is of a kind that no page loads. */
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

/** RFC 9110 §12.5.3, as far as it matters here: named and not refused by `q=0`. */
function accepts(header: string, encoding: string): boolean {
  return header.split(',').some((part) => {
    const [word = '', ...params] = part.trim().toLowerCase().split(';');
    return word.trim() === encoding && !params.some((param) => /^\s*q=0(\.0*)?\s*$/.test(param));
  });
}

export function pagesOf(name: FrontEndName): RegisterService {
  return async (app) => addPages(app, name, readBuiltPages(name));
}

/** Below the app's own path: `assets/…`, and for every other address the page itself, which looks at the address. */
export function addPages(app: WebApp, name: FrontEndName, pages: BuiltPages): void {
  const html = pages.get('index.html')?.toString('utf8') ?? '';
  app.get<{Params: {'*': string}}>('/assets/*', async (request, reply) => {
    const file = pageFile(pages, `assets/${request.params['*']}`, request.headers['accept-encoding'] ?? '');
    if (file === undefined) throw new WebRefusal('not-found');
    if (file.encoding !== null) reply.header('content-encoding', file.encoding);
    return (
      reply
        .header('vary', 'accept-encoding')
        // The name carries a hash of the content.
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

/** The dashboard is the site's front: what belongs to another service must not read as a page of it. */
function foreignPaths(name: FrontEndName): readonly string[] {
  if (name !== 'dashboard') return [];
  return ['/api', '/internal', ...webServices.map(({path}) => path).filter((path) => path !== '')];
}
