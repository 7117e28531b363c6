// Restart markers are small files on a host that record a pending restart. They survive a crash of the Runner, a lost
// connection and a power failure.

import {programText} from '../../assets.ts';
import {script} from '../../core/argv.ts';
import type {MarkName} from '../../core/operation.ts';
import type {HostInspector} from '../../transport/host.ts';
import {type ApplyContext, commandFailed, inspectTimeoutMs, mustRun} from './contract.ts';

const directory = '/var/lib/hpcha/pending';

const leave = programText('runner/leave-marks.sh');

const remove = programText('runner/remove-marks.sh');

export async function leaveMarks(
  names: readonly MarkName[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  if (names.length > 0) await mustRun(context, script('hpcha-mark', leave, directory, ...names), signal);
}

export async function clearMark(name: MarkName, context: ApplyContext, signal: AbortSignal): Promise<void> {
  await mustRun(context, script('hpcha-unmark', remove, directory, name), signal);
}

export async function hasMark(name: MarkName, inspector: HostInspector, signal: AbortSignal): Promise<boolean> {
  const argv = ['test', '-e', `${directory}/${name}`] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  if (output.exitCode > 1) throw commandFailed(inspector.host, argv, output);
  return output.exitCode === 0;
}
