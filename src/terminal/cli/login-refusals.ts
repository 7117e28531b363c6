// Finds the hosts that are reachable but reject our SSH login.

import {mapConcurrently} from '../../base/core/concurrency.ts';
import {type HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {HostName} from '../../base/core/service.ts';
import {sleep} from '../../base/system/sleep.ts';

/** Resolves if the login succeeds. */
type Ping = (host: HostName) => Promise<unknown>;

/**
 * How long to wait after the first successful login. A rejection arrives about as quickly as a success, whereas a
 * powered-off host would delay every setup by seconds.
 */
const graceMs = 1500;
/**
 * PAM delays the response to a wrong password, so a probe may time out first. Each repetition waits for the same login
 * attempt.
 */
const maxProbes = 4;

/**
 * The errors of hosts that reject our login. Hosts that are down, or behind a jump host that rejects us, are ignored.
 */
export async function findLoginRefusals(hosts: readonly HostName[], ping: Ping): Promise<readonly HpchaError[]> {
  const found: HpchaError[] = [];
  const firstLogin = Promise.withResolvers<void>();
  const attempts = hosts.map(async (host) => {
    const error = await loginError(host, ping);
    if (error === null) firstLogin.resolve();
    else if (isRefusal(error) && error.where === host) found.push(error);
  });
  const done = new AbortController();
  const late = firstLogin.promise.then(() => sleep(graceMs, done.signal));
  await Promise.race([Promise.all(attempts), late]);
  done.abort();
  return [...found];
}

/** Checks again hosts that rejected us before. Throws if one of them does not respond at all. */
export async function stillRefusing(hosts: readonly HostName[], ping: Ping): Promise<readonly HpchaError[]> {
  const errors = await mapConcurrently(hosts, async (host) => {
    let error = await loginError(host, ping);
    for (let round = 1; round < maxProbes && error !== null && !isRefusal(error); round += 1)
      error = await loginError(host, ping);
    return error;
  });
  const found = errors.filter((error) => error !== null);
  const unresponsive = found.find((error) => !isRefusal(error));
  if (unresponsive !== undefined) throw unresponsive;
  return found;
}

function isRefusal({code}: HpchaError): boolean {
  return code === 'auth' || code === 'host-key';
}

async function loginError(host: HostName, ping: Ping): Promise<HpchaError | null> {
  try {
    await ping(host);
    return null;
  } catch (thrown) {
    if (isHpchaError(thrown) && thrown.code !== 'bug') return thrown;
    throw thrown;
  }
}
