// The `unit` operation starts, stops, enables, disables, masks or unmasks a systemd unit. It changes only what differs.

import type {UnitOperation} from '../../../base/core/operation.ts';
import type {HostInspector} from '../../transport/host.ts';
import {type ApplyContext, type OperationKind, runOrThrow} from './contract.ts';
import {startUnits} from './start-unit.ts';
import {readUnitStates, type UnitState} from './unit-state.ts';

type Change = 'unmask' | 'enable' | 'start' | 'reload' | 'stop' | 'disable' | 'mask';

type TargetState = {readonly unit: UnitState; readonly members: readonly UnitState[]};

export const unitKind: OperationKind<UnitOperation> = {
  async inspect(desired, {inspector}, signal) {
    const current = await readTargetState(desired, inspector, signal);
    const changes = changesFor(desired, current);
    if (changes.length === 0) return {needed: false};
    const idle = (desired.members ?? []).filter((_name, index) => !isActive(current.members[index]));
    const why = idle.length > 0 && isActive(current.unit) ? ` (${idle.join(', ')})` : '';
    return {needed: true, diff: `${desired.unit}: ${changes.join(', ')}${why}\n`};
  },

  async apply(desired, context, signal) {
    const current = await readTargetState(desired, context.inspector, signal);
    const changes = changesFor(desired, current);
    // A daemon reload takes seconds on a busy host, so edited unit files and these changes share one.
    const lastUnloaded = changes.findLast((change) => change === 'unmask' || change === 'enable');
    if (lastUnloaded === undefined && [current.unit, ...current.members].some(({needReload}) => needReload)) {
      await runOrThrow(context, ['systemctl', 'daemon-reload'], signal);
    }
    for (const change of changes) {
      await applyUnitChange(change, desired, context, signal);
      if (change === lastUnloaded) await runOrThrow(context, ['systemctl', 'daemon-reload'], signal);
    }
    // systemctl does not sync its links, which lie in several directories. A power failure would undo the change.
    if (changes.some((change) => appliesAtBoot(change, desired)))
      await runOrThrow(context, ['sync', '-f', '/etc/systemd/system'], signal);
    // A unit that was already running has not read its new configuration, so its restart is still pending.
    const startedAll = changes.includes('start') && !isActive(current.unit) && !current.members.some(isActive);
    return startedAll ? {clears: desired.clears ?? []} : {};
  },
};

function appliesAtBoot(change: Change, desired: UnitOperation): boolean {
  return change === 'mask' ? desired.masked === 'persistent' : ['enable', 'disable', 'unmask'].includes(change);
}

async function readTargetState(
  desired: UnitOperation,
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<TargetState> {
  const [unit, ...members] = await readUnitStates([desired.unit, ...(desired.members ?? [])], inspector, signal);
  return {unit, members};
}

function isActive(state: UnitState | undefined): boolean {
  return state !== undefined && ['active', 'reloading'].includes(state.active);
}

/** The changes in a workable order: a unit is unmasked before it starts, and stopped before it is masked. */
function changesFor(desired: UnitOperation, {unit: state, members}: TargetState): readonly Change[] {
  const maskedNow = state.file === 'masked' || state.file === 'masked-runtime' || state.load === 'masked';
  const changes: Change[] = [];
  if (desired.masked === false && maskedNow) changes.push('unmask');
  if (desired.enabled === true && !isEnabled(state.file)) changes.push('enable');
  if (desired.state === 'started' && !(isActive(state) && members.every(isActive))) changes.push('start');
  if (desired.state === 'reloaded') changes.push('reload');
  if (desired.state === 'stopped' && !['inactive', 'failed'].includes(state.active)) changes.push('stop');
  if (desired.enabled === false && (state.file === 'enabled' || state.file === 'enabled-runtime'))
    changes.push('disable');
  if (typeof desired.masked === 'string' && !isMasked(desired.masked, state.file)) changes.push('mask');
  return changes;
}

/** A unit without an [Install] section (static, generated …) cannot be enabled and does not need to be. */
function isEnabled(file: string): boolean {
  return ['enabled', 'static', 'alias', 'indirect', 'generated', 'transient'].includes(file);
}

function isMasked(how: 'runtime' | 'persistent', file: string): boolean {
  return file === 'masked' || (how === 'runtime' && file === 'masked-runtime');
}

async function applyUnitChange(
  change: Change,
  desired: UnitOperation,
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const {unit} = desired;
  switch (change) {
    case 'unmask':
      await runOrThrow(context, ['systemctl', '--no-reload', '--runtime', 'unmask', unit], signal);
      await runOrThrow(context, ['systemctl', '--no-reload', 'unmask', unit], signal);
      return;
    case 'enable':
      // Without SYSTEMD_OFFLINE, a unit with an init script costs three daemon reloads, two of them from update-rc.d.
      await runOrThrow(context, ['env', 'SYSTEMD_OFFLINE=1', 'systemctl', change, unit], signal);
      return;
    case 'mask': {
      const runtime = desired.masked === 'runtime' ? ['--runtime'] : [];
      await runOrThrow(context, ['systemctl', ...runtime, 'mask', unit], signal);
      return;
    }
    case 'start':
    case 'reload':
      await startUnits(change, [unit], context, signal);
      return;
    default:
      await runOrThrow(context, ['systemctl', change, unit], signal);
  }
}
