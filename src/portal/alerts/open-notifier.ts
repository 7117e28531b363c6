// Connects the notifier to the realtime service: its credentials, state directory, log and health checks.

import {statSync} from 'node:fs';
import {join} from 'node:path';
import {realtimeStateDirectory} from '../../base/core/cluster-history.ts';
import {alertChannelCheck, silencesDirectory} from '../../base/core/web/services.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {WebContext} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {ifGiven} from '../settings.ts';
import {sendAlert} from './channels.ts';
import {readDestinations} from './destinations.ts';
import {heartbeat} from './heartbeat.ts';
import {requestUrl} from './http-request.ts';
import {Notifier} from './notifier.ts';
import {OutboxFile} from './outbox-file.ts';

export type Alerting = Pick<Notifier, 'follow' | 'hear' | 'offer'>;

export async function openNotifier(
  config: ClusterConfig,
  context: Pick<WebContext, 'now' | 'log' | 'credential' | 'health'> & {readonly settings: {readonly node: string}},
  directory = realtimeStateDirectory,
): Promise<Alerting> {
  const {settings, now, log, credential, health} = context;
  const channels = config.alerts?.channels ?? [];
  const destinations = await readDestinations(channels, credential);
  const file = new OutboxFile(join(directory, 'outbox.json'), destinations, (thrown) =>
    log('error', 'outbox-file-failed', errorFields(thrown)),
  );
  const notifier = new Notifier({
    config,
    node: settings.node,
    now,
    destinations,
    stored: await file.load(),
    store: (entries) => void file.save(entries),
    send: (index, alert, recipients) => sendAlert({channels, index, credential}, alert, {recipients}),
    zoneOffsetMinutes: () => -new Date().getTimezoneOffset(),
    isSilenced: (about) =>
      ['all', about].some(
        (name) => (statSync(join(silencesDirectory, name), {throwIfNoEntry: false})?.mtimeMs ?? 0) > now(),
      ),
    failed: (channel, thrown) => log('error', 'alert-not-sent', {channel, ...errorFields(thrown)}),
  });
  for (const index of channels.keys())
    health.add(`${alertChannelCheck}${index}`, {
      essential: false,
      check: async () => {
        if (notifier.isFailing(index)) throw new Error('alerts are not being delivered');
      },
    });
  const heartbeatUrl = await ifGiven(credential('alert_heartbeat'));
  const beat =
    heartbeatUrl &&
    heartbeat({
      now,
      request: () => requestUrl(heartbeatUrl, {method: 'GET'}),
      failed: (thrown) => log('warning', 'heartbeat-not-sent', errorFields(thrown)),
    });
  return {
    offer: () => notifier.offer(),
    // The decoder of updates turns sentences into phrases, but the outbox holds plain strings.
    hear: (peer, {outbox}) => notifier.hear(peer, JSON.parse(JSON.stringify({outbox}))),
    follow: (judgement, reached) => {
      notifier.follow(judgement, reached);
      beat?.();
    },
  };
}
