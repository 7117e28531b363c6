// Sends one alert to a mail server, to Slack or to a generic webhook.

import {createTransport} from 'nodemailer';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Secret} from '../../core/secret.ts';

export type Channel = NonNullable<ClusterConfig['alerts']>['channels'][number];

/**
 * The payload of a webhook (docs/configure/alerts.md#slack-and-webhooks). `key` is the same for an incident and its
 * resolution.
 */
export type Alert = {
  readonly cluster: string;
  readonly sender: string;
  readonly state: 'firing' | 'resolved' | 'test';
  readonly key: string;
  readonly subject: string;
  readonly text: string;
  readonly incident?: object;
};

const timeoutMs = 8_000;

/** `secret` is the webhook's URL or the mail server's password. A rejection contains neither. */
export async function sendAlert(channel: Channel, secret: Secret | undefined, alert: Alert): Promise<void> {
  if (channel.type === 'email') return sendMail(channel, secret, alert);
  // Slack interprets <…> as links and mentions, so output from controllers is escaped.
  const escaped = `${alert.subject}\n${alert.text}`
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
  const url = new URL(secret?.reveal() ?? '');
  const login = url.username && {
    authorization: `Basic ${Buffer.from(decodeURIComponent(`${url.username}:${url.password}`)).toString('base64')}`,
  };
  const response = await fetch(url.origin + url.pathname + url.search, {
    method: 'POST',
    redirect: 'manual',
    signal: AbortSignal.timeout(timeoutMs),
    headers: {'content-type': 'application/json', ...login},
    body: JSON.stringify(channel.type === 'slack' ? {text: escaped, mrkdwn: false} : {schema: 1, ...alert}),
  }).catch((error: Error) => {
    throw error.cause ?? error;
  });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`${url.host}: HTTP ${response.status}`);
}

async function sendMail(
  {smtp_host: host = '', smtp_port: port = 25, user, from, to = []}: Channel,
  password: Secret | undefined,
  {subject, text, sender}: Alert,
): Promise<void> {
  await createTransport({
    host,
    port,
    secure: port === 465,
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    dnsTimeout: timeoutMs,
    // A password is sent only to a server with a valid certificate. Without a password, TLS is opportunistic, as
    // between mail servers (RFC 7435).
    ...(user === undefined
      ? {tls: {rejectUnauthorized: port === 465}}
      : {requireTLS: true, auth: {user, pass: password?.reveal() ?? ''}}),
  }).sendMail({from: from ?? `hpcha@${sender}`, to, subject, text, headers: {'auto-submitted': 'auto-generated'}});
}
