// `journal` and `journal verify`: shows the audit log, merged from all its replicas, and checks it for tampering.

import {operationClasses} from '../../actions/operation-classes.ts';
import {concat, type Text, translate} from '../../base/core/message.ts';
import {endedUnsuccessfully, isAcknowledgedOrUndone, type PastOperation} from '../../base/core/past-operation.ts';
import {phraseOf, t} from '../../base/text/phrases.ts';
import {recognized} from '../../base/text/stored.ts';
import type {AuditLine} from '../../engine/runner/audit/chain.ts';
import {toPastOperation} from '../../engine/runner/audit/past-operations.ts';
import {readAudit} from '../../engine/runner/audit/replicas.ts';
import {type AuditProblem, mergeAudit, verifyAudit} from '../../engine/runner/audit/verify.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {tableLines} from './run/plan-text.ts';
import {withSession} from './run/session.ts';

const shownEntries = 30;

/** The table shows the latest entries, newest last. `--json` prints every entry with all fields. */
export async function runJournal(io: CliIo, options: CommandOptions): Promise<number> {
  return withSession(io, options, async ({loaded, transport}) => {
    const {config} = loaded;
    const connections = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
    const copies = await readAudit(stateDirectory(io.env), config.cluster.name, connections, io.signal);
    const lines = mergeAudit(copies);
    const language = languageOf(options, io.env);
    const translated = (text: Text): string => translate(text, language);
    for (const {name, text} of copies)
      if (text === null) io.stderr(`${translated(t('cannot read the audit log on {name}', {name}))}\n`);
    if (options.json) io.stdout(`${JSON.stringify({schema: 1, operations: lines})}\n`);
    else {
      io.stdout(
        `${tableLines({head: head.map(translated), rows: lines.slice(-shownEntries).map((line) => auditRow(line, translated))}).join('\n')}\n`,
      );
      for (const {runId, action} of blockingRuns(lines.map(toPastOperation)))
        io.stdout(
          `${translated(t('run {run} did not finish successfully and has not been acknowledged: {command}', {run: runId, command: `hpcha-tui acknowledge --run ${runId} (${action})`}))}\n`,
        );
    }
    return 0;
  });
}

/** The unacknowledged failed runs that block further operations of their class. */
function blockingRuns(past: readonly PastOperation[]): readonly PastOperation[] {
  return operationClasses.flatMap(({members}) => {
    const newest = past.findLast(({action, touched, safe}) => members.includes(action) && touched && !safe);
    return newest === undefined || !endedUnsuccessfully(newest) || isAcknowledgedOrUndone(newest, past) ? [] : [newest];
  });
}

const head = (['when', 'operation', 'who', 'why', 'result', 'took', 'run'] as const).map((id) => t(id));

/** The reason is the operator's own text, so it is not translated. */
function auditRow(
  {at, title, operator, reason, result, tookMs, opId}: AuditLine,
  translated: (text: Text) => string,
): readonly string[] {
  const when = `${at.slice(0, 10)} ${at.slice(11, 19)}`;
  return [
    when,
    translated(recognized(title)),
    operator,
    reason ?? '',
    translated(phraseOf(result)),
    `${(tookMs / 1000).toFixed(1)} s`,
    opId,
  ];
}

/** Exit code 0: all replicas are intact and consistent. 2: one was modified. 3: one could not be read. */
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
