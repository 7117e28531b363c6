// Loads the earlier run that an action's input refers to, as in `undo --run ID`.

import type {ActionContext} from '../actions/action.ts';
import type {ActionInput} from '../core/action-form.ts';
import {foldRunEvent, noProgress} from '../core/run-progress.ts';
import {systemClock} from '../runner/clock.ts';
import {followJournal} from '../runner/record/follow-journal.ts';
import {readMeta, runState} from '../runner/record/run-meta.ts';

/** Empty where the input names none, or none that can be read here. */
export async function namedRun(
  input: ActionInput,
  state: string,
): Promise<Pick<ActionContext<ActionInput>, 'run' | 'runIsOver'>> {
  const id = input['run'];
  if (typeof id !== 'string' || !/^[0-9a-f]{4,16}$/.test(id)) return {};
  let run = noProgress;
  try {
    // Asked first: what a Runner that is gone has written is all there.
    const meta = await readMeta(state, id);
    const runIsOver = meta !== null && (await runState(meta)) !== 'running';
    // Aborted from the start: it yields what is there and does not wait for more.
    for await (const followed of followJournal(state, id, systemClock, AbortSignal.abort())) {
      if (followed.kind === 'event') run = foldRunEvent(run, followed.event);
    }
    return {run, runIsOver};
  } catch (thrown) {
    if (thrown instanceof Error && 'code' in thrown && thrown.code === 'ENOENT') return {};
    throw thrown;
  }
}
