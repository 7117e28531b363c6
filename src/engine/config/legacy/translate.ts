// Translates a legacy configuration file to the current format, in memory and before validation.

import type {Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {schemaAt} from '../known-keys.ts';
import type {ConfigMessage, KeyPath} from '../message.ts';
import {keyName} from '../message.ts';
import {nearestWord} from '../nearest.ts';
import type {Variables} from '../substitute.ts';
import type {YamlSource} from '../yaml-source.ts';
import {messageAt} from '../yaml-source.ts';
import type {Context} from './context.ts';
import {matchPath, patternName, targetPath} from './key-pattern.ts';
import {missingValues} from './missing-values.ts';
import {OldFile, valueAt} from './old-file.ts';
import type {Fate, Rule} from './rules.ts';
import {rules} from './rules.ts';
import type {UsualNames} from './section-aliases.ts';
import {usualNames} from './section-aliases.ts';
import {TargetTree} from './target-tree.ts';
import {translatedSource} from './translated-source.ts';

export type Translation = {
  /** Has the structure of the current format, but the positions and key names of the legacy file. */
  readonly source: YamlSource;
  /** The original file, with its dollar signs escaped as the current format requires. */
  readonly written: object;
  /** Warnings that need a decision, and errors that no translation can fix. */
  readonly messages: readonly ConfigMessage[];
  /** What became of each key. List items count once, as in `nodes.controllers[].priority`. */
  readonly fates: ReadonlyMap<string, Fate>;
};

/** Keys that identify the legacy format. Every legacy file has some of them, and no current file has any. */
const legacyKeys: readonly KeyPath[] = [
  ['cluster_info'],
  ['config_version'],
  ['shared_storage'],
  ['slurm_config'],
  ['nodes', 'controller'],
  ['network', 'vip', 'address'],
];
const legacyHostKeys = ['ssh_user', 'ssh_key_path', 'os_type', 'hardware'];

export function isLegacyFile(tree: unknown): boolean {
  if (legacyKeys.some((path) => valueAt(tree, path) !== undefined)) return true;
  const hosts = [valueAt(tree, ['nodes', 'controllers']), valueAt(tree, ['nodes', 'compute_nodes'])].flat();
  return hosts.some((host) => legacyHostKeys.some((key) => valueAt(host, [key]) !== undefined));
}

/** `source` must have no errors and contain a mapping. `env` is the process environment. */
export function translateLegacyFile(source: YamlSource, file: object, env: Variables): Translation {
  const translation = new Translator(source, file).result();
  const messages = [...translation.messages, ...overriddenVariables(source, env)];
  return {...translation, messages: messages.toSorted((a, b) => a.line - b.line)};
}

/** Warns about shell variables that override the file. The legacy scripts always used the file's value. */
function overriddenVariables(source: YamlSource, env: Variables): readonly ConfigMessage[] {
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
  /**
   * A file with `cluster.name` is in the current format with some legacy keys left over, so the current defaults apply.
   */
  readonly #isMixed: boolean;

  constructor(source: YamlSource, file: object) {
    this.#source = source;
    this.#file = file;
    this.#names = usualNames(file);
    this.#old = new OldFile(this.#names.tree);
    this.#isMixed = this.#old.at('cluster', 'name') !== undefined;
  }

  result(): Translation {
    for (const {path, value} of leaves(this.#names.tree, [])) this.#translate(path, value);
    if (!this.#isMixed) {
      for (const {path, value, near, warning, error} of missingValues(this.#old)) {
        if (this.#target.has(path)) continue;
        this.#target.write({path, value, from: near, own: false});
        if (warning !== undefined) this.#report('warning', near, warning.what, warning.hint);
        if (error !== undefined) this.#report('error', near, error.what, error.hint);
      }
    }
    const {value, origins} = this.#target.build();
    return {
      source: translatedSource(this.#source, value, origins, this.#names.written),
      written: this.#isMixed
        ? this.#file
        : Object.fromEntries(Object.entries(this.#file).map(([key, each]) => [key, escapeDollars(each)])),
      messages: this.#messages,
      fates: this.#fates,
    };
  }

  #translate(path: KeyPath, value: unknown): void {
    const written = this.#names.written(path);
    // Skip keys that were added while a section was moved, because they are not in the file.
    if (valueAt(this.#source.value, written) === undefined) return;
    const name = patternName(written);
    const rule = this.#findRule(name, path);
    if (rule === undefined) this.#withoutRule(name, path, value);
    else this.#byRule(rule, name, path, value);
  }

  #findRule(name: string, path: KeyPath): Rule | undefined {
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
    const near = nearestWord(String(path.at(-1)), siblingKeys(path));
    const hint =
      near === undefined ? t('remove it, or correct its name') : t('did you mean {word}?', {word: `"${near}"`});
    this.#report('warning', path, t('this key is unknown to both the legacy scripts and hpcha-tui'), hint);
  }

  #byRule(rule: Rule, name: string, path: KeyPath, value: unknown): void {
    const found = matchPath(rule.keys, path) ?? [];
    const context: Context = {
      old: this.#old,
      path,
      warn: (what, hint) => this.#report('warning', path, what, hint),
      refuse: (what, hint) => this.#report('error', path, what, hint),

      leaveOut: () => this.#target.leaveOut(this.#listItemPath(rule, found, path)),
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

  /** The item of the translated list that a legacy key belongs to. */
  #listItemPath(rule: Rule, found: KeyPath, path: KeyPath): KeyPath {
    const [target] = rule.targets;
    const full = target === undefined ? path : targetPath(target.path, found);
    return full.slice(0, full.findLastIndex((part) => typeof part === 'number') + 1);
  }

  #write(path: KeyPath, from: KeyPath, value: unknown, own: boolean): void {
    const [list, oldList] = [firstListPath(path), firstListPath(from)];
    // The file has the list under both names, and their items must not be mixed.
    if (!own && keyName(list) !== keyName(oldList) && list.length > 0 && Array.isArray(this.#old.at(...list))) {
      this.#prefer(list, oldList);
      return;
    }
    const other = this.#target.write({path, from, value: this.#isMixed ? value : escapeDollars(value), own});
    if (other === undefined || other.own === own) return;
    this.#prefer(path, own ? other.from : from);
  }

  /** Warns that a key's current name takes precedence over its legacy name. */
  #prefer(own: KeyPath, old: KeyPath): void {
    const names = `${keyName(own)} ${keyName(old)}`;
    if (this.#preferred.has(names)) return;
    this.#preferred.add(names);
    this.#report(
      'warning',
      old,
      t('{key} has a different value and takes precedence', {key: keyName(own)}),
      t('remove one of the two'),
    );
  }

  #report(level: ConfigMessage['level'], path: KeyPath, what: Text, hint: Text): void {
    this.#messages.push(messageAt(this.#source, this.#names.written(path), level, what, hint));
  }
}

/** The path of the first list on the path, or an empty path if there is none. */
function firstListPath(path: KeyPath): KeyPath {
  return path.slice(
    0,
    Math.max(
      path.findIndex((part) => typeof part === 'number'),
      0,
    ),
  );
}

/** Yields scalars, lists of scalars and empty sections. */
function* leaves(node: unknown, path: KeyPath): Generator<{readonly path: KeyPath; readonly value: unknown}> {
  const children: readonly (readonly [string | number, unknown])[] = Array.isArray(node)
    ? node.map((inner: unknown, index) => [index, inner] as const)
    : typeof node === 'object' && node !== null
      ? Object.entries(node)
      : [];
  const isList = Array.isArray(node) && children.every(([, inner]) => typeof inner !== 'object' || inner === null);
  if (children.length === 0 || isList) yield {path, value: node};
  else for (const [key, inner] of children) yield* leaves(inner, [...path, key]);
}

/** The keys that the rules know in the same section. */
function siblingKeys(path: KeyPath): readonly string[] {
  const above = path.slice(0, -1);
  return rules.flatMap(({keys}) => {
    const last = keys[path.length - 1];
    const isSibling = matchPath(keys.slice(0, above.length), above) !== undefined;
    return isSibling && last?.kind === 'names' ? last.names : [];
  });
}

/** The legacy scripts expanded only `${NAME}`. Every other dollar sign is literal, and is now written `$$`. */
function escapeDollars(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(escapeDollars);
  if (typeof value === 'object' && value !== null) {
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, escapeDollars(inner)]));
  }
  return typeof value === 'string' ? value.replaceAll(/\$(?!\{[A-Za-z_]\w*(:-[^}]*)?\})/g, '$$$$') : value;
}
