// Follows a run log from its first line to the end of the run, and detects a Runner that died without finishing it.

import {open} from 'node:fs/promises';
import {join} from 'node:path';
import {hasKorean, isRecord, jsonOrUndefined, parseStored} from '../../../base/core/json.ts';
import {unpackPlan} from '../../../base/core/plan-packing.ts';
import type {RunEvent} from '../../../base/core/run-event.ts';
import type {Clock} from '../../../base/system/clock.ts';
import {parseAnyStored} from '../../../base/text/stored.ts';
import {runDirectory} from './run-directory.ts';
import {readMeta, runState} from './run-meta.ts';

export type FollowedEntry =
  | {readonly kind: 'event'; readonly event: RunEvent}
  /** The Runner's process no longer exists and the log has no final event, so the run's result is unknown. */
  | {readonly kind: 'gone'};

const pollMs = 100;
const aliveEveryMs = 1_000;

/** Yields the existing and future events until the run finishes, the Runner dies or the signal aborts. */
export async function* followJournal(
  state: string,
  runId: string,
  clock: Clock,
  signal: AbortSignal,
): AsyncGenerator<FollowedEntry> {
  const file = await open(join(runDirectory(state, runId), 'journal.jsonl'), 'r');
  try {
    let position = 0;
    let rest = '';
    let checkedAt = clock.monotonicMs();
    let gone = false;
    let number = 0;
    let parse = parseAnyStored;
    let event: RunEvent | undefined;
    const buffer = Buffer.alloc(256 * 1024);
    const decoder = new TextDecoder();
    for (;;) {
      const {bytesRead} = await file.read(buffer, 0, buffer.length, position);
      position += bytesRead;
      const lines = decoder.decode(buffer.subarray(0, bytesRead), {stream: true}).split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop() ?? '';
      for (const line of lines) {
        number += 1;
        if (line === '') continue;
        // If the first line stores Korean, the whole log does, and no English text needs to be matched against
        // templates.
        if (number === 1 && hasKorean(line)) parse = parseStored;
        event = parseRunEvent(line, number, event, parse);
        yield {kind: 'event', event};
        if (event.type === 'run-finished') return;
      }
      if (bytesRead > 0) continue;
      if (gone) {
        yield {kind: 'gone'};
        return;
      }
      if (signal.aborted) return;
      if (clock.monotonicMs() - checkedAt >= aliveEveryMs) {
        checkedAt = clock.monotonicMs();
        const meta = await readMeta(state, runId);
        // The log is read once more after the process has died, because it may have written its last lines just before.
        gone = meta === null || (await runState(meta)) !== 'running';
      }
      await clock.sleep(pollMs, signal);
    }
  } finally {
    await file.close();
  }
}

function isEvent(value: unknown): value is RunEvent {
  return (
    isRecord(value) &&
    typeof value['type'] === 'string' &&
    Number.isFinite(value['seq']) &&
    Number.isFinite(value['at'])
  );
}

/** A damaged line becomes a note with its line number, so that the rest of the run can still be read. */
export function parseRunEvent(
  line: string,
  number: number,
  before: RunEvent | undefined,
  parse = parseAnyStored,
): RunEvent {
  const event = jsonOrUndefined(line, parse);
  if (isEvent(event)) return event.type === 'run-started' ? {...event, plan: unpackPlan({...event.plan})} : event;
  const finding = {code: 'JournalLineDamaged', level: 'warning', where: 'cluster', params: {line: number}} as const;
  return {type: 'note', finding, seq: (before?.seq ?? -1) + 1, at: before?.at ?? 0};
}
