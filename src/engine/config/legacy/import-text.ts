// Renders a translated legacy file in the current format, with comments, for `config import`.

import {Document, isCollection, isMap, isScalar, Scalar, type YAMLMap} from 'yaml';
import {groupMessages} from '../group-messages.ts';
import {knownKeys, property, schemaAt} from '../known-keys.ts';
import {holdsSecret, type KeyPath} from '../message.ts';
import type {Fate} from './rules.ts';
import type {Translation} from './translate.ts';

/** The comments above the sections. Individual keys get their descriptions from the schema. */
const titles: Readonly<Record<string, string>> = {
  cluster: '',
  accounts: 'IDs of the service accounts, which must be the same on every host',
  environment:
    'Variables for ${NAME} below. A shell variable of the same name takes precedence. $$ is a literal dollar sign.',
  nodes: 'The controllers (head nodes) and the compute nodes',
  network: "The VIP must be an unused address in the controllers' subnet.",
  database: 'MariaDB Galera',
  redis: 'Redis: sessions and caches of the web services',
  web: 'Web services',
  storage: 'The shared volume',
  slurm: 'Slurm',
  backup: 'Backups',
  ssh: 'How hpcha-tui logs in to the hosts. A host may have its own ssh section.',
};

/** The result contains the passwords of the legacy file, except the SSH password. `from` is the legacy file's name. */
export function importText({source, messages, fates}: Translation, from: string): string {
  const document = new Document(inSchemaOrder(source.value, []), {compat: 'yaml-1.1'});
  document.commentBefore = headerComment(groupMessages(messages, source), fates, from);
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

function headerComment(messages: Translation['messages'], fates: Translation['fates'], from: string): string {
  const untranslated = [...fates].filter(([, fate]) => !settled.has(fate)).map(([key]) => key);
  return [
    `Written by hpcha-tui config import from ${from}.`,
    'This file contains passwords: keep it at mode 0600. Check it with: hpcha-tui config check',
    ...(fates.has('cluster_info.ssh_password')
      ? ['cluster_info.ssh_password was not copied. hpcha-tui prompts for the password when it needs one.']
      : []),
    ...(messages.length === 0 ? [] : ['', 'Review these decisions of the translation:']),
    ...messages.map(({key, what}) => `- ${key}: ${what}`),
    ...(untranslated.length === 0
      ? []
      : ['', 'Not translated; configure these under slurm.options, alerts, packages or files:']),
    ...bySection(untranslated),
  ]
    .map((line) => (line === '' ? '' : ` ${line}`))
    .join('\n');
}

/** Groups keys by section, as in `- monitoring.alerting: enabled, rules`. */
function bySection(keys: readonly string[]): readonly string[] {
  const sections = new Map<string, string[]>();
  for (const key of keys) {
    const end = Math.max(key.lastIndexOf('.'), 0);
    const section = key.slice(0, end);
    sections.set(section, [...(sections.get(section) ?? []), key.slice(end === 0 ? 0 : end + 1)]);
  }
  return [...sections].map(([section, names]) => `- ${section}: ${names.join(', ')}`);
}

/** The outcomes that need no further work from the operator. */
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

/** In a list, only the first item gets comments. */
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
