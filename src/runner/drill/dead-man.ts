// The dead-man timer undoes a drill's fault on the target host unless it is cancelled. It uses only shell and systemd,
// so it also works when the Runner has died.

import {programText} from '../../assets.ts';
import {script} from '../../core/argv.ts';
import type {DrillSpec} from '../../core/drill/drill.ts';
import {HpchaError} from '../../core/error.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {commandFailed} from '../operations/contract.ts';
import type {DrillDeps} from './drill-deps.ts';

/**
 * What the timer runs: gluster refuses while another transaction is in progress, and nobody else may be left to try again. Ten minutes,
 * or until the script is taken away.
 */
const persist = programText('drill/persist.sh');

const armScript = programText('drill/arm.sh');

const restoreNow = programText('drill/restore.sh');

const clear = programText('drill/clear.sh');

/** Idempotent, logs, and takes its own mark away only when the restoring went through. */
export function restoreScript(runId: string, body: string): string {
  return `#!/bin/sh
# Undoes drill ${runId}. Run by its timer, or by whoever comes first; running it again does no harm.
exec >> /var/lib/hpcha/drill/${runId}/restore.log 2>&1
date
${body}
rc=$?
echo "restored: $rc"
[ "$rc" -ne 0 ] || rm -f /run/hpcha/drill-${runId}
exit "$rc"
`;
}

/** Rejects where the timer could not be seen running; then nothing may be injected. */
export async function armDeadMan(host: HostName, spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const argv = script('hpcha-drill-arm', armScript, deps.runId, String(spec.ttlSeconds), persist);
  const {writer} = deps.connection(host);
  const stdin = restoreScript(deps.runId, spec.restore);
  const output = await writer.run(argv, deps.permit, {stdin, timeoutMs: 20_000}, signal);
  if (output.exitCode !== 0 || output.stdout.trim() !== 'armed') throw commandFailed(host, argv, output);
}

/** Runs the very script that the timer would run. Rejects where it failed: the timer is then still there to try again. */
export async function restoreHost(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const argv = script('hpcha-drill-restore', restoreNow, deps.runId);
  const {writer} = deps.connection(host);
  const output = await writer.run(argv, deps.permit, {timeoutMs: 120_000}, signal);
  if (output.exitCode === 0) return;
  throw commandFailed(host, argv, output);
}

export async function clearHost(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const argv = script('hpcha-drill-clear', clear, deps.runId);
  const output = await deps.connection(host).writer.run(argv, deps.permit, {timeoutMs: 20_000}, signal);
  if (output.exitCode !== 0) throw commandFailed(host, argv, output);
}

/** Seconds since the last drill on that controller, by its own clock; null: none is known. */
export async function lastDrillAge(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<number | null> {
  const probeScript = 'test ! -e /var/lib/hpcha/drill.last || echo $(($(date +%s) - $(cat /var/lib/hpcha/drill.last)))';
  const output = await deps.connection(host).inspector.inspect(['sh', '-c', probeScript], {timeoutMs: 10_000}, signal);
  if (output.exitCode !== 0)
    throw new HpchaError({code: 'command', where: host, what: t('cannot read the time of the last drill')});
  const text = output.stdout.trim();
  return text === '' ? null : Number(text);
}
