// How often a page reconnects its WebSocket.

import {afterEach, beforeEach, expect, it, vi} from 'vitest';
import {openLive} from '../../../browser/shared/live/live-connection.ts';

const hello = {type: 'hello', node: 'server1', cluster: 'lab', last: '5-0'};

/** Opens a live connection. Each of its sockets receives these frames, and a pong for each ping. */
function openWith(frames: (count: number) => readonly object[]) {
  const sockets: FakeSocket[] = [];
  class FakeSocket {
    static readonly OPEN = 1;
    readonly readyState = FakeSocket.OPEN;
    onmessage?: (message: {data: string}) => void;
    onclose?: () => void;
    constructor() {
      const count = sockets.push(this);
      setTimeout(() => {
        for (const frame of frames(count)) this.onmessage?.({data: JSON.stringify(frame)});
      }, 10);
    }
    send(): void {
      this.onmessage?.({data: '{"type":"pong"}'});
    }
    readonly close = vi.fn();
  }
  vi.stubGlobal('WebSocket', FakeSocket);
  vi.stubGlobal('window', Object.assign(new EventTarget(), {location: {protocol: 'https:', host: 'portal.example'}}));
  const live = openLive();
  return {live, sockets};
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(console, 'warn').mockReturnValue();
  // The middle of the jitter.
  vi.spyOn(Math, 'random').mockReturnValue(0.5);
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('keeps its socket and logs a warning when an event is unreadable', () => {
  const {live, sockets} = openWith(() => [hello, {type: 'event', id: '6-0', event: {kind: 'newer'}}]);
  vi.advanceTimersByTime(60_000);
  expect(sockets).toHaveLength(1);
  expect(live.view().link).toBe('live');
  expect(console.warn).toHaveBeenCalledOnce();
  live.close();
});

it('slows down when every connection fails right after its greeting', () => {
  const {live, sockets} = openWith(() => [hello, {type: 'snapshot'}]);
  vi.advanceTimersByTime(60_000);
  // The pauses are 0.4, 0.8, 1.6, 3.2 and 6.4 s, and 8 s from then on.
  expect(sockets).toHaveLength(11);
  live.close();
});

it('reconnects quickly again after a connection that lasted', () => {
  const {live, sockets} = openWith((count) => (count < 6 ? [hello, {type: 'snapshot'}] : [hello]));
  vi.advanceTimersByTime(60_000);
  sockets.at(-1)?.onclose?.();
  vi.advanceTimersByTime(500);
  expect(sockets).toHaveLength(7);
  expect(live.view().link).toBe('live');
  live.close();
});
