// Loads the earlier run that an action's input refers to, as in `undo --run ID`.

import type {ActionContext} from '../../actions/action.ts';
import type {ActionInput} from '../../base/core/action-form.ts';
import {foldRunEvent, noProgress} from '../../base/core/run-progress.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {systemClock} from '../../base/system/clock.ts';
import {followJournal} from '../runner/record/follow-journal.ts';
import {readMeta, runState} from '../runner/record/run-meta.ts';

/** The result is empty if the input names no run, or if that run's log is not on this host. */
export async function loadReferencedRun(
  input: ActionInput,
  state: string,
): Promise<Pick<ActionContext<ActionInput>, 'run' | 'runIsOver'>> {
  const id = input['run'];
  if (typeof id !== 'string' || !/^[0-9a-f]{4,16}$/.test(id)) return {};
  let run = noProgress;
  try {
    // The state is read before the log. If the Runner has already ended, the log that is read next is then complete.
    const meta = await readMeta(state, id);
    const runIsOver = meta !== null && (await runState(meta)) !== 'running';
    // With an aborted signal, the generator yields the existing events and does not wait for more.
    for await (const followed of followJournal(state, id, systemClock, AbortSignal.abort())) {
      if (followed.kind === 'event') run = foldRunEvent(run, followed.event);
    }
    return {run, runIsOver};
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return {};
    throw thrown;
  }
}
