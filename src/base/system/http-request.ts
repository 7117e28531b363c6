// Sends one HTTP or HTTPS request, with limits on its time and on the size of the response.

import {once} from 'node:events';
import {type IncomingHttpHeaders, type IncomingMessage, request as plainRequest} from 'node:http';
import {type RequestOptions, request as tlsRequest} from 'node:https';

/** Without `agent`, the request uses the proxy of the process. `agent: false` opens a direct connection of its own. */
export type HttpOptions = Omit<RequestOptions, 'timeout'> & {
  readonly body?: Buffer | string | undefined;
  readonly timeoutMs: number;
  /** A longer response is an error. The default is 8 MiB. */
  readonly maxBytes?: number;
  /** If true, the start of a body that is too long or breaks off is returned, because the status has arrived. */
  readonly acceptsPartialBody?: boolean;
};

export type HttpResponse = {readonly status: number; readonly headers: IncomingHttpHeaders; readonly body: Buffer};

export class HttpError extends Error {
  readonly kind: 'timeout' | 'too-large' | 'connection';
  /** The system's error code, such as ECONNREFUSED. */
  readonly code: string | undefined;

  constructor(kind: HttpError['kind'], message: string, cause?: NodeJS.ErrnoException) {
    super(message, {cause});
    this.kind = kind;
    this.code = cause?.code;
  }
}

/** Resolves for any status, and follows no redirect. Rejects with an HttpError. */
export async function httpRequest(url: string | URL, options: HttpOptions): Promise<HttpResponse> {
  const {body, timeoutMs, maxBytes = 8 * 2 ** 20, acceptsPartialBody = false, ...connection} = options;
  const timeout = AbortSignal.timeout(Math.ceil(timeoutMs));
  const signal = options.signal === undefined ? timeout : AbortSignal.any([options.signal, timeout]);
  const target = new URL(url);
  const chunks: Buffer[] = [];
  let response: IncomingMessage | undefined;
  try {
    const sent = (target.protocol === 'https:' ? tlsRequest : plainRequest)(target, {...connection, signal});
    // An error after the response has begun also ends the reading of its body, which reports it.
    sent.on('error', (error) => response?.destroy(error));
    [response] = await once(sent.end(body), 'response');
    let length = 0;
    for await (const chunk of response ?? []) {
      chunks.push(chunk);
      length += chunk.length;
      if (length > maxBytes) throw new HttpError('too-large', 'the response is too large');
    }
  } catch (thrown) {
    if (response === undefined || !acceptsPartialBody) throw asHttpError(thrown, timeout);
  }
  return {status: response?.statusCode ?? 0, headers: response?.headers ?? {}, body: Buffer.concat(chunks)};
}

function asHttpError(thrown: unknown, timeout: AbortSignal): unknown {
  if (thrown instanceof HttpError || !(thrown instanceof Error)) return thrown;
  if (timeout.aborted) return new HttpError('timeout', 'timed out');
  // If several addresses were tried, the error has only a code.
  return new HttpError('connection', thrown.message || String(Reflect.get(thrown, 'code')), thrown);
}

export function isSuccess({status}: HttpResponse): boolean {
  return status >= 200 && status < 300;
}
