// An old file in today's format, with comments: what `config import` writes.

import {Document, isCollection, isMap, isScalar, Scalar, type YAMLMap} from 'yaml';
import {knownKeys, property, schemaAt} from '../known-keys.ts';
import {holdsSecret, type KeyPath} from '../message.ts';
import type {Fate} from './rules.ts';
import type {Translation} from './translate.ts';

/** What stands above a section. Its keys have the schema's own descriptions beside them. */
const titles: Readonly<Record<string, string>> = {
  cluster: '',
  accounts: 'Numbers of the service accounts, the same on every machine',
  environment:
    'Variables for ${NAME} below. A variable of the same name in the real environment wins. $$ is a dollar sign.',
  nodes: 'Columns of every screen stand in the order of priority, highest first.',
  network: 'The VIP is a free address in the network of the controllers.',
  database: 'MariaDB Galera',
  redis: 'Redis: sessions and caches of the web services',
  web: 'Web services',
  storage: 'The shared volume',
  slurm: 'Slurm',
  backup: 'Copies of databases and settings',
  ssh: 'How to reach the machines; a machine may have a section ssh of its own.',
};

/** Ends with a newline. Holds the passwords of the old file, but not the one for ssh. `from`: the old file's name. */
export function importText({source, messages, fates}: Translation, from: string): string {
  const document = new Document(inSchemaOrder(source.value, []), {compat: 'yaml-1.1'});
  document.commentBefore = headOf(messages, fates, from);
  if (isMap(document.contents)) {
    describeKeys(document.contents, []);
    quoteVariables(document.get('environment', true));
    for (const [index, pair] of document.contents.items.entries()) {
      if (!isScalar(pair.key)) continue;
      pair.key.spaceBefore = index > 0;
      const title = titles[String(pair.key.value)];
      if (title) pair.key.commentBefore = ` ${title}`;
    }
  }
  return document.toString({lineWidth: 0, flowCollectionPadding: false});
}

function headOf(messages: Translation['messages'], fates: Translation['fates'], from: string): string {
  const later = [...fates].filter(([, fate]) => !settled.has(fate)).map(([key]) => key);
  return [
    `Written by hpcha-tui config import from ${from}.`,
    'It holds passwords: keep it at mode 0600. Check it with: hpcha-tui config check',
    ...(messages.length === 0 ? [] : ['', 'Decided in the translation:']),
    ...messages.map(({key, what}) => `- ${key}: ${what}`),
    ...(later.length === 0 ? [] : ['', 'Not in this file; write them under slurm.options, alerts, packages or files:']),
    ...bySection(later),
  ]
    .map((line) => (line === '' ? '' : ` ${line}`))
    .join('\n');
}

/** `- monitoring.alerting: enabled, rules`. */
function bySection(keys: readonly string[]): readonly string[] {
  const sections = new Map<string, string[]>();
  for (const key of keys) {
    const end = Math.max(key.lastIndexOf('.'), 0);
    const section = key.slice(0, end);
    sections.set(section, [...(sections.get(section) ?? []), key.slice(end === 0 ? 0 : end + 1)]);
  }
  return [...sections].map(([section, names]) => `- ${section}: ${names.join(', ')}`);
}

/** Fates of keys that nobody waits for. */
const settled: ReadonlySet<Fate> = new Set(['taken', 'translated', 'unread', 'fixed', 'seen', 'site']);

function inSchemaOrder(node: unknown, path: KeyPath): unknown {
  if (Array.isArray(node)) return node.map((inner: unknown, index) => inSchemaOrder(inner, [...path, index]));
  if (typeof node !== 'object' || node === null) return node;
  const known = knownKeys(path);
  return Object.fromEntries(
    Object.entries(node)
      .toSorted(([a], [b]) => known.indexOf(a) - known.indexOf(b))
      .map(([key, inner]) => [key, inSchemaOrder(inner, [...path, key])]),
  );
}

/** In a list the first element tells it for all. */
function describeKeys(map: YAMLMap, path: KeyPath): void {
  for (const {key, value} of map.items) {
    if (!isScalar(key)) continue;
    const own = [...path, String(key.value)];
    const description = property(schemaAt(own), 'description');
    if (typeof description === 'string' && isScalar(value) && !holdsSecret(own)) value.comment = ` ${description}`;
    if (isMap(value)) describeKeys(value, own);
    else if (isCollection(value)) {
      const [first] = value.items;
      if (isMap(first)) describeKeys(first, [...own, 0]);
      else value.flow = true;
    }
  }
}

function quoteVariables(section: unknown): void {
  if (!isMap(section)) return;
  for (const {value} of section.items) if (isScalar(value)) value.type = Scalar.QUOTE_DOUBLE;
}
