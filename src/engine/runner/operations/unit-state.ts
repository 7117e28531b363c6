// Reads the properties of systemd units that the operations need.

import {HpchaError} from '../../../base/core/error.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import {inspectTimeoutMs, lastLines} from './contract.ts';

export type UnitState = {
  /** LoadState: loaded, not-found, masked … */
  readonly load: string;
  /** ActiveState: active, inactive, failed, activating … */
  readonly active: string;
  /** UnitFileState: enabled, disabled, static, masked, masked-runtime … or ''. */
  readonly file: string;
  readonly mainPid: number;
  /** The unit files on disk are newer than what systemd has loaded. */
  readonly needReload: boolean;
};

const properties = 'LoadState,ActiveState,UnitFileState,MainPID,NeedDaemonReload';

export async function readUnitState(unit: string, inspector: HostInspector, signal: AbortSignal): Promise<UnitState> {
  return (await readUnitStates([unit], inspector, signal))[0];
}

/** Reads all units with one command, and returns their states in the same order. */
export async function readUnitStates(
  units: readonly [string, ...string[]],
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<readonly [UnitState, ...UnitState[]]> {
  const argv = ['systemctl', 'show', '--no-pager', '-p', properties, '--', ...units] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  const [first, ...others] = output.stdout.split('\n\n').flatMap((block) => parseUnitState(block) ?? []);
  if (output.exitCode === 0 && first !== undefined && others.length === units.length - 1) return [first, ...others];
  const what = t('cannot read the state of {unit} with systemctl: {why}', {
    unit: units.join(', '),
    why: lastLines(output.stderr, 3),
  });
  throw new HpchaError({code: 'command', where: inspector.host, what});
}

function parseUnitState(block: string): UnitState | null {
  const values = new Map(block.split('\n').map((line) => splitOnce(line)));
  const active = values.get('ActiveState');
  if (active === undefined) return null;
  return {
    load: values.get('LoadState') ?? '',
    active,
    file: values.get('UnitFileState') ?? '',
    mainPid: Number(values.get('MainPID') ?? '0'),
    needReload: values.get('NeedDaemonReload') === 'yes',
  };
}

function splitOnce(line: string): [string, string] {
  const at = line.indexOf('=');
  return at === -1 ? [line, ''] : [line.slice(0, at), line.slice(at + 1)];
}
