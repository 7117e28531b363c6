// Starts, restarts or reloads a unit. systemctl only says that this failed, so the cause is taken from the journal.

import {HpchaError, isHpchaError, toHpchaError} from '../../../base/core/error.ts';
import {joinTexts, type Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {type ApplyContext, commandFailed, inspectTimeoutMs, lastLines, runOrThrow} from './contract.ts';

type StartVerb = 'start' | 'reload' | 'try-restart' | 'try-reload-or-restart';

/** systemd gives all output of a service the same priority, so errors are recognised by their text. */
const errorPattern = /\b(error|fatal|emerg|failed|denied)\b/i;
/** MariaDB logs harmless failures at this level during every start. */
const noteMark = '[Note]';
const maxErrorLines = 6;
const finalLines = 4;
const maxLinesRead = 2000;

export async function startUnits(
  verb: StartVerb,
  units: readonly string[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const startedAt = performance.now();
  try {
    await runOrThrow(context, ['systemctl', verb, ...units], signal);
  } catch (thrown) {
    if (!isHpchaError(thrown) || thrown.code !== 'command') throw thrown;
    const journal = await describeJournal(units, startedAt, context, signal);
    const what = joinTexts([thrown.what, ...journal], '\n');
    throw new HpchaError({code: thrown.code, where: thrown.where, what, cause: thrown});
  }
}

/** A journal that cannot be read must not replace the failure of the unit, so that error becomes a line too. */
async function describeJournal(
  units: readonly string[],
  startedAt: number,
  {inspector}: ApplyContext,
  signal: AbortSignal,
): Promise<readonly Text[]> {
  const unit = units.join(', ');
  // A relative time does not depend on the host's clock or time zone. The margin covers the delay of this command.
  const since = `--since=-${Math.ceil((performance.now() - startedAt) / 1000) + 2}s`;
  const filters = [since, `--lines=${maxLinesRead}`, ...units.map((each) => `--unit=${each}`)];
  const argv = ['journalctl', '--quiet', '--no-pager', '--output=cat', ...filters] as const;
  try {
    const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
    if (output.exitCode !== 0) throw commandFailed(inspector.host, argv, output);
    const excerpt = excerptOf(output.stdout);
    return excerpt === '' ? [] : [t('from the systemd journal of {unit}:', {unit}), excerpt];
  } catch (thrown) {
    const why = toHpchaError(thrown, inspector.host).what;
    return [t('the systemd journal of {unit} could not be read: {why}', {unit, why})];
  }
}

/** The first errors name the cause, and the final lines say how the unit stopped. */
function excerptOf(journal: string): string {
  const lines = journal.split('\n').filter((line) => line.trim() !== '');
  const errors = lines.slice(0, -finalLines).filter((line) => errorPattern.test(line) && !line.includes(noteMark));
  const chosen = [...errors.slice(0, maxErrorLines), ...lines.slice(-finalLines)];
  return lastLines(chosen.join('\n'), chosen.length);
}
