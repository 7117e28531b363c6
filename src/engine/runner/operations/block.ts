// The `block` operation manages the lines between two markers in a file that hpcha-tui does not own, such as
// /etc/hosts.

import {HpchaError} from '../../../base/core/error.ts';
import type {BlockOperation} from '../../../base/core/operation.ts';
import {revealContent, type SecretValues} from '../../../base/core/secret.ts';
import {t} from '../../../base/text/phrases.ts';
import type {OperationKind} from './contract.ts';
import {reloadSystemdFor} from './files.ts';
import {maskedDiff} from './masked-diff.ts';

export const blockKind: OperationKind<BlockOperation> = {
  async inspect(block, {inspector, secrets}, signal) {
    const current = await inspector.readFile(block.path, signal);
    const before = current?.content ?? '';
    if (withBlock(before, block, secrets) === before) return {needed: false};
    const old = blockIn(before, block);
    return {needed: true, diff: maskedDiff(`${block.path} (block ${block.name})`, old, block.content)};
  },

  async apply(block, context, signal) {
    const current = await context.inspector.readFile(block.path, signal);
    await context.writer.writeFile(
      {
        path: block.path,
        content: withBlock(current?.content ?? '', block, context.secrets),
        mode: current?.mode ?? '0644',
        owner: current?.owner ?? 'root',
        group: current?.group ?? 'root',
      },
      context.permit,
      signal,
    );
    await reloadSystemdFor([block.path], context, signal);
    return {};
  },
};

function withBlock(before: string, block: BlockOperation, secrets: SecretValues) {
  const inner = revealContent(block.content, secrets).replace(/\n*$/, '\n');
  const text = `${beginMarker(block.name)}\n${inner}${endMarker(block.name)}\n`;
  const span = findBlock(before, block);
  if (span !== null) return before.slice(0, span.from) + text + before.slice(span.to);
  return before === '' || before.endsWith('\n') ? before + text : `${before}\n${text}`;
}

function blockIn(before: string, block: BlockOperation): string | null {
  const span = findBlock(before, block);
  if (span === null) return null;
  return before.slice(span.from, span.to).split('\n').slice(1, -2).join('\n').concat('\n');
}

/** The range from the start of the BEGIN line to the end of the END line, including its newline. */
function findBlock(text: string, {name, path}: BlockOperation): {readonly from: number; readonly to: number} | null {
  const from = lineStart(text, beginMarker(name), 0);
  if (from === null) return null;
  const last = lineStart(text, endMarker(name), from);
  // Without the END line, the block's extent is unknown. Leaving its lines in place would keep outdated addresses in
  // effect.
  if (last === null)
    throw new HpchaError({
      code: 'bad-data',
      where: path,
      what: t('the line "{line}" is missing', {line: endMarker(name)}),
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

const beginMarker = (name: string): string => `# BEGIN hpcha ${name}`;
const endMarker = (name: string): string => `# END hpcha ${name}`;
