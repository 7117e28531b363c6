// The internal routes of the realtime service: readings for authenticated peers, and the snapshot for local services.

import * as z from 'zod';
import {toHpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {encodeValue} from '../../base/text/json-codec.ts';
import type {WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {LiveCluster} from './live-cluster.ts';
import {readingsPath} from './peer-client.ts';
import {type RequestVerifier, signatureHeaders, signResponse} from './peer-signatures.ts';
import {encodeUpdate} from './peer-updates.ts';

export const snapshotPath = '/internal/snapshot';

/** The response of `/internal/snapshot`, serialized with `encodeValue`. */
export type InternalSnapshot = {
  readonly node: string;
  readonly judgement: Judgement;
  readonly snapshot: Snapshot;
  readonly live: LiveFigures;
};

/** Statistics of the realtime service itself. */
export type LiveFigures = {
  readonly clients: number;
  readonly behind: number;
  /** The number of requests to the look helper since the start. */
  readonly looks: number;
  readonly writesEvents: boolean;
  readonly lastEvent: string;
};

const readingsQuery = z.object({boot: z.string().max(64).default(''), after: z.coerce.number().default(-1)});

export function serveReadings(context: WebContext, live: LiveCluster, key: Secret, questions: RequestVerifier): void {
  context.root.get(
    readingsPath,
    {schema: {hide: true, querystring: readingsQuery}, config: {rateLimit: false}},
    async (request, reply) => {
      let nonce: string;
      try {
        nonce = questions.check(request.headers, request.url);
      } catch (thrown) {
        context.log('warning', 'readings-refused', {
          from: request.socket.remoteAddress ?? '',
          why: toHpchaError(thrown, 'readings').what,
        });
        throw new WebRefusal('not-signed-in', {}, {cause: thrown});
      }
      const body = encodeUpdate(live.offer(request.query.boot, request.query.after));
      return reply
        .header(signatureHeaders.signature, signResponse(key, nonce, body))
        .header('content-type', 'application/json')
        .send(Buffer.from(body));
    },
  );
}

/** Serves only direct loopback requests. Requests through nginx carry X-Forwarded-For and are rejected. */
export function serveSnapshot(context: WebContext, newest: () => InternalSnapshot | undefined): void {
  context.root.get(snapshotPath, {schema: {hide: true}, config: {rateLimit: false}}, async (request, reply) => {
    const from = request.socket.remoteAddress ?? '';
    const isOwn = (from === '127.0.0.1' || from === '::1') && request.headers['x-forwarded-for'] === undefined;
    if (!isOwn) throw new WebRefusal('not-found');
    const snapshot = newest();
    if (snapshot === undefined) throw new WebRefusal('stopping', {}, {retryAfterSeconds: 2});
    return reply.header('content-type', 'application/json').send(Buffer.from(encodeValue(snapshot)));
  });
}
