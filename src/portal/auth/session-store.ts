// Sessions in Redis, and the decision what a refresh token does: rotate, repeat the last rotation, or revoke the
// session because the token was reused.

import * as z from 'zod';
import {programText} from '../../assets.ts';
import type {WebRedis} from '../redis.ts';
import {epochKey, revokedKey} from '../session/verify-token.ts';
import {accessSeconds, type RefreshToken} from './tokens.ts';

export type Session = {
  readonly sid: string;
  readonly userId: string;
  readonly generation: number;
  /** When the current generation was issued, in milliseconds since 1970. */
  readonly rotatedAt: number;
  readonly createdAt: number;
  /** SHA-256 of the user agent. */
  readonly agent: string;
};

/** A session, the marker of a revoked one, or undefined if Redis has neither. */
export type StoredSession = Session | 'ended' | undefined;

/** Every method rejects if Redis is down. */
export type SessionStore = {
  readonly read: (sid: string) => Promise<StoredSession>;
  readonly write: (session: Session) => Promise<void>;
  /** Writes `next` if the stored generation is still `from`. */
  readonly advance: (from: number, next: Session) => Promise<boolean>;
  readonly end: (sid: string) => Promise<void>;
  /** Makes every service reject this user's tokens with a lower epoch. */
  readonly raiseEpoch: (userId: string, epoch: number) => Promise<void>;
  readonly ping: () => Promise<void>;
};

/** A session expires after this time without use. */
export const idleMs = 12 * 60 * 60 * 1000;
/** The maximum lifetime of a session, however much it is used. */
export const maxSessionMs = 7 * 24 * 60 * 60 * 1000;
/** Allows for tabs that refresh concurrently, and for a response that was lost when its controller failed. */
const graceMs = 30_000;
/** Redis replicates asynchronously, so writes this recent may be lost when the master fails. */
const lostWriteMs = 60_000;

export type RefreshDecision =
  /** `from` is the stored generation, or undefined if the session must be written again. */
  | {readonly kind: 'rotate'; readonly from: number | undefined; readonly next: Session}
  /** The successor was already issued to the same browser, which gets it again. */
  | {readonly kind: 'repeat'; readonly session: Session}
  | {readonly kind: 'over'}
  /** Two clients hold tokens of this session, so it is revoked for both. */
  | {readonly kind: 'reused'};

/** `agent` is the SHA-256 of the client's user agent. */
export function decideRefresh(token: RefreshToken, stored: StoredSession, agent: string, now: number): RefreshDecision {
  if (stored === 'ended') return {kind: 'over'};
  const next = {sid: token.sid, userId: token.userId, generation: token.generation + 1, rotatedAt: now, agent};
  if (stored === undefined) {
    const age = now - token.issuedAt * 1000;
    // A recent, validly signed token without a session means that a failover lost the write. An older one has expired.
    return age <= lostWriteMs
      ? {kind: 'rotate', from: undefined, next: {...next, createdAt: token.issuedAt * 1000}}
      : {kind: 'over'};
  }
  if (now - stored.createdAt > maxSessionMs || stored.userId !== token.userId) return {kind: 'over'};
  if (token.generation >= stored.generation) {
    return {kind: 'rotate', from: stored.generation, next: {...next, createdAt: stored.createdAt}};
  }
  const parallel =
    token.generation === stored.generation - 1 && now - stored.rotatedAt <= graceMs && stored.agent === agent;
  return parallel ? {kind: 'repeat', session: stored} : {kind: 'reused'};
}

const sessionKey = (sid: string): string => `hpcha:web:session:{${sid}}`;

/** Outlasts the last issued access token, with a margin for clock skew and for `lostWriteMs`. */
const revokedSeconds = accessSeconds + 300;

const advanceScript = programText('web/advance-session.lua');

const raiseScript = programText('web/raise-epoch.lua');

const storedSchema = z.object({
  userId: z.string(),
  generation: z.coerce.number(),
  rotatedAt: z.coerce.number(),
  createdAt: z.coerce.number(),
  agent: z.string(),
});

export function redisSessionStore(redis: () => WebRedis): SessionStore {
  return {
    read: async (sid) => {
      const [revoked, stored] = await Promise.all([redis().exists(revokedKey(sid)), redis().hgetall(sessionKey(sid))]);
      if (revoked > 0) return 'ended';
      const parsed = storedSchema.safeParse(stored);
      return parsed.success ? {sid, ...parsed.data} : undefined;
    },
    write: async (session) => {
      const {sid, ...fields} = session;
      await Promise.all([redis().hset(sessionKey(sid), fields), redis().pexpire(sessionKey(sid), idleMs)]);
    },
    advance: async (from, next: Session) => {
      const {sid, generation, rotatedAt, agent} = next;
      return (await redis().eval(advanceScript, 1, sessionKey(sid), from, generation, rotatedAt, agent, idleMs)) === 1;
    },
    end: async (sid) => {
      // Mark it as revoked first. A deleted session without the marker could be taken for a lost write.
      await redis().set(revokedKey(sid), '1', 'EX', revokedSeconds);
      await redis().del(sessionKey(sid));
    },
    raiseEpoch: async (userId, epoch) => {
      await redis().eval(raiseScript, 1, epochKey(userId), epoch, revokedSeconds);
    },
    ping: async () => void (await redis().exists('hpcha:web:health')),
  };
}
