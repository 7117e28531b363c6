// Everything that can stop a run between two steps: a cancel request, a lost lock, an unwritable run log or a shutdown.

import type {Text} from '../../base/core/message.ts';
import type {RunResult, RunStop} from '../../base/core/run-event.ts';
import type {Clock} from '../../base/system/clock.ts';
import {t} from '../../base/text/phrases.ts';
import {cancelRequestedBy} from './record/cancel-request.ts';
import type {Journal} from './record/journal.ts';

const pollMs = 500;
/** Every 20 polls, or ten seconds, a heartbeat event shows followers of a quiet step that the run is alive. */
const heartbeatEvery = 20;

export class StopReasons {
  private readonly journal: Journal;
  private readonly signal: AbortSignal;
  private readonly readCancelRequest: () => Promise<string | null>;
  private cancelledBy: string | null = null;
  private lockLostReason: Text | null = null;

  constructor(run: {readonly state: string; readonly runId: string}, journal: Journal, signal: AbortSignal) {
    this.journal = journal;
    this.signal = signal;
    this.readCancelRequest = () => cancelRequestedBy(run.state, run.runId);
  }

  /** Polls for a cancel request until `until` aborts. */
  async watch(clock: Clock, until: AbortSignal): Promise<void> {
    for (let turn = 1; !until.aborted; turn += 1) {
      if (this.cancelledBy === null) {
        this.cancelledBy = await this.readCancelRequest();
        if (this.cancelledBy !== null) this.journal.emit({type: 'cancel-requested', by: this.cancelledBy});
      }
      if (turn % heartbeatEvery === 0) this.journal.emit({type: 'heartbeat'});
      await clock.sleep(pollMs, until);
    }
  }

  lockLost(why: Text): void {
    this.lockLostReason = why;
  }

  /** Why no further step may start, or null to continue. */
  reason(): Text | null {
    return this.stop()?.what ?? null;
  }

  stop(): RunStop | null {
    const failure = this.journal.failure();
    if (failure !== null) return {code: 'command', what: t('cannot write the run log: {why}', {why: failure.what})};
    if (this.lockLostReason !== null) return {code: 'locked', what: this.lockLostReason};
    if (this.signal.aborted)
      return {code: 'cancelled', what: t('the Runner received a termination signal; its host may be shutting down')};
    return this.cancelledBy === null
      ? null
      : {code: 'cancelled', what: t('cancelled by {who}', {who: this.cancelledBy})};
  }

  /** Skipped steps mean `cancelled` only if the stop was requested. For any other reason they mean `failed`. */
  resultOf(result: RunResult): RunResult {
    return result === 'cancelled' && this.stop()?.code !== 'cancelled' ? 'failed' : result;
  }
}
