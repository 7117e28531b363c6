// Turns zod's issues into messages with the line, the key, the expected value and, for an unknown key, the valid keys.

import type * as z from 'zod';
import type {Text} from '../../base/core/message.ts';
import {concat, joinTexts} from '../../base/core/message.ts';
import type {PhraseId} from '../../base/text/phrases.ts';
import {phraseOf, t} from '../../base/text/phrases.ts';
import {knownKeys} from './known-keys.ts';
import type {ConfigMessage, KeyPath} from './message.ts';
import {holdsSecret} from './message.ts';
import {nearestWord} from './nearest.ts';
import {disablesBackupScheduling} from './slurm-options.ts';
import {rejectedSettingIssue, settingName} from './value-schemas.ts';
import type {YamlSource} from './yaml-source.ts';
import {messageAt} from './yaml-source.ts';

type Issue = z.core.$ZodIssue;

/** One message per issue. Each unknown key gets its own message, at the line of the key. */
export function shapeMessages(issues: readonly Issue[], source: YamlSource): readonly ConfigMessage[] {
  return issues.flatMap((issue) => {
    const path = issue.path.filter((part) => typeof part !== 'symbol');
    if (issue.code === 'unrecognized_keys') return issue.keys.map((key) => unknownKey([...path, key], source));
    if (issue.message === rejectedSettingIssue) return [rejectedSetting(path, source)];
    if (issue.code === 'invalid_key')
      return [
        messageAt(source, path, 'error', t('{name} is not a valid name here', {name: `"${String(path.at(-1))}"`})),
      ];
    const value = valueAt(source.value, path);
    if (value === null) {
      const hint = t('set a value or remove the key; a value that begins with # must be quoted');
      return [messageAt(source, path, 'error', t('this key has no value'), hint)];
    }
    // The invalid value is quoted, unless it may be a secret.
    return [messageAt(source, path, 'error', expectation(issue, holdsSecret(path) ? '•••' : value), valueHint(path))];
  });
}

/** `128G` is not converted: a node has less memory than its nominal size, and Slurm would then mark it as invalid. */
function valueHint(path: KeyPath): Text | undefined {
  const isNodeMemory = path[1] === 'compute_nodes' && path[3] === 'memory';
  return isNodeMemory
    ? t('write the size in MB, at most the RealMemory that slurmd -C prints on that node')
    : undefined;
}

/** Keys that people try before they know Slurm's name for the setting. */
const keySynonyms: ReadonlyMap<string, string> = new Map([
  ['gpu', 'gres'],
  ['gpus', 'gres'],
]);

/** The valid keys are always listed, because the suggestion may be wrong. */
export function validKeysHint(keys: readonly string[], suggestion: string | undefined): Text {
  const list = t('valid keys here: {keys}', {keys: keys.join(', ')});
  return suggestion === undefined ? list : concat`${t('did you mean {word}?', {word: `"${suggestion}"`})} (${list})`;
}

/** A setting under a service's own name (`slurm.options` and the like) that the schema rejected. */
function rejectedSetting(path: KeyPath, source: YamlSource): ConfigMessage {
  const name = String(path.at(-1));
  const at = (what: Text, hint?: Text): ConfigMessage => messageAt(source, path, 'error', what, hint);
  if (!settingName.test(name)) return at(t('{name} is not a valid setting name', {name: `"${name}"`}));
  if (disablesBackupScheduling(String(valueAt(source.value, path))))
    return at(t('no_backup_scheduling would keep a standby slurmctld from starting jobs after a failover'));
  const key = keysOfManagedSettings.get(`${String(path[0])}.${name.toLowerCase().replaceAll('-', '_')}`);
  return at(
    t('{name} is managed by hpcha-tui and cannot be set here', {name}),
    key === undefined ? t('remove this setting') : t('set {key} instead', {key}),
  );
}

/** The configuration keys that control managed settings, by section and lower-case setting name. */
const keysOfManagedSettings: ReadonlyMap<string, string> = new Map([
  ['slurm.clustername', 'slurm.cluster_name'],
  ['slurm.slurmctldhost', 'nodes.controllers'],
  ['slurm.slurmctldtimeout', 'slurm.controller_timeout'],
  ['slurm.slurmdtimeout', 'slurm.slurmd_timeout'],
  ['slurm.accountingstoragetype', 'slurm.accounting'],
  ['slurm.storagepass', 'slurm.db_password'],
  ['slurm.nodename', 'nodes.compute_nodes'],
  ['slurm.partitionname', 'slurm.partitions'],
  ['slurm.include', 'slurm.include'],
  ['slurm.nodeset', 'slurm.lines'],
  ['slurm.downnodes', 'slurm.lines'],
  ['database.wsrep_cluster_name', 'database.cluster_name'],
  ['database.innodb_flush_log_at_trx_commit', 'database.flush_at_commit'],
  ['redis.requirepass', 'redis.password'],
  ['redis.maxmemory', 'redis.maxmemory'],
  ['redis.cluster_node_timeout', 'redis.cluster.node_timeout'],
]);

function unknownKey(path: KeyPath, source: YamlSource): ConfigMessage {
  const known = knownKeys(path.slice(0, -1));
  const word = String(path.at(-1));
  const synonym = known.find((key) => key === keySynonyms.get(word));
  const hint = validKeysHint(known, synonym ?? nearestWord(word, known));
  return {
    level: 'error',
    file: source.file,
    ...source.keyPosition(path),
    key: source.nameOf(path),
    what: t('unknown key {key}', {key: `"${word}"`}),
    hint,
  };
}

function expectation(issue: Issue, given: unknown): Text {
  if (issue.code === 'invalid_type' && given === undefined)
    return t('this key is required; expected {kind}', {kind: typeDescription(issue.expected)});
  const expected = expectedValue(issue);
  return given === undefined
    ? expected
    : t('{expected}, got {given}', {expected, given: String(JSON.stringify(given)).slice(0, 60)});
}

function expectedValue(issue: Issue): Text {
  if (issue.code === 'invalid_union' && issue.message === 'Invalid input' && issue.errors.length > 0)
    return joinTexts(
      issue.errors.flatMap(([first]) => (first === undefined ? [] : [expectedValue(first)])),
      ' / ',
    );
  if (issue.code === 'invalid_type') return t('expected {kind}', {kind: typeDescription(issue.expected)});
  if (issue.code === 'invalid_value')
    return t('expected one of {values}', {values: issue.values.map((value) => JSON.stringify(value)).join(', ')});
  if (issue.code === 'too_small') return t('expected at least {least}', {least: String(issue.minimum)});
  if (issue.code === 'too_big') return t('expected at most {most}', {most: String(issue.maximum)});
  // A schema's custom message is the ID of a phrase that describes the expected value.
  return t('expected {kind}', {kind: phraseOf(issue.message.replace(/^Invalid [^:]*: /, ''))});
}

function typeDescription(type: string): Text {
  const kinds: Readonly<Record<string, PhraseId>> = {
    int: 'a whole number',
    number: 'a number',
    string: 'text',
    boolean: 'true or false',
    array: 'a list',
    object: 'a section (key: value pairs)',
    record: 'a section (key: value pairs)',
  };
  return phraseOf(kinds[type] ?? type);
}

function valueAt(tree: unknown, path: KeyPath): unknown {
  return path.reduce<unknown>((node, part) => {
    if (Array.isArray(node)) return typeof part === 'number' ? node[part] : undefined;
    return typeof node === 'object' && node !== null ? Reflect.get(node, part) : undefined;
  }, tree);
}
