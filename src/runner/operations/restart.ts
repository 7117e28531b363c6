// The `restart` operation restarts a unit while its restart marker exists, so a restart that an interrupted run missed
// is done by the next run.

import type {RestartOperation} from '../../core/operation.ts';
import {type ApplyContext, mustRun, type OperationKind} from './contract.ts';
import {hasMark} from './restart-markers.ts';
import {seeUnit, seeUnits} from './unit-state.ts';

export const restartKind: OperationKind<RestartOperation> = {
  async inspect(restart, {inspector}, signal) {
    if (!(await hasMark(restart.mark, inspector, signal))) return {needed: false};
    return {needed: true, diff: `${restart.unit}: ${restart.how} (its configuration changed)\n`};
  },

  async apply(restart, context, signal) {
    const state = await seeUnit(restart.unit, context.inspector, signal);
    if (state.needReload) await mustRun(context, ['systemctl', 'daemon-reload'], signal);
    // A stopped unit stays stopped. It will read its new configuration whenever it is next started.
    const verb = restart.how === 'reload' ? 'try-reload-or-restart' : 'try-restart';
    await mustRun(context, ['systemctl', verb, restart.unit], signal);
    await startFailed(restart.members ?? [], context, signal);
    return {clears: [restart.mark]};
  },
};

async function startFailed(members: readonly string[], context: ApplyContext, signal: AbortSignal): Promise<void> {
  const [first, ...others] = members;
  if (first === undefined) return;
  const states = await seeUnits([first, ...others], context.inspector, signal);
  const failed = members.filter((_name, index) => states[index]?.active === 'failed');
  if (failed.length > 0) await mustRun(context, ['systemctl', 'start', ...failed], signal);
}
