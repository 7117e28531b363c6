// The `restart` operation restarts a unit while its restart marker exists, so a restart that an interrupted run missed
// is done by the next run.

import type {RestartOperation} from '../../../base/core/operation.ts';
import {type ApplyContext, type OperationKind, runOrThrow} from './contract.ts';
import {hasRestartMarker} from './restart-markers.ts';
import {startUnits} from './start-unit.ts';
import {readUnitState, readUnitStates} from './unit-state.ts';

export const restartKind: OperationKind<RestartOperation> = {
  async inspect(restart, {inspector}, signal) {
    if (!(await hasRestartMarker(restart.mark, inspector, signal))) return {needed: false};
    return {needed: true, diff: `${restart.unit}: ${restart.how} (its configuration changed)\n`};
  },

  async apply(restart, context, signal) {
    const state = await readUnitState(restart.unit, context.inspector, signal);
    if (state.needReload) await runOrThrow(context, ['systemctl', 'daemon-reload'], signal);
    // A stopped unit stays stopped. It will read its new configuration whenever it is next started.
    const verb = restart.how === 'reload' ? 'try-reload-or-restart' : 'try-restart';
    await startUnits(verb, [restart.unit], context, signal);
    await startFailedMembers(restart.members ?? [], context, signal);
    return {clears: [restart.mark]};
  },
};

async function startFailedMembers(
  members: readonly string[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const [first, ...others] = members;
  if (first === undefined) return;
  const states = await readUnitStates([first, ...others], context.inspector, signal);
  const failed = members.filter((_name, index) => states[index]?.active === 'failed');
  if (failed.length > 0) await startUnits('start', failed, context, signal);
}
