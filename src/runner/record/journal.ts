// The journal: one JSON line an event, on disk before the next step begins, without any secret in it.

import {closeSync, fdatasyncSync, openSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {type HpchaError, toHpchaError} from '../../core/error.ts';
import {storedJson} from '../../core/json.ts';
import {mapText} from '../../core/message.ts';
import {isLarge, packPlan} from '../../core/plan.ts';
import type {RunEvent, RunEventBody} from '../../core/run-event.ts';
import type {Clock} from '../clock.ts';
import type {Redact} from './redact.ts';

export {eventOf, followJournal} from './follow-journal.ts'; // FORWARD
export {redactor} from './redact.ts'; // FORWARD

export type Journal = {
  emit(body: RunEventBody): void;
  /** Why it can no longer be written (a full disk); the Runner then begins no further step. */
  failure(): HpchaError | null;
  events(): readonly RunEvent[];
  close(): void;
};

/** What nobody misses after a power failure. */
const unsynced = new Set<RunEvent['type']>(['step-progress', 'heartbeat', 'drill-tick']);

/** One line of progress may be chatty; the file stays bounded all the same. */
const longestText = 64 * 1024;

/** Opens a new journal in that directory. Synchronous on purpose: an event is on disk before what comes after it. */
export function openJournal(directory: string, clock: Clock, redact: Redact): Journal {
  const file = openSync(join(directory, 'journal.jsonl'), 'ax', 0o600);
  const events: RunEvent[] = [];
  let failure: HpchaError | null = null;
  let isOfMany = false;
  return {
    emit(body) {
      if (body.type === 'run-started') isOfMany = isLarge(body.plan);
      const event: RunEvent = {...cleaned(body, redact, isOfMany), seq: events.length, at: clock.now()};
      events.push(event);
      try {
        // After a failure half a line may stand there, which must not swallow this one.
        writeFileSync(file, `${failure === null ? '' : '\n'}${storedJson(event)}\n`);
        // Of very many steps a power failure may take the last; each looks again before it acts.
        const mayWait = isOfMany && 'step' in event && event.seq % 1000 !== 0;
        if (!unsynced.has(event.type) && !mayWait) fdatasyncSync(file);
      } catch (thrown) {
        failure ??= toHpchaError(thrown, 'journal');
      }
    },
    failure: () => failure,
    events: () => events,
    close: () => closeSync(file),
  };
}

/** Everything that was seen on a host is searched for secrets; a plan holds references only and is left as it is. */
function cleaned(body: RunEventBody, redact: Redact, isOfMany: boolean): RunEventBody {
  switch (body.type) {
    case 'run-started':
      return {...body, plan: packPlan(body.plan)};
    case 'step-progress':
      return {...body, line: mapText(body.line, (line) => short(redact(line)))};
    case 'step-finished':
      return {
        ...body,
        ...(body.diff === undefined ? {} : {diff: short(redact(body.diff), isOfMany)}),
        ...(body.saw === undefined ? {} : {saw: mapText(body.saw, (saw) => short(redact(saw)))}),
      };
    case 'run-finished':
      return {
        ...body,
        ...(body.account === undefined ? {} : {account: mapText(body.account, redact)}),
        ...stopped(body, redact),
      };
    default:
      return body;
  }
}

function stopped(body: RunEventBody & {readonly type: 'run-finished'}, redact: Redact) {
  if (body.stop === undefined) return {};
  return {stop: {...body.stop, what: mapText(body.stop.what, redact)}};
}

/** A copy, because a slice would keep the whole text alive. */
export function short(text: string, isOfMany = false): string {
  const longest = isOfMany ? 200 : longestText;
  return text.length <= longest ? text : `${Buffer.from(text.slice(0, longest))}… (cut)`;
}
