// The `/acknowledgements` routes and their store in Redis. Operators acknowledge alerts, and every signed-in user can
// read the acknowledgements.

import * as z from 'zod';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {alertsKept, compareIds, isEventId} from '../realtime/event-store.ts';
import {callerOf} from '../session/gate.ts';

/** The key shares the event stream's hash tag, because acknowledgements refer to its entries. */
const key = 'hpcha:web:{events}:acknowledged';
const maxEntries = alertsKept;
export const ttlSeconds = 30 * 24 * 3600;

export const acknowledgedSchema = z.object({
  /** The alert's ID in the event stream. */
  id: z.string(),
  by: z.string(),
  at: z.number(),
  comment: z.string(),
});
export type Acknowledged = z.output<typeof acknowledgedSchema>;

export type Acknowledgements = {
  readonly list: () => Promise<readonly Acknowledged[]>;
  /** The first acknowledgement wins, so concurrent ones do not overwrite each other. Resolves to the stored one. */
  readonly add: (one: Acknowledged) => Promise<Acknowledged>;
};

/** The Redis hash commands that the store uses. */
export type HashCommands = {
  hgetall(key: string): Promise<Record<string, string>>;
  hsetnx(key: string, field: string, value: string): Promise<number>;
  hget(key: string, field: string): Promise<string | null>;
  hkeys(key: string): Promise<string[]>;
  hdel(key: string, ...fields: string[]): Promise<number>;
  expire(key: string, seconds: number): Promise<number>;
};

/** Both methods reject while Redis is unreachable. */
export function redisAcknowledgements(redis: () => HashCommands): Acknowledgements {
  return {
    list: async () => Object.values(await redis().hgetall(key)).flatMap(read),
    add: async (one) => {
      await redis().hsetnx(key, one.id, JSON.stringify(one));
      await redis().expire(key, ttlSeconds);
      const oldest = (await redis().hkeys(key)).sort(compareIds).slice(0, -maxEntries);
      if (oldest.length > 0) await redis().hdel(key, ...oldest);
      const [stands = one] = read((await redis().hget(key, one.id)) ?? '');
      return stands;
    },
  };
}

/** An entry in an unknown format is ignored, so the alert safely shows as unacknowledged. */
function read(text: string): readonly Acknowledged[] {
  try {
    const parsed = acknowledgedSchema.safeParse(JSON.parse(text));
    return parsed.success ? [parsed.data] : [];
  } catch {
    return [];
  }
}

const acknowledgeSchema = z.strictObject({
  id: z.string().max(64).refine(isEventId, 'an event ID'),
  comment: z.string().trim().min(1).max(500),
});

export function serveAcknowledgements(app: WebApp, context: WebContext, retained: Acknowledgements): void {
  const {gate, log, now} = context;
  app.get(
    '/acknowledgements',
    {onRequest: gate.requireUser, schema: {response: {200: z.array(acknowledgedSchema)}}},
    async () => [...(await refuseIfUnavailable(retained.list))],
  );
  app.post(
    '/acknowledgements',
    {
      onRequest: gate.requireRole('operator'),
      schema: {body: acknowledgeSchema, response: {200: acknowledgedSchema}},
    },
    async (request) => {
      const {id, comment} = request.body;
      const by = callerOf(request).claims.name;
      const stands = await refuseIfUnavailable(() => retained.add({id, by, comment, at: now()}));
      log('info', 'alert-acknowledged', {id, by, from: request.ip});
      return stands;
    },
  );
}

/** Reports a Redis failure explicitly, so that the page does not show the alerts as unacknowledged. */
export async function refuseIfUnavailable<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    throw new WebRefusal('acknowledgements-away', {}, {retryAfterSeconds: 3, cause});
  }
}
