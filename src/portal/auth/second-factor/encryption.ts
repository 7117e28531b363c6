// Encrypts TOTP keys for the database, and the ticket that carries an unfinished setup between controllers.

import {hkdfSync} from 'node:crypto';
import {EncryptJWT, errors, type JWTPayload, jwtDecrypt} from 'jose';
import * as z from 'zod';
import {Secret} from '../../../base/core/secret.ts';
import type {WebContext} from '../../app/web-app.ts';

export type Keys = Pick<WebContext, 'credential' | 'now'>;
type Purpose = 'key' | 'ticket' | 'setup-code';

const ticketSeconds = 15 * 60;

const ticketSchema = z.object({
  userId: z.string(),
  /** Finishing the setup increments the epoch, so a ticket works only once. */
  epoch: z.int(),
  key: z.string().transform((key) => new Secret(key)),
  recoveryHashes: z.array(z.string()),
});

export type SetupTicket = z.output<typeof ticketSchema>;

export function encryptKey(keys: Keys, userId: string, key: Secret): Promise<string> {
  return encrypt(keys, 'key', {sub: userId, key: key.reveal()});
}

/** Resolves to undefined if the text was encrypted for another user or with another credential. */
export async function decryptKey(keys: Keys, userId: string, text: string): Promise<Secret | undefined> {
  const payload = await decrypt(keys, 'key', text);
  return payload?.sub === userId && typeof payload['key'] === 'string' ? new Secret(payload['key']) : undefined;
}

export function encryptTicket(keys: Keys, ticket: SetupTicket): Promise<string> {
  const exp = Math.floor(keys.now() / 1000) + ticketSeconds;
  return encrypt(keys, 'ticket', {...ticket, key: ticket.key.reveal(), exp});
}

/** Resolves to undefined if the ticket is invalid or has expired. */
export async function decryptTicket(keys: Keys, text: string): Promise<SetupTicket | undefined> {
  return ticketSchema.safeParse(await decrypt(keys, 'ticket', text)).data;
}

async function encrypt(keys: Keys, purpose: Purpose, payload: JWTPayload): Promise<string> {
  const [newest] = await keysFor(keys, purpose);
  return new EncryptJWT(payload).setProtectedHeader({alg: 'dir', enc: 'A256GCM'}).encrypt(newest);
}

async function decrypt(keys: Keys, purpose: Purpose, text: string): Promise<JWTPayload | undefined> {
  const allowed = {keyManagementAlgorithms: ['dir'], contentEncryptionAlgorithms: ['A256GCM']};
  for (const key of await keysFor(keys, purpose)) {
    try {
      return (await jwtDecrypt(text, key, {...allowed, currentDate: new Date(keys.now())})).payload;
    } catch (error) {
      if (!(error instanceof errors.JOSEError)) throw error;
    }
  }
  return undefined;
}

/**
 * The credential is separate from `web.session_secret`, so that changing that secret keeps the second factors. During a
 * rotation it has several lines, with the newest key first.
 */
export async function keysFor({credential}: Keys, purpose: Purpose): Promise<readonly [Uint8Array, ...Uint8Array[]]> {
  const [newest = '', ...older] = (await credential('second_factor_key')).reveal().split('\n');
  const derive = (secret: string): Uint8Array =>
    new Uint8Array(hkdfSync('sha256', secret, '', `hpcha second factor ${purpose}`, 32));
  return [derive(newest), ...older.map(derive)];
}
