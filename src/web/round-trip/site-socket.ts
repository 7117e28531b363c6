// The site's WebSocket as a page uses it: opened with the cookies of who is signed in, its first frames, and events of jobs.

import {randomBytes} from 'node:crypto';
import {request} from 'node:https';
import type {Duplex} from 'node:stream';
import {HpchaError} from '../../core/error.ts';
import {fieldOf, optionsOf, type Site, siteError} from './site-client.ts';

const handshakeMs = 10_000;

/** Rejects with HpchaError `command` where it is refused, `unreachable` or `timeout` where nothing answers. `signal` ends the socket too. */
export async function openSocket(site: Site, cookie: string, signal: AbortSignal): Promise<Duplex> {
  const key = randomBytes(16).toString('base64');
  const headers = {
    ...{connection: 'Upgrade', upgrade: 'websocket', origin: site.origin, cookie},
    ...{'sec-websocket-key': key, 'sec-websocket-version': '13'},
  };
  // A deadline of the handshake alone: the request's own would end the socket in the middle of listening.
  const shaking = new AbortController();
  const either = AbortSignal.any([signal, shaking.signal]);
  const timer = setTimeout(() => shaking.abort(), handshakeMs);
  const options = {...optionsOf(site, '/ws', headers, signal), signal: either};
  return new Promise<Duplex>((resolve, reject) => {
    const asking = request(options);
    asking.once('error', (error) => reject(siteError(error, `${site.address}/ws`, either)));
    asking.once('response', (answer) => {
      answer.resume();
      reject(socketWrong(site, `it answered ${answer.statusCode ?? 0} and no upgrade`));
    });
    asking.once('upgrade', (_answer, socket, head) => {
      if (head.length > 0) socket.unshift(head);
      resolve(socket);
    });
    asking.end();
  }).finally(() => clearTimeout(timer));
}

/** What a frame calls itself, or what is odd about it. */
export function frameType(text: string): string {
  const type = fieldOf(text, 'type');
  if (typeof type === 'string') return type;
  return fieldOf(text) === undefined ? 'no JSON' : 'a frame without a type';
}

export function socketWrong({address}: Site, what: string): HpchaError {
  return new HpchaError({code: 'command', where: `${address}/ws`, what});
}

// Frames of a WebSocket's client, as far as the round trip needs them: texts that come, and short texts that go (RFC 6455 §5.2).

const longestFrame = 16 * 2 ** 20;
const longestSent = 65_535;
const [textCode, pingCode, pongCode] = [1, 9, 10] as const;

/** Texts of a server, which masks nothing (RFC 6455 §5.2). Its pings are answered: who is silent for long is let go. */
export async function* textFrames(socket: Duplex, signal: AbortSignal): AsyncGenerator<string> {
  const stop = (): void => void socket.destroy();
  signal.addEventListener('abort', stop, {once: true});
  let held: Buffer = Buffer.alloc(0);
  let text: Buffer[] = [];
  try {
    for await (const chunk of socket) {
      held = Buffer.concat([held, Buffer.from(chunk)]);
      if (held.length > longestFrame) throw new HpchaError({code: 'parse', where: '/ws', what: 'a frame is too long'});
      for (let frame = frameIn(held); frame !== null; frame = frameIn(held)) {
        held = held.subarray(frame.size);
        if (frame.opcode === 8) return;
        if (frame.opcode === pingCode) socket.write(clientFrame(pongCode, frame.payload));
        if (frame.opcode > 2) continue;
        text.push(frame.payload);
        if (!frame.last) continue;
        yield Buffer.concat(text).toString('utf8');
        text = [];
      }
    }
  } finally {
    signal.removeEventListener('abort', stop);
  }
}

type Frame = {readonly opcode: number; readonly last: boolean; readonly payload: Buffer; readonly size: number};

/** null: it has not come whole yet. */
function frameIn(held: Buffer): Frame | null {
  if (held.length < 2) return null;
  const short = held.readUInt8(1) & 0x7f;
  const head = short === 126 ? 4 : short === 127 ? 10 : 2;
  if (held.length < head) return null;
  const length = short === 126 ? held.readUInt16BE(2) : short === 127 ? Number(held.readBigUInt64BE(2)) : short;
  if (held.length < head + length) return null;
  const first = held.readUInt8(0);
  const payload = held.subarray(head, head + length);
  return {opcode: first & 0x0f, last: (first & 0x80) !== 0, payload, size: head + length};
}

/** A whole text as a client sends it. Throws HpchaError `bug` above 64 KiB. */
export function textFrame(text: string): Buffer {
  return clientFrame(textCode, Buffer.from(text));
}

/** Masked, as a server demands it of clients (RFC 6455 §5.3). */
function clientFrame(opcode: number, payload: Buffer): Buffer {
  const {length} = payload;
  if (length > longestSent) throw new HpchaError({code: 'bug', where: '/ws', what: 'a frame is too long to be sent'});
  const long = length > 125;
  const sizes = [0x80 | (long ? 126 : length), ...(long ? [length >> 8, length & 0xff] : [])];
  const mask = randomBytes(4);
  const masked = payload.map((byte, index) => byte ^ (mask[index % 4] ?? 0));
  return Buffer.concat([Buffer.from([0x80 | opcode, ...sizes]), mask, masked]);
}

// Opens the site's WebSocket and waits for its first two frames, which every page lives on: `hello` and a whole snapshot.

/** A realtime that has just started makes its first snapshot within its first looks. */
const framesMs = 20_000;

/** Rejects with HpchaError `command` where it is refused or cut off, `timeout` where no snapshot comes. */
export async function seeLiveView(site: Site, cookie: string, signal: AbortSignal): Promise<string> {
  const ending = AbortSignal.any([signal, AbortSignal.timeout(framesMs)]);
  const socket = await openSocket(site, cookie, ending);
  const startedAt = performance.now();
  const seen: string[] = [];
  try {
    for await (const text of textFrames(socket, ending)) {
      seen.push(frameType(text));
      if (seen[0] !== 'hello') throw socketWrong(site, `its first word is ${seen[0]}, not hello`);
      if (seen.includes('snapshot')) return `hello and a snapshot in ${Math.round(performance.now() - startedAt)} ms`;
    }
  } catch (thrown) {
    if (!ending.aborted) throw thrown;
  } finally {
    socket.destroy();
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
export async function hearJobs(site: Site, cookie: string, signal: AbortSignal): Promise<JobEars> {
  const socket = await openSocket(site, cookie, signal);
  const ears = new Ears();
  const ended = ears.listen(socket, signal);
  try {
    await ears.until(() => ears.greeted || ears.over, greetingMs);
    if (!ears.greeted) throw socketWrong(site, `no hello came${ears.trouble === null ? '' : `: ${ears.trouble}`}`);
    // The socket's frames are read in order: with the first event after this nothing was missed before it.
    socket.write(textFrame(JSON.stringify({type: 'subscribe', events: ['jobs'], after: ears.last})));
  } catch (thrown) {
    socket.destroy();
    await ended;
    throw thrown;
  }
  return {
    hear: async (job, enough, ms) => {
      await ears.until(() => ears.over || enough(ears.statesOf(job)), ms);
      return ears.statesOf(job);
    },
    trouble: () => ears.trouble,
    close: () => void socket.destroy(),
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
  async listen(socket: Duplex, signal: AbortSignal): Promise<void> {
    try {
      for await (const text of textFrames(socket, signal)) {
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
