// Uses the portal's WebSocket as a page does, to check the initial frames and to follow job events.

import {on} from 'node:events';
import WebSocket from 'ws';
import {HpchaError} from '../../base/core/error.ts';
import {optionsOf, type Site, siteError} from './site-client.ts';
import {fieldOf} from './visitor.ts';

const handshakeMs = 10_000;

const maxFrameBytes = 16 * 2 ** 20;

type LiveSocket = {readonly socket: WebSocket; readonly texts: AsyncIterable<string>};

/**
 * Rejects with the HpchaError `command` if the upgrade is refused, or with `unreachable` or `timeout`. `signal` also
 * closes the socket.
 */
async function openSocket(site: Site, cookie: string, signal: AbortSignal): Promise<LiveSocket> {
  // The timeout covers only the handshake. The request's default timeout would also close the open socket.
  const shaking = new AbortController();
  const either = AbortSignal.any([signal, shaking.signal]);
  const timer = setTimeout(() => shaking.abort(), handshakeMs);
  const options = {...optionsOf(site, '/ws', {origin: site.origin, cookie}, signal), signal: either};
  const socket = new WebSocket(`wss://${options.host}:${options.port}/ws`, {...options, maxPayload: maxFrameBytes});
  // Listening starts before `open`, because the first frames can arrive in the same packet as the response.
  const messages = on(socket, 'message', {close: ['close']});
  await new Promise<void>((resolve, reject) => {
    socket.on('error', (error) => reject(siteError(error, `${site.address}/ws`, either)));
    socket.once('unexpected-response', (_request, {statusCode = 0}) => {
      reject(socketFailure(site, `HTTP ${statusCode} instead of an upgrade`));
      socket.terminate();
    });
    socket.once('open', resolve);
  }).finally(() => clearTimeout(timer));
  const end = (): void => socket.terminate();
  signal.addEventListener('abort', end, {once: true});
  socket.once('close', () => signal.removeEventListener('abort', end));
  return {socket, texts: textsOf(messages)};
}

async function* textsOf(messages: AsyncIterable<readonly unknown[]>): AsyncGenerator<string> {
  for await (const [data] of messages) yield String(data);
}

/** Returns the frame's type, or a description of what is wrong with it. */
function frameType(text: string): string {
  const type = fieldOf(text, 'type');
  if (typeof type === 'string') return type;
  return fieldOf(text) === undefined ? 'invalid JSON' : 'a frame without a type';
}

function socketFailure({address}: Site, what: string): HpchaError {
  return new HpchaError({code: 'command', where: `${address}/ws`, what});
}

/** A realtime service that has just started needs its first probes to finish before it has a snapshot. */
const framesMs = 20_000;

/**
 * Waits for `hello` and a snapshot. Rejects with the HpchaError `command` if the socket is refused or closed, or with
 * `timeout`.
 */
export async function checkLiveView(site: Site, cookie: string, signal: AbortSignal): Promise<string> {
  const ending = AbortSignal.any([signal, AbortSignal.timeout(framesMs)]);
  const {socket, texts} = await openSocket(site, cookie, ending);
  const startedAt = performance.now();
  const seen: string[] = [];
  try {
    for await (const text of texts) {
      seen.push(frameType(text));
      if (seen[0] !== 'hello') throw socketFailure(site, `the first frame is ${seen[0]}, expected hello`);
      if (seen.includes('snapshot')) return `hello and a snapshot in ${Math.round(performance.now() - startedAt)} ms`;
    }
  } catch (thrown) {
    if (!ending.aborted) throw thrown;
  } finally {
    socket.terminate();
  }
  const what = `no snapshot received, only: ${seen.join(', ') || 'nothing'}`;
  throw new HpchaError({code: ending.aborted ? 'timeout' : 'command', where: `${site.address}/ws`, what});
}

const greetingMs = 20_000;

export type JobEventListener = {
  /** Resolves to the job's states so far, once `enough` accepts them, `ms` have passed or the socket has closed. */
  readonly hear: (
    job: string,
    enough: (states: readonly string[]) => boolean,
    ms: number,
  ) => Promise<readonly string[]>;
  /** Why the socket closed or events were missed, or null. */
  readonly trouble: () => string | null;
  readonly close: () => void;
};

/** Subscribes to job events. Every later event is received, or else `trouble` gives the reason. */
export async function receiveJobEvents(site: Site, cookie: string, signal: AbortSignal): Promise<JobEventListener> {
  const {socket, texts} = await openSocket(site, cookie, signal);
  const listener = new JobEventLog();
  const ended = listener.listen(texts);
  try {
    await listener.until(() => listener.greeted || listener.over, greetingMs);
    if (!listener.greeted)
      throw socketFailure(site, `no hello received${listener.trouble === null ? '' : `: ${listener.trouble}`}`);
    // Subscribing from the greeting's event ID ensures that no event is missed.
    socket.send(JSON.stringify({type: 'subscribe', events: ['jobs'], after: listener.last}));
  } catch (thrown) {
    socket.terminate();
    await ended;
    throw thrown;
  }
  return {
    hear: async (job, enough, ms) => {
      await listener.until(() => listener.over || enough(listener.statesOf(job)), ms);
      return listener.statesOf(job);
    },
    trouble: () => listener.trouble,
    close: () => void socket.terminate(),
  };
}

class JobEventLog {
  greeted = false;
  over = false;
  trouble: string | null = null;
  /** The ID of the newest event when the socket was opened. */
  last = '0-0';
  readonly #events: {readonly job: string; readonly state: string}[] = [];
  #wake: () => void = () => undefined;

  /** Never rejects. The reason why the socket closed is stored in `trouble`. */
  async listen(texts: AsyncIterable<string>): Promise<void> {
    try {
      for await (const text of texts) {
        this.#take(text);
        this.#wake();
      }
      this.trouble ??= 'the socket was closed';
    } catch (thrown) {
      this.trouble ??= thrown instanceof Error ? thrown.message : String(thrown);
    }
    this.over = true;
    this.#wake();
  }

  statesOf(job: string): readonly string[] {
    return this.#events.filter((one) => one.job === job).map(({state}) => state);
  }

  /** Resolves when `holds` returns true, or after `ms`. */
  async until(holds: () => boolean, ms: number): Promise<void> {
    const ends = performance.now() + ms;
    for (let left = ms; !holds() && left > 0; left = ends - performance.now()) {
      const {promise, resolve} = Promise.withResolvers<void>();
      this.#wake = resolve;
      const timer = setTimeout(resolve, left);
      await promise;
      clearTimeout(timer);
    }
  }

  #take(text: string): void {
    const type = frameType(text);
    if (type === 'hello') {
      this.greeted = true;
      const last = fieldOf(text, 'last');
      if (typeof last === 'string' && last !== '') this.last = last;
    }
    if (type === 'gap') this.trouble = `events were missed: ${String(fieldOf(text, 'reason'))}`;
    if (type === 'error') this.trouble = String(fieldOf(text, 'error', 'what'));
    if (type !== 'event' || fieldOf(text, 'event', 'kind') !== 'job') return;
    this.#events.push({job: String(fieldOf(text, 'event', 'job')), state: String(fieldOf(text, 'event', 'state'))});
  }
}
