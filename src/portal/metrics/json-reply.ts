// Sends JSON that has already been serialized.

import type {FastifyReply} from 'fastify';
import {storedJson} from '../../base/core/json.ts';

export function jsonBytes(value: unknown): Buffer {
  return Buffer.from(storedJson(value));
}

export function sendJson(reply: FastifyReply, bytes: Buffer): FastifyReply {
  return reply.header('content-type', 'application/json; charset=utf-8').send(bytes);
}
