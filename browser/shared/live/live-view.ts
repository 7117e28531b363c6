// Reduces the WebSocket frames to the state that pages display. Missing data is never shown as healthy.

import {type Frame, type LiveEvent, readFrame} from '../api/live-frames.ts';
import {parseResponse} from '../api/schema.ts';
import type {Status} from '../api/status.ts';
import {status as statusSchema} from '../api/status.ts';
import {applyPatch} from './json-patch.ts';

/** Milliseconds on the page's monotonic clock, which is independent of the cluster's clock. */
export type PageTime = number;

export type LiveView = {
  readonly link: 'connecting' | 'live' | 'lost';
  /** When `link` last changed. */
  readonly linkSince: PageTime;
  readonly attempts: number;
  readonly node: string | null;
  readonly seq: number | null;
  /** The status as received, which the next delta patches. */
  readonly raw: unknown;
  readonly status: Status | null;
  /** When a status with a newer `at` last arrived. */
  readonly lookedAt: PageTime | null;
  /** When any frame last arrived. */
  readonly heardAt: PageTime | null;
  /** Newest first, limited to `eventLimit`. */
  readonly events: readonly LiveEvent[];
  readonly lastEvent: string | null;
  /** The newest event that the page could not read. */
  readonly skippedEvent: {readonly id: string; readonly why: string} | null;
  readonly gap: string | null;
  /** The number of gaps so far. Each one makes the pages reload their data. */
  readonly gaps: number;
};

export const eventLimit = 200;
/** After this much silence the client sends a ping, which a new VIP owner answers with a reset. */
export const quietMs = 2_000;
/** After this much silence the connection is dropped, even if the browser considers it open. */
export const silenceMs = 8_000;
/** Without a newer status for this long, the view is stale regardless of the connection state. */
export const staleMs = 20_000;

export function initialView(now: PageTime): LiveView {
  return {
    link: 'connecting',
    linkSince: now,
    attempts: 0,
    node: null,
    seq: null,
    raw: null,
    status: null,
    lookedAt: null,
    heardAt: null,
    events: [],
    lastEvent: null,
    skippedEvent: null,
    gap: null,
    gaps: 0,
  };
}

export function withLink(view: LiveView, link: LiveView['link'], now: PageTime): LiveView {
  // The link stays `lost` until a reconnect has succeeded.
  const shown = link === 'connecting' && view.heardAt !== null ? 'lost' : link;
  const attempts = link === 'live' ? 0 : view.attempts + (link === 'connecting' ? 1 : 0);
  // Deltas from a new connection do not apply to the old status.
  const seq = link === 'live' ? view.seq : null;
  return {...view, link: shown, linkSince: shown === view.link ? view.linkSince : now, attempts, seq};
}

/** Throws if the frame is invalid or its patch does not apply. The caller then reconnects. */
export function withFrame(view: LiveView, text: string, now: PageTime): LiveView {
  return fold({...view, heardAt: now}, readFrame(text), now);
}

function fold(view: LiveView, frame: Frame, now: PageTime): LiveView {
  switch (frame.type) {
    case 'hello':
      // This gives a reconnect an event ID to resume from, even if no event has arrived yet.
      return {...withLink(view, 'live', now), node: frame.node, lastEvent: view.lastEvent ?? frame.last};
    case 'snapshot':
      return withStatus(view, frame.status, frame.seq, now);
    case 'delta':
      // Without the greeting, the frames that follow cannot be trusted.
      if (view.link !== 'live') throw new Error('a delta without a greeting');
      if (view.seq === null) return view;
      if (frame.from !== view.seq) throw new Error(`delta from ${frame.from}, but the view is at ${view.seq}`);
      return withStatus(view, applyPatch(view.raw, frame.patch), frame.seq, now);
    case 'event':
      return withEvent(view, {id: frame.id, event: frame.event});
    case 'unreadable-event':
      return {...view, lastEvent: frame.id, skippedEvent: {id: frame.id, why: frame.why}};
    case 'gap':
      // The ID advances, because resuming from the old one would report the same gap again.
      return {...view, gap: frame.reason, gaps: view.gaps + 1, lastEvent: frame.last ?? view.lastEvent};
    case 'error':
    case 'other':
      return view;
  }
}

function withStatus(view: LiveView, raw: unknown, seq: number, now: PageTime): LiveView {
  const status = parseResponse(statusSchema, raw, 'status');
  const newer = view.status === null || status.at !== view.status.at;
  return {...view, raw, seq, status, lookedAt: newer ? now : view.lookedAt};
}

/** Ignores an event that is repeated after a reconnect. */
function withEvent(view: LiveView, event: LiveEvent): LiveView {
  if (view.events.some(({id}) => id === event.id)) return view;
  return {...view, events: [event, ...view.events].slice(0, eventLimit), lastEvent: event.id};
}

export type Freshness =
  | {readonly kind: 'waiting'}
  | {readonly kind: 'live'; readonly ageMs: number}
  /** `link` means that the connection is down. `looks` means that it is up but the service has no new readings. */
  | {readonly kind: 'stale'; readonly why: 'link' | 'looks'; readonly ageMs: number};

/** Determines whether the displayed status is current. */
export function freshness(view: LiveView, now: PageTime): Freshness {
  if (view.lookedAt === null) {
    return view.link === 'lost' ? {kind: 'stale', why: 'link', ageMs: now - view.linkSince} : {kind: 'waiting'};
  }
  const ageMs = Math.max(0, now - view.lookedAt);
  if (view.link !== 'live') return {kind: 'stale', why: 'link', ageMs};
  return ageMs > staleMs ? {kind: 'stale', why: 'looks', ageMs} : {kind: 'live', ageMs};
}
