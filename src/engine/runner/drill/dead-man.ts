// The dead-man timer undoes a drill's fault on the target host unless it is cancelled. It uses only shell and systemd,
// so it also works when the Runner has died.

import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import {HpchaError} from '../../../base/core/error.ts';
import {joinTexts} from '../../../base/core/message.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {commandFailed} from '../operations/contract.ts';
import type {DrillDeps} from './drill-deps.ts';

/**
 * The timer retries the restore script for ten minutes, or until the script is removed. Gluster rejects commands while
 * another transaction is in progress, and the Runner may no longer be there to retry.
 */
const retryScript = programText('drill/persist.sh');

const armScript = programText('drill/arm.sh');

const restoreNowScript = programText('drill/restore.sh');

const clearScript = programText('drill/clear.sh');

/** The script is idempotent and keeps a log. It removes the drill's marker file only if it succeeded. */
export function restoreScript(runId: string, body: string): string {
  return `#!/bin/sh
# Undoes drill ${runId}. Run by its timer, or by whoever comes first; running it again does no harm.
exec >> /var/lib/hpcha/drill/${runId}/restore.log 2>&1
date
trap 'rc=$?; echo "restored: $rc"; [ "$rc" -ne 0 ] || rm -f /run/hpcha/drill-${runId}' EXIT
${body}
`;
}

/** Rejects unless the timer was confirmed to be active. No fault may be injected in that case. */
export async function armDeadMan(host: HostName, spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const argv = script('hpcha-drill-arm', armScript, deps.runId, String(spec.ttlSeconds), retryScript);
  const {writer} = deps.connection(host);
  const stdin = restoreScript(deps.runId, spec.restore);
  const output = await writer.run(argv, deps.permit, {stdin, timeoutMs: 20_000}, signal);
  if (output.exitCode !== 0 || output.stdout.trim() !== 'armed') throw commandFailed(host, argv, output);
}

/** Runs the same script that the timer would run. If it fails, this rejects and the timer stays active to retry. */
export async function restoreHost(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const argv = script('hpcha-drill-restore', restoreNowScript, deps.runId);
  const {writer} = deps.connection(host);
  const output = await writer.run(argv, deps.permit, {timeoutMs: 120_000}, signal);
  if (output.exitCode === 0) return;
  throw commandFailed(host, argv, output);
}

export async function clearHost(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const argv = script('hpcha-drill-clear', clearScript, deps.runId);
  const output = await deps.connection(host).writer.run(argv, deps.permit, {timeoutMs: 20_000}, signal);
  if (output.exitCode !== 0) throw commandFailed(host, argv, output);
}

/** The modification time is read instead of the content, because a power failure can leave the file empty. */
const lastDrillAgeScript =
  'set -e; test -e "$1" || exit 0; modified=$(stat -c %Y "$1"); echo $(($(date +%s) - modified))';

/** The seconds since the last drill on this controller, by its own clock, or null if none is recorded. */
export async function lastDrillAge(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<number | null> {
  const argv = script('hpcha-drill-age', lastDrillAgeScript, '/var/lib/hpcha/drill.last');
  const output = await deps.connection(host).inspector.inspect(argv, {timeoutMs: 10_000}, signal);
  if (output.exitCode !== 0) {
    const why = commandFailed(host, argv, output).what;
    const what = joinTexts([t('cannot read the time of the last drill'), why], ': ');
    throw new HpchaError({code: 'command', where: host, what});
  }
  const text = output.stdout.trim();
  return text === '' ? null : Number(text);
}
