// The messages that a page may send over the WebSocket.

import * as z from 'zod';
import {isEventId} from './event-store.ts';

const eventId = z.string().refine(isEventId, 'an event ID');

const messageSchema = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('subscribe'),
    events: z.array(z.enum(['jobs', 'runs', 'alerts'])).max(8),
    after: eventId.optional(),
  }),
  z.strictObject({type: z.literal('resume'), after: eventId}),
  /** Sent after a silence. Whichever controller now holds the VIP responds, or resets the unknown connection. */
  z.strictObject({type: z.literal('ping')}),
]);

export type ClientMessage = z.output<typeof messageSchema>;

/** Returns undefined for an invalid message. */
export function parseClientMessage(text: string): ClientMessage | undefined {
  try {
    const read = messageSchema.safeParse(JSON.parse(text));
    return read.success ? read.data : undefined;
  } catch {
    // Invalid JSON is an invalid message too.
    return undefined;
  }
}
