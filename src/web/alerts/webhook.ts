// Posts one alert to Slack or to a webhook.

import type {Secret} from '../../core/secret.ts';
import type {Alert} from './alert.ts';
import {requestUrl} from './http-request.ts';

const contentType = {'content-type': 'application/json'};

export function postToSlack(url: Secret, {subject, text}: Alert): Promise<void> {
  // Slack interprets <…> as links and mentions, so output from controllers is escaped.
  const escaped = `${subject}\n${text}`.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return requestUrl(url, {method: 'POST', headers: contentType, body: JSON.stringify({text: escaped, mrkdwn: false})});
}

export function postToWebhook(url: Secret, alert: Alert): Promise<void> {
  const headers = {...contentType, 'idempotency-key': alert.id};
  return requestUrl(url, {method: 'POST', headers, body: JSON.stringify({schema: 1, ...alert})});
}
