// The `directory` operation manages a directory's existence, mode and owner, and can make a bare mount point immutable.

import {programText} from '../../assets.ts';
import {script} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import type {DirectoryOperation} from '../../core/operation.ts';
import {t} from '../../text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import {inspectTimeoutMs, lastLines, mustRun, type OperationKind} from './contract.ts';
import {octal} from './files.ts';

const readDirectory = programText('runner/read-directory.sh');

const make = programText('runner/make-directory.sh');

type Seen =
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
  async inspect(wanted, {inspector}, signal) {
    const seen = await see(wanted.path, inspector, signal);
    if (seen.kind === 'none') return {needed: true, diff: `${wanted.path}: new directory ${described(wanted)}\n`};
    // A mounted file system has its own owner and mode, and hides the directory below it.
    if (seen.kind === 'mounted') return {needed: false};
    refuseHiding(wanted, seen, inspector.host);
    const differs =
      octal(seen.mode) !== octal(wanted.mode) ||
      seen.owner !== wanted.owner ||
      seen.group !== wanted.group ||
      (wanted.immutableWhenUnmounted === true && !seen.immutable);
    if (!differs) return {needed: false};
    const before = `${seen.mode} ${seen.owner}:${seen.group}${seen.immutable ? ' immutable' : ''}`;
    return {needed: true, diff: `${wanted.path}: ${before} → ${described(wanted)}\n`};
  },

  async apply(wanted, context, signal) {
    const immutable = wanted.immutableWhenUnmounted === true ? 'yes' : 'no';
    const argv = script('hpcha-directory', make, wanted.path, wanted.mode, wanted.owner, wanted.group, immutable);
    await mustRun(context, argv, signal);
    return {};
  },
};

async function see(path: string, inspector: HostInspector, signal: AbortSignal): Promise<Seen> {
  const output = await inspector.inspect(
    script('hpcha-directory-look', readDirectory, path),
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
function refuseHiding(wanted: DirectoryOperation, seen: Extract<Seen, {kind: 'directory'}>, host: string): void {
  // An immutable directory was already accepted as a mount point, and nothing can have been added since.
  if (wanted.immutableWhenUnmounted !== true || seen.immutable || seen.holds === '') return;
  const what = t('the mount point {path} is not empty; mounting there would hide {files}', {
    path: wanted.path,
    files: seen.holds,
  });
  const hint = t('move these files elsewhere on {host}, or choose another mount point', {host});
  throw new HpchaError({code: 'refused', where: host, what, hint});
}

function described(wanted: DirectoryOperation): string {
  return `${wanted.mode} ${wanted.owner}:${wanted.group}${wanted.immutableWhenUnmounted === true ? ' immutable' : ''}`;
}
