// A process that applies the outgoing settings in its argument, sends an alert through each channel, contacts the
// sign-in provider, and prints the results. It is separate because the settings affect the whole process.

import {Secret} from '../../../../src/base/core/secret.ts';
import {unsetCredential} from '../../../../src/base/core/web/services.ts';
import {sendAlert} from '../../../../src/portal/alerts/channels.ts';
import {makeOidcClient} from '../../../../src/portal/auth/oidc.ts';
import {providerOf} from '../../../../src/portal/auth/saml-provider.ts';
import {configureOutgoing} from '../../../../src/portal/outgoing.ts';

const withCauses = (error) => (error.cause === undefined ? String(error) : `${error}: ${withCauses(error.cause)}`);

const {settings, secrets, environmentFile, channels, alert, provider} = JSON.parse(process.argv[2] ?? '');
const credential = async (name: string): Promise<Secret> => new Secret(secrets[name] ?? unsetCredential);
const errors = (await configureOutgoing(settings, credential, environmentFile)).map(String);
const results: string[] = [];
for (const index of channels.keys())
  results.push(await sendAlert({channels, index, credential}, alert).then(() => 'ok', String));
if (provider !== undefined) {
  const oidc = makeOidcClient({issuer: provider, clientId: 'hpcha', claim: 'sub'}, 'https://portal.test/', undefined);
  for (const contact of [oidc.begin, () => providerOf({metadata_url: `${provider}/metadata`})])
    results.push(await contact().then(() => 'ok', withCauses));
}
process.stdout.write(JSON.stringify({errors, results}), () => process.exit(0));
