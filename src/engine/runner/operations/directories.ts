// The `directory` operation manages a directory's existence, mode and owner, and can make a bare mount point immutable.

import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {DirectoryOperation} from '../../../base/core/operation.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import {inspectTimeoutMs, lastLines, type OperationKind, runOrThrow} from './contract.ts';
import {octal} from './files.ts';

const readDirectoryScript = programText('runner/read-directory.sh');

const makeDirectoryScript = programText('runner/make-directory.sh');

type DirectoryState =
  | {readonly kind: 'none'}
  | {readonly kind: 'mounted'}
  | {
      readonly kind: 'directory';
      readonly mode: string;
      readonly owner: string;
      readonly group: string;
      readonly immutable: boolean;
      /** The first few entries, or '' if the directory is empty. */
      readonly holds: string;
    };

export const directoryKind: OperationKind<DirectoryOperation> = {
  async inspect(desired, {inspector}, signal) {
    const state = await readDirectoryState(desired.path, inspector, signal);
    if (state.kind === 'none')
      return {needed: true, diff: `${desired.path}: new directory ${describeDirectory(desired)}\n`};
    // A mounted file system has its own owner and mode, and hides the directory below it.
    if (state.kind === 'mounted') return {needed: false};
    assertMountPointEmpty(desired, state, inspector.host);
    const differs =
      octal(state.mode) !== octal(desired.mode) ||
      state.owner !== desired.owner ||
      state.group !== desired.group ||
      (desired.immutableWhenUnmounted === true && !state.immutable);
    if (!differs) return {needed: false};
    const before = `${state.mode} ${state.owner}:${state.group}${state.immutable ? ' immutable' : ''}`;
    return {needed: true, diff: `${desired.path}: ${before} → ${describeDirectory(desired)}\n`};
  },

  async apply(desired, context, signal) {
    const immutable = desired.immutableWhenUnmounted === true ? 'yes' : 'no';
    const argv = script(
      'hpcha-directory',
      makeDirectoryScript,
      desired.path,
      desired.mode,
      desired.owner,
      desired.group,
      immutable,
    );
    await runOrThrow(context, argv, signal);
    return {};
  },
};

async function readDirectoryState(
  path: string,
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<DirectoryState> {
  const output = await inspector.inspect(
    script('hpcha-directory-look', readDirectoryScript, path),
    {timeoutMs: inspectTimeoutMs},
    signal,
  );
  const text = output.stdout.trim();
  if (text === 'none') return {kind: 'none'};
  if (text === 'mounted') return {kind: 'mounted'};
  const [mode, owner, group, immutable, ...rest] = text.split('|');
  if (output.exitCode !== 0 || mode === undefined || owner === undefined || group === undefined) {
    const what =
      text === 'other'
        ? t('{path} exists but is not a directory', {path})
        : t('cannot inspect {path}: {why}', {path, why: lastLines(output.stderr, 3)});
    throw new HpchaError({code: 'command', where: inspector.host, what});
  }
  return {kind: 'directory', mode, owner, group, immutable: immutable === 'yes', holds: rest.join('|').trim()};
}

/** A mount hides the files in its mount point, which may be local home directories with the SSH keys for logging in. */
function assertMountPointEmpty(
  desired: DirectoryOperation,
  state: Extract<DirectoryState, {kind: 'directory'}>,
  host: string,
): void {
  // An immutable directory was already accepted as a mount point, and nothing can have been added since.
  if (desired.immutableWhenUnmounted !== true || state.immutable || state.holds === '') return;
  const what = t('the mount point {path} is not empty; mounting there would hide {files}', {
    path: desired.path,
    files: state.holds,
  });
  const hint = t('move these files elsewhere on {host}, or choose another mount point', {host});
  throw new HpchaError({code: 'refused', where: host, what, hint});
}

function describeDirectory(desired: DirectoryOperation): string {
  return `${desired.mode} ${desired.owner}:${desired.group}${desired.immutableWhenUnmounted === true ? ' immutable' : ''}`;
}
