// All checks of a campaign.

import {acknowledged, type FinalState, type History, OPERATION_KINDS} from '../history.ts';
import {checkJobIds, checkJobStarts, checkLongJob, checkQueue} from './jobs.ts';
import {checkRecovery} from './recovery.ts';
import {checkSingleActive} from './single-active.ts';
import {checkUnsynced} from './unsynced.ts';
import {checkVerdict} from './verdict.ts';
import {type Violation, violationOf} from './violation.ts';
import {checkWrites} from './writes.ts';

export function checkHistory(history: History, final: FinalState): readonly Violation[] {
  return [
    ...checkWrites(history, final),
    ...checkUnsynced(history, final),
    ...checkQueue(history, final),
    ...checkLongJob(history),
    ...checkJobStarts(history, final),
    ...checkJobIds(history),
    ...checkSingleActive(history),
    ...checkVerdict(history, final.loadStoppedAt),
    ...checkRecovery(history),
    ...violationOf(
      'not-verified',
      'no operation of these kinds was acknowledged',
      OPERATION_KINDS.filter((kind) => acknowledged(history, kind).length === 0),
    ),
  ];
}
