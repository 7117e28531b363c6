// Sends one alert through a configured channel, with that channel's credentials.

import type {Secret} from '../../base/core/secret.ts';
import {unsetCredential} from '../../base/core/web/services.ts';
import type {AppDeps} from '../app/web-app.ts';
import {ifGiven} from '../settings.ts';
import type {Alert, Channel, Delivery} from './alert.ts';
import {type CommandOptions, runCommand} from './command.ts';
import {type MailOptions, sendMail} from './mail.ts';
import {postToSlack, postToWebhook} from './webhook.ts';

export type Destination = Pick<AppDeps, 'credential'> & {readonly channels: readonly Channel[]; readonly index: number};

/** A rejection contains no secret. */
export async function sendAlert(
  {channels, index, credential}: Destination,
  alert: Alert,
  options: MailOptions & CommandOptions = {},
): Promise<Delivery> {
  const channel = channels[index];
  if (channel === undefined) throw new Error(`alerts.channels[${index}] does not exist`);
  const name = `alert_${index}` as const;
  switch (channel.type) {
    case 'email':
      return sendMail(channel, channel.user === undefined ? undefined : await credential(name), alert, options);
    case 'slack':
      await postToSlack(await credential(name), alert);
      return {};
    case 'webhook': {
      const optional = async (key: 'headers' | 'body'): Promise<Secret | undefined> => {
        const secret = await ifGiven(credential(`${name}_${key}`));
        return secret?.reveal() === unsetCredential ? undefined : secret;
      };
      await postToWebhook(
        await credential(name),
        {headers: await optional('headers'), body: await optional('body')},
        alert,
      );
      return {};
    }
    case 'command':
      await runCommand(channel.command ?? [], alert, options);
      return {};
  }
}
