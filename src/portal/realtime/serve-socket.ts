// The WebSocket endpoint `/ws`: authentication, client messages, limits and session expiry.

import type {WebSocket} from '@fastify/websocket';
import websocket from '@fastify/websocket';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {callerOf} from '../session/gate.ts';
import type {Claims} from '../session/verify-token.ts';
import {type ClientMessage, parseClientMessage} from './client-message.ts';
import type {LiveClient} from './live-client.ts';
import {eventTopics} from './live-events.ts';
import type {LiveHub} from './live-hub.ts';

/** Close codes from 4000 are application-defined (RFC 6455 §7.4.2). 4401 tells the page to sign in again. */
const signInAgain = 4401;
const tryLater = 1013;
const policyViolation = 1008;

const maxMessageBytes = 4 * 1024;
/** A page sends one or two subscriptions, and a ping after two seconds of silence. */
const messagesPerMinute = 60;
const socketsPerSession = 20;
/** How often to check that the session is still valid. Its status is cached for five seconds anyway. */
const statusMs = 5_000;
const pingMs = 20_000;
/** Without this option, ws would send a Buffer as a binary frame. */
const asText = {binary: false};

export async function serveSocket(app: WebApp, context: WebContext, hub: LiveHub): Promise<void> {
  const perSession = new Map<string, number>();
  await app.register(websocket, {options: {maxPayload: maxMessageBytes, perMessageDeflate: false}});
  app.get(
    '/',
    {websocket: true, onRequest: context.gate.requireSocketUser, schema: {hide: true}},
    (socket, request) => {
      const {claims} = callerOf(request);
      const count = perSession.get(claims.sid) ?? 0;
      if (count >= socketsPerSession) {
        socket.close(tryLater, 'too many connections for this session');
        return;
      }
      perSession.set(claims.sid, count + 1);
      socket.once('close', () => {
        const left = (perSession.get(claims.sid) ?? 1) - 1;
        if (left > 0) perSession.set(claims.sid, left);
        else perSession.delete(claims.sid);
      });
      serveClient(socket, claims, context, hub);
    },
  );
}

function serveClient(socket: WebSocket, claims: Claims, context: WebContext, hub: LiveHub): void {
  const {settings, now} = context;
  const who = {role: claims.role, unix: claims.unix};
  const client = hub.join(who, {
    send: (frame) => {
      if (socket.readyState === socket.OPEN) socket.send(frame, asText);
    },
    buffered: () => socket.bufferedAmount,
    close: (code, reason) => socket.close(code, reason),
  });
  if (client === undefined) {
    socket.close(tryLater, 'too many connections');
    return;
  }
  const timers = [
    setTimeout(() => socket.close(signInAgain, 'the access token has expired'), Math.max(0, claims.exp * 1000 - now())),
    setInterval(() => void checkStatus(socket, claims, context), statusMs),
    startHeartbeat(socket),
  ];
  socket.on('message', listener(socket, client, context));
  socket.on('error', () => socket.terminate());
  socket.once('close', () => {
    for (const timer of timers) clearTimeout(timer);
    hub.leave(client);
  });
  client.begin({
    type: 'hello',
    node: settings.node,
    cluster: settings.cluster,
    seq: hub.seqOf(who),
    last: hub.lastId(),
  });
}

function listener(socket: WebSocket, client: LiveClient, {now}: WebContext): (data: {toString(): string}) => void {
  let received = 0;
  let since = now();
  return (data) => {
    if (now() - since > 60_000) {
      received = 0;
      since = now();
    }
    received += 1;
    const message = received > messagesPerMinute ? undefined : parseClientMessage(data.toString());
    if (message === undefined) {
      const error = {code: 'request-malformed', where: 'realtime', what: 'invalid message, or too many messages'};
      socket.send(JSON.stringify({type: 'error', error}));
      socket.close(policyViolation, 'invalid message');
      return;
    }
    handleMessage(message, client, now());
  };
}

function handleMessage(message: ClientMessage, client: LiveClient, now: number): void {
  switch (message.type) {
    case 'ping':
      client.pong();
      break;
    case 'resume':
      void client.resume(message.after, now);
      break;
    case 'subscribe': {
      const kinds = message.events.map((topic) => eventTopics[topic]);
      void client.subscribe(kinds, message.after, now);
      break;
    }
  }
}

/** While Redis is down the status is `unknown`, and the socket stays open until the token expires, like other reads. */
async function checkStatus(socket: WebSocket, claims: Claims, context: WebContext): Promise<void> {
  if ((await context.sessionStatus(claims)) === 'ended') socket.close(signInAgain, 'the session has been revoked');
}

/** Pings the client, to detect a host that has disappeared without closing the connection. */
function startHeartbeat(socket: WebSocket): NodeJS.Timeout {
  let alive = true;
  socket.on('pong', () => {
    alive = true;
  });
  return setInterval(() => {
    if (!alive) socket.terminate();
    else if (socket.readyState === socket.OPEN) {
      alive = false;
      socket.ping();
    }
  }, pingMs);
}
