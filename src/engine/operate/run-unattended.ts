// Runs a plan for a service on a controller, which has a log and no operator.

import {foldRunEvent, noProgress} from '../../base/core/run-progress.ts';
import {systemClock} from '../../base/system/clock.ts';
import {followJournal} from '../runner/record/follow-journal.ts';
import {stateDirectory} from '../runner/record/run-directory.ts';
import {type RunStart, startRun} from './start-run.ts';

/** Resolves to whether the run succeeded. */
export async function runUnattended(start: RunStart, log: (line: string) => void): Promise<boolean> {
  const {runId} = await startRun(start);
  log(`Run ${runId}: ${start.plan.title}`);
  const events = followJournal(stateDirectory(start.env), runId, systemClock, new AbortController().signal);
  let progress = noProgress;
  for await (const followed of events) if (followed.kind === 'event') progress = foldRunEvent(progress, followed.event);
  const {result = 'unknown', stop, account} = progress.finished ?? {};
  log([`Run ${runId}: ${result}.`, stop?.what, account].filter((text) => text !== undefined).join(' '));
  return result === 'done';
}
