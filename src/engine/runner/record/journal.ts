// Writes the run log, journal.jsonl, with one JSON line per event. Secrets are redacted, and each event is on disk
// before the next step starts.

import {closeSync, fdatasyncSync, openSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {type HpchaError, toHpchaError} from '../../../base/core/error.ts';
import {storedJson} from '../../../base/core/json.ts';
import {mapText} from '../../../base/core/message.ts';
import {isLarge, packPlan} from '../../../base/core/plan-packing.ts';
import type {RunEvent, RunEventBody} from '../../../base/core/run-event.ts';
import type {Clock} from '../../../base/system/clock.ts';
import type {Redact} from './redact.ts';

export type Journal = {
  emit(body: RunEventBody): void;
  /** Why the log can no longer be written, such as a full disk. The Runner then starts no further step. */
  failure(): HpchaError | null;
  events(): readonly RunEvent[];
  close(): void;
};

/** These events are not synced, because losing them in a power failure does no harm. */
const unsyncedEvents = new Set<RunEvent['type']>(['step-progress', 'heartbeat', 'drill-tick']);

/** Truncates long output, so that the file stays bounded. */
const maxTextLength = 64 * 1024;

/**
 * Creates the run log in the directory. Writes are synchronous, so that an event is on disk before whatever follows it.
 */
export function openJournal(directory: string, clock: Clock, redact: Redact): Journal {
  const file = openSync(join(directory, 'journal.jsonl'), 'ax', 0o600);
  const events: RunEvent[] = [];
  let failure: HpchaError | null = null;
  let isLargePlan = false;
  return {
    emit(body) {
      if (body.type === 'run-started') isLargePlan = isLarge(body.plan);
      const event: RunEvent = {...redactEvent(body, redact, isLargePlan), seq: events.length, at: clock.now()};
      events.push(event);
      try {
        // A failed write may have left a partial line, which must not run into this one.
        writeFileSync(file, `${failure === null ? '' : '\n'}${storedJson(event)}\n`);
        // For a large plan, only every thousandth step event is synced. Losing some is safe, because every step
        // inspects its host before it acts.
        const canSkipSync = isLargePlan && 'step' in event && event.seq % 1000 !== 0;
        if (!unsyncedEvents.has(event.type) && !canSkipSync) fdatasyncSync(file);
      } catch (thrown) {
        failure ??= toHpchaError(thrown, 'journal');
      }
    },
    failure: () => failure,
    events: () => events,
    close: () => closeSync(file),
  };
}

/** Redacts everything that came from a host. A plan contains only references to secrets and needs no redaction. */
function redactEvent(body: RunEventBody, redact: Redact, isLargePlan: boolean): RunEventBody {
  switch (body.type) {
    case 'run-started':
      return {...body, plan: packPlan(body.plan)};
    case 'step-progress':
      return {...body, line: mapText(body.line, (line) => truncateText(redact(line)))};
    case 'step-finished':
      return {
        ...body,
        ...(body.diff === undefined ? {} : {diff: truncateText(redact(body.diff), isLargePlan)}),
        ...(body.saw === undefined ? {} : {saw: mapText(body.saw, (saw) => truncateText(redact(saw)))}),
      };
    case 'run-finished':
      return {
        ...body,
        ...(body.account === undefined ? {} : {account: mapText(body.account, redact)}),
        ...redactStop(body, redact),
      };
    default:
      return body;
  }
}

function redactStop(body: RunEventBody & {readonly type: 'run-finished'}, redact: Redact) {
  if (body.stop === undefined) return {};
  return {stop: {...body.stop, what: mapText(body.stop.what, redact)}};
}

/** The truncated text is copied, because a slice would keep the whole string in memory. */
export function truncateText(text: string, isLargePlan = false): string {
  const maxLength = isLargePlan ? 200 : maxTextLength;
  return text.length <= maxLength ? text : `${Buffer.from(text.slice(0, maxLength))}… (cut)`;
}
