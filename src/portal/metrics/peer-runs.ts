// Queries another controller's metrics service about a run that was started there.

import type {Agent} from 'node:https';
import * as z from 'zod';
import {HpchaError} from '../../base/core/error.ts';
import {httpRequest, isSuccess} from '../../base/system/http-request.ts';
import type {WebSettings} from '../settings.ts';

export type PeerRun =
  | {readonly kind: 'found'; readonly value: unknown}
  | {readonly kind: 'unknown'}
  /** The peer knows the run but refused the request. */
  | {readonly kind: 'refused'; readonly error: HpchaError}
  | {readonly kind: 'lost'};

export type RunRequest = {readonly id: string; readonly verb: 'show' | 'cancel'; readonly token: string};

/**
 * Queries another controller's metrics service about a run, with the user's token. Never rejects, so that a dead
 * controller does not hide the others' responses.
 */
export type FetchPeerRun = (
  peer: WebSettings['controllers'][number],
  request: RunRequest,
  signal: AbortSignal,
) => Promise<PeerRun>;

/** The peer's helper takes a second or two to start. */
const peerMs = 12_000;

const errorSchema = z.object({
  error: z.object({code: z.string(), where: z.string(), what: z.string(), hint: z.string().nullish()}),
});

export function peerRuns(port: number, path: string, agent: Agent): FetchPeerRun {
  return async ({address}, {id, verb, token}, signal) => {
    const where = `https://${address}:${port}${path}/runs/${id}${verb === 'cancel' ? '/cancel' : ''}?here=1`;
    try {
      const response = await httpRequest(where, {
        method: verb === 'cancel' ? 'POST' : 'GET',
        headers: {authorization: `Bearer ${token}`},
        agent,
        timeoutMs: peerMs,
        maxBytes: 64 * 2 ** 20,
        signal,
      });
      const body: unknown = JSON.parse(response.body.toString());
      if (isSuccess(response)) return {kind: 'found', value: body};
      const {error} = errorSchema.parse(body);
      if (error.code === 'run-unknown') return {kind: 'unknown'};
      if (error.code !== 'refused') return {kind: 'lost'};
      const {where: location, what} = error;
      return {kind: 'refused', error: new HpchaError({code: 'refused', where: location, what})};
    } catch {
      // The peer is unreachable or its response is invalid, so it may or may not have the run.
      return {kind: 'lost'};
    }
  };
}
