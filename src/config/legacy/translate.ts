// Translates a legacy configuration file to the current format, in memory and before validation.

import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';
import {schemaAt} from '../known-keys.ts';
import type {ConfigMessage, KeyPath} from '../message.ts';
import {keyName} from '../message.ts';
import {nearestWord} from '../nearest.ts';
import type {Variables} from '../substitute.ts';
import type {YamlSource} from '../yaml-source.ts';
import {messageAt} from '../yaml-source.ts';
import {matchPath, patternName, targetPath} from './key-pattern.ts';
import {missingValues} from './missing-values.ts';
import {OldFile, valueAt} from './old-file.ts';
import type {Fate, Rule} from './rules.ts';
import {rules} from './rules.ts';
import type {UsualNames} from './section-aliases.ts';
import {usualNames} from './section-aliases.ts';
import {TargetTree} from './target-tree.ts';
import {translatedSource} from './translated-source.ts';
import type {Context} from './values.ts';

export type Translation = {
  /** Looks like a file of today; positions and names are those of the old one. */
  readonly source: YamlSource;
  /** The file itself, with its dollar signs as today's format writes them. */
  readonly written: object;
  /** What needs a decision, and what no translation can make right. */
  readonly messages: readonly ConfigMessage[];
  /** What became of each key, elements of lists counted once: `nodes.controllers[].priority`. */
  readonly fates: ReadonlyMap<string, Fate>;
};

/** Keys that no file of today has, and every old one has some of. */
const signs: readonly KeyPath[] = [
  ['cluster_info'],
  ['config_version'],
  ['shared_storage'],
  ['slurm_config'],
  ['nodes', 'controller'],
  ['network', 'vip', 'address'],
];
const signsOfMachines = ['ssh_user', 'ssh_key_path', 'os_type', 'hardware'];

export function isOldFile(tree: unknown): boolean {
  if (signs.some((path) => valueAt(tree, path) !== undefined)) return true;
  const machines = [valueAt(tree, ['nodes', 'controllers']), valueAt(tree, ['nodes', 'compute_nodes'])].flat();
  return machines.some((machine) => signsOfMachines.some((key) => valueAt(machine, [key]) !== undefined));
}

/** Pure. `source` must be free of errors and hold a section of keys; `env` is the real environment. */
export function translateOldFile(source: YamlSource, file: object, env: Variables): Translation {
  const translation = new Translator(source, file).result();
  const messages = [...translation.messages, ...otherValues(source, env)];
  return {...translation, messages: messages.toSorted((a, b) => a.line - b.line)};
}

/** The old scripts took a variable from the file, whatever the shell said. */
function otherValues(source: YamlSource, env: Variables): readonly ConfigMessage[] {
  const section = valueAt(source.value, ['environment']);
  if (typeof section !== 'object' || section === null) return [];
  return Object.entries(section).flatMap(([name, value]) => {
    const real = env[name];
    if (real === undefined || real === '' || real === String(value ?? '')) return [];
    const what = t('the environment variable {name} has a different value, which overrides this one', {name});
    return [
      messageAt(source, ['environment', name], 'warning', what, t('unset {name}, or use the same value here', {name})),
    ];
  });
}

class Translator {
  readonly #source: YamlSource;
  readonly #file: object;
  readonly #names: UsualNames;
  readonly #old: OldFile;
  readonly #target = new TargetTree();
  readonly #messages: ConfigMessage[] = [];
  readonly #fates = new Map<string, Fate>();
  readonly #preferred = new Set<string>();
  readonly #rules = new Map<string, Rule | undefined>();
  /** With `cluster.name` somebody writes today's format and has kept old keys: what is missing means what it means today. */
  readonly #isMixed: boolean;

  constructor(source: YamlSource, file: object) {
    this.#source = source;
    this.#file = file;
    this.#names = usualNames(file);
    this.#old = new OldFile(this.#names.tree);
    this.#isMixed = this.#old.at('cluster', 'name') !== undefined;
  }

  result(): Translation {
    for (const {path, value} of leavesOf(this.#names.tree, [])) this.#translate(path, value);
    if (!this.#isMixed) {
      for (const {path, value, near, warning} of missingValues(this.#old)) {
        if (this.#target.has(path)) continue;
        this.#target.write({path, value, from: near, own: false});
        if (warning !== undefined) this.#say('warning', near, warning.what, warning.hint);
      }
    }
    const {value, origins} = this.#target.build();
    return {
      source: translatedSource(this.#source, value, origins, this.#names.written),
      written: this.#isMixed
        ? this.#file
        : Object.fromEntries(Object.entries(this.#file).map(([key, each]) => [key, withDollars(each)])),
      messages: this.#messages,
      fates: this.#fates,
    };
  }

  #translate(path: KeyPath, value: unknown): void {
    const written = this.#names.written(path);
    // What a moved section was given on its way is no key of the file.
    if (valueAt(this.#source.value, written) === undefined) return;
    const name = patternName(written);
    const rule = this.#ruleOf(name, path);
    if (rule === undefined) this.#withoutRule(name, path, value);
    else this.#byRule(rule, name, path, value);
  }

  #ruleOf(name: string, path: KeyPath): Rule | undefined {
    if (!this.#rules.has(name)) {
      this.#rules.set(
        name,
        rules.find(({keys}) => matchPath(keys, path) !== undefined),
      );
    }
    return this.#rules.get(name);
  }

  #withoutRule(name: string, path: KeyPath, value: unknown): void {
    const isKnown = schemaAt(path) !== undefined;
    this.#fates.set(name, isKnown ? 'taken' : 'unknown');
    if (isKnown || this.#isMixed) {
      this.#write(path, path, value, true);
      return;
    }
    const near = nearestWord(String(path.at(-1)), siblingsOf(path));
    const hint =
      near === undefined ? t('remove it, or correct its name') : t('did you mean {word}?', {word: `"${near}"`});
    this.#say('warning', path, t('this key is unknown to both the legacy scripts and hpcha-tui'), hint);
  }

  #byRule(rule: Rule, name: string, path: KeyPath, value: unknown): void {
    const found = matchPath(rule.keys, path) ?? [];
    const context: Context = {
      old: this.#old,
      path,
      warn: (what, hint) => this.#say('warning', path, what, hint),
      refuse: (what, hint) => this.#say('error', path, what, hint),

      leaveOut: () => this.#target.leaveOut(this.#elementOf(rule, found, path)),
    };
    const targets = rule.targets.map(({path: target, convert}) => ({path: targetPath(target, found), convert}));
    if (!this.#fates.has(name)) this.#fates.set(name, rule.fate);
    if (value === null) return;
    rule.checks?.(value, context);
    for (const target of targets) {
      const converted = target.convert(value, context);
      if (converted !== undefined) this.#write(target.path, path, converted, keyName(target.path) === keyName(path));
    }
  }

  /** The element of today's list that an old key belongs to. */
  #elementOf(rule: Rule, found: KeyPath, path: KeyPath): KeyPath {
    const [target] = rule.targets;
    const full = target === undefined ? path : targetPath(target.path, found);
    return full.slice(0, full.findLastIndex((part) => typeof part === 'number') + 1);
  }

  #write(path: KeyPath, from: KeyPath, value: unknown, own: boolean): void {
    const [list, oldList] = [listOf(path), listOf(from)];
    // Elements of two lists would mix.
    if (!own && keyName(list) !== keyName(oldList) && list.length > 0 && Array.isArray(this.#old.at(...list))) {
      this.#prefer(list, oldList);
      return;
    }
    const other = this.#target.write({path, from, value: this.#isMixed ? value : withDollars(value), own});
    if (other === undefined || other.own === own) return;
    this.#prefer(path, own ? other.from : from);
  }

  /** Today's name of a thing wins over the old one. */
  #prefer(own: KeyPath, old: KeyPath): void {
    const names = `${keyName(own)} ${keyName(old)}`;
    if (this.#preferred.has(names)) return;
    this.#preferred.add(names);
    this.#say(
      'warning',
      old,
      t('{key} has a different value and takes precedence', {key: keyName(own)}),
      t('remove one of the two'),
    );
  }

  #say(level: ConfigMessage['level'], path: KeyPath, what: Text, hint: Text): void {
    this.#messages.push(messageAt(this.#source, this.#names.written(path), level, what, hint));
  }
}

/** The first list on the way; empty where there is none. */
function listOf(path: KeyPath): KeyPath {
  return path.slice(
    0,
    Math.max(
      path.findIndex((part) => typeof part === 'number'),
      0,
    ),
  );
}

/** Single values, lists of single values, and sections without any. */
function* leavesOf(node: unknown, path: KeyPath): Generator<{readonly path: KeyPath; readonly value: unknown}> {
  const children: readonly (readonly [string | number, unknown])[] = Array.isArray(node)
    ? node.map((inner: unknown, index) => [index, inner] as const)
    : typeof node === 'object' && node !== null
      ? Object.entries(node)
      : [];
  const isList = Array.isArray(node) && children.every(([, inner]) => typeof inner !== 'object' || inner === null);
  if (children.length === 0 || isList) yield {path, value: node};
  else for (const [key, inner] of children) yield* leavesOf(inner, [...path, key]);
}

/** Keys that a rule names in the same section. */
function siblingsOf(path: KeyPath): readonly string[] {
  const above = path.slice(0, -1);
  return rules.flatMap(({keys}) => {
    const last = keys[path.length - 1];
    const isBeside = matchPath(keys.slice(0, above.length), above) !== undefined;
    return isBeside && last?.kind === 'names' ? last.names : [];
  });
}

/** The old scripts knew `${NAME}` and nothing else: every other dollar sign is one, which is `$$` today. */
function withDollars(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withDollars);
  if (typeof value === 'object' && value !== null) {
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withDollars(inner)]));
  }
  return typeof value === 'string' ? value.replaceAll(/\$(?!\{[A-Za-z_]\w*(:-[^}]*)?\})/g, '$$$$') : value;
}
