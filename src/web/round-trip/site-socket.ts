// The site's WebSocket as a page uses it: opened with the cookies of who is signed in, its first frames, and events of jobs.

import {on} from 'node:events';
import WebSocket from 'ws';
import {HpchaError} from '../../core/error.ts';
import {fieldOf, optionsOf, type Site, siteError} from './site-client.ts';

const handshakeMs = 10_000;

const longestFrame = 16 * 2 ** 20;

type LiveSocket = {readonly socket: WebSocket; readonly texts: AsyncIterable<string>};

/** Rejects with HpchaError `command` where it is refused, `unreachable` or `timeout` where nothing answers. `signal` ends the socket too. */
async function openSocket(site: Site, cookie: string, signal: AbortSignal): Promise<LiveSocket> {
  // A deadline of the handshake alone: the request's own would end the socket in the middle of listening.
  const shaking = new AbortController();
  const either = AbortSignal.any([signal, shaking.signal]);
  const timer = setTimeout(() => shaking.abort(), handshakeMs);
  const options = {...optionsOf(site, '/ws', {origin: site.origin, cookie}, signal), signal: either};
  const socket = new WebSocket(`wss://${options.host}:${options.port}/ws`, {...options, maxPayload: longestFrame});
  // Before it is open: the first frames come in the same packet as the answer.
  const messages = on(socket, 'message', {close: ['close']});
  await new Promise<void>((resolve, reject) => {
    socket.on('error', (error) => reject(siteError(error, `${site.address}/ws`, either)));
    socket.once('unexpected-response', (_request, {statusCode = 0}) => {
      reject(socketWrong(site, `it answered ${statusCode} and no upgrade`));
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

/** What a frame calls itself, or what is odd about it. */
function frameType(text: string): string {
  const type = fieldOf(text, 'type');
  if (typeof type === 'string') return type;
  return fieldOf(text) === undefined ? 'no JSON' : 'a frame without a type';
}

function socketWrong({address}: Site, what: string): HpchaError {
  return new HpchaError({code: 'command', where: `${address}/ws`, what});
}

// Opens the site's WebSocket and waits for its first two frames, which every page lives on: `hello` and a whole snapshot.

/** A realtime that has just started makes its first snapshot within its first looks. */
const framesMs = 20_000;

/** Rejects with HpchaError `command` where it is refused or cut off, `timeout` where no snapshot comes. */
export async function seeLiveView(site: Site, cookie: string, signal: AbortSignal): Promise<string> {
  const ending = AbortSignal.any([signal, AbortSignal.timeout(framesMs)]);
  const {socket, texts} = await openSocket(site, cookie, ending);
  const startedAt = performance.now();
  const seen: string[] = [];
  try {
    for await (const text of texts) {
      seen.push(frameType(text));
      if (seen[0] !== 'hello') throw socketWrong(site, `its first word is ${seen[0]}, not hello`);
      if (seen.includes('snapshot')) return `hello and a snapshot in ${Math.round(performance.now() - startedAt)} ms`;
    }
  } catch (thrown) {
    if (!ending.aborted) throw thrown;
  } finally {
    socket.terminate();
  }
  const what = `no snapshot came, only: ${seen.join(', ') || 'nothing'}`;
  throw new HpchaError({code: ending.aborted ? 'timeout' : 'command', where: `${site.address}/ws`, what});
}

// Listens to job events on the site's WebSocket, as a page does that shows somebody's jobs.

const greetingMs = 20_000;

export type JobEars = {
  /** Resolves to the events of that job so far once `enough` of them are there, or `ms` have passed, or the socket has ended. */
  readonly hear: (
    job: string,
    enough: (states: readonly string[]) => boolean,
    ms: number,
  ) => Promise<readonly string[]>;
  /** Why the socket ended, or that something was missed; null: nothing of the kind. */
  readonly trouble: () => string | null;
  readonly close: () => void;
};

/** Listens to job events from now on: whatever happens after this has resolved is heard, or `trouble` says why not. */
export async function receiveJobEvents(site: Site, cookie: string, signal: AbortSignal): Promise<JobEars> {
  const {socket, texts} = await openSocket(site, cookie, signal);
  const ears = new Ears();
  const ended = ears.listen(texts);
  try {
    await ears.until(() => ears.greeted || ears.over, greetingMs);
    if (!ears.greeted) throw socketWrong(site, `no hello came${ears.trouble === null ? '' : `: ${ears.trouble}`}`);
    // The socket's frames are read in order: with the first event after this nothing was missed before it.
    socket.send(JSON.stringify({type: 'subscribe', events: ['jobs'], after: ears.last}));
  } catch (thrown) {
    socket.terminate();
    await ended;
    throw thrown;
  }
  return {
    hear: async (job, enough, ms) => {
      await ears.until(() => ears.over || enough(ears.statesOf(job)), ms);
      return ears.statesOf(job);
    },
    trouble: () => ears.trouble,
    close: () => void socket.terminate(),
  };
}

class Ears {
  greeted = false;
  over = false;
  trouble: string | null = null;
  /** Id of the newest event when the socket was opened. */
  last = '0-0';
  readonly #heard: {readonly job: string; readonly state: string}[] = [];
  #wake: () => void = () => undefined;

  /** Never rejects: how it ended is in `trouble`. */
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
    return this.#heard.filter((one) => one.job === job).map(({state}) => state);
  }

  /** Resolves when `holds` does, at the latest after `ms`. */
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
    this.#heard.push({job: String(fieldOf(text, 'event', 'job')), state: String(fieldOf(text, 'event', 'state'))});
  }
}
