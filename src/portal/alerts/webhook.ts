// Posts one alert to Slack or to a webhook.

import * as z from 'zod';
import type {Secret} from '../../base/core/secret.ts';
import {fillTemplate, type PlaceholderValues, stringsIn} from '../../base/core/web/alert-template.ts';
import type {Alert} from './alert.ts';
import {requestUrl} from './http-request.ts';

/** The channel's `headers` and `body`, as JSON. */
export type WebhookFormat = {readonly headers: Secret | undefined; readonly body: Secret | undefined};

const contentType = {'content-type': 'application/json'};
/** Telegram refuses a message of more than 4096 characters, and the subject needs room too. */
const maxTemplateText = 3_500;

export function postToSlack(url: Secret, {subject, text}: Alert): Promise<void> {
  // Slack interprets <…> as links and mentions, so output from controllers is escaped.
  const escaped = `${subject}\n${text}`.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return requestUrl(url, {method: 'POST', headers: contentType, body: JSON.stringify({text: escaped, mrkdwn: false})});
}

export function postToWebhook(url: Secret, format: WebhookFormat, alert: Alert): Promise<void> {
  const configured = Object.entries(
    z.record(z.string(), z.string()).parse(JSON.parse(format.headers?.reveal() ?? '{}')),
  );
  const headers = {
    ...contentType,
    'idempotency-key': alert.id,
    ...Object.fromEntries(configured.map(([name, value]) => [name.toLowerCase(), value])),
  };
  const tokens = configured.flatMap(([, value]) => value.split(' '));
  const template = format.body?.reveal();
  if (template === undefined)
    return requestUrl(url, {method: 'POST', headers, body: JSON.stringify({schema: 1, ...alert}), secrets: tokens});
  const secrets = [...tokens, ...stringsIn(JSON.parse(template))];
  return requestUrl(url, {
    method: 'POST',
    headers,
    body: fillTemplate(template, valuesOf(alert)),
    secrets,
    reportsFailure,
  });
}

function valuesOf({id, cluster, sender, state, level, key, subject, text: whole}: Alert): PlaceholderValues {
  const text = whole.length > maxTemplateText ? `${whole.slice(0, maxTemplateText).toWellFormed()}…` : whole;
  const action = state === 'resolved' ? 'resolve' : 'trigger';
  // Markdown shows an indented block literally, and unlike a fenced block, no content can end it early.
  const code_block = `${subject}\n${text}`.replaceAll(/^/gm, '    ');
  return {id, cluster, sender, state, action, level, key, subject, text, code_block};
}

/** Some APIs, such as that of Kakao Work, report the result in a field of their response. */
function reportsFailure(response: string): boolean {
  try {
    const result: unknown = JSON.parse(response);
    return ['success', 'ok'].some((field) => Reflect.get(Object(result), field) === false);
  } catch {
    // A response that is not JSON has no such field.
    return false;
  }
}
