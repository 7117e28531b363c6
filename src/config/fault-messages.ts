// Turns what zod says about the shape of the file into messages with line, key, expectation and the nearest known key.

import type * as z from 'zod';
import {concat, type Text} from '../core/message.ts';
import type {ServiceId} from '../core/service.ts';
import {type PhraseId, phraseOf, t} from '../text/phrases.ts';
import {knownKeys, property} from './known-keys.ts';
import {type ConfigMessage, holdsSecret, type KeyPath, keyName} from './message.ts';
import {nearestVariable, nearestWord} from './nearest.ts';
import {disablesBackupScheduling} from './slurm-options.ts';
import type {UndefinedVariable} from './substitute.ts';
import {rejectedSettingIssue, settingName} from './value-schemas.ts';
import {messageAt, type YamlSource} from './yaml-source.ts';

type Issue = z.core.$ZodIssue;

/** One message a problem; an unknown key gets one of its own, at the key's own line. */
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
    // A wrong value is shown, unless it stands where a password stands.
    return [messageAt(source, path, 'error', expectation(issue, holdsSecret(path) ? '•••' : value))];
  });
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
    return t('this key is required; expected {kind}', {kind: article(issue.expected)});
  const expected = expectedBy(issue);
  return given === undefined
    ? expected
    : t('{expected}, got {given}', {expected, given: String(JSON.stringify(given)).slice(0, 60)});
}

function expectedBy(issue: Issue): Text {
  if (issue.code === 'invalid_type') return t('expected {kind}', {kind: article(issue.expected)});
  if (issue.code === 'invalid_value')
    return t('expected one of {values}', {values: issue.values.map((value) => JSON.stringify(value)).join(', ')});
  if (issue.code === 'too_small') return t('expected at least {least}', {least: String(issue.minimum)});
  if (issue.code === 'too_big') return t('expected at most {most}', {most: String(issue.maximum)});
  // The schemas name what they take by a phrase's id.
  return t('expected {kind}', {kind: phraseOf(issue.message.replace(/^Invalid [^:]*: /, ''))});
}

function article(type: string): Text {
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

// Judges variables that nothing defines: an error where an enabled service needs them, else a warning.

const serviceOfSection: Readonly<Record<string, ServiceId>> = {
  database: 'mariadb',
  redis: 'redis',
  web: 'web',
  slurm: 'slurm',
  storage: 'glusterfs',
};

/** Each names the variable, the key that wants it, and the defined variable that it may have been meant to be. */
export function undefinedVariableMessages(
  missing: readonly UndefinedVariable[],
  unreadable: readonly KeyPath[],
  source: YamlSource,
): readonly ConfigMessage[] {
  // Those have a line of their own that says what is wrong.
  const faulty = new Set([...missing.map(({path}) => path), ...unreadable].map(keyName));
  const section = at(source.value, 'environment');
  const defined = typeof section === 'object' && section !== null ? Object.keys(section) : [];
  return missing.flatMap(({path, name}) => {
    if (path[0] === 'environment') {
      const hint = t('the environment section can refer only to shell variables: export {name}, or use {default}', {
        name,
        default: `\${${name}:-default}`,
      });
      return [messageAt(source, path, 'error', t('the variable {name} is not defined', {name}), hint)];
    }
    const own = ['environment', name];
    if (faulty.has(keyName(own))) return [];
    const service = serviceOfSection[String(path[0])];
    const wanted = service === undefined || isEnabledAnywhere(source.value, service);
    if (defined.includes(name)) {
      const hint = t('set a value for {name} here, or export it in the shell', {name});
      return [messageAt(source, own, wanted ? 'error' : 'warning', t('the variable {name} is empty', {name}), hint)];
    }
    const near = nearestVariable(name, defined);
    const hint =
      near !== undefined
        ? t('define {name} under environment:, or use {near}, which is defined', {name, near: `\${${near}}`})
        : defined.length === 0
          ? t('define {name} under environment: (the file has no environment: section)', {name})
          : t('define {name} under environment: (currently defined: {names})', {name, names: defined.join(', ')});
    const what = wanted
      ? t('the variable {name} is not defined', {name})
      : t('the variable {name} is not defined; it is not needed while {service} is disabled', {name, service});
    return [messageAt(source, path, wanted ? 'error' : 'warning', what, hint)];
  });
}

/** What stands there is not shown: it may be a password with a dollar sign. */
export function unreadableVariableMessages(paths: readonly KeyPath[], source: YamlSource): readonly ConfigMessage[] {
  const what = t('invalid variable reference');
  const hint = t('use {plain} or {withDefault}; write $$ for a literal dollar sign', {
    plain: '${NAME}',
    withDefault: '${NAME:-default}',
  });
  return paths.map((path) => messageAt(source, path, 'error', what, hint));
}

/** Read from the raw tree, because the file may not be valid yet. A service that is not mentioned is enabled by default. */
function isEnabledAnywhere(tree: unknown, service: ServiceId): boolean {
  const controllers = at(at(tree, 'nodes'), 'controllers');
  if (!Array.isArray(controllers)) return true;
  return controllers.some((controller: unknown) => at(at(controller, 'services'), service) !== false);
}

function at(node: unknown, key: string): unknown {
  return typeof node === 'object' && node !== null ? Reflect.get(node, key) : undefined;
}

// The same message for many machines as one, with the lines of the others.

/** Two of a kind are read as quickly as one with a count. */
const fewest = 3;
const mostLines = 5;

/**
 * In the order of the file. What differs by names of machines, numbers and quoted values only is the same message.
 * `source`: the file, which has the names; undefined for what is no YAML.
 */
export function groupMessages(
  messages: readonly ConfigMessage[],
  source: YamlSource | undefined,
): readonly ConfigMessage[] {
  const machines = namesOfMachines(source?.value);
  const groups = new Map<string, ConfigMessage[]>();
  for (const message of messages.toSorted((a, b) => a.line - b.line)) {
    const kind = [message.level, message.key, message.what, message.hint ?? '']
      .map((text) => withoutNames(String(text), machines))
      .join('\n');
    const group = groups.get(kind);
    if (group === undefined) groups.set(kind, [message]);
    else group.push(message);
  }
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined || group.length < fewest) return group;
    return [
      {
        ...first,
        what: t('{what} (and {count} more like it: lines {lines})', {
          what: first.what,
          count: group.length - 1,
          lines: linesOf(group.slice(1)),
        }),
      },
    ];
  });
}

function withoutNames(text: string, machines: ReadonlySet<unknown>): string {
  return text
    .replaceAll(/"[^"]*"/g, '#')
    .replaceAll(/[\w./-]+/g, (word) => (/\d/.test(word) || machines.has(word) ? '#' : word));
}

function namesOfMachines(tree: unknown): ReadonlySet<unknown> {
  const nodes = property(tree, 'nodes');
  const machines = [property(nodes, 'controllers'), property(nodes, 'compute_nodes')].flat();
  return new Set(machines.map((machine) => property(machine, 'hostname')));
}

function linesOf(messages: readonly ConfigMessage[]): string {
  const lines = [...new Set(messages.map(({line}) => line))];
  return `${lines.slice(0, mostLines).join(', ')}${lines.length > mostLines ? ' …' : ''}`;
}
