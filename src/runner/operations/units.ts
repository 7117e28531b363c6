// The `unit` operation starts, stops, enables, disables, masks or unmasks a systemd unit. It changes only what differs.

import type {UnitOperation} from '../../core/operation.ts';
import type {HostInspector} from '../../transport/host.ts';
import {type ApplyContext, mustRun, type OperationKind} from './contract.ts';
import {seeUnits, type UnitState} from './unit-state.ts';

type Change = 'unmask' | 'enable' | 'start' | 'reload' | 'stop' | 'disable' | 'mask';

type Seen = {readonly unit: UnitState; readonly members: readonly UnitState[]};

export const unitKind: OperationKind<UnitOperation> = {
  async inspect(wanted, {inspector}, signal) {
    const seen = await see(wanted, inspector, signal);
    const changes = changesFor(wanted, seen);
    if (changes.length === 0) return {needed: false};
    const idle = (wanted.members ?? []).filter((_name, index) => !runs(seen.members[index]));
    const why = idle.length > 0 && runs(seen.unit) ? ` (${idle.join(', ')})` : '';
    return {needed: true, diff: `${wanted.unit}: ${changes.join(', ')}${why}\n`};
  },

  async apply(wanted, context, signal) {
    const seen = await see(wanted, context.inspector, signal);
    if ([seen.unit, ...seen.members].some(({needReload}) => needReload)) {
      await mustRun(context, ['systemctl', 'daemon-reload'], signal);
    }
    const changes = changesFor(wanted, seen);
    for (const change of changes) await carryOut(change, wanted, context, signal);
    // systemctl does not sync its links, which lie in several directories. A power failure would undo the change.
    if (changes.some((change) => appliesAtBoot(change, wanted)))
      await mustRun(context, ['sync', '-f', '/etc/systemd/system'], signal);
    // A unit that was already running has not read its new configuration, so its restart is still pending.
    const startedAll = changes.includes('start') && !runs(seen.unit) && !seen.members.some(runs);
    return startedAll ? {clears: wanted.clears ?? []} : {};
  },
};

function appliesAtBoot(change: Change, wanted: UnitOperation): boolean {
  return change === 'mask' ? wanted.masked === 'persistent' : ['enable', 'disable', 'unmask'].includes(change);
}

async function see(wanted: UnitOperation, inspector: HostInspector, signal: AbortSignal): Promise<Seen> {
  const [unit, ...members] = await seeUnits([wanted.unit, ...(wanted.members ?? [])], inspector, signal);
  return {unit, members};
}

function runs(state: UnitState | undefined): boolean {
  return state !== undefined && ['active', 'reloading'].includes(state.active);
}

/** The changes in a workable order: a unit is unmasked before it starts, and stopped before it is masked. */
function changesFor(wanted: UnitOperation, {unit: state, members}: Seen): readonly Change[] {
  const maskedNow = state.file === 'masked' || state.file === 'masked-runtime' || state.load === 'masked';
  const changes: Change[] = [];
  if (wanted.masked === false && maskedNow) changes.push('unmask');
  if (wanted.enabled === true && !isEnabled(state.file)) changes.push('enable');
  if (wanted.state === 'started' && !(runs(state) && members.every(runs))) changes.push('start');
  if (wanted.state === 'reloaded') changes.push('reload');
  if (wanted.state === 'stopped' && !['inactive', 'failed'].includes(state.active)) changes.push('stop');
  if (wanted.enabled === false && (state.file === 'enabled' || state.file === 'enabled-runtime'))
    changes.push('disable');
  if (typeof wanted.masked === 'string' && !isMasked(wanted.masked, state.file)) changes.push('mask');
  return changes;
}

/** A unit without an [Install] section (static, generated …) cannot be enabled and does not need to be. */
function isEnabled(file: string): boolean {
  return ['enabled', 'static', 'alias', 'indirect', 'generated', 'transient'].includes(file);
}

function isMasked(how: 'runtime' | 'persistent', file: string): boolean {
  return file === 'masked' || (how === 'runtime' && file === 'masked-runtime');
}

async function carryOut(
  change: Change,
  wanted: UnitOperation,
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const {unit} = wanted;
  switch (change) {
    case 'unmask':
      await mustRun(context, ['systemctl', '--runtime', 'unmask', unit], signal);
      await mustRun(context, ['systemctl', 'unmask', unit], signal);
      return;
    case 'enable':
      // Without SYSTEMD_OFFLINE, a unit with an init script costs three daemon reloads, two of them from update-rc.d.
      await mustRun(context, ['env', 'SYSTEMD_OFFLINE=1', 'systemctl', change, unit], signal);
      await mustRun(context, ['systemctl', 'daemon-reload'], signal);
      return;
    case 'mask': {
      const runtime = wanted.masked === 'runtime' ? ['--runtime'] : [];
      await mustRun(context, ['systemctl', ...runtime, 'mask', unit], signal);
      return;
    }
    default:
      await mustRun(context, ['systemctl', change, unit], signal);
  }
}
