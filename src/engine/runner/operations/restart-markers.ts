// Restart markers are small files on a host that record a pending restart. They survive a crash of the Runner, a lost
// connection and a power failure.

import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import type {RestartMarkerName} from '../../../base/core/operation.ts';
import type {HostInspector} from '../../transport/host.ts';
import {type ApplyContext, commandFailed, inspectTimeoutMs, runOrThrow} from './contract.ts';

const directory = '/var/lib/hpcha/pending';

const createScript = programText('runner/leave-marks.sh');

const removeScript = programText('runner/remove-marks.sh');

export async function createRestartMarkers(
  names: readonly RestartMarkerName[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  if (names.length > 0) await runOrThrow(context, script('hpcha-mark', createScript, directory, ...names), signal);
}

export async function removeRestartMarker(
  name: RestartMarkerName,
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  await runOrThrow(context, script('hpcha-unmark', removeScript, directory, name), signal);
}

export async function hasRestartMarker(
  name: RestartMarkerName,
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<boolean> {
  const argv = ['test', '-e', `${directory}/${name}`] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  if (output.exitCode > 1) throw commandFailed(inspector.host, argv, output);
  return output.exitCode === 0;
}
