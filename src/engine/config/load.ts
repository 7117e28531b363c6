// Loads my_multihead_cluster.yaml: checks its permissions, substitutes variables, validates it and fills in the
// defaults.

import {constants} from 'node:fs';
import {access, readFile, stat} from 'node:fs/promises';
import {dirname, resolve} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {joinTexts} from '../../base/core/message.ts';
import type {Secret, SecretValues} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {acceptForms} from './accepted-forms.ts';
import {checkCluster, hostLocations} from './check-cluster.ts';
import {checkDeployable, checkLocalFiles} from './check-deployable.ts';
import {isAboutNodesOption} from './check-partition-nodes.ts';
import {rejectPlaceholders} from './check-secrets.ts';
import {isAboutSlurmAccounts} from './check-slurm-accounts.ts';
import {shapeMessages} from './fault-messages.ts';
import {unixText} from './file-text.ts';
import {groupMessages} from './group-messages.ts';
import {importText} from './legacy/import-text.ts';
import {readSshPassword} from './legacy/ssh-password.ts';
import type {Translation} from './legacy/translate.ts';
import {isLegacyFile, translateLegacyFile} from './legacy/translate.ts';
import type {ConfigMessage, KeyPath, Report} from './message.ts';
import {fileMessage, formatMessage, keyName} from './message.ts';
import {tooManyNodesMessages} from './node-limits.ts';
import {secretValues} from './public-config.ts';
import {environmentDefaults, resolveConfig} from './resolve.ts';
import {type ConfigSource, configSource} from './revisions/source.ts';
import type {ClusterConfig} from './schema.ts';
import {clusterSchema} from './schema.ts';
import {overriddenVariableMessages, overriddenVariables} from './shell-variables.ts';
import {withLocalPaths} from './site-files.ts';
import type {Variables} from './substitute.ts';
import {substitute} from './substitute.ts';
import {undefinedVariableMessages, unreadableVariableMessages} from './variable-messages.ts';
import type {YamlSource} from './yaml-source.ts';
import {messageAt, parseYaml} from './yaml-source.ts';

export type LoadedConfig = {
  readonly path: string;
  readonly config: ClusterConfig;
  readonly secrets: SecretValues;
  readonly source?: ConfigSource;
  readonly warnings: readonly ConfigMessage[];
  /** Warnings that only `setup` and `start` print. */
  readonly setupWarnings: readonly ConfigMessage[];
  /** The variables of the file that the shell overrides. Plans name them. */
  readonly shellVariables?: readonly string[];
  /** Only legacy files have it. Read it through `sshPasswordOf`. */
  readonly sshPassword?: Secret;
};

export type ConfigReview = {
  readonly messages: readonly ConfigMessage[];
  readonly config: ClusterConfig | undefined;
  /** The file as it was validated, before variables were substituted. Undefined if it is not valid YAML. */
  readonly source?: YamlSource;
  /** The same before translation, with dollar signs escaped as the current format requires. */
  readonly written?: object;
  /** Set only for a legacy file. */
  readonly translation?: Translation;
  readonly sshPassword?: Secret;
};

export type ValidReview = ConfigReview & {
  readonly config: ClusterConfig;
  readonly source: YamlSource;
  readonly fileText: string;
};

/**
 * Reads and validates the file. Throws a `config` error (exit code 78) that lists every problem with its line and key.
 * `env` is the process environment, which overrides the file's variables. `edited` replaces the file's text.
 */
export async function loadConfig(path: string, env: Variables, edited?: string): Promise<LoadedConfig> {
  const {config, messages, source, translation, sshPassword, fileText} = await reviewFile(path, env, {edited});
  const unedited = translation === undefined ? fileText : importText(translation, 'a legacy file');
  const decisions = translation?.messages ?? [];
  const isForSetup = (message: ConfigMessage): boolean => isAboutSlurmAccounts(message) || isAboutNodesOption(message);
  const others = messages.filter((message) => !decisions.includes(message) && !isForSetup(message));
  const setupWarnings = messages.filter(isForSetup);
  checkDeployable(config, hostLocations(source), (_level, key, what, hint) =>
    setupWarnings.push(messageAt(source, key, 'warning', what, hint)),
  );
  return {
    path,
    config,
    secrets: secretValues(config),
    source: configSource(resolve(path), edited ?? unedited, unedited, env),
    warnings: [...decisionsSummary(path, groupMessages(decisions, source)), ...groupMessages(others, source)],
    setupWarnings,
    shellVariables: overriddenVariables(source, env),
    ...(sshPassword === undefined ? {} : {sshPassword}),
  };
}

type ReviewOptions = {
  /** Do not group similar errors. */
  readonly all?: boolean;
  readonly edited?: string | undefined;
  /** Also reject a file that can be monitored but not deployed, and report what a plan would report about it. */
  readonly mustBeDeployable?: boolean;
  /** With `mustBeDeployable`, a further check whose code is outside this directory. */
  readonly alsoCheck?: (config: ClusterConfig, report: Report) => Promise<void>;
};

/** Like `loadConfig`, but returns everything that `config check` shows. */
export async function reviewFile(path: string, env: Variables, options: ReviewOptions = {}): Promise<ValidReview> {
  const {all = false, edited, mustBeDeployable = false} = options;
  const text = await readPrivateFile(path);
  const review = reviewConfig(path, edited ?? text, env);
  const {config, source} = review;
  const beforeDeployment = mustBeDeployable ? await deploymentMessages(review, dirname(path), env, options) : [];
  const messages = [...review.messages, ...beforeDeployment].map(
    (message): ConfigMessage =>
      !mustBeDeployable && config !== undefined && isAboutNodesOption(message)
        ? {...message, level: 'warning'}
        : message,
  );
  const errors = messages.filter(({level}) => level === 'error');
  if (errors.length > 0 || config === undefined || source === undefined) {
    const count =
      errors.length === 1
        ? t('1 error in the configuration')
        : t('{count} errors in the configuration', {count: errors.length});
    const shown = all ? errors : groupMessages(errors, source);
    throw new HpchaError({
      code: 'config',
      where: path,
      what: joinTexts([count, ...shown.map(formatMessage)], '\n'),
      hint: t('correct the file, then run: {command}', {command: `hpcha-tui config check --config ${path}`}),
    });
  }
  return {...review, messages, config: withLocalPaths(config, dirname(path)), source, fileText: text};
}

async function deploymentMessages(
  {config, source}: ConfigReview,
  directory: string,
  env: Variables,
  {alsoCheck}: ReviewOptions,
): Promise<readonly ConfigMessage[]> {
  if (config === undefined || source === undefined) return [];
  const messages = [...overriddenVariableMessages(source, env)];
  const report: Report = (level, path, what, hint) => messages.push(messageAt(source, path, level, what, hint));
  rejectPlaceholders(config, report);
  checkDeployable(config, hostLocations(source), report);
  await checkLocalFiles(withLocalPaths(config, directory), report);
  await alsoCheck?.(config, report);
  return messages;
}

/** One warning stands for all of them, because every command prints it. `config check` lists them individually. */
function decisionsSummary(file: string, decisions: readonly ConfigMessage[]): readonly ConfigMessage[] {
  if (decisions.length === 0) return [];
  const what = t('this file is in the legacy format and was translated; keys that need a decision: {count}', {
    count: decisions.length,
  });
  return [
    fileMessage(
      file,
      'warning',
      what,
      t('list them with: {command}', {command: `hpcha-tui config check --config ${file}`}),
    ),
  ];
}

/** Runs every check that needs neither the network nor the disk. */
export function reviewConfig(file: string, text: string, env: Variables): ConfigReview {
  const written = parseYaml(file, text);
  const template = unfilledTemplate(file, text);
  if (template !== undefined) return {messages: [template], config: undefined};
  if (written.errors.length > 0) return {messages: written.errors, config: undefined};
  if (typeof written.value !== 'object' || written.value === null || Array.isArray(written.value)) {
    const what = t('expected key: value pairs, but the file is empty or contains a list');
    return {messages: [messageAt(written, [], 'error', what)], config: undefined};
  }
  const translation = isLegacyFile(written.value) ? translateLegacyFile(written, written.value, env) : undefined;
  const {messages, config} = reviewSource(translation?.source ?? written, env);
  if (translation === undefined) return {messages, config, source: written, written: written.value};
  const sshPassword = readSshPassword(translation, written, env);
  const isUsable = translation.messages.every(({level}) => level !== 'error');
  const refusedKeys = new Set(translation.messages.flatMap(({level, key}) => (level === 'error' ? [key] : [])));
  return {
    messages: [...translation.messages, ...messages.filter(({key}) => !refusedKeys.has(key))],
    config: isUsable ? config : undefined,
    source: translation.source,
    translation,
    written: translation.written,
    ...(sshPassword === undefined ? {} : {sshPassword}),
  };
}

function reviewSource(source: YamlSource, env: Variables): Pick<ConfigReview, 'messages' | 'config'> {
  const tree = typeof source.value === 'object' && source.value !== null ? source.value : {};
  const {value, undefinedVariables, unreadable} = substitute(tree, env);
  const accepted = acceptForms(value, source);
  const tooManyNodes = tooManyNodesMessages(accepted.value, source);
  if (tooManyNodes.length > 0) return {messages: tooManyNodes, config: undefined};
  const inputMessages = [
    ...undefinedVariableMessages(undefinedVariables, unreadable, source),
    ...unreadableVariableMessages(unreadable, source),
    ...accepted.messages,
  ];
  // Compiling a validator takes longer than it saves for a single file.
  const parsed = clusterSchema.safeParse(accepted.value, {jitless: true});
  if (!parsed.success)
    return {messages: [...shapeMessages(parsed.error.issues, source), ...inputMessages], config: undefined};
  const config = resolveConfig(parsed.data, env);
  const faulty: readonly KeyPath[] = [...undefinedVariables.map(({path}) => path), ...unreadable];
  const faultyNames = new Set(faulty.map(keyName));
  const withoutDefault = Object.entries(environmentDefaults)
    .filter(([, variable]) => faultyNames.has(`environment.${variable}`))
    .map(([key]) => key.split('.'));
  const alreadyReported = new Set([...faulty, ...withoutDefault].map(source.nameOf));
  return {
    messages: [...inputMessages, ...checkCluster(config, source).filter(({key}) => !alreadyReported.has(key))],
    config,
  };
}

/** A placeholder has spaces inside its braces or is a whole value, because a password may contain braces too. */
const placeholder = /^[^#]*(\{\{\s+[\w.]+\s+\}\}|:\s*["']?\{\{\s*[\w.]+\s*\}\}["']?\s*(#.*)?$)/;

/** Reports unfilled `{{ NAME }}` placeholders with one message instead of one error per line. */
function unfilledTemplate(file: string, text: string): ConfigMessage | undefined {
  // The body of a webhook has placeholders of its own, in lower case, which are filled in for each alert.
  const lines = text
    .replace(/^alerts:.*(?:[\r\n]+[ #].*)*/m, (section) => section.replaceAll(/\{\{ *[a-z_]+ *\}\}/g, ''))
    .split(/\r\n|\r|\n/);
  const line = lines.findIndex((each) => placeholder.test(each));
  if (line < 0) return undefined;
  const what = t('this file is a template: its {holes} placeholders have not been filled in', {holes: '{{ NAME }}'});
  return {...fileMessage(file, 'error', what, t('replace each placeholder with a value')), line: line + 1, column: 1};
}

async function readPrivateFile(path: string): Promise<string> {
  const facts = await stat(path).catch((cause: unknown) => {
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('file not found'),
      hint: t('create an example with hpcha-tui config init, or select another file with --config FILE'),
      cause,
    });
  });
  if (!facts.isFile()) throw new HpchaError({code: 'config', where: path, what: t('not a regular file')});
  if ((facts.mode & 0o077) !== 0) {
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('the file contains passwords but is accessible to other users (mode {mode})', {
        mode: (facts.mode & 0o777).toString(8),
      }),
      hint: `chmod 600 ${path}`,
    });
  }
  if (facts.size > 8 * 1024 * 1024)
    throw new HpchaError({code: 'config', where: path, what: t('the file is larger than 8 MiB')});
  await access(path, constants.R_OK).catch((cause: unknown) => {
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('no permission to read the file'),
      hint: `whoami; ls -l ${path}`,
      cause,
    });
  });
  return unixText(await readFile(path));
}
