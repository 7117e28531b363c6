// `config log` and `config diff`: read the revisions that the controllers keep. Neither prints a secret.

import {inputError} from '../../../actions/input-validation.ts';
import {cleanText} from '../../../base/core/clean-text.ts';
import {HpchaError} from '../../../base/core/error.ts';
import {joinTexts, type Text, translate} from '../../../base/core/message.ts';
import {formatDateTime} from '../../../base/core/quantity.ts';
import {t} from '../../../base/text/phrases.ts';
import type {LoadedConfig} from '../../../engine/config/load.ts';
import {changeLines, settingChanges} from '../../../engine/config/revisions/settings.ts';
import {type LogEntry, logEntries} from '../../../engine/operate/revisions/authorship.ts';
import {descentOf} from '../../../engine/operate/revisions/descent.ts';
import {type History, readHistory} from '../../../engine/operate/revisions/history.ts';
import {readWorkingCopy, type WorkingCopy} from '../../../engine/operate/revisions/working-copy.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import type {HostInspector} from '../../../engine/transport/host.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import type {CommandOptions} from '../options.ts';
import {withSession} from '../run/session.ts';

const defaultEntries = 20;

export function positiveNumber(name: string, given: unknown): number | undefined {
  if (given === undefined) return undefined;
  if (/^[1-9]\d{0,8}$/.test(String(given))) return Number(given);
  throw inputError('config', t('{flag} {value}: expected a number', {flag: name, value: String(given)}));
}

export function printLines(write: (text: string) => void, lines: readonly Text[], io: CliIo, options: CommandOptions) {
  const language = languageOf(options, io.env);
  for (const line of lines) write(`${cleanText(translate(line, language))}\n`);
}

/** Rejects with `missing` if the cluster has no revision yet. */
export async function requireHistory(
  inspectors: readonly HostInspector[],
  io: CliIo,
  options: CommandOptions,
): Promise<History> {
  const {history, unread} = await readHistory(inspectors, io.signal);
  const warning = t('the revisions on {hosts} could not be read', {hosts: unread.join(', ')});
  if (unread.length > 0) printLines(io.stderr, [t('warning: {what}', {what: warning})], io, options);
  if (history.current > 0) return history;
  throw new HpchaError({
    code: 'missing',
    where: 'config',
    what: t('the controllers have no revision of the configuration yet'),
    hint: t('run hpcha-tui setup with the file that the cluster was set up from'),
  });
}

export function withHistory<T>(
  io: CliIo,
  options: CommandOptions,
  use: (history: History, loaded: LoadedConfig) => Promise<T>,
): Promise<T> {
  return withSession(io, options, async ({loaded, transport}) => {
    const inspectors = loaded.config.nodes.controllers.map(({hostname}) => transport.connection(hostname).inspector);
    return use(await requireHistory(inspectors, io, options), loaded);
  });
}

export async function workingCopyOf({source, path}: LoadedConfig, history: History): Promise<WorkingCopy> {
  if (source === undefined) throw new HpchaError({code: 'bug', where: path, what: 'it was not loaded from a file'});
  return readWorkingCopy(source, source.text, (await history.read(history.current)).content.attachments);
}

export function runConfigLog(io: CliIo, options: CommandOptions): Promise<number> {
  const most = positiveNumber('--last', options['last']) ?? defaultEntries;
  return withHistory(io, options, async (history) => {
    const revisions = await logEntries(history, 0, most);
    if (options.json) io.stdout(`${JSON.stringify({schema: 1, current: history.current, revisions})}\n`);
    else printLines(io.stdout, revisions.flatMap(entryLines), io, options);
    return 0;
  });
}

export function entryLines({revision, at, author, action, reason, changes}: LogEntry): readonly Text[] {
  const facts = [formatDateTime(Date.parse(at)), author, action, ...(reason === null ? [] : [reason])];
  const none = revision === 1 ? t('the first revision') : t('only comments, layout or ssh settings');
  return [
    joinTexts([t('revision {revision}', {revision}), ...facts], '  '),
    ...(changes.length === 0 ? [none] : changes).map((line) => joinTexts(['    ', line])),
  ];
}

/** Exit code 1 if some settings differ. */
export function runConfigDiff(io: CliIo, options: CommandOptions, args: readonly string[]): Promise<number> {
  const [from, to] = args.map((given) => positiveNumber('diff', given));
  return withHistory(io, options, async (history, loaded) => {
    const old = await history.read(from ?? history.current);
    const now = to === undefined ? await workingCopyOf(loaded, history) : await history.read(to);
    const changes = changeLines(settingChanges(old.settings, now.settings));
    const descent = from === undefined ? await descentOf(now, history, stateDirectory(io.env)) : undefined;
    const lacked = changeLines(descent?.lacked ?? []);
    const sides = {from: old.number, to: to === undefined ? loaded.path : t('revision {revision}', {revision: to})};
    const lines = [
      changes.length === 0
        ? t('{to} has the same settings as revision {from}.', sides)
        : t('From revision {from} to {to}:', sides),
      ...changes,
      ...(lacked.length === 0 ? [] : [t('The file lacks changes of the cluster. Run: hpcha-tui config pull')]),
    ];
    if (options.json) io.stdout(`${JSON.stringify({schema: 1, from: old.number, to: to ?? null, changes, lacked})}\n`);
    else printLines(io.stdout, lines, io, options);
    return changes.length === 0 ? 0 : 1;
  });
}
