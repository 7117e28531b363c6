// The `line` operation replaces or appends one line of an existing file and leaves the rest untouched.

import {HpchaError} from '../../../base/core/error.ts';
import type {LineOperation} from '../../../base/core/operation.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import type {OperationKind} from './contract.ts';
import {reloadSystemdFor} from './files.ts';
import {plainDiff} from './masked-diff.ts';

export const lineKind: OperationKind<LineOperation> = {
  async inspect(operation, {inspector}, signal) {
    const current = await readExistingFile(operation, inspector, signal);
    const next = withLine(current.content, operation, inspector.host);
    if (next === current.content) return {needed: false};
    return {needed: true, diff: plainDiff(operation.path, current.content, next)};
  },

  async apply(operation, context, signal) {
    const current = await readExistingFile(operation, context.inspector, signal);
    await context.writer.writeFile(
      {
        path: operation.path,
        content: withLine(current.content, operation, context.writer.host),
        mode: current.mode,
        owner: current.owner,
        group: current.group,
      },
      context.permit,
      signal,
    );
    await reloadSystemdFor([operation.path], context, signal);
    return {};
  },
};

async function readExistingFile(operation: LineOperation, inspector: HostInspector, signal: AbortSignal) {
  const current = await inspector.readFile(operation.path, signal);
  if (current !== null) return current;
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
