// The esbuild configuration shared by the program, the single executable and the screen tests.

import {existsSync, readdirSync, rmSync, statSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {fileURLToPath} from 'node:url';
import type {BuildResult} from 'esbuild';
import {build} from 'esbuild';
import {buildId} from './build-id.ts';
import {hookLibraries} from './hook-libraries.ts';
import {inlineTemplates} from './inline-templates.ts';
import {lazyBuiltins} from './lazy-builtins.ts';
import {quickDrawing} from './quick-drawing.ts';
import {replaceModules} from './replace-modules.ts';

export const projectRoot = path.resolve(fileURLToPath(new URL('../..', import.meta.url)));

export type BundleOptions = {
  /** Relative to the project's root. */
  readonly entry: string;
  /** Name of the result without `.mjs`. */
  readonly name: string;
  readonly outdir: string;
  /**
   * If true, dynamic imports become separate files. If false, the result is one file, as the single executable
   * requires. Dynamically imported modules are then still evaluated only on first use.
   */
  readonly split: boolean;
  /** Removes whitespace and comments. Names are kept, because the program prints some and stack traces need them. */
  readonly compact?: boolean;
  /** Wraps the one file in a function for `runScript` (src/terminal/launch/program-script.ts). */
  readonly asScript?: boolean;
  /** Leaves Ink unpatched, for the baseline of the bench. */
  readonly plainInk?: boolean;
};

// CommonJS packages inside an ES module still call `require` and read `__dirname` (ssh2, mysql2, iconv-lite).
function commonJsGlobals(importMeta: string): string {
  const createRequire = "process.getBuiltinModule('node:module').createRequire";
  return `const require = ${createRequire}(${importMeta}.url);const __dirname = ${importMeta}.dirname;`;
}

const scriptParameter = '__importMeta';
const scriptStart = `(async function (${scriptParameter}) {'use strict';${commonJsGlobals(scriptParameter)}`;

/**
 * A run in progress still loads chunks of the build that started it. Chunk names contain a content hash, so old chunks
 * can stay next to new ones until no run can be that old.
 */
const staleMs = 24 * 60 * 60 * 1000;

/** Writes `outdir/name.mjs` and its chunks. Neither a failed nor a successful build breaks a running program. */
export async function bundle(options: BundleOptions): Promise<BuildResult<{metafile: true}>> {
  const outdir = path.resolve(projectRoot, options.outdir);
  const result = await build({
    absWorkingDir: projectRoot,
    entryPoints: {[options.name]: options.entry},
    outdir,
    outExtension: {'.js': '.mjs'},
    chunkNames: `${options.name}-chunks/[name]-[hash]`,
    bundle: true,
    splitting: options.split,
    minifyWhitespace: options.compact ?? false,
    minifySyntax: options.compact ?? false,
    platform: 'node',
    format: 'esm',
    target: 'node22.12',
    jsx: 'automatic',
    jsxDev: false,
    // React's development build records a performance entry per render and never drops it.
    define: {
      'process.env.NODE_ENV': '"production"',
      'process.env.DEV': '"false"',
      // See src/controller/supervisor/system/linux.ts.
      embeddedHookLibraries: JSON.stringify(hookLibraries()),
      embeddedBuildId: JSON.stringify(buildId()),
      ...(options.asScript && {'import.meta': scriptParameter}),
    },
    external: ['cpu-features'],
    loader: {'.node': 'empty', '.eta': 'text', '.sh': 'text'},
    banner: {js: options.asScript ? scriptStart : commonJsGlobals('import.meta')},
    footer: {js: options.asScript ? '})' : ''},
    plugins: [
      replaceModules({'react-devtools-core': 'export default {connectToDevTools() {}};'}),
      inlineTemplates(),
      ...(options.plainInk ? [] : [quickDrawing()]),
      lazyBuiltins(),
    ],
    legalComments: 'none',
    logLevel: 'warning',
    metafile: true,
  });
  removeStaleChunks(path.join(outdir, `${options.name}-chunks`), Object.keys(result.metafile.outputs));
  return result;
}

function removeStaleChunks(directory: string, written: readonly string[]): void {
  if (!existsSync(directory)) return;
  const current = new Set([...written.map((file) => path.basename(file)), '.npmignore']);
  const stale = readdirSync(directory).filter((name) => !current.has(name));
  const old = stale.filter((name) => Date.now() - statSync(path.join(directory, name)).mtimeMs > staleMs);
  for (const name of old) rmSync(path.join(directory, name));
  // Old chunks that are kept for running programs must not be packaged.
  const ignored = stale.filter((name) => !old.includes(name));
  writeFileSync(path.join(directory, '.npmignore'), ignored.map((name) => `${name}\n`).join(''));
}
