// `doctor`: checks the hosts for problems that would disturb a deployment. The exit code is the worst result.

import {HpchaError} from '../../base/core/error.ts';
import {exitCodeForLevel, type FindingLevel, worstLevel} from '../../base/core/level.ts';
import {type Language, translate} from '../../base/core/message.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {collect} from '../../engine/monitor/collect.ts';
import {type CheckResult, problemsBeforeSetup, runChecks} from '../doctor/checks.ts';
import {inspectHosts} from '../doctor/inspect-hosts.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {makePaint, type Paint} from './paint.ts';
import {noteText} from './run/plan-text.ts';
import {type Session, withSession} from './run/session.ts';
import {glyphs} from './status-text.ts';

export function runDoctor(io: CliIo, options: CommandOptions): Promise<number> {
  return withSession(io, options, async ({loaded: {config}, transport}) => {
    const snapshot = await collect(['reach', 'survey'], {config, transport, now: () => Date.now()}, io.signal);
    const results = runChecks(await inspectHosts(allHosts(config), {config, snapshot}, transport, io.signal));
    if (io.signal.aborted) throw new HpchaError({code: 'cancelled', where: 'doctor', what: 'cancelled'});
    const language = languageOf(options, io.env);
    const paint = makePaint({tty: io.stdoutIsTty, color: options.color, noColor: io.env['NO_COLOR']});
    io.stdout(options.json ? doctorJson(results, language) : doctorText(results, language, paint));
    return exitCodeForLevel(worstLevel(results.map(({level}) => level)));
  });
}

/** Only the controllers are inspected, so that `setup` does not log in to thousands of nodes once more. */
export async function printProblemsBeforeSetup(
  session: Session,
  snapshot: Snapshot,
  language: Language,
): Promise<void> {
  const {io, transport, loaded} = session;
  const {config} = loaded;
  const examination = await inspectHosts(config.nodes.controllers, {config, snapshot}, transport, io.signal);
  for (const finding of problemsBeforeSetup(examination)) io.stderr(`doctor: ${noteText(finding, language)}\n`);
}

export function doctorJson(results: readonly CheckResult[], language: Language): string {
  const checks = results.map(({id, level, findings}) => ({
    check: id,
    level,
    findings: findings.map((each) => ({
      code: each.code,
      level: each.level,
      where: each.where,
      what: findingText(each, language),
    })),
  }));
  return `${JSON.stringify({schema: 1, level: worstLevel(results.map(({level}) => level)), checks})}\n`;
}

export function doctorText(results: readonly CheckResult[], language: Language, paint: Paint): string {
  const mark = (level: FindingLevel): string => paint.level(level, glyphs[level]);
  const lines = results.flatMap(({title, level, findings}) => {
    const isPartial = level === 'unknown' && findings.length === 0;
    const heading = isPartial ? t('{check}: not checked on every controller', {check: title}) : title;
    // The same result on many hosts is printed once.
    const groups = Map.groupBy(findings, ({code, level, params}) => JSON.stringify([code, level, params]));
    const details = [...groups.values()].flatMap((same) =>
      same.slice(0, 1).map(({code, level, params}) => {
        const where = compressHostlist(same.map((each) => each.where));
        return `    ${mark(level)} ${findingText({code, where, params}, language)} ${paint.dim(`[${code}]`)}`;
      }),
    );
    return [`${mark(level)} ${translate(heading, language)}`, ...details];
  });
  return `${lines.join('\n')}\n`;
}
