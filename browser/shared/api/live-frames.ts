// Parses the WebSocket frames (docs/development/web-services.md#live-view).

import * as z from 'zod/mini';
import type {Patch} from '../live/json-patch.ts';
import {maybe, object, param, parseResponse, record, type Schema, string, text, timestamp} from './schema.ts';

const level = z.enum(['ok', 'warning', 'critical', 'unknown', 'info']);

const jobEvent = object({
  kind: z.enum(['job']),
  job: string,
  user: string,
  name: string,
  state: string,
  was: maybe(string),
  at: timestamp,
});
export const alertEvent = object({
  kind: z.enum(['alert']),
  code: string,
  where: string,
  /** Null means resolved. */
  level: z.nullable(level),
  was: z.nullable(level),
  what: string,
  params: record(param),
  at: timestamp,
});
const runEvent = object({
  kind: z.enum(['run']),
  runId: string,
  action: string,
  title: text,
  operator: string,
  state: string,
  at: timestamp,
});

export type JobEvent = z.infer<typeof jobEvent>;
export type AlertEvent = z.infer<typeof alertEvent>;
export type RunEvent = z.infer<typeof runEvent>;

/** The events that are sent in addition to the status (src/portal/realtime/live-events.ts). */
export type EventBody = JobEvent | AlertEvent | RunEvent;

const eventBody: Schema<EventBody> = z.union([jobEvent, runEvent, alertEvent]);

export type LiveEvent = {readonly id: string; readonly event: EventBody};

export type Frame =
  | {readonly type: 'hello'; readonly node: string; readonly cluster: string; readonly last: string | null}
  | {readonly type: 'snapshot'; readonly seq: number; readonly status: unknown}
  | {readonly type: 'delta'; readonly seq: number; readonly from: number; readonly patch: Patch}
  | ({readonly type: 'event'} & LiveEvent)
  /** An event of a newer service, or an invalid one. A new connection would only receive it again. */
  | {readonly type: 'unreadable-event'; readonly id: string; readonly why: string}
  /** `last` is the newest event, from which the client continues. */
  | {readonly type: 'gap'; readonly reason: string; readonly last: string | null}
  | {readonly type: 'error'; readonly what: string}
  /** A frame type from a newer service. It counts only as a heartbeat. */
  | {readonly type: 'other'};

const operation = z.discriminatedUnion('op', [
  z.object({op: z.enum(['add', 'replace', 'test']), path: z.string(), value: z.unknown()}),
  z.object({op: z.literal('remove'), path: z.string()}),
  z.object({op: z.enum(['move', 'copy']), path: z.string(), from: z.string()}),
]);

const eventFrame: Schema<Frame> = z.pipe(
  z.object({id: z.string(), event: z.optional(z.unknown())}),
  z.transform(({id, event}): Frame => {
    const result = eventBody.safeParse(event);
    return result.success
      ? {type: 'event', id, event: result.data}
      : {type: 'unreadable-event', id, why: result.error.message};
  }),
);

const frameSchemas = new Map<string, Schema<Frame>>([
  ['hello', object({type: z.literal('hello'), node: string, cluster: string, last: maybe(string)})],
  ['snapshot', object({type: z.literal('snapshot'), seq: z.number(), at: maybe(timestamp), status: z.unknown()})],
  ['delta', object({type: z.literal('delta'), seq: z.number(), from: z.number(), patch: z.array(operation)})],
  ['event', eventFrame],
  ['gap', object({type: z.literal('gap'), reason: string, last: maybe(string)})],
  [
    'error',
    z.pipe(
      object({error: object({what: string})}),
      z.transform(({error}) => ({type: 'error' as const, what: error.what})),
    ),
  ],
]);

const typedFrame = z.object({type: z.string()});

/** Throws UnexpectedResponse for an invalid frame. A frame of an unknown type is returned as `other`. */
export function readFrame(json: string): Frame {
  const value: unknown = JSON.parse(json);
  const {type} = parseResponse(typedFrame, value, 'frame');
  const schema = frameSchemas.get(type);
  return schema === undefined ? {type: 'other'} : parseResponse(schema, value, `frame ${type}`);
}
