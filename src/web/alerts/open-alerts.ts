// Alerts on a controller: the notifier with the real channels, clock and silences, and the test message.

import {statSync} from 'node:fs';
import {join} from 'node:path';
import {secrets} from '../../actions/web/paths.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError} from '../../core/error.ts';
import {silencesFolder} from '../../core/web/services.ts';
import {alertText} from '../../text/incidents.ts';
import type {WebContext} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {localController, publicConfig} from '../helpers/this-controller.ts';
import {ifGiven, readCredentialsFrom} from '../settings.ts';
import {type Alert, sendAlert} from './channels.ts';
import {Notifier, type NotifierDeps} from './notifier.ts';

function sender(config: ClusterConfig, credential: WebContext['credential']): NotifierDeps['send'] {
  return async (index, alert) => {
    const channel = config.alerts?.channels[index];
    if (channel !== undefined) await sendAlert(channel, await ifGiven(credential(`alert_${index}`)), alert);
  };
}

export function openNotifier(config: ClusterConfig, {settings, now, log, credential}: WebContext): Notifier {
  return new Notifier({
    config,
    node: settings.node,
    now,
    send: sender(config, credential),
    zoneOffsetMinutes: () => -new Date().getTimezoneOffset(),
    isSilenced: (about) =>
      ['all', about].some(
        (name) => (statSync(join(silencesFolder, name), {throwIfNoEntry: false})?.mtimeMs ?? 0) > now(),
      ),
    failed: (channel, thrown) => log('error', 'alert-not-sent', {channel, ...errorFields(thrown)}),
  });
}

/** As root. A line for each channel; resolves to 1 where one did not take it. */
export async function sendTestAlerts(say: (line: string) => void): Promise<number> {
  const config = await publicConfig();
  const {hostname: host} = localController(config);
  const {channels = [], language = 'en'} = config.alerts ?? {};
  if (channels.length === 0)
    throw new HpchaError({
      code: 'config',
      where: host,
      what: 'it has no channel of alerts yet',
      hint: 'hpcha-tui start --phase 6',
    });
  const text = alertText(language, 'test', {host});
  const alert: Alert = {
    cluster: config.cluster.name,
    sender: host,
    state: 'test',
    key: 'test',
    subject: `[${config.cluster.name}] ${text}`,
    text,
  };
  const results = await Promise.allSettled(
    channels.map((_, index) => sender(config, readCredentialsFrom(secrets))(index, alert)),
  );
  for (const [index, result] of results.entries())
    say(
      `alerts.channels[${index}] ${channels[index]?.type}: ${result.status === 'fulfilled' ? 'ok' : String(result.reason)}\n`,
    );
  return results.every(({status}) => status === 'fulfilled') ? 0 : 1;
}
