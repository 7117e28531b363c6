// Whole files that are ours: what differs on the controller, and how they are written there.

import {createTwoFilesPatch} from 'diff';
import {HpchaError} from '../../core/error.ts';
import type {BlockOperation, FileOperation, FilesOperation, LineOperation, ManagedFile} from '../../core/operation.ts';
import {type Content, maskContent, revealContent, type SecretValues, secretsIn} from '../../core/secret.ts';
import {t} from '../../text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import type {FileRead} from '../../transport/root-files.ts';
import {type ApplyContext, type InspectContext, mustRun, type OperationKind} from './contract.ts';

// A unified diff of a managed file in which no secret can be read, neither a new one nor the one that it replaces.

/** Longest diff kept for one step, in lines; the rest is counted. */
const longest = 400;

/** `word = value` and `word value` where the word smells of a secret: the value is dots, whoever wrote the old file. */
const telltale =
  /^(\s*[#;]?\s*[\w.-]*(?:pass(?:word|wd|phrase)?|secret|token|auth|credential|api_?key|private_?key)[\w.-]*\s*[:=\s]\s*)(\S.*)$/i;

/**
 * Unified diff between what is there (null: nothing) and what shall be.
 * Where the new text holds secrets, lines of the old file that are not in the new one are hidden altogether:
 * an old password is as secret as the new one, and nobody told us what it is.
 */
export function maskedDiff(path: string, before: string | null, after: Content): string {
  const next = maskContent(after);
  const previous = before === null ? '' : maskOld(before, after, next);
  if (before !== null && previous === next) return `${path}: only a secret value changes (•••)\n`;
  const patch = createTwoFilesPatch(before === null ? '/dev/null' : path, path, previous, next, '', '', {context: 2});
  return cut(patch);
}

/** The same for two texts that are known to hold no secret references. */
export function plainDiff(path: string, before: string | null, after: string): string {
  return maskedDiff(path, before, [after]);
}

function maskOld(before: string, after: Content, next: string): string {
  const wanted = next.split('\n');
  const wantedLines = new Set(wanted);
  const holes = wanted.filter((line) => line.includes('•••')).map(lineWithHoles);
  const secretive = secretsIn(after).length > 0;
  return before
    .split('\n')
    .map((line) => {
      if (wantedLines.has(line)) return line;
      const same = holes.find((hole) => hole.pattern.test(line));
      if (same !== undefined) return same.line;
      return secretive ? '••• (hidden: this file contains secrets)' : maskValue(line);
    })
    .join('\n');
}

function lineWithHoles(line: string): {readonly line: string; readonly pattern: RegExp} {
  const literal = line.split('•••').map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return {line, pattern: new RegExp(`^${literal.join('.*')}$`)};
}

function maskValue(line: string): string {
  return line.replace(telltale, (_all, name: string) => `${name}•••`);
}

function cut(patch: string): string {
  const lines = patch.split('\n').filter((line) => !/^(=+$|Index: )/.test(line));
  if (lines.length <= longest) return lines.join('\n');
  return [...lines.slice(0, longest), `… ${lines.length - longest} more lines`].join('\n');
}

/** Those that are missing or differ in content, mode or owner, each with a masked diff. */
export async function differingFiles<F extends ManagedFile>(
  files: readonly F[],
  {inspector, secrets}: InspectContext,
  signal: AbortSignal,
): Promise<readonly {readonly file: F; readonly diff: string}[]> {
  const paths = files.map(({path}) => path);
  const there = await inspector.readFiles(paths, signal);
  return files.flatMap((file, index) => {
    const diff = difference(file, there[index] ?? null, revealContent(file.content, secrets));
    return diff === '' ? [] : [{file, diff}];
  });
}

/** Empty where nothing differs. */
function difference(file: ManagedFile, there: FileRead | null, content: string): string {
  const {path} = file;
  if (there === null) return maskedDiff(path, null, file.content);
  const parts: string[] = [];
  if (there.content !== content) parts.push(maskedDiff(path, there.content, file.content));
  if (octal(there.mode) !== octal(file.mode)) parts.push(`${path}: mode ${there.mode} → ${file.mode}\n`);
  if (there.owner !== file.owner || there.group !== file.group) {
    parts.push(`${path}: owner ${there.owner}:${there.group} → ${file.owner}:${file.group}\n`);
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
  await announce(
    files.map(({path}) => path),
    context,
    signal,
  );
}

/** '0644', '644' and 0o644 are the same mode. */
export function octal(mode: string): number {
  return Number.parseInt(mode, 8);
}

/** systemd reads unit files and tmpfiles when it is told to, not when they change. */
export async function announce(paths: readonly string[], context: ApplyContext, signal: AbortSignal): Promise<void> {
  if (
    paths.some(
      (path) => /^\/(etc|run|usr\/local\/lib|usr\/lib|lib)\/systemd\/system\//.test(path) || path === '/etc/fstab',
    )
  ) {
    await mustRun(context, ['systemctl', 'daemon-reload'], signal);
  }
  const temporary = paths.filter((path) => /^\/(etc|usr\/lib)\/tmpfiles\.d\//.test(path));
  if (temporary.length > 0) await mustRun(context, ['systemd-tmpfiles', '--create', ...temporary], signal);
}

// The `file` operation: a whole file with its mode and owner; compares bytes, shows a masked diff.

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

// The `files` operation: several whole files that belong together; only those that differ are written.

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

// The `line` operation: one line of an existing file; everything else stays as it is.

export const lineKind: OperationKind<LineOperation> = {
  async inspect(operation, {inspector}, signal) {
    const there = await existing(operation, inspector, signal);
    const next = withLine(there.content, operation, inspector.host);
    if (next === there.content) return {needed: false};
    return {needed: true, diff: plainDiff(operation.path, there.content, next)};
  },

  async apply(operation, context, signal) {
    const there = await existing(operation, context.inspector, signal);
    await context.writer.writeFile(
      {
        path: operation.path,
        content: withLine(there.content, operation, context.writer.host),
        mode: there.mode,
        owner: there.owner,
        group: there.group,
      },
      context.permit,
      signal,
    );
    await announce([operation.path], context, signal);
    return {};
  },
};

async function existing(operation: LineOperation, inspector: HostInspector, signal: AbortSignal) {
  const there = await inspector.readFile(operation.path, signal);
  if (there !== null) return there;
  throw new HpchaError({
    code: 'missing',
    where: inspector.host,
    what: t('the file to edit, {name}, does not exist', {name: operation.path}),
  });
}

function withLine(content: string, operation: LineOperation, host: string): string {
  const pattern = new RegExp(operation.match);
  const lines = content.split('\n');
  const at = lines.findIndex((line) => pattern.test(line));
  if (at !== -1) return lines.with(at, operation.line).join('\n');
  if (!operation.append) {
    const what = t('no line of {path} matches {pattern}', {path: operation.path, pattern: operation.match});
    throw new HpchaError({code: 'missing', where: host, what});
  }
  const body = content === '' || content.endsWith('\n') ? content : `${content}\n`;
  return `${body}${operation.line}\n`;
}

// The `block` operation: our marked lines inside a file whose rest belongs to somebody else (`/etc/hosts`).

export const blockKind: OperationKind<BlockOperation> = {
  async inspect(block, {inspector, secrets}, signal) {
    const there = await inspector.readFile(block.path, signal);
    const before = there?.content ?? '';
    if (withBlock(before, block, secrets) === before) return {needed: false};
    const old = blockIn(before, block);
    return {needed: true, diff: maskedDiff(`${block.path} (block ${block.name})`, old, block.content)};
  },

  async apply(block, context, signal) {
    const there = await context.inspector.readFile(block.path, signal);
    await context.writer.writeFile(
      {
        path: block.path,
        content: withBlock(there?.content ?? '', block, context.secrets),
        mode: there?.mode ?? '0644',
        owner: there?.owner ?? 'root',
        group: there?.group ?? 'root',
      },
      context.permit,
      signal,
    );
    await announce([block.path], context, signal);
    return {};
  },
};

function withBlock(before: string, block: BlockOperation, secrets: SecretValues) {
  const inner = revealContent(block.content, secrets).replace(/\n*$/, '\n');
  const text = `${begin(block.name)}\n${inner}${end(block.name)}\n`;
  const span = spanOf(before, block);
  if (span !== null) return before.slice(0, span.from) + text + before.slice(span.to);
  return before === '' || before.endsWith('\n') ? before + text : `${before}\n${text}`;
}

function blockIn(before: string, block: BlockOperation): string | null {
  const span = spanOf(before, block);
  if (span === null) return null;
  return before.slice(span.from, span.to).split('\n').slice(1, -2).join('\n').concat('\n');
}

/** From the beginning of the first marker line to the end of the last, newline included. */
function spanOf(text: string, {name, path}: BlockOperation): {readonly from: number; readonly to: number} | null {
  const from = lineStart(text, begin(name), 0);
  if (from === null) return null;
  const last = lineStart(text, end(name), from);
  // Which of the lines after it are ours cannot be told, and left there they would keep old addresses alive.
  if (last === null)
    throw new HpchaError({
      code: 'bad-data',
      where: path,
      what: t('the line "{line}" is missing', {line: end(name)}),
      hint: t('add this line again after the last line of the block, or delete the block'),
    });
  const newline = text.indexOf('\n', last);
  return {from, to: newline === -1 ? text.length : newline + 1};
}

function lineStart(text: string, line: string, from: number): number | null {
  let at = text.indexOf(line, from);
  while (at !== -1) {
    const next = text[at + line.length];
    if ((at === 0 || text[at - 1] === '\n') && (next === undefined || next === '\n' || next === '\r')) return at;
    at = text.indexOf(line, at + 1);
  }
  return null;
}

const begin = (name: string): string => `# BEGIN hpcha ${name}`;
const end = (name: string): string => `# END hpcha ${name}`;
