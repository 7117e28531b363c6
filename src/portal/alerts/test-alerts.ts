// Sends a test alert through every channel of this controller, for `test-alerts`.

import {randomBytes} from 'node:crypto';
import {secretsDirectory, account as serviceAccount} from '../../actions/web/paths.ts';
import {HpchaError} from '../../base/core/error.ts';
import {usesPlaceholder} from '../../base/core/web/alert-template.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {alertText} from '../../base/text/incidents.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {localController, publicConfig} from '../../engine/transport/this-controller.ts';
import type {AppDeps} from '../app/web-app.ts';
import {configureOutgoing} from '../outgoing.ts';
import {ifGiven, loadWebSettings, readCredentialsFrom, settingsPath} from '../settings.ts';
import type {Alert, Channel, Delivery} from './alert.ts';
import {sendAlert} from './channels.ts';
import type {CommandOptions} from './command.ts';

/** An operator is waiting, and the step of `test-alerts` has a time limit. */
const responseTimeoutMs = 60_000;

/** Runs as root. Reports one line per channel, and resolves to 1 if any channel failed. */
export async function sendTestAlerts(report: (line: string) => void): Promise<number> {
  const config = await publicConfig();
  const credential = readCredentialsFrom(secretsDirectory);
  const errors = await configureOutgoing(await loadWebSettings(settingsPath), credential);
  for (const error of errors) report(`${String(error)}\n`);
  const account = {uid: await serviceId('-u'), gid: await serviceId('-g')};
  const exitCode = await testChannels(config, {host: localController(config).hostname, credential, report, account});
  return errors.length > 0 ? 1 : exitCode;
}

/** A command must not pass the test as root and then fail in the service. */
async function serviceId(option: '-u' | '-g'): Promise<number> {
  return Number((await runProcess(['id', option, serviceAccount], {reject: true})).stdout);
}

type TestDeps = Pick<AppDeps, 'credential'> &
  Pick<CommandOptions, 'account'> & {readonly host: string; readonly report: (line: string) => void};

export async function testChannels(
  {alerts, cluster}: ClusterConfig,
  {host, credential, report, account}: TestDeps,
): Promise<number> {
  const {channels = [], language = 'en'} = alerts ?? {};
  if (channels.length === 0)
    throw new HpchaError({
      code: 'config',
      where: host,
      what: 'no alert channel is deployed on this controller',
      hint: 'hpcha-tui start --phase 6',
    });
  const text = alertText(language, 'test', {host});
  const alert: Omit<Alert, 'id'> = {
    cluster: cluster.name,
    sender: host,
    state: 'test',
    level: 'info',
    key: 'test',
    subject: `[${cluster.name}] ${text}`,
    text,
  };
  const test = async ({type}: Channel, index: number): Promise<string | undefined> => {
    const send = (state: Alert['state']): Promise<Delivery> =>
      sendAlert(
        {channels, index, credential},
        {...alert, state, id: randomBytes(16).toString('hex')},
        {responseTimeoutMs, ...(account && {account})},
      );
    const {refused} = await send('test');
    // A service such as PagerDuty keeps an alert open until it is resolved.
    const body = type === 'webhook' ? await ifGiven(credential(`alert_${index}_body`)) : undefined;
    if (body !== undefined && usesPlaceholder(body.reveal(), 'action')) await send('resolved');
    return refused?.reason;
  };
  const failures = await Promise.all(channels.map((channel, index) => test(channel, index).catch(String)));
  for (const [index, failure] of failures.entries())
    report(`alerts.channels[${index}] ${channels[index]?.type}: ${failure ?? 'ok'}\n`);
  return failures.every((failure) => failure === undefined) ? 0 : 1;
}
