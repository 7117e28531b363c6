// An HTTP client of the portal on the VIP. Like the pages, it keeps cookies and sends the CSRF token in a header.

import type {IncomingHttpHeaders} from 'node:http';
import {request as httpsRequest} from 'node:https';
import {sessionIdIn} from '../../../src/portal/round-trip/visitor.ts';
import {csrfTokenOf} from '../../../src/portal/session/cookies.ts';

export type WebAnswer = {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  readonly bytes: Buffer;
  /** A field of the JSON response, or undefined if it is missing. */
  readonly field: (...path: readonly (string | number)[]) => unknown;
};

export type Asking = {
  readonly json?: unknown;
  readonly body?: Buffer;
  readonly headers?: Readonly<Record<string, string>>;
  /** If false, the CSRF header is omitted. */
  readonly csrf?: boolean;
  /** The connection is closed after this many bytes of the body. */
  readonly cutAfter?: number;
};

const patienceMs = 15_000;
const answerMs = 30_000;

export class WebVisitor {
  readonly address: string;
  readonly cookies = new Map<string, string>();

  constructor(address: string) {
    this.address = address;
  }

  /** Resolves for any HTTP status, but retries if nginx's rate limit rejects the request. */
  async ask(method: string, path: string, asking: Asking = {}): Promise<WebAnswer> {
    const end = performance.now() + patienceMs;
    for (;;) {
      const answer = await this.#once(method, path, asking);
      if (answer.status !== 429 || answer.field('error', 'where') !== 'nginx' || performance.now() > end) return answer;
      await new Promise((resolve) => setTimeout(resolve, 250));
    }
  }

  /** Sends a request, and fails unless the response has that status. */
  async expect(status: number, method: string, path: string, asking: Asking = {}): Promise<WebAnswer> {
    const answer = await this.ask(method, path, asking);
    if (answer.status !== status) throw new Error(`${method} ${path}: ${answer.status}, not ${status}: ${answer.text}`);
    return answer;
  }

  async signIn(name: string, password: string): Promise<WebAnswer> {
    return this.expect(200, 'POST', '/api/auth/login', {json: {name, password}});
  }

  #once(method: string, path: string, {json, body, headers, csrf = true, cutAfter}: Asking): Promise<WebAnswer> {
    const sent = body ?? (json === undefined ? undefined : Buffer.from(JSON.stringify(json)));
    const sid = sessionIdIn(this.cookies);
    const cookie = [...this.cookies].map(([name, value]) => `${name}=${value}`).join('; ');
    return new Promise((resolve, reject) => {
      const asked = httpsRequest(
        {
          ...{host: this.address, port: 443, path, method, agent: false, rejectUnauthorized: false},
          headers: {
            ...(cookie === '' ? {} : {cookie}),
            ...(csrf && sid !== null ? {'x-hpcha-csrf': csrfTokenOf(sid)} : {}),
            ...(json === undefined ? {} : {'content-type': 'application/json'}),
            ...(sent === undefined ? {} : {'content-length': String(sent.length)}),
            ...headers,
          },
          signal: AbortSignal.timeout(answerMs),
        },
        (answer) => {
          const chunks: Buffer[] = [];
          answer.on('data', (chunk: Buffer) => chunks.push(chunk));
          answer.once('error', reject);
          answer.once('end', () => {
            this.#keep(answer.headers['set-cookie'] ?? []);
            resolve(answerOf(answer.statusCode ?? 0, answer.headers, Buffer.concat(chunks)));
          });
        },
      );
      asked.once('error', reject);
      if (cutAfter === undefined || sent === undefined) asked.end(sent);
      else asked.write(sent.subarray(0, cutAfter), () => asked.destroy(new Error('cut')));
    });
  }

  #keep(lines: readonly string[]): void {
    for (const line of lines) {
      const [pair = ''] = line.split(';');
      const at = pair.indexOf('=');
      const value = pair.slice(at + 1);
      if (value === '') this.cookies.delete(pair.slice(0, at));
      else this.cookies.set(pair.slice(0, at), value);
    }
  }
}

function answerOf(status: number, headers: IncomingHttpHeaders, bytes: Buffer): WebAnswer {
  const text = bytes.toString('utf8');
  const field = (...path: readonly (string | number)[]): unknown => {
    let value: unknown = parsed(text);
    for (const key of path) value = typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
    return value;
  };
  return {status, headers, text, bytes, field};
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
