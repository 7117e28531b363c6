// Sends one alert to a mail server.

import {createTransport} from 'nodemailer';
import type {Secret} from '../../base/core/secret.ts';
import type {Alert, Channel, Delivery} from './alert.ts';

export type MailOptions = {
  /** Replaces the channel's recipients in the envelope. */
  readonly recipients?: readonly string[] | undefined;
  /** Shortens the wait for each response of the server. */
  readonly responseTimeoutMs?: number;
};

const connectMs = 10_000;
// RFC 5321, section 4.5.3.2. A client that waits less for the confirmation resends mail that was delivered.
const greetingMs = 5 * 60_000;
const confirmationMs = 10 * 60_000;

/** Servers such as Microsoft 365 accept only the authenticated user as the sender. */
export function defaultSender(user: string | undefined, host: string): string {
  return user?.includes('@') ? user : `hpcha@${host}`;
}

/** A password is never sent without TLS. A relay on the controller itself needs none by default. */
export function requiresTls({smtp_host: host = '', user, tls}: Channel): boolean {
  if (user !== undefined) return true;
  return tls === undefined ? !/^(localhost|127(\.\d+){3}|::1)$/.test(host) : tls === 'required';
}

function withTlsHint(thrown: unknown): unknown {
  if (!(thrown instanceof Error) || !/STARTTLS|certificate/.test(thrown.message)) return thrown;
  const hint = 'Give the relay a certificate that the controllers trust, or set tls: optional for this channel.';
  return new Error(`${thrown.message}. ${hint}`);
}

/** Rejects if no recipient was accepted. */
export async function sendMail(
  channel: Channel,
  password: Secret | undefined,
  {id, subject, text, sender}: Pick<Alert, 'id' | 'subject' | 'text' | 'sender'>,
  {recipients, responseTimeoutMs}: MailOptions,
): Promise<Delivery> {
  const {smtp_host: host = '', smtp_port: port = 25, user, from: configuredFrom, to = []} = channel;
  const from = configuredFrom ?? defaultSender(user, sender);
  const sending = createTransport({
    host,
    port,
    secure: port === 465,
    dnsTimeout: connectMs,
    connectionTimeout: connectMs,
    greetingTimeout: responseTimeoutMs ?? greetingMs,
    socketTimeout: responseTimeoutMs ?? confirmationMs,
    // Optional TLS is opportunistic, as between mail servers (RFC 7435).
    ...(requiresTls(channel) ? {requireTLS: true} : {opportunisticTLS: true, tls: {rejectUnauthorized: port === 465}}),
    ...(user !== undefined && {auth: {user, pass: password?.reveal() ?? ''}}),
  }).sendMail({
    from,
    to,
    subject,
    text,
    messageId: `<${id}@hpcha-tui.invalid>`,
    headers: {'auto-submitted': 'auto-generated'},
    ...(recipients && {envelope: {from, to: [...recipients]}}),
  });
  const {rejectedErrors = []} = await sending.catch((thrown: unknown) => {
    throw user === undefined && port !== 465 ? withTlsHint(thrown) : thrown;
  });
  if (rejectedErrors.length === 0) return {};
  const reason = rejectedErrors.map(({recipient, response}) => `${recipient}: ${response}`).join('; ');
  const deferred = rejectedErrors.flatMap(({recipient, responseCode = 500}) =>
    recipient !== undefined && responseCode < 500 ? [recipient] : [],
  );
  return {refused: {reason, deferred}};
}
