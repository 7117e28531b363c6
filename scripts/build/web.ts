// Builds the three web front ends into dist/web with precompressed assets, if their sources have changed.

import {createHash} from 'node:crypto';
import {existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {brotliCompressSync, constants, gzipSync} from 'node:zlib';
import type {Plugin} from 'vite';
import {projectRoot} from './bundle.ts';

export const frontEnds = ['dashboard', 'monitoring', 'admin'] as const;

const bases = {dashboard: '/', monitoring: '/monitoring/', admin: '/admin/'} as const;
const outdir = path.join(projectRoot, 'dist/web');
/** The inputs of the build, in addition to the files under src that the pages import. */
const sources = ['browser', 'package-lock.json', 'scripts/build/web.ts'];

/** Returns `fresh` if dist/web was already built from the current sources. */
export async function buildWeb(): Promise<'built' | 'fresh'> {
  const stamp = path.join(outdir, 'built-from');
  const [digest, ...before] = existsSync(stamp) ? readFileSync(stamp, 'utf8').split('\n') : [];
  if (digest !== undefined && digest === digestWith(before)) return 'fresh';
  rmSync(stamp, {force: true});
  const imported = new Set<string>();
  for (const name of frontEnds) await buildOne(name, imported);
  const files = [...imported].sort();
  mkdirSync(outdir, {recursive: true});
  writeFileSync(stamp, [digestWith(files), ...files].join('\n'));
  return 'built';
}

/** `imported` lists the files under src that the bundler used. */
function digestWith(imported: readonly string[]): string {
  const files = [...sources, ...imported].map((source) => path.join(projectRoot, source));
  return digestOf(files.filter((file) => existsSync(file)));
}

/** All files of the built front ends by their path below dist/web. */
export function builtWebFiles(): readonly {readonly name: string; readonly path: string}[] {
  return frontEnds.flatMap((name) =>
    filesBelow(path.join(outdir, name)).map((file) => ({name: path.relative(outdir, file), path: file})),
  );
}

async function buildOne(name: (typeof frontEnds)[number], imported: Set<string>): Promise<void> {
  // Vite uses NODE_ENV, which a test runner sets to `test`. The pages must always be built for production.
  process.env['NODE_ENV'] = 'production';
  // Load Vite only when a build is needed.
  const [{build}, {default: react}] = await Promise.all([import('vite'), import('@vitejs/plugin-react')]);
  const into = path.join(outdir, name);
  await build({
    configFile: false,
    root: path.join(projectRoot, 'browser'),
    base: bases[name],
    publicDir: false,
    logLevel: 'warn',
    plugins: [react(), entryPointPlugin(name), recordImportsPlugin(imported)],
    // The server replaces this with a new nonce in every response (src/portal/pages/register-pages.ts).
    html: {cspNonce: '__HPCHA_NONCE__'},
    build: {
      outDir: into,
      emptyOutDir: true,
      // Inline no assets, so that the content security policy need not allow data: URLs.
      assetsInlineLimit: 0,
      modulePreload: {polyfill: false},
      target: 'es2023',
      chunkSizeWarningLimit: 800,
    },
  });
  compress(path.join(into, 'assets'));
}

/** All three front ends share one HTML file. This inserts the entry point of one of them. */
function entryPointPlugin(name: (typeof frontEnds)[number]): Plugin {
  const handler = (html: string): string => html.replace('FRONT-END', name);
  return {name: 'hpcha-front-end', transformIndexHtml: {order: 'pre', handler}};
}

/** Adds every bundled file under src to the set. */
function recordImportsPlugin(imported: Set<string>): Plugin {
  return {
    name: 'hpcha-imports',
    moduleParsed: ({id}) => {
      const file = path.relative(projectRoot, id.split('?')[0] ?? '');
      if (file.startsWith(`src${path.sep}`)) imported.add(file);
    },
  };
}

/** File names contain a content hash, so each file is compressed once, at the highest level. */
function compress(directory: string): void {
  for (const name of readdirSync(directory)) {
    if (!/\.(js|css|svg)$/.test(name)) continue;
    const file = path.join(directory, name);
    const content = readFileSync(file);
    writeFileSync(`${file}.br`, brotliCompressSync(content, {params: {[constants.BROTLI_PARAM_QUALITY]: 11}}));
    writeFileSync(`${file}.gz`, gzipSync(content, {level: 9}));
  }
}

function digestOf(paths: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of paths.flatMap(filesBelow).sort()) {
    hash.update(path.relative(projectRoot, file)).update('\0').update(readFileSync(file)).update('\0');
  }
  return hash.digest('hex');
}

function filesBelow(place: string): readonly string[] {
  if (!existsSync(place)) return [];
  if (!statSync(place).isDirectory()) return [place];
  return readdirSync(place).flatMap((name) => filesBelow(path.join(place, name)));
}

/** Reports the gzip size of what a first visit to each front end loads. */
function sizes(): string {
  const of = (name: string): string => {
    const page = readFileSync(path.join(outdir, name, 'index.html'), 'utf8');
    const files = [...page.matchAll(/assets\/[^"]+\.(?:js|css)/g)].map(([file]) => file);
    const bytes = files.reduce((sum, file) => sum + statSync(path.join(outdir, name, `${file}.gz`)).size, 0);
    return `${name} ${Math.round(bytes / 1024)} KiB`;
  };
  return frontEnds.map(of).join(', ');
}

if (import.meta.main) {
  const done = await buildWeb();
  console.error(`dist/web: ${done === 'fresh' ? 'nothing has changed' : 'built'}; first load ${sizes()}`);
}
