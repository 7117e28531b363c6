// Reads and validates a recording. An error names the corrupt line. A file that was cut short by a crash is read up to
// its last complete line.

import {createReadStream} from 'node:fs';
import {stat} from 'node:fs/promises';
import {buffer} from 'node:stream/consumers';
import {constants, gunzipSync} from 'node:zlib';
import * as z from 'zod';
import {HpchaError} from '../../base/core/error.ts';
import {jsonOrUndefined} from '../../base/core/json.ts';
import type {Text} from '../../base/core/message.ts';
import {isText} from '../../base/core/message.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {systemCode} from '../../base/core/system-code.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {decodeValue} from '../../base/text/json-codec.ts';
import {t} from '../../base/text/phrases.ts';
import type {ConsoleEvent} from '../state/console-event.ts';
import type {Delta} from '../state/delta.ts';
import {withDelta} from '../state/delta.ts';
import type {RecordedJudgement, RecordingHead} from '../state/recording.ts';
import {recordingSchema} from '../state/recording.ts';
import type {RecordedEvent, Recording} from '../state/replay-player.ts';
import type {ConsoleSummary} from '../state/summaries.ts';

/** The limit for decompressed data. The recorder closes a file at 8 MiB, so a real recording is far smaller. */
const maxUnpackedBytes = 512 * 1024 * 1024;
/** The recorder closes a file after six hours, so this allows for more than 40 events a second. */
const maxLines = 1_000_000;
/** The header contains the configuration, with each range of nodes expanded. */
const maxHeadBytes = 128 * 1024 * 1024;

const level = z.enum(['ok', 'warning', 'critical', 'unknown']);
const cellLevel = z.enum(['ok', 'warning', 'critical', 'unknown', 'none']);
const text = z.custom<Text>(isText);
const message = z.looseObject({en: z.string(), ko: z.string()});
const cell = z.looseObject({
  reading: z.enum(['none', 'seen', 'lost']),
  level: cellLevel,
  word: message,
  at: z.number().nullable(),
  facts: z.record(z.string(), z.unknown()),
});
const service = z.looseObject({
  level: cellLevel,
  line: message,
  tolerance: z.number().nullable(),
  controllers: z.record(z.string(), cell),
  facts: z.record(z.string(), z.unknown()),
});
const judgement = z.looseObject({
  cluster: z.string(),
  at: z.number(),
  level,
  tolerance: z.number().nullable(),
  vip: z.looseObject({address: z.string(), owners: z.array(z.string())}),
  controllers: z.record(z.string(), z.looseObject({reach: z.enum(['none', 'seen', 'lost'])})),
  services: z.record(z.string(), service),
  findings: z.array(z.looseObject({code: z.string(), level: z.string(), where: z.string(), params: z.looseObject({})})),
});
const snapshot = z.looseObject({
  cluster: z.string(),
  at: z.number(),
  hosts: z.record(z.string(), z.record(z.string(), z.looseObject({kind: z.enum(['none', 'seen', 'lost'])}))),
  shared: z.record(z.string(), z.looseObject({kind: z.enum(['none', 'seen', 'lost'])})),
});
const summary = z.looseObject({
  cluster: z.string(),
  vip: z.string(),
  lab: z.boolean(),
  controllers: z.array(z.string()).min(1),
  computeNodes: z.number(),
  phases: z.array(z.looseObject({number: z.number(), name: z.string()})),
});
const isA =
  <T>(schema: z.ZodType) =>
  (value: unknown): value is T =>
    schema.safeParse(value).success;

const headSchema = z.object({
  hpcha: z.literal('recording'),
  schema: z.literal(recordingSchema),
  version: z.string(),
  at: z.number(),
  zoneOffsetMinutes: z.number(),
  summary: z.custom<ConsoleSummary>(isA<ConsoleSummary>(summary)),
  config: z.string().optional(),
});
const deltaSchema: z.ZodType<Delta> = z.lazy(() =>
  z.union([
    z.tuple([z.literal(0), z.unknown()]),
    z.tuple([z.literal(1), z.record(z.string(), deltaSchema), z.array(z.string())]),
  ]),
);
const judgedSchema = z.object({
  judgement: z.custom<Judgement>(isA<Judgement>(judgement)),
  snapshot: z.custom<Snapshot>(isA<Snapshot>(snapshot)).optional(),
});
/**
 * For the events that a replay plays, every field that the reducer reads is validated. Other events need only a type.
 */
const playedEvents: Readonly<Record<string, z.ZodType>> = {
  heard: z.looseObject({at: z.number(), host: z.string(), open: z.boolean(), why: text.nullable()}),
  tick: z.looseObject({at: z.number(), zoneOffsetMinutes: z.number()}),
  'runs-listed': z.looseObject({
    runs: z.array(z.looseObject({runId: z.string(), title: text, actor: z.string(), state: z.string()})),
  }),
  'run-event': z.looseObject({
    runId: z.string(),
    event: z.looseObject({type: z.string(), at: z.number(), seq: z.number()}),
  }),
  failed: z.looseObject({error: z.looseObject({code: z.string(), what: text})}),
  recalled: z.looseObject({
    about: z.looseObject({probe: z.string(), host: z.string()}),
    exchanges: z.array(z.looseObject({command: z.string(), answer: z.string()})),
  }),
};
const eventSchema = z.custom<ConsoleEvent>((value) => {
  const read = z.looseObject({type: z.string()}).safeParse(value);
  return read.success && (playedEvents[read.data.type]?.safeParse(value).success ?? true);
});
const lineSchema = z.union([
  z.strictObject({t: z.number().min(0), j: deltaSchema}),
  z.strictObject({t: z.number().min(0), e: eventSchema}),
]);

/** Rejects with `missing` if the file does not exist, and with `bad-data` and a line number if it is invalid. */
export async function readRecording(path: string): Promise<Recording> {
  const bytes = unpack(await readBytes(path), path);
  const ends = lineEnds(bytes);
  const head = parseHead(bytes.toString('utf8', 0, Math.min(ends[0] ?? bytes.length, maxHeadBytes)), path);
  if (ends.length > maxLines) throw tooLargeError(path, t('{count} lines', {count: maxLines}));
  const events: RecordedEvent[] = [];
  let last: RecordedJudgement | undefined;
  // The text after the last newline is either empty or an incomplete line.
  for (const [index, previousEnd] of ends.slice(0, -1).entries()) {
    const [line, number] = [bytes.toString('utf8', previousEnd + 1, ends[index + 1]), index + 2];
    const read = lineSchema.safeParse(decoded(line, path, number));
    if (!read.success) throw corruptLineError(path, number, t('this line is not a valid recording event'));
    const at = head.at + read.data.t;
    if (at < (events.at(-1)?.at ?? 0))
      throw corruptLineError(path, number, t('this line has an earlier timestamp than the previous line'));
    if ('e' in read.data) {
      events.push({at, event: read.data.e});
      continue;
    }
    last = applyDelta(last, read.data.j, path, number);
    events.push({at, event: {type: 'judged', ...last}});
  }
  return {head, events};
}

/** The offsets of the newlines. The search stops just past the limit. */
function lineEnds(bytes: Buffer): readonly number[] {
  const ends: number[] = [];
  for (let at = bytes.indexOf(0x0a); at >= 0 && ends.length <= maxLines; at = bytes.indexOf(0x0a, at + 1))
    ends.push(at);
  return ends;
}

function tooLargeError(path: string, limit: Text): HpchaError {
  const what = t('the file is too large to be a recording; the limit is {limit}', {limit});
  return new HpchaError({code: 'bad-data', where: path, what});
}

async function readBytes(path: string): Promise<Buffer> {
  const bytes = await readUpToLimit(path);
  if (bytes === undefined || bytes.length >= maxUnpackedBytes) throw tooLargeError(path, '512 MiB');
  return bytes;
}

/** Undefined for a file that is known to be too large. The size of a pipe is known only after reading it. */
async function readUpToLimit(path: string): Promise<Buffer | undefined> {
  try {
    if ((await stat(path)).size >= maxUnpackedBytes) return undefined;
    return await buffer(createReadStream(path, {end: maxUnpackedBytes - 1}));
  } catch (thrown) {
    const absent = systemCode(thrown) === 'ENOENT';
    throw new HpchaError({
      code: absent ? 'missing' : 'bad-data',
      where: path,
      what: absent ? t('file not found') : t('cannot read the file: {why}', {why: String(thrown)}),
      cause: thrown,
    });
  }
}

/**
 * Accepts plain text or gzip. A gzip file without its trailer, as a killed console leaves it, yields its complete
 * blocks.
 */
function unpack(bytes: Buffer, path: string): Buffer {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  try {
    return gunzipSync(bytes, {finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: maxUnpackedBytes});
  } catch (thrown) {
    throw new HpchaError({
      code: 'bad-data',
      where: path,
      what: t('cannot decompress the file: {why}', {why: thrown instanceof Error ? thrown.message : String(thrown)}),
      hint: t('copy the file again from the host that recorded it'),
    });
  }
}

function parseHead(line: string, path: string): RecordingHead {
  const read = headSchema.safeParse(jsonOrUndefined(line, decodeValue));
  if (read.success) return read.data;
  throw corruptLineError(
    path,
    1,
    t('not a recording file (expected a header with schema version {schema})', {schema: recordingSchema}),
  );
}

function decoded(line: string, path: string, number: number): unknown {
  try {
    return decodeValue(line);
  } catch {
    throw corruptLineError(path, number, t('this line is not valid JSON'));
  }
}

function applyDelta(
  last: RecordedJudgement | undefined,
  delta: Delta,
  path: string,
  number: number,
): RecordedJudgement {
  try {
    const {judgement: judged, snapshot: seen} = judgedSchema.parse(withDelta(last, delta));
    return seen === undefined ? {judgement: judged} : {judgement: judged, snapshot: seen};
  } catch {
    throw corruptLineError(path, number, t('this line is inconsistent with the earlier lines of the recording'));
  }
}

function corruptLineError(path: string, line: number, what: Text): HpchaError {
  return new HpchaError({code: 'bad-data', where: `${path}:${line}`, what});
}
