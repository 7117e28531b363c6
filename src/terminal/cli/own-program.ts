// Finds or builds the single executable of this version, which is sent to the controllers.

import {createHash} from 'node:crypto';
import {accessSync, constants, existsSync, readFileSync, statSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {isSea} from 'node:sea';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import {partsDirectory, scriptName} from '../launch/program-script.ts';

export type Program = {readonly path: string} | {readonly path: null; readonly why: Text};

/** The existing executable, even if it is from an older build. That is sufficient for the observer of a drill. */
export function existingProgram(): Program {
  if (isSea()) return {path: process.execPath};
  const build = ownBuild();
  const path = build === null ? null : executablePath(build);
  if (path !== null && existsSync(path)) return {path};
  const how = build?.kind === 'package' ? 'hpcha-tui setup --dry-run' : 'npm run package';
  return {
    path: null,
    why: t('the single executable for the controllers has not been built; build it with {how}', {how}),
  };
}

/**
 * The executable to install on the controllers. It is built once if it is missing or older than the bundle, because the
 * console must not evaluate services of another build with rules that they do not know. `report` is called if the
 * operator has to wait for the build.
 */
export const freshProgram = (report?: (line: string) => void): Promise<Program> => {
  pendingBuild ??= isSea() ? Promise.resolve({path: process.execPath}) : makeProgram(report);
  return pendingBuild;
};

let pendingBuild: Promise<Program> | undefined;
const makeTimeoutMs = 600_000;

async function makeProgram(report?: (line: string) => void): Promise<Program> {
  const build = ownBuild();
  if (build === null) return {path: null, why: 'cannot determine how this program was started'};
  const path = executablePath(build);
  const isUpToDate =
    existsSync(path) && (build.kind === 'package' || statSync(path).mtimeMs >= statSync(build.main).mtimeMs);
  if (isUpToDate) return {path};
  report?.('building the executable for the controllers; this is needed once per version and takes up to a minute …\n');
  const why = await run(process.execPath, build.kind === 'package' ? [build.maker, path] : [build.script]);
  if (why === null && existsSync(path)) return {path};
  return {
    path: null,
    why: t('building the single executable failed: {why}', {why: why ?? 'the build produced no file'}),
  };
}

/** Resolves to null on success, otherwise to the end of the program's stderr. */
async function run(program: string, args: readonly string[]): Promise<string | null> {
  const {runProcess} = await import('../../base/system/run-process.ts');
  const {failed, stderr, shortMessage = ''} = await runProcess([program, ...args], {timeout: makeTimeoutMs});
  return failed ? stderr.trim().slice(-600) || shortMessage : null;
}

/**
 * A checkout builds the executable from its sources, and an installed package from its parts
 * (scripts/package/make-executable.ts).
 */
type Build =
  | {readonly kind: 'checkout'; readonly main: string; readonly script: string}
  | {readonly kind: 'package'; readonly main: string; readonly maker: string};

function ownBuild(): Build | null {
  const main = process.argv[1];
  if (main === undefined) return null;
  const script = join(dirname(main), '..', 'scripts', 'package.ts');
  if (existsSync(script)) return {kind: 'checkout', main, script};
  return {kind: 'package', main, maker: join(dirname(main), partsDirectory, 'make.mjs')};
}

/**
 * The executable is stored next to the bundle. If an installed package is not writable, it goes to the state directory,
 * named by the hash of the build.
 */
function executablePath(build: Build): string {
  const beside = join(dirname(build.main), 'package', 'hpcha-tui');
  if (build.kind === 'checkout' || existsSync(beside) || isWritable(dirname(build.main))) return beside;
  const parts = readFileSync(join(dirname(build.maker), scriptName));
  const name = createHash('sha256').update(parts).digest('hex').slice(0, 16);
  return join(stateDirectory(process.env), 'executables', name);
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
