// Serves one connection of the user helper. The token of the first request selects the account, privileges are dropped
// once, and requests are then handled in order.

import {isHpchaError} from '../../../base/core/error.ts';
import {jsonOrUndefined} from '../../../base/core/json.ts';
import type {Params} from '../../../base/core/message.ts';
import type {Role} from '../../../base/core/web/accounts.ts';
import {inputFault} from '../../app/input-fault.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {type Claims, requirePasswordChanged, type VerifyToken} from '../../session/verify-token.ts';
import {auditLine} from './audit-line.ts';
import {storageFailure} from './files/storage-errors.ts';
import {type AsRequest, asEnvelopeSchema, kindsWithBody, maxRequestLineBytes} from './protocol.ts';
import type {UnixAccount} from './unix-account.ts';
import {BodyFailed, type Wire} from './wire.ts';

/** A web service sends its first request immediately after connecting. */
const firstRequestMs = 10_000;
/** Longer than a page's polling interval, so that an active user keeps one process and an absent user has none. */
export const idleMs = 30_000;
/** An account's groups and locks can change, and only a new process reads them again. */
const maxLifetimeMs = 10 * 60_000;

export type HandlerResult = {readonly value: unknown; readonly body: AsyncIterable<Buffer> | null};

/** Handles one request with the privileges that the process has at that point. */
export type RequestHandler = (
  request: AsRequest,
  given: {
    readonly account: UnixAccount;
    readonly role: Role;
    readonly body: AsyncIterable<Buffer>;
    readonly signal: AbortSignal;
  },
) => Promise<HandlerResult>;

export type ConnectionDeps = {
  readonly verify: VerifyToken;
  readonly lookUp: (name: string) => Promise<UnixAccount>;
  /** Runs as root, before privileges are dropped, to create the user's first root directory. */
  readonly prepare: (account: UnixAccount) => Promise<void>;
  /** Drops root privileges for this process. If it throws, no request is handled. */
  readonly drop: (account: UnixAccount) => void;
  readonly carry: RequestHandler;
  /** Writes one line to the systemd journal. */
  readonly audit: (line: string) => void;
  readonly now: () => number;
};

/** Resolves when the connection closes. It never rejects: every failure is sent to the client and logged. */
export async function serveConnection(wire: Wire, deps: ConnectionDeps): Promise<void> {
  const over = new AbortController();
  void wire.closed.then(() => over.abort());
  const endsAt = deps.now() + maxLifetimeMs;
  let account: UnixAccount | null = null;
  for (let wait = firstRequestMs; !wire.over && deps.now() < endsAt; wait = idleMs) {
    const line = await nextLine(wire, wait);
    if (line === null) break;
    const requested = await parseRequest(line, deps.verify).catch((thrown: unknown) => asError(thrown));
    if (requested instanceof Error) {
      deps.audit(JSON.stringify({audit: 'as', outcome: outcomeOf(requested), why: requested.message.slice(0, 300)}));
      await refuse(wire, requested, true);
      break;
    }
    try {
      account = await become(account, requested, deps);
    } catch (thrown) {
      await finish(wire, deps, requested, account, {failure: asError(thrown), ends: true, ms: 0});
      break;
    }
    if (!(await serveRequest(wire, deps, requested, account, over.signal))) break;
  }
  wire.destroy();
}

async function nextLine(wire: Wire, waitMs: number): Promise<string | null> {
  const timer = setTimeout(() => wire.destroy(), waitMs);
  try {
    return await wire.line(maxRequestLineBytes);
  } catch {
    // The line was too long or was cut off, so no valid response is possible.
    return null;
  } finally {
    clearTimeout(timer);
  }
}

type ParsedRequest = {readonly claims: Claims; readonly unix: string; readonly request: AsRequest};

async function parseRequest(line: string, verify: VerifyToken): Promise<ParsedRequest> {
  const parsed = asEnvelopeSchema.safeParse(jsonOrUndefined(line), {reportInput: true});
  if (!parsed.success) throw inputFault(parsed.error, 1);
  const claims = await verify(parsed.data.token);
  requirePasswordChanged(claims);
  if (claims.unix === null) throw new WebRefusal('no-unix-account', {name: claims.name});
  return {claims, unix: claims.unix, request: parsed.data.request};
}

/**
 * Switches to the request's account. A process keeps one account for life, and another user's token closes the
 * connection.
 */
async function become(
  account: UnixAccount | null,
  requested: ParsedRequest,
  deps: ConnectionDeps,
): Promise<UnixAccount> {
  if (account !== null) {
    if (account.name !== requested.unix) throw new WebRefusal('token-invalid');
    return account;
  }
  const found = await deps.lookUp(requested.unix);
  await deps.prepare(found);
  deps.drop(found);
  return found;
}

/** Resolves to true if the connection can serve another request. */
async function serveRequest(
  wire: Wire,
  deps: ConnectionDeps,
  requested: ParsedRequest,
  account: UnixAccount,
  signal: AbortSignal,
): Promise<boolean> {
  const began = deps.now();
  const withBody = kindsWithBody.has(requested.request.kind);
  try {
    const body = withBody ? endsAnyhow(wire.body()) : none();
    const {value, body: sent} = await deps.carry(requested.request, {
      account,
      role: requested.claims.role,
      body,
      signal,
    });
    // Drain the unread part of the body, or it would be parsed as the next request.
    if (withBody) for await (const _ of body) over(signal);
    await wire.sendLine({ok: true, value, body: sent !== null});
    const failure = sent === null ? null : await sendBody(wire, sent, account);
    audit(deps, requested, account, failure, deps.now() - began);
    return failure === null;
  } catch (thrown) {
    const failure = storageFailure(thrown, account.name);
    // Close the connection after a refused body, or its remainder would be parsed as the next request.
    await finish(wire, deps, requested, account, {failure, ends: withBody, ms: deps.now() - began});
    return !withBody && !wire.over;
  }
}

function over(signal: AbortSignal): void {
  signal.throwIfAborted();
}

/** If the browser disconnects, the upload stops early and the data received so far is kept. */
async function* endsAnyhow(body: AsyncGenerator<Buffer>): AsyncGenerator<Buffer> {
  try {
    yield* body;
  } catch (thrown) {
    if (!(thrown instanceof BodyFailed)) throw thrown;
  }
}

async function* none(): AsyncGenerator<Buffer> {
  yield* [];
}

/** Resolves to the failure of the body, if any. The client has then been notified, and the connection must close. */
async function sendBody(wire: Wire, body: AsyncIterable<Buffer>, account: UnixAccount): Promise<Error | null> {
  try {
    for await (const piece of body) await wire.sendBytes(piece);
    await wire.sendEnd();
    return null;
  } catch (thrown) {
    const failure = storageFailure(thrown, account.name);
    if (!wire.over) await wire.sendFailure(refusalFields(failure));
    return failure;
  }
}

async function finish(
  wire: Wire,
  deps: ConnectionDeps,
  requested: ParsedRequest,
  account: UnixAccount | null,
  end: {readonly failure: Error; readonly ends: boolean; readonly ms: number},
): Promise<void> {
  audit(deps, requested, account, end.failure, end.ms);
  await refuse(wire, end.failure, end.ends);
}

function audit(
  deps: ConnectionDeps,
  {claims, unix, request}: ParsedRequest,
  account: UnixAccount | null,
  failure: Error | null,
  ms: number,
): void {
  const line = auditLine({
    user: claims.name,
    session: claims.sid,
    unix,
    uid: account?.uid ?? -1,
    request,
    outcome: failure === null ? 'done' : outcomeOf(failure),
    ms: Math.round(ms),
  });
  if (line !== null) deps.audit(line);
}

/** `ends` tells the client that this connection will be closed. */
async function refuse(wire: Wire, failure: Error, ends: boolean): Promise<void> {
  if (wire.over) return;
  await wire.sendLine({ok: false, ends, ...refusalFields(failure)}).catch(() => wire.destroy());
}

/** Serialises a failure as its code and parameters. The web service builds the message in the client's language. */
function refusalFields(failure: Error): {refusal: string; params: Params} {
  if (failure instanceof WebRefusal) return {refusal: failure.refusal, params: failure.params};
  const why = isHpchaError(failure) ? failure.what : 'internal error in the helper; see journalctl -t hpcha-tui';
  return {refusal: 'helper-failed', params: {why}};
}

function outcomeOf(failure: Error): string {
  if (failure instanceof WebRefusal) return failure.refusal;
  return isHpchaError(failure) ? `${failure.code}: ${failure.what}` : `bug: ${failure.message}`;
}

function asError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(String(thrown));
}
