// Builds the single executable from the parts in dist/, both in a checkout and in an installed package.

import {spawnSync} from 'node:child_process';
import {chmodSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {codeCacheAssetOf, compileScript, partsDirectory} from '../../src/terminal/launch/program-script.ts';
import {toAsset} from '../../src/terminal/launch/script-asset.ts';
import {type BundledScript, scripts} from '../../src/terminal/launch/scripts.ts';
import {withoutLibatomic} from '../build/without-libatomic.ts';
import {withoutSymbols} from '../build/without-symbols.ts';

export const launcherName = 'launch';

/**
 * Embeds the parts from `dist` in a copy of the current Node runtime, and returns the version that the result reports.
 * The destination is replaced atomically, because a run may be uploading the existing file. Throws if Node is older
 * than 25.5 or the result does not start.
 */
export function makeExecutable(dist: string, destination: string): string {
  const work = `${destination}.${process.pid}`;
  rmSync(work, {recursive: true, force: true});
  mkdirSync(work, {recursive: true});
  try {
    const made = path.join(work, 'hpcha-tui');
    build(dist, work, made);
    // An unusable PATH proves that the executable needs no other program.
    const trialRun = spawnSync(made, ['version'], {encoding: 'utf8', env: {PATH: '/nonexistent'}});
    if (trialRun.status !== 0) throw new Error(`the executable does not start: ${trialRun.stderr}`);
    renameSync(made, destination);
    return trialRun.stdout.trim();
  } finally {
    rmSync(work, {recursive: true, force: true});
  }
}

function build(dist: string, work: string, output: string): void {
  const runtime = path.join(work, 'runtime');
  const original = readFileSync(process.execPath);
  // On arm64, the atomic function comes from libgcc, which every Debian system has.
  writeFileSync(runtime, withoutSymbols(process.arch === 'x64' ? withoutLibatomic(original) : original));
  chmodSync(runtime, 0o755);
  const config = path.join(work, 'sea.json');
  const pages = path.join(dist, 'web');
  writeFileSync(
    config,
    JSON.stringify({
      main: path.join(dist, partsDirectory, `${launcherName}.mjs`),
      mainFormat: 'module',
      executable: runtime,
      output,
      disableExperimentalSEAWarning: true,
      useSnapshot: false,
      useCodeCache: true,
      // Node must not interpret any of hpcha-tui's options as its own.
      execArgvExtension: 'none',
      assets: {
        ...Object.fromEntries(Object.values(scripts).flatMap((script) => scriptAssets(dist, work, script))),
        // The pages of the web services (src/portal/pages/register-pages.ts).
        ...Object.fromEntries(pageFiles(pages).map((file) => [`web/${path.relative(pages, file)}`, file])),
      },
    }),
  );
  const {status, stderr} = spawnSync(process.execPath, ['--build-sea', config], {encoding: 'utf8'});
  if (stderr.includes('bad option'))
    throw new Error(
      `Node ${process.version} cannot build a single executable; reinstall without --omit=optional to get a Node that can`,
    );
  if (status !== 0) throw new Error(`node --build-sea exited with ${status}: ${stderr.trim()}`);
}

type Asset = readonly [key: string, file: string];

/** Writes the assets of a script and of its code cache to `work`. */
function scriptAssets(dist: string, work: string, script: BundledScript): readonly Asset[] {
  const source = readFileSync(path.join(dist, partsDirectory, script.name));
  const write = (key: string, content: Buffer): Asset => {
    writeFileSync(path.join(work, key), content);
    return [key, path.join(work, key)];
  };
  return [
    write(script.name, toAsset(script, source)),
    write(codeCacheAssetOf(script.name), compileScript(source.toString('latin1')).createCachedData()),
  ];
}

/** Each front end has its own directory. Files next to those directories are not pages. */
function pageFiles(pages: string): readonly string[] {
  const directories = readdirSync(pages, {withFileTypes: true}).filter((entry) => entry.isDirectory());
  return directories
    .flatMap(({name}) =>
      readdirSync(path.join(pages, name), {recursive: true, encoding: 'utf8'}).map((file) =>
        path.join(pages, name, file),
      ),
    )
    .filter((file) => statSync(file).isFile())
    .sort();
}

// src/terminal/cli/own-program.ts runs `node make.mjs DESTINATION` in an installed package, and shows its stderr on failure.
if (import.meta.main) {
  try {
    const [destination] = process.argv.slice(2);
    if (destination === undefined) throw new Error('usage: node make.mjs DESTINATION');
    makeExecutable(path.resolve(import.meta.dirname, '..'), path.resolve(destination));
  } catch (thrown) {
    console.error(thrown instanceof Error ? thrown.message : thrown);
    process.exitCode = 1;
  }
}
