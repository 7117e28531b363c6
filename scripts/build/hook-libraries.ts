// Compiles the library that the supervisor preloads into slurmctld, for each CPU architecture that has a compiler here.

import {spawnSync} from 'node:child_process';
import {hash, randomUUID} from 'node:crypto';
import {existsSync, mkdirSync, readFileSync, renameSync} from 'node:fs';
import path from 'node:path';

const root = path.resolve(import.meta.dirname, '../..');
const source = path.join(root, 'native/slurmctld-hook.c');

/** By `process.arch`. Debian also installs its native compiler under such a name. */
const compilers: Readonly<Record<string, string>> = {x64: 'x86_64-linux-gnu-gcc', arm64: 'aarch64-linux-gnu-gcc'};

/** Without the standard libraries, the result names no version of glibc. */
const flags = [
  ...['-shared', '-fPIC', '-O2', '-s', '-Wall', '-Wextra', '-nostdlib', '-U_FORTIFY_SOURCE'],
  ...['-fno-stack-protector', '-ftls-model=initial-exec', '-Wl,-z,now,-z,relro,-z,noexecstack,--build-id=none'],
];

/** Returns the path of the library, or null if there is no compiler for that architecture. */
export function compileHook(architecture: string): string | null {
  const digest = hash('sha256', flags.join() + readFileSync(source, 'utf8')).slice(0, 16);
  const library = path.join(root, `.cache/hook/${architecture}-${digest}.so`);
  if (existsSync(library)) return library;
  const compiler = architecture === process.arch ? 'gcc' : compilers[architecture];
  if (compiler === undefined) return null;
  mkdirSync(path.dirname(library), {recursive: true});
  const partial = `${library}.${randomUUID()}`;
  const {status, error} = spawnSync(compiler, [...flags, '-o', partial, source], {stdio: ['ignore', 2, 2]});
  if (error !== undefined && 'code' in error && error.code === 'ENOENT') return null;
  if (status !== 0) throw new Error(`${compiler} cannot compile ${source}`, {cause: error});
  renameSync(partial, library);
  return library;
}

/** The libraries in base64. `required` are the architectures without which the build fails. */
export function hookLibraries(required: readonly string[] = [process.arch]): Readonly<Record<string, string>> {
  const entries = Object.keys(compilers).flatMap((architecture) => {
    const library = compileHook(architecture);
    if (library === null && required.includes(architecture))
      throw new Error(`there is no C compiler for ${architecture}. Run as root: sh scripts/prepare.sh`);
    return library === null ? [] : [[architecture, readFileSync(library, 'base64')]];
  });
  return Object.fromEntries(entries);
}

export const hookArchitectures = Object.keys(compilers);
