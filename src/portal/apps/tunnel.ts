// Connects to a session over TLS. Both sides prove that they know its secret, so a process that took over the port
// learns nothing (programs/apps/session.py).

import {createHmac, randomBytes, timingSafeEqual} from 'node:crypto';
import type {Socket} from 'node:net';
import {connect} from 'node:net';
import {connect as connectTls, TLSSocket} from 'node:tls';
import * as z from 'zod';
import {WebRefusal} from '../app/web-refusal.ts';

export const routeSchema = z.object({
  host: z.string(),
  port: z.int(),
  secret: z.string(),
  /** The SHA-256 fingerprint of the session's certificate. */
  fingerprint: z.string().optional(),
  serve: z.string(),
  stripPath: z.boolean(),
});

export type SessionRoute = z.output<typeof routeSchema>;

const greeting = 'hpcha-session-1\n';
const handshakeMs = 5000;

function take(socket: Socket, bytes: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const closed = (): void => reject(socket.errored ?? new Error('closed'));
    const read = (): void => {
      const data: Buffer | null = socket.read(bytes);
      if (data === null) return;
      socket.off('readable', read).off('close', closed);
      resolve(data);
    };
    socket.on('readable', read).once('close', closed);
  });
}

/** Rejects with `session-away`. A later socket error only closes the socket. */
export async function openTunnel(
  {host, port, secret, fingerprint}: SessionRoute,
  purpose: 'open' | 'end' = 'open',
): Promise<Socket> {
  const tcp = connect({host, port, noDelay: true, keepAlive: true, keepAliveInitialDelay: 10_000});
  // No CA has signed the certificate. Its fingerprint is compared before anything is sent.
  const socket = fingerprint === undefined ? tcp : connectTls({socket: tcp, rejectUnauthorized: false});
  socket.on('error', () => socket.destroy());
  const timer = setTimeout(() => socket.destroy(), handshakeMs);
  try {
    const hello = await take(socket, greeting.length + 16);
    if (!hello.toString('latin1').startsWith(greeting)) throw new Error('no session');
    if (socket instanceof TLSSocket && socket.getPeerX509Certificate()?.fingerprint256 !== fingerprint)
      throw new Error('another certificate');
    const own = Buffer.concat([Buffer.from(purpose.charAt(0)), randomBytes(16)]);
    const proof = (side: string) =>
      createHmac('sha256', secret).update(side).update(hello.subarray(greeting.length)).update(own).digest();
    socket.write(Buffer.concat([own, proof('viewer')]));
    if (!timingSafeEqual(await take(socket, 32), proof('session'))) throw new Error('another session');
    return socket;
  } catch (cause) {
    socket.destroy();
    throw new WebRefusal('session-away', {host}, {cause});
  } finally {
    clearTimeout(timer);
  }
}
