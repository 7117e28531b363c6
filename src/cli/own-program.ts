// The single executable of this very build: itself where the program is one file, else what lies, or is made, beside the bundle.

import {spawn} from 'node:child_process';
import {createHash} from 'node:crypto';
import {accessSync, constants, existsSync, readFileSync, statSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {isSea} from 'node:sea';
import type {Text} from '../core/message.ts';
import {stateDirectory} from '../runner/record/run-directory.ts';
import {t} from '../text/phrases.ts';

export type Program = {readonly path: string} | {readonly path: null; readonly why: Text};

/** What is there already, whether or not it is of this build: enough to watch with (drills). */
export function existingProgram(): Program {
  if (isSea()) return {path: process.execPath};
  const build = ownBuild();
  const path = build === null ? null : locationOf(build);
  if (path !== null && existsSync(path)) return {path};
  const how = build?.kind === 'package' ? 'hpcha-tui setup --dry-run' : 'npm run package';
  return {
    path: null,
    why: t('the single executable for the controllers has not been built; build it with {how}', {how}),
  };
}

/**
 * What controllers get to keep. In a checkout the sources may be newer than what `npm run build` last made of them: then it is
 * made now, once, because services of another build than the console that deployed them would be judged by rules they do not know.
 * `say` gets a line where somebody has to wait for that.
 */
export const freshProgram = (report?: (line: string) => void): Promise<Program> => {
  made ??= isSea() ? Promise.resolve({path: process.execPath}) : makeProgram(report);
  return made;
};

let made: Promise<Program> | undefined;
const makeTimeoutMs = 600_000;

async function makeProgram(report?: (line: string) => void): Promise<Program> {
  const build = ownBuild();
  if (build === null) return {path: null, why: 'cannot tell how this program was started'};
  const path = locationOf(build);
  const isMade =
    existsSync(path) && (build.kind === 'package' || statSync(path).mtimeMs >= statSync(build.main).mtimeMs);
  if (isMade) return {path};
  report?.(
    'making the executable that controllers get, once for this version: some seconds, on a busy machine a minute …\n',
  );
  const why = await run(process.execPath, build.kind === 'package' ? [build.maker, path] : [build.script]);
  if (why === null && existsSync(path)) return {path};
  return {path: null, why: t('building the single executable failed: {why}', {why: why ?? 'nothing came of it'})};
}

/** null: it ended well; else its last words. */
function run(program: string, args: readonly string[]): Promise<string | null> {
  return new Promise((resolve) => {
    const child = spawn(program, [...args], {stdio: ['ignore', 'ignore', 'pipe'], timeout: makeTimeoutMs});
    let sentence = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      sentence = `${sentence}${text}`.slice(-2000);
    });
    child.once('error', (error) => resolve(error.message));
    child.once('close', (code) => resolve(code === 0 ? null : sentence.trim().slice(-600) || `it ended with ${code}`));
  });
}

/** A checkout makes it from its sources, an installed package from the parts that it carries (scripts/package/make-executable.ts). */
type Build =
  | {readonly kind: 'checkout'; readonly main: string; readonly script: string}
  | {readonly kind: 'package'; readonly main: string; readonly maker: string};

function ownBuild(): Build | null {
  const main = process.argv[1];
  if (main === undefined) return null;
  const script = join(dirname(main), '..', 'scripts', 'package.ts');
  if (existsSync(script)) return {kind: 'checkout', main, script};
  return {kind: 'package', main, maker: join(dirname(main), 'executable', 'make.mjs')};
}

/** Beside the bundle; where an installed package belongs to somebody else, with our own state, named after the very build. */
function locationOf(build: Build): string {
  const beside = join(dirname(build.main), 'package', 'hpcha-tui');
  if (build.kind === 'checkout' || existsSync(beside) || isWritable(dirname(build.main))) return beside;
  const parts = readFileSync(join(dirname(build.maker), 'program.mjs'));
  const name = createHash('sha256').update(parts).digest('hex').slice(0, 16);
  return join(stateDirectory(process.env), 'executables', name);
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
