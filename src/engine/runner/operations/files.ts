// The `file` and `files` operations manage whole files. They compare content, mode and owner, and write only the files
// that differ.

import type {FileOperation, FilesOperation, ManagedFile} from '../../../base/core/operation.ts';
import {revealContent} from '../../../base/core/secret.ts';
import type {FileRead} from '../../transport/host.ts';
import {type ApplyContext, type InspectContext, type OperationKind, runOrThrow} from './contract.ts';
import {maskedDiff} from './masked-diff.ts';

/** The files that are missing or differ in content, mode or owner, each with a masked diff. */
export async function differingFiles<F extends ManagedFile>(
  files: readonly F[],
  {inspector, secrets}: InspectContext,
  signal: AbortSignal,
): Promise<readonly {readonly file: F; readonly diff: string}[]> {
  const paths = files.map(({path}) => path);
  const current = await inspector.readFiles(paths, signal);
  return files.flatMap((file, index) => {
    const diff = difference(file, current[index] ?? null, revealContent(file.content, secrets));
    return diff === '' ? [] : [{file, diff}];
  });
}

/** Returns '' if nothing differs. */
function difference(file: ManagedFile, current: FileRead | null, content: string): string {
  const {path} = file;
  if (current === null) return maskedDiff(path, null, file.content);
  const parts: string[] = [];
  if (current.content !== content) parts.push(maskedDiff(path, current.content, file.content));
  if (octal(current.mode) !== octal(file.mode)) parts.push(`${path}: mode ${current.mode} → ${file.mode}\n`);
  if (current.owner !== file.owner || current.group !== file.group) {
    parts.push(`${path}: owner ${current.owner}:${current.group} → ${file.owner}:${file.group}\n`);
  }
  return parts.join('');
}

export async function writeFiles(
  files: readonly ManagedFile[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const revealed = files.map(({path, content, mode, owner, group}) => ({
    ...{path, mode, owner, group},
    content: revealContent(content, context.secrets),
  }));
  await context.writer.writeFiles(revealed, context.permit, signal);
  await reloadSystemdFor(
    files.map(({path}) => path),
    context,
    signal,
  );
}

/** Parses a mode, so that '0644' and '644' compare as equal. */
export function octal(mode: string): number {
  return Number.parseInt(mode, 8);
}

/** systemd does not notice changes to unit files, fstab or tmpfiles.d until it is told to reread them. */
export async function reloadSystemdFor(
  paths: readonly string[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  if (
    paths.some(
      (path) => /^\/(etc|run|usr\/local\/lib|usr\/lib|lib)\/systemd\/system\//.test(path) || path === '/etc/fstab',
    )
  ) {
    await runOrThrow(context, ['systemctl', 'daemon-reload'], signal);
  }
  const temporary = paths.filter((path) => /^\/(etc|usr\/lib)\/tmpfiles\.d\//.test(path));
  if (temporary.length > 0) await runOrThrow(context, ['systemd-tmpfiles', '--create', ...temporary], signal);
}

export const fileKind: OperationKind<FileOperation> = {
  async inspect(file, context, signal) {
    if (file.seed === true && (await context.inspector.readFile(file.path, signal)) !== null) return {needed: false};
    const [differing] = await differingFiles([file], context, signal);
    return differing === undefined ? {needed: false} : {needed: true, diff: differing.diff};
  },

  async apply(file, context, signal) {
    await writeFiles([file], context, signal);
    return {};
  },
};

export const filesKind: OperationKind<FilesOperation> = {
  async inspect({files}, context, signal) {
    const differing = await differingFiles(files, context, signal);
    if (differing.length === 0) return {needed: false};
    const marks = [...new Set(differing.flatMap(({file}) => file.marks))];
    return {needed: true, diff: differing.map(({diff}) => diff).join(''), marks};
  },

  async apply({files}, context, signal) {
    const differing = await differingFiles(files, context, signal);
    await writeFiles(
      differing.map(({file}) => file),
      context,
      signal,
    );
    return {};
  },
};
