// The format of a recording: a header, then one line per event. Secrets are kept out by the type of an event, never by
// searching its text.
//
//   {"hpcha":"recording","schema":1,"at":…,"summary":{…},…}   the header
//   {"t":1250,"j":DELTA}                                       a judgement and its snapshot, as a delta
//   {"t":1300,"e":{"type":"heard",…}}                          any other event; t is in ms since the header's `at`

import type {Instant} from '../../base/core/reading.ts';
import {encodeValue} from '../../base/text/json-codec.ts';
import type {ConsoleEvent} from './console-event.ts';
import {deltaOf} from './delta.ts';
import type {ConsoleSummary} from './summaries.ts';

export const recordingSchema = 1;

export type RecordingHead = {
  readonly hpcha: 'recording';
  readonly schema: typeof recordingSchema;
  /** The version of the program that made the recording. */
  readonly version: string;
  readonly at: Instant;
  readonly zoneOffsetMinutes: number;
  readonly summary: ConsoleSummary;
  /** The configuration without secrets, for evaluating the readings again. Older recordings do not have it. */
  readonly config?: string | undefined;
};

/** The content of a judgement line. */
export type RecordedJudgement = Pick<Extract<ConsoleEvent, {type: 'judged'}>, 'judgement' | 'snapshot'>;

/** Produces the lines of one recording. Use a new instance for each file, so that the file is self-contained. */
export class RecordLines {
  readonly #at: Instant;
  #last: RecordedJudgement | undefined;

  constructor(at: Instant) {
    this.#at = at;
  }

  head(given: Pick<RecordingHead, 'version' | 'zoneOffsetMinutes' | 'summary' | 'config'>): string {
    const head: RecordingHead = {hpcha: 'recording', schema: recordingSchema, at: this.#at, ...given};
    return `${encodeValue(head)}\n`;
  }

  /** Returns '' for an event that is not recorded. */
  line(event: ConsoleEvent, at: Instant): string {
    const stored = recordable(event);
    if (stored === null) return '';
    const t = Math.max(0, Math.round(at - this.#at));
    if (stored.type !== 'judged') return `${encodeValue({t, e: stored})}\n`;
    const {judgement, snapshot} = stored;
    const now: RecordedJudgement = snapshot === undefined ? {judgement} : {judgement, snapshot};
    const j = this.#last === undefined ? ([0, now] as const) : deltaOf(this.#last, now);
    this.#last = now;
    return j === undefined ? '' : `${encodeValue({t, j})}\n`;
  }
}

const dot = '•';
/** A key press carries the keys of its page's items, and a page of jobs can have 100,000. */
const maxRecordedItems = 100;

/**
 * The event as it is recorded. Typed or pasted text may be a password entered in the wrong window, so only its length
 * is kept. Log lines are omitted, because they remain in the controllers' systemd journals. So are users' jobs,
 * scripts and outputs.
 */
function recordable(event: ConsoleEvent): ConsoleEvent | null {
  switch (event.type) {
    case 'typed':
    case 'pasted':
      return {...event, text: dot.repeat(Math.min(event.text.length, 80))};
    case 'logged':
    case 'log-source':
    case 'replayed':
    case 'incidents-read':
    case 'workload-read':
    case 'workload-failed':
      return null;
    case 'command':
      return (event.extent.items?.length ?? 0) > maxRecordedItems
        ? {...event, extent: {...event.extent, items: []}}
        : event;
    default:
      return event;
  }
}
