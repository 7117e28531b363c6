// The command `journal`: what was done to this cluster, by whom and why, from every copy; and whether a copy was rewritten.

import {operationClasses} from '../actions/past-runs.ts';
import {concat, type Text, translate} from '../core/message.ts';
import {endedBadly, isSettled, type PastOperation} from '../core/run-event.ts';
import {type AuditLine, type AuditProblem, mergeAudit, verifyAudit} from '../runner/audit/chain.ts';
import {asPast, readAudit} from '../runner/audit/copies.ts';
import {stateDirectory} from '../runner/record/run-directory.ts';
import {phraseOf, t} from '../text/phrases.ts';
import {recognized} from '../text/stored.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {tableLines} from './run/plan-text.ts';
import {withSession} from './run/session.ts';

const shown = 30;

/** Newest last; `--json` has all of them with every field. */
export async function runJournal(io: CliIo, options: CommandOptions): Promise<number> {
  return withSession(io, options, async ({loaded, transport}) => {
    const {config} = loaded;
    const connections = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
    const copies = await readAudit(stateDirectory(io.env), config.cluster.name, connections, io.signal);
    const lines = mergeAudit(copies);
    const language = languageOf(options, io.env);
    const textOf = (text: Text): string => translate(text, language);
    for (const {name, text} of copies)
      if (text === null) io.stderr(`${textOf(t('cannot read the audit log on {name}', {name}))}\n`);
    if (options.json) io.stdout(`${JSON.stringify({schema: 1, operations: lines})}\n`);
    else {
      io.stdout(
        `${tableLines({head: head.map(textOf), rows: lines.slice(-shown).map((line) => rowOf(line, textOf))}).join('\n')}\n`,
      );
      for (const {runId, action} of heldBack(lines.map(asPast)))
        io.stdout(
          `${textOf(t('run {run} did not finish successfully and has not been acknowledged: {command}', {run: runId, command: `hpcha-tui acknowledge --run ${runId} (${action})`}))}\n`,
        );
    }
    return 0;
  });
}

/** Newest bad ends that keep their class closed. */
function heldBack(past: readonly PastOperation[]): readonly PastOperation[] {
  return operationClasses.flatMap(({members}) => {
    const newest = past.findLast(({action, touched, safe}) => members.includes(action) && touched && !safe);
    return newest === undefined || !endedBadly(newest) || isSettled(newest, past) ? [] : [newest];
  });
}

const head = (['when', 'operation', 'who', 'why', 'result', 'took', 'run'] as const).map((id) => t(id));

/** What a person has written (the reason) stays as it was written. */
function rowOf(
  {at, title, operator, reason, result, tookMs, opId}: AuditLine,
  textOf: (text: Text) => string,
): readonly string[] {
  const when = `${at.slice(0, 10)} ${at.slice(11, 19)}`;
  return [
    when,
    textOf(recognized(title)),
    operator,
    reason ?? '',
    textOf(phraseOf(result)),
    `${(tookMs / 1000).toFixed(1)} s`,
    opId,
  ];
}

/** Exit code 0: every copy that was read is whole and agrees with what the others remember; 2: one was changed; 3: one was not read. */
export async function runJournalVerify(io: CliIo, options: CommandOptions): Promise<number> {
  return withSession(io, options, async ({loaded, transport}) => {
    const {config} = loaded;
    const connections = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
    const copies = await readAudit(stateDirectory(io.env), config.cluster.name, connections, io.signal);
    const problems = verifyAudit(copies);
    const unread = copies.filter(({text}) => text === null).map(({name}) => name);
    if (options.json) {
      io.stdout(`${JSON.stringify({schema: 1, copies: copies.map(({name}) => name), unread, problems})}\n`);
    } else {
      const language = languageOf(options, io.env);
      for (const line of verifyLines(copies.length, problems, unread)) io.stdout(`${translate(line, language)}\n`);
    }
    return problems.length > 0 ? 2 : unread.length > 0 ? 3 : 0;
  });
}

/** In English: the reader's language is the caller's business. */
export function verifyLines(
  copies: number,
  problems: readonly AuditProblem[],
  unread: readonly string[],
): readonly Text[] {
  if (problems.length === 0 && unread.length === 0)
    return [t('✔ all {count} replicas of the audit log are intact and consistent', {count: copies})];
  return [
    ...problems.map(({copy, line, what}) =>
      line === 0 ? concat`✖ ${copy}: ${what}` : t('✖ {copy}, line {line}: {what}', {copy, line, what}),
    ),
    ...unread.map((name) => t('? {copy}: cannot read the audit log', {copy: name})),
  ];
}
