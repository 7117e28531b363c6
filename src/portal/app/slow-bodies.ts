// Closes connections whose request body arrives too slowly.

import {Socket} from 'node:net';
import type {FastifyRequest} from 'fastify';
import type {ServiceLimits} from './listen.ts';
import type {WebApp} from './web-app.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** Every body of this route is treated as an upload. */
    readonly streamsBody?: true;
  }
}

/** The time a client has to read a refusal. If it is still sending its body after that, it is disconnected. */
const refusedMs = 1000;
/**
 * An upload slower than `uploadBytes` per window is closed, or it could hold its helper process forever. tus can resume
 * it later.
 */
const uploadWindowMs = 60_000;
const uploadBytes = 32 * 1024;
const uploadType = 'application/offset+octet-stream';

/**
 * Closes connections that keep sending the body of a refused request. If the service has no limit for whole requests,
 * also closes those whose body arrives too slowly. Node's own limit applies to all routes of a server, so it cannot
 * distinguish an upload from a form.
 */
export function boundSlowBodies(app: WebApp, limits: ServiceLimits): void {
  app.addHook('onRequest', async (request) => {
    if (limits.requestMs !== 0 || !hasBody(request)) return;
    if (request.headers['content-type'] === uploadType || request.routeOptions.config.streamsBody) watchUpload(request);
    else closeIfIncomplete(request, limits.bodyMs);
  });
  app.addHook('onResponse', async (request) => {
    if (hasBody(request) && !request.raw.complete) closeIfIncomplete(request, refusedMs);
  });
}

/** An injected request has no connection to close. */
function hasBody({headers, raw}: FastifyRequest): boolean {
  if (!(raw.socket instanceof Socket)) return false;
  return headers['transfer-encoding'] !== undefined || (headers['content-length'] ?? '0') !== '0';
}

function closeIfIncomplete({raw}: FastifyRequest, ms: number): void {
  const timer = setTimeout(() => {
    if (!raw.complete) raw.socket.destroy();
  }, ms);
  onFinished(raw, () => clearTimeout(timer));
}

function watchUpload({raw}: FastifyRequest): void {
  const {socket} = raw;
  let before = socket.bytesRead;
  const timer = setInterval(() => {
    if (raw.complete) clearInterval(timer);
    else if (socket.bytesRead - before < uploadBytes) socket.destroy();
    before = socket.bytesRead;
  }, uploadWindowMs);
  onFinished(raw, () => clearInterval(timer));
}

/**
 * Listens on the request, not on its connection: nginx sends thousands of requests over one connection, and each would
 * leave a listener there.
 */
function onFinished(raw: FastifyRequest['raw'], act: () => void): void {
  raw.once('end', act);
  raw.once('close', act);
}
