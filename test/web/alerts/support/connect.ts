// A process that applies the outgoing settings in its argument, sends an alert through each channel, and prints the
// results. It is separate because the settings affect the whole process.

import {Secret} from '../../../../src/core/secret.ts';
import {unsetCredential} from '../../../../src/core/web/services.ts';
import {sendAlert} from '../../../../src/web/alerts/channels.ts';
import {configureOutgoing} from '../../../../src/web/outgoing.ts';

const {settings, secrets, environmentFile, channels, alert} = JSON.parse(process.argv[2] ?? '');
const credential = async (name: string): Promise<Secret> => new Secret(secrets[name] ?? unsetCredential);
const errors = (await configureOutgoing(settings, credential, environmentFile)).map(String);
const results: string[] = [];
for (const index of channels.keys())
  results.push(await sendAlert({channels, index, credential}, alert).then(() => 'ok', String));
process.stdout.write(JSON.stringify({errors, results}), () => process.exit(0));
