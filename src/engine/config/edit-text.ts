// Edits the text of a YAML file in place. Printing the whole document would reformat lines that did not change.

import {isDeepStrictEqual} from 'node:util';
import type {ToStringOptions} from 'yaml';
import {Document, isCollection, isNode, isPair, isScalar, isSeq, parseDocument, visit, YAMLMap, YAMLSeq} from 'yaml';

type Collection = YAMLMap | YAMLSeq;
type Span = readonly [start: number, end: number];

/**
 * Lets `edit` change the document, and rewrites only the values and entries that it has changed. If that text would not
 * mean the same as the edited document, the whole document is printed instead.
 */
export function editText(text: string, edit: (document: Document) => void): string {
  const [original, edited] = [parseDocument(text), parseDocument(text)];
  const originalParts = partsOf(original);
  const rewriter = new Rewriter(text, new Map(partsOf(edited).map((part, index) => [part, originalParts[index]])));
  edit(edited);
  const result = rewriter.within([0, text.length], original.contents, edited.contents, false);
  return result !== undefined && meansTheSame(parseDocument(result), edited) ? result : edited.toString(styleOf(text));
}

function partsOf(document: Document): readonly unknown[] {
  const parts: unknown[] = [];
  visit(document, (_key, part) => void parts.push(part));
  return parts;
}

function meansTheSame(printed: Document, edited: Document): boolean {
  const options = {maxAliasCount: -1};
  return printed.errors.length === 0 && isDeepStrictEqual(printed.toJS(options), edited.toJS(options));
}

function styleOf(text: string): ToStringOptions {
  return {
    lineWidth: 0,
    verifyAliasOrder: false,
    indent: /^\w+:\s*\n( +)\w/m.exec(text)?.[1]?.length ?? 2,
    indentSeq: !/^( *)\w+:\s*\n\1- /m.test(text),
    flowCollectionPadding: /[:-] \{ \w/.test(text),
  };
}

class Rewriter {
  readonly #text: string;
  /** For each node and pair of the edited document that is not new, its unchanged twin. */
  readonly #originals: ReadonlyMap<unknown, unknown>;
  readonly #style: ToStringOptions;
  readonly #newline: string;

  constructor(text: string, originals: ReadonlyMap<unknown, unknown>) {
    this.#text = text;
    this.#originals = originals;
    this.#style = styleOf(text);
    this.#newline = text.includes('\r\n') ? '\r\n' : '\n';
  }

  /** The text of the span, in which the value `old` has become `now`. Undefined if the span must be printed again. */
  within([start, end]: Span, old: unknown, now: unknown, isInFlow: boolean): string | undefined {
    if (JSON.stringify(old) === JSON.stringify(now)) return this.#text.slice(start, end);
    const change =
      isCollection(old) && isCollection(now) && this.#originals.get(now) === old
        ? this.#changedEntries(old, now)
        : this.#changedScalar(old, now, isInFlow);
    return change && this.#text.slice(start, change.span[0]) + change.text + this.#text.slice(change.span[1], end);
  }

  #changedScalar(old: unknown, now: unknown, isInFlow: boolean) {
    if (!isScalar(old) || old.value === null || !old.range || old.type?.startsWith('BLOCK') || isCollection(now))
      return undefined;
    const value: unknown = isScalar(now) ? now.value : now;
    const scalar = new Document().createNode(value);
    if (!isScalar(scalar)) return undefined;
    const type = (isScalar(now) ? now.type : undefined) ?? old.type;
    if (type !== undefined && typeof value === 'string') scalar.type = type;
    const text = isInFlow ? this.#print(scalar, true) : new Document(scalar).toString(this.#style).trimEnd();
    return text.includes('\n') ? undefined : {span: [old.range[0], old.range[1]] as const, text};
  }

  /** An entry keeps the comments and blank lines above it, and takes them along when it is removed. */
  #changedEntries(old: Collection, now: Collection) {
    const isFlow = old.flow === true;
    const oldItems: readonly unknown[] = old.items;
    const spans = oldItems.map((item) => this.#spanOf(item, old));
    const [first, last] = [spans[0], spans.at(-1)];
    if (oldItems.length === 0) now.flow = false;
    if (first === undefined || last === undefined || now.items.length === 0) return undefined;
    const gaps = spans.map(([start], index) => this.#text.slice(spans[index - 1]?.[1] ?? start, start));
    const lineBreak = this.#newline + ' '.repeat(last[0] - this.#lineStart(last[0]));
    const separator = this.#separator(isFlow, gaps.at(-1) ?? '', lineBreak);
    const indexes = new Map(oldItems.map((item, index) => [item, index]));
    const pieces = now.items.map((item: unknown, position) => {
      const index = indexes.get(this.#originals.get(item)) ?? -1;
      const [span, gap] = [spans[index], gaps[index] ?? ''];
      const kept = span && this.#keptEntry(span, oldItems[index], item, isFlow);
      if (span === undefined) followStyle(item, now.items[position - 1] ?? oldItems[0]);
      const printed = kept ?? this.#print(item, isFlow, span !== undefined).replaceAll(/\n(?=.)/g, lineBreak);
      return (position > 0 ? gap || separator : isFlow ? '' : gap.trimStart()) + printed;
    });
    return {span: [first[0], last[1]] as const, text: pieces.join('')};
  }

  #separator(isFlow: boolean, lastGap: string, lineBreak: string): string {
    if (isFlow) return lastGap.includes('\n') ? `,${lineBreak}` : ', ';
    return /^\r?\n\r?\n *$/.test(lastGap) ? lastGap : lineBreak;
  }

  #keptEntry(span: Span, old: unknown, now: unknown, isInFlow: boolean): string | undefined {
    return isPair(old) && isPair(now)
      ? this.within(span, old.value, now.value, isInFlow)
      : this.within(span, old, now, isInFlow);
  }

  /** Prints one entry as the only one of its collection. The comments above an existing entry are in the text already. */
  #print(item: unknown, isInFlow: boolean, isExisting = false): string {
    const head: unknown = isPair(item) ? item.key : item;
    if (isExisting && isNode(head)) Object.assign(head, {commentBefore: null, spaceBefore: false});
    const collection = isPair(item) ? new YAMLMap() : new YAMLSeq();
    Object.assign(collection, {items: [item], flow: isInFlow});
    const printed = new Document(collection).toString(this.#style).trim();
    return isInFlow ? printed.slice(1, -1).trim() : printed;
  }

  /** In a block, an entry reaches from its dash or key to the end of its last line. */
  #spanOf(item: unknown, parent: Collection): Span {
    const head: unknown = isPair(item) ? item.key : item;
    const start = isNode(head) ? (head.range?.[0] ?? 0) : 0;
    const end = this.#contentEnd(item);
    if (parent.flow === true) return [start, end];
    const restOfLine = /[^\r\n]*/y;
    restOfLine.lastIndex = end;
    return [isSeq(parent) ? this.#dashBefore(start) : start, end + (restOfLine.exec(this.#text)?.[0].length ?? 0)];
  }

  #contentEnd(part: unknown): number {
    if (isPair(part)) return Math.max(this.#contentEnd(part.key), this.#contentEnd(part.value));
    if (isCollection(part) && part.flow !== true) return this.#contentEnd(part.items.at(-1));
    const [start = 0, end = 0] = (isNode(part) && part.range) || [];
    return start + this.#text.slice(start, end).trimEnd().length;
  }

  #dashBefore(offset: number): number {
    const start = this.#lineStart(offset);
    const indentation = /^ *(?=-(\s|$))/.exec(this.#text.slice(start, offset))?.[0];
    return indentation !== undefined || start === 0 ? start + (indentation?.length ?? 0) : this.#dashBefore(start - 1);
  }

  #lineStart(offset: number): number {
    return offset === 0 ? 0 : this.#text.lastIndexOf('\n', offset - 1) + 1;
  }
}

function followStyle(item: unknown, neighbour: unknown): void {
  if (isCollection(item) && isCollection(neighbour)) item.flow = neighbour.flow === true;
}
