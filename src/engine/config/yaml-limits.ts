// Finds duplicate keys, and YAML that is too large to validate quickly. Each check takes linear time, unlike the
// parser's own.

import type {Document, Node} from 'yaml';
import {isAlias, isCollection, isNode, isPair, isScalar, visit, YAMLParseError} from 'yaml';
import {t} from '../../base/text/phrases.ts';
import type {YamlFault} from './yaml-faults.ts';

const maxKeysInSection = 20_000;
/** Aliases count as the values that they stand for. 10,000 compute nodes with ten keys each are a tenth of this. */
const maxValues = 2_000_000;

export function duplicateKeyErrors(document: Document.Parsed): readonly YAMLParseError[] {
  const errors: YAMLParseError[] = [];
  visit(document, {
    Map: (_key, {items}) => {
      const seen = new Set<unknown>();
      for (const {key} of items) {
        if (!isScalar(key)) continue;
        const offset = key.range?.[0] ?? 0;
        if (seen.has(key.value)) errors.push(new YAMLParseError([offset, offset + 1], 'DUPLICATE_KEY', 'duplicate'));
        seen.add(key.value);
      }
    },
  });
  return errors;
}

export function sizeFaults(document: Document.Parsed): readonly YamlFault[] {
  const faults: YamlFault[] = [];
  visit(document, {
    Map: (_key, {items, range}) => {
      if (items.length <= maxKeysInSection) return;
      const what = t('this section has more than {count} keys', {count: maxKeysInSection});
      faults.push({offset: range?.[0] ?? 0, what, hint: t('remove the keys that you do not need')});
    },
  });
  if (expandedSize(document.contents, new Map()) <= maxValues) return faults;
  const hint = t('a file may expand to {count} values, and an alias (*NAME) must not be inside its own anchor', {
    count: maxValues,
  });
  return [...faults, {offset: 0, what: t('the file expands too many YAML aliases'), hint}];
}

/** `sizeOfAnchor` has the anchors that precede the node. One that is still open has an infinite size. */
function expandedSize(node: unknown, sizeOfAnchor: Map<string, number>): number {
  if (isAlias(node)) return sizeOfAnchor.get(node.source) ?? 1;
  if (isPair(node)) return expandedSize(node.key, sizeOfAnchor) + expandedSize(node.value, sizeOfAnchor);
  if (!isNode(node)) return 0;
  const {anchor}: Pick<Node, 'anchor'> = node;
  if (anchor !== undefined) sizeOfAnchor.set(anchor, Number.POSITIVE_INFINITY);
  const items: readonly unknown[] = isCollection(node) ? node.items : [];
  const size = items.reduce<number>((sum, item) => sum + expandedSize(item, sizeOfAnchor), 1);
  if (anchor !== undefined) sizeOfAnchor.set(anchor, size);
  return size;
}
