// The journal: one JSON line an event, on disk before the next step begins, without any secret in it.

import {closeSync, fdatasyncSync, openSync, writeFileSync} from 'node:fs';
import {open} from 'node:fs/promises';
import {join} from 'node:path';
import {type HpchaError, toHpchaError} from '../../core/error.ts';
import {hasKorean, isRecord, jsonOrUndefined, parseStored, storedJson} from '../../core/json.ts';
import {mapText} from '../../core/message.ts';
import {isLarge, packPlan, unpackPlan} from '../../core/plan.ts';
import type {RunEvent, RunEventBody} from '../../core/run-event.ts';
import {revealContent, type SecretValues} from '../../core/secret.ts';
import {parseAnyStored} from '../../text/stored.ts';
import type {Clock} from '../clock.ts';
import {readMeta, runDirectory, runState} from './run-directory.ts';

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

// Follows a journal from its first line to the end of the run; says so when its Runner is gone without a word.

export type Followed =
  | {readonly kind: 'event'; readonly event: RunEvent}
  /** Its process is no longer there and the journal has no end: nobody knows more than the journal says. */
  | {readonly kind: 'gone'};

const pollMs = 100;
const aliveEveryMs = 1_000;

/** Yields what is there and what comes, until `run-finished`, until the Runner is gone, or until the signal aborts. */
export async function* followJournal(
  state: string,
  runId: string,
  clock: Clock,
  signal: AbortSignal,
): AsyncGenerator<Followed> {
  const file = await open(join(runDirectory(state, runId), 'journal.jsonl'), 'r');
  try {
    let position = 0;
    let rest = '';
    let askedAt = clock.now();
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
        // One that begins with Korean has it wherever there is any.
        if (number === 1 && hasKorean(line)) parse = parseStored;
        event = eventOf(line, number, event, parse);
        yield {kind: 'event', event};
        if (event.type === 'run-finished') return;
      }
      if (bytesRead > 0) continue;
      if (gone) {
        yield {kind: 'gone'};
        return;
      }
      if (signal.aborted) return;
      if (clock.now() - askedAt >= aliveEveryMs) {
        askedAt = clock.now();
        const meta = await readMeta(state, runId);
        // One more read after the process was seen to be gone: it may have written its last lines just before.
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

/** A line that is no event becomes a note that names it: the rest of the run is still worth reading. */
export function eventOf(line: string, number: number, before: RunEvent | undefined, parse = parseAnyStored): RunEvent {
  const event = jsonOrUndefined(line, parse);
  if (isEvent(event)) return event.type === 'run-started' ? {...event, plan: unpackPlan({...event.plan})} : event;
  const finding = {code: 'JournalLineDamaged', level: 'warning', where: 'cluster', params: {line: number}} as const;
  return {type: 'note', finding, seq: (before?.seq ?? -1) + 1, at: before?.at ?? 0};
}

// Takes secret values out of everything that may be read later: journals, logs, screens. The last line of defence.

export type Redact = (text: string) => string;

/** Shorter values would turn ordinary words into dots; the configuration refuses such passwords where it matters. */
const shortestValue = 4;

/** A function that replaces every known secret, plain or in one of its hashed forms, by •••. */
export function redactor(values: SecretValues): Redact {
  const needles = new Set<string>();
  for (const name of values.keys()) {
    for (const form of ['plain', 'mysql-native', 'sha256'] as const) {
      const needle = revealContent([{secret: name, form}], values).trim();
      if (needle.length >= shortestValue) needles.add(needle);
    }
  }
  // Longest first: a value that contains another must not leave its rest behind.
  const ordered = [...needles].sort((a, b) => b.length - a.length);
  return (text) => ordered.reduce((masked, needle) => masked.replaceAll(needle, '•••'), text);
}
