// Turns what zod says about the shape of the file into messages with line, key, expectation and the nearest known key.

import type * as z from 'zod';
import type {Text} from '../core/message.ts';
import type {ServiceId} from '../core/service.ts';
import {type PhraseId, phraseOf, t} from '../text/phrases.ts';
import {knownKeys, property} from './known-keys.ts';
import {type ConfigMessage, holdsSecret, type KeyPath, keyName} from './message.ts';
import {nearestVariable, nearestWord} from './nearest.ts';
import type {UndefinedVariable} from './substitute.ts';
import {messageAt, type YamlSource} from './yaml-source.ts';

type Issue = z.core.$ZodIssue;

/** One message a problem; an unknown key gets one of its own, at the key's own line. */
export function shapeMessages(issues: readonly Issue[], source: YamlSource): readonly ConfigMessage[] {
  return issues.flatMap((issue) => {
    const path = issue.path.filter((part) => typeof part !== 'symbol');
    if (issue.code === 'unrecognized_keys') return issue.keys.map((key) => unknownKey([...path, key], source));
    if (issue.code === 'invalid_key')
      return [messageAt(source, path, 'error', t('{name} is not a variable name', {name: `"${String(path.at(-1))}"`}))];
    const value = valueAt(source.value, path);
    if (value === null) {
      const hint = t('write a value, or remove the key; a value that begins with # has to stand in quotation marks');
      return [messageAt(source, path, 'error', t('nothing is written here'), hint)];
    }
    // A wrong value is shown, unless it stands where a password stands.
    return [messageAt(source, path, 'error', expectation(issue, holdsSecret(path) ? '•••' : value))];
  });
}

function unknownKey(path: KeyPath, source: YamlSource): ConfigMessage {
  const known = knownKeys(path.slice(0, -1));
  const word = String(path.at(-1));
  const near = nearestWord(word, known);
  const hint =
    near === undefined
      ? t('known here: {keys}', {keys: known.join(', ')})
      : t('did you mean {word}?', {word: `"${near}"`});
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
    return t('missing; expected {kind}', {kind: article(issue.expected)});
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
    object: 'a section of keys',
    record: 'a section of keys',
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
      const hint = t('only variables of the real environment count here: export {name}, or write {default}', {
        name,
        default: `\${${name}:-default}`,
      });
      return [messageAt(source, path, 'error', t('nothing defines the variable {name}', {name}), hint)];
    }
    const own = ['environment', name];
    if (faulty.has(keyName(own))) return [];
    const service = serviceOfSection[String(path[0])];
    const wanted = service === undefined || isEnabledAnywhere(source.value, service);
    if (defined.includes(name)) {
      const hint = t('write a value for {name}, or set it in the real environment', {name});
      return [messageAt(source, own, wanted ? 'error' : 'warning', t('the variable {name} is empty', {name}), hint)];
    }
    const near = nearestVariable(name, defined);
    const hint =
      near !== undefined
        ? t('define {name} under environment:, or write {near}, which is defined', {name, near: `\${${near}}`})
        : defined.length === 0
          ? t('define {name} under environment: (the file has no environment: section)', {name})
          : t('define {name} under environment: (defined are: {names})', {name, names: defined.join(', ')});
    const what = wanted
      ? t('nothing defines the variable {name}', {name})
      : t('nothing defines the variable {name}; {service} is not enabled, so it is not needed now', {name, service});
    return [messageAt(source, path, wanted ? 'error' : 'warning', what, hint)];
  });
}

/** What stands there is not shown: it may be a password with a dollar sign. */
export function unreadableVariableMessages(paths: readonly KeyPath[], source: YamlSource): readonly ConfigMessage[] {
  const what = t('this is neither a variable nor plain text');
  const hint = t('write {plain} or {withDefault}; a dollar sign that is meant as such is $$', {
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
