// Signs in to the portal for the user checks. No credential outlasts the attempt: the user exists only meanwhile, has no
// Unix account, and its random password never leaves this process except in the sign-in.

import {loadWebSettings, settingsPath} from '../settings.ts';
import {withUsers} from './run-round-trip.ts';
import {requestSite, type Site} from './site-client.ts';
import {cookiesOf, expectStatus, sessionIdIn, visitorOf} from './visitor.ts';

/** Rejects if any request fails. */
export async function signInOnce(site: Site, signal: AbortSignal): Promise<void> {
  // With one name for all controllers, each also removes a user that another has left behind.
  const settings = {...(await loadWebSettings(settingsPath)), node: 'probe'};
  // Each connection is logged as information, which would fill the journal.
  const log = (text: string): void => void (text.includes('"level":"info"') || process.stderr.write(text));
  await withUsers(settingsPath, settings, {stdout: log, stderr: log}, async (users) => {
    await users.sweep();
    const {id, name, password, code} = await users.make(null);
    let sid: string | null = null;
    try {
      const json = {name, password: password.reveal(), code: code?.reveal()};
      const response = await requestSite(site, '/api/auth/login', {method: 'POST', json}, signal);
      expectStatus(response, 200, 'sign in');
      const cookies = cookiesOf(response);
      sid = sessionIdIn(cookies);
      await visitorOf(site, cookies, signal).expect(200, '/api/auth/me');
      return 0;
    } finally {
      await users.remove(id, sid);
    }
  });
}
