// `config pull`: brings the administrator's file up to a revision of the cluster. It changes no host.

import {existsSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {dirname, resolve} from 'node:path';
import {quoteArgument} from '../../../base/core/argv.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {reviewConfig} from '../../../engine/config/load.ts';
import {mergeConfigText, withOwnLogin} from '../../../engine/config/revisions/merge.ts';
import {configOf} from '../../../engine/config/revisions/revision.ts';
import {settingChanges, settingsOf} from '../../../engine/config/revisions/settings.ts';
import {logEntries} from '../../../engine/operate/revisions/authorship.ts';
import {descentOf, rememberBase} from '../../../engine/operate/revisions/descent.ts';
import type {History, Revision} from '../../../engine/operate/revisions/history.ts';
import {originOf, type WorkingCopy} from '../../../engine/operate/revisions/working-copy.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import {editableConfig} from '../edit-config.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import {type CommandOptions, oneConfig} from '../options.ts';
import {connector, parseTarget} from '../without-config.ts';
import {entryLines, positiveNumber, printLines, requireHistory, withHistory, workingCopyOf} from './history.ts';
import {pullAttachments} from './pull-attachments.ts';
import {writePrivate} from './write-private.ts';

/** The file as it was written. `base` is what the administrator's files descend from. */
type Written = {
  readonly path: string;
  readonly text: string;
  readonly theirs: Revision;
  readonly base: Pick<WorkingCopy, 'content'> | undefined;
  readonly conflicts: readonly string[];
  readonly news: readonly Text[];
};

/** Exit code 1 if the administrator has to review the result. */
export async function runConfigPull(io: CliIo, options: CommandOptions, target?: string): Promise<number> {
  const number = positiveNumber('--revision', options['revision']);
  const path = resolve(io.cwd, findConfig(oneConfig(options), io.env, io.cwd));
  if (target !== undefined) return pullFromHost(io, options, {path, target, number});
  if (existsSync(path)) return pullIntoFile(io, options, number);
  const hint = t('to get a first copy, name a controller or the VIP: hpcha-tui config pull USER@HOST');
  throw new HpchaError({code: 'config', where: path, what: t('file not found'), hint});
}

export function pullIntoFile(io: CliIo, options: CommandOptions, number?: number): Promise<number> {
  return withHistory(io, options, async (history, loaded) => {
    const file = await editableConfig(io, loaded.path, languageOf(options, io.env));
    const [copy, theirs] = await Promise.all([workingCopyOf(loaded, history), history.read(number ?? history.current)]);
    const descent = await descentOf(copy, history, stateDirectory(io.env));
    // With the file itself as the base, the merge keeps nothing of it but the ssh settings.
    const base = number !== undefined || options['force'] === true ? copy : await history.read(descent.base);
    const mine = file.text.replaceAll('\r\n', '\n');
    const {text, conflicts} = mergeConfigText({base: base.content.text, mine, theirs: theirs.content.text});
    if (text !== mine) await file.write(text);
    const news = number === undefined ? (await logEntries(history, descent.base, 20)).flatMap(entryLines) : [];
    return finish(io, options, history, {path: resolve(loaded.path), text, theirs, base, conflicts, news});
  });
}

function pullFromHost(
  io: CliIo,
  options: CommandOptions,
  {path, target, number}: {readonly path: string; readonly target: string; readonly number: number | undefined},
): Promise<number> {
  const given = (name: string) => (typeof options[name] === 'string' ? options[name] : undefined);
  const language = languageOf(options, io.env);
  const login = {
    identity: given('identity'),
    knownHosts: given('knownHosts'),
    acceptNew: options['acceptNew'] === true,
    language,
  };
  const {host, ssh} = parseTarget('config pull', target, io, login);
  return connector(
    io,
    ssh,
    login,
  )({hostname: host, address: host}, async ({inspector}) => {
    const history = await requireHistory([inspector], io, options);
    const theirs = await history.read(number ?? history.current);
    const text = withOwnLogin(theirs.content.text, ssh);
    const hint = t('omit the host to merge into this file, or replace it with --force');
    const isReplaced = options['force'] === true && existsSync(path);
    if (isReplaced) await writePrivate(`${path}.before`, await readFile(path), true);
    await writePrivate(path, text, isReplaced, hint);
    return finish(io, options, history, {path, text, theirs, base: undefined, conflicts: [], news: []});
  });
}

async function finish(io: CliIo, options: CommandOptions, history: History, written: Written): Promise<number> {
  const {path, text, theirs, base, news} = written;
  const config = configOf(
    {text, variables: {...theirs.content.variables, ...definedIn(io.env)}, attachments: []},
    path,
  );
  const sides = {base: base?.content.attachments ?? [], theirs: theirs.content.attachments};
  const files = config && (await pullAttachments(config, dirname(path), sides));
  // While a stale file is in place, the copy must go on being refused.
  if (!files?.unwritten.some(({isStale}) => isStale))
    await rememberBase(stateDirectory(io.env), await originOf(path), await history.read(history.current), text);
  const conflicts = [...written.conflicts, ...(files?.conflicts ?? [])];
  const missing = await provideVariables(io, options, written);
  const problems = [
    ...conflicts.map((name) =>
      t('You have changed {name} too. It now has the value of the cluster, and yours is in the .before file.', {name}),
    ),
    ...(files?.unwritten ?? []).map(({path: file}) =>
      t('Get {path} from {author}. It is too large for a revision, or outside the directory of the file.', {
        path: file,
        author: theirs.run.operator,
      }),
    ),
    ...(missing.length === 0
      ? []
      : [t('Set the shell variables {names}. --variables FILE writes their values.', {names: missing.join(' ')})]),
    ...(config === undefined ? [t('The merged file has errors. Run: hpcha-tui config check')] : []),
  ];
  const revision = theirs.number;
  const isEarlier = settingChanges(theirs.settings, (await history.read(history.current)).settings).length > 0;
  const done = isEarlier
    ? t('{path} has the settings of revision {revision}. To apply them, run: hpcha-tui setup', {path, revision})
    : t('{path} is up to date with revision {revision}.', {path, revision});
  if (options.json) io.stdout(`${JSON.stringify({schema: 1, file: path, revision, conflicts, problems})}\n`);
  else printLines(io.stdout, [...news, done, ...problems], io, options);
  return problems.length === 0 ? 0 : 1;
}

function definedIn(env: CliIo['env']): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(env).flatMap(([name, value]) => (value ? [[name, value]] : [])));
}

/** Returns the variables that the author's shell had, and without which the file means something else here. */
async function provideVariables(io: CliIo, options: CommandOptions, {text, theirs, path}: Written) {
  const {variables} = theirs.content;
  const meaningWith = (env: CliIo['env']) => {
    const {config} = reviewConfig(path, text, env);
    return config && settingsOf(config, []);
  };
  const others = {...variables, ...definedIn(io.env)};
  const missing = Object.keys(variables).filter(
    (name) =>
      !io.env[name] && settingChanges(meaningWith(others), meaningWith({...others, [name]: undefined})).length > 0,
  );
  const file = options['variables'];
  if (typeof file !== 'string') return missing;
  const lines = missing
    .filter((name) => /^\w+$/.test(name))
    .map((name) => `export ${name}=${quoteArgument(variables[name] ?? '')}\n`);
  await writePrivate(resolve(io.cwd, file), lines.join(''), false, t('choose another file for --variables'));
  return [];
}
