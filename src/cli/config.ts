// The commands `config init|check|schema|path`: everything about the file, nothing over the network.

import {randomBytes} from 'node:crypto';
import {open, readFile, realpath, rename, rm} from 'node:fs/promises';
import {basename, extname, resolve} from 'node:path';
import {groupMessages, validKeysHint} from '../config/fault-messages.ts';
import {configFileName, findConfig} from '../config/find-config.ts';
import {jsonSchema} from '../config/known-keys.ts';
import {importText} from '../config/legacy/import-text.ts';
import type {Fate} from '../config/legacy/rules.ts';
import type {Translation} from '../config/legacy/translate.ts';
import {loadConfig, reviewFile} from '../config/load.ts';
import type {ConfigMessage} from '../config/message.ts';
import {readKey} from '../config/read-key.ts';
import {HpchaError} from '../core/error.ts';
import {concat, type Language, type Text, translate} from '../core/message.ts';
import {Secret} from '../core/secret.ts';
import {oldFileText} from '../text/commands.ts';
import {t} from '../text/phrases.ts';
import type {CliIo} from './io.ts';
import {printWarnings} from './loaded-config.ts';
import {languageOf} from './options.ts';

/** Of the template: known to everybody, so that every file gets secrets of its own (144 bits, in letters that nothing has to quote). */
const placeholder = 'change-me';

/** The templates differ only in their comments. */
const templates: Readonly<Record<Language, string>> = {
  en: 'config/my_multihead_cluster.yaml',
  ko: 'config/my_multihead_cluster.ko.yaml',
};

/** Writes the commented example with mode 0600. Never overwrites. */
export async function runConfigInit(
  io: CliIo,
  path: string = configFileName,
  language: Language = 'en',
): Promise<number> {
  const handle = await open(path, 'wx', 0o600).catch((cause: unknown) => {
    const exists = cause instanceof Error && 'code' in cause && cause.code === 'EEXIST';
    throw new HpchaError({
      code: exists ? 'refused' : 'config',
      where: path,
      what: exists ? t('the file already exists; nothing was changed') : t('cannot write the file'),
      hint: exists
        ? t('check it with hpcha-tui config check, or choose another name: hpcha-tui config init OTHER.yaml')
        : t('choose a directory for which you have write permission'),
      cause,
    });
  });
  try {
    const example = (await import('../assets.ts')).templateText(templates[language]);
    await handle.writeFile(example.replaceAll(placeholder, () => randomBytes(18).toString('base64url')));
  } finally {
    await handle.close();
  }
  io.stdout(`${t('{path} was created with mode 0600. Edit it, then run: hpcha-tui config check', {path})[language]}\n`);
  return 0;
}

/**
 * Validates without touching the network; warnings on stderr, the answer on stdout, exit 78 on errors.
 * `all`: messages that are alike one by one, and every key of an old file by its name.
 */
export async function runConfigCheck(
  io: CliIo,
  options: {
    readonly config?: string;
    readonly json: boolean;
    readonly all?: boolean;
    readonly lang?: Language | undefined;
  },
): Promise<number> {
  const path = findConfig(options.config, io.env, io.cwd);
  const all = options.all ?? false;
  const {config, messages, source, translation} = await reviewFile(path, io.env, all);
  if (options.json) {
    const keys = translation === undefined ? {} : {keys: Object.fromEntries(translation.fates)};
    io.stdout(`${JSON.stringify({schema: 1, path, valid: true, warnings: messages, ...keys})}\n`);
    return 0;
  }
  const language = languageOf(options, io.env);
  const shown = (some: readonly ConfigMessage[]): readonly ConfigMessage[] =>
    all ? some : groupMessages(some, source);
  const decisions = translation?.messages ?? [];
  if (translation !== undefined) {
    const toDecide = shown(decisions);
    const report = translationReport(translation.fates, toDecide.length, language, all);
    io.stdout(`${path}: ${report.join('\n')}\n`);
    for (const message of toDecide) io.stdout(`${translate(formatDecision(message), language)}\n`);
  }
  printWarnings(io, shown(messages.filter((message) => !decisions.includes(message))), language);
  const nodes = config.nodes.compute_nodes.length;
  const about = {
    path,
    cluster: config.cluster.name,
    controllers: config.nodes.controllers.length,
    vip: config.network.vip,
  };
  const good =
    nodes === 1
      ? t('{path}: valid. {cluster}: {controllers} controllers, 1 compute node, VIP {vip}', about)
      : t('{path}: valid. {cluster}: {controllers} controllers, {nodes} compute nodes, VIP {vip}', {...about, nodes});
  io.stdout(`${translate(good, language)}\n`);
  if (translation !== undefined) io.stdout(`${oldFileText(language, 'next')}\n`);
  return 0;
}

/** The file stands in the line above. */
function formatDecision({line, key, what, hint}: ConfigMessage): Text {
  const decision = concat`    ${t('line {line}, {key}: {what}', {line, key, what})}`;
  return hint === undefined ? decision : concat`${decision}\n      ${t('do: {hint}', {hint})}`;
}

export function runConfigSchema(io: CliIo): number {
  io.stdout(`${JSON.stringify(jsonSchema(), null, 2)}\n`);
  return 0;
}

/** Which file would be used. */
export async function runConfigPath(io: CliIo, given: string | undefined): Promise<number> {
  const path = findConfig(given, io.env, io.cwd);
  const exists = await readFile(path).then(
    () => true,
    () => false,
  );
  io.stdout(`${path}\n`);
  return exists ? 0 : 78;
}

// `config get KEY`: one value for a script, by today's name of the key or by that of the old files.

/**
 * Prints a single value as it is, a list of them one a line, a section as JSON. Exit code 1 and no output for a key without a value.
 * Errors: `usage` for a key that no format has, `refused` for a password without `reveal`.
 */
export async function runConfigGet(
  io: CliIo,
  key: string,
  options: {
    readonly config: string | undefined;
    readonly reveal: boolean;
    readonly json: boolean;
    readonly language: Language;
  },
): Promise<number> {
  const review = await reviewFile(findConfig(options.config, io.env, io.cwd), io.env);
  const found = readKey(review, key, io.env);
  if (found.kind === 'unknown') {
    const hint = validKeysHint(found.validKeys, found.near);
    throw new HpchaError({code: 'usage', where: 'config get', what: t('unknown configuration key {key}', {key}), hint});
  }
  if (found.kind === 'unset') {
    io.stderr(`${t('{key} is not set', {key})[options.language]}\n`);
    return 1;
  }
  if (found.isSecret && !options.reveal) {
    const hint = `hpcha-tui config get ${key} --reveal`;
    throw new HpchaError({
      code: 'refused',
      where: key,
      what: t('this value is a secret and is printed only with --reveal'),
      hint,
    });
  }
  const value = options.reveal ? revealed(found.value) : masked(found.value, '');
  io.stdout(`${options.json ? JSON.stringify(value) : textOf(value)}\n`);
  return 0;
}

function textOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const isPlain = Array.isArray(value) && value.every((each) => typeof each !== 'object' || each === null);
  return isPlain ? value.join('\n') : JSON.stringify(value);
}

function revealed(value: unknown): unknown {
  if (value instanceof Secret) return value.reveal();
  return mapped(value, revealed);
}

/** Old files hold their secrets as plain text: the name of the key tells them. */
function masked(value: unknown, key: string): unknown {
  const isSecret = value instanceof Secret || (typeof value === 'string' && /password|secret|webhook/i.test(key));
  return isSecret ? '•••' : mapped(value, masked);
}

function mapped(value: unknown, change: (inner: unknown, key: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((inner: unknown) => change(inner, ''));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, change(inner, key)]));
}

// `config import`: writes a file of the replaced scripts in today's format, beside the old one.

/**
 * The old file stays as it is. Errors: `config` for an old file with errors, `refused` where the new one is there already
 * (unless `force`) or the file is one of today.
 */
export async function runConfigImport(
  io: CliIo,
  old: string,
  options: {readonly output: string | undefined; readonly force: boolean; readonly language: Language},
): Promise<number> {
  const from = resolve(io.cwd, old);
  const {translation} = await reviewFile(from, io.env);
  if (translation === undefined) {
    const hint = t('no import is needed; check it with: hpcha-tui config check --config {file}', {file: old});
    throw new HpchaError({code: 'refused', where: old, what: t('the file is already in the current format'), hint});
  }
  const ending = extname(from);
  const output = options.output ?? `${from.slice(0, from.length - ending.length)}.new${ending || '.yaml'}`;
  const to = resolve(io.cwd, output);
  if ((await realpath(to).catch(() => to)) === (await realpath(from))) {
    throw new HpchaError({
      code: 'refused',
      where: output,
      what: t('the output file is the same as the input file'),
      hint: t('choose another file with --output'),
    });
  }
  await writePrivate(to, importText(translation, basename(from)), options.force);
  const created = t(
    '{path} was created with mode 0600; {old} is unchanged. Next: hpcha-tui config check --config {path}',
    {path: output, old},
  );
  io.stdout(`${created[options.language]}\n`);
  return 0;
}

/** Whole or not at all. */
export async function writePrivate(path: string, text: string, force: boolean): Promise<void> {
  const partial = force ? `${path}.${randomBytes(4).toString('hex')}` : path;
  const handle = await open(partial, 'wx', 0o600).catch((cause: unknown) => {
    const exists = cause instanceof Error && 'code' in cause && cause.code === 'EEXIST';
    throw new HpchaError({
      code: exists ? 'refused' : 'config',
      where: path,
      what: exists ? t('the file already exists; nothing was changed') : t('cannot write the file'),
      hint: exists
        ? t('use --output OTHER.yaml, or --force to overwrite the file')
        : t('choose a directory for which you have write permission'),
      cause,
    });
  });
  try {
    await handle.writeFile(text);
    await handle.close();
    if (force) await rename(partial, path);
  } catch (error) {
    await rm(partial, {force: true});
    throw error;
  }
}

// `config sudoers`: the rights of an account that may look and nothing else, word for word.

const usualUser = 'hpcha-watch';

/** Touches no network. The file differs from cluster to cluster: it names this one's volume, VIP and places. */
export async function runConfigSudoers(
  io: CliIo,
  given: string | undefined,
  user: string = usualUser,
): Promise<number> {
  // useradd(8): what is no name of an account could be a line of its own in the file.
  if (!/^[a-z_][a-z0-9_-]{0,31}$/.test(user)) {
    throw new HpchaError({
      code: 'usage',
      where: 'config sudoers',
      what: t('{name} is not a valid account name', {name: user}),
    });
  }
  const {config} = await loadConfig(findConfig(given, io.env, io.cwd), io.env);
  io.stdout((await import('../probes/catalogue.ts')).sudoersFor(config, user));
  return 0;
}

// What `config check` says of a file of the replaced scripts: what became of its keys, and which need a decision.

/** Lines of the report; those to decide follow it. `all`: with the name of every key. */
function translationReport(
  fates: Translation['fates'],
  decisions: number,
  language: Language,
  all: boolean,
): readonly string[] {
  const keysOf = (fate: Fate): readonly string[] => [...fates].filter(([, each]) => each === fate).map(([key]) => key);
  const named = (keys: readonly string[]): readonly string[] => (all ? keys.map((key) => `      ${key}`) : []);
  const reasons = (['unread', 'fixed', 'seen', 'site', 'own-words'] as const)
    .map((fate) => ({fate, keys: keysOf(fate)}))
    .filter(({keys}) => keys.length > 0)
    .toSorted((a, b) => b.keys.length - a.keys.length);
  const count = (list: readonly {readonly keys: readonly string[]}[]): number =>
    list.reduce((sum, {keys}) => sum + keys.length, 0);

  const [taken, translated, unknown] = [keysOf('taken'), keysOf('translated'), keysOf('unknown')];

  return [
    oldFileText(language, 'head', {keys: fates.size}),
    `  ${oldFileText(language, 'used', {used: taken.length + translated.length, translated: translated.length})}`,
    ...named([...taken, ...translated]),
    ...(reasons.length === 0 ? [] : [`  ${oldFileText(language, 'without', {count: count(reasons)})}`]),
    ...reasons.flatMap(({fate, keys}) => [`    ${oldFileText(language, fate, {count: keys.length})}`, ...named(keys)]),

    ...(unknown.length === 0
      ? []
      : [`  ${oldFileText(language, 'unknown', {count: unknown.length})}`, ...named(unknown)]),
    ...(decisions === 0 ? [] : [`  ${oldFileText(language, 'decisions', {count: decisions})}:`]),
  ];
}
