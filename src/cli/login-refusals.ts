// Finds the hosts that are reachable but reject our SSH login.

import {setTimeout as delay} from 'node:timers/promises';
import {type HpchaError, isHpchaError} from '../core/error.ts';
import {fewAtATime} from '../core/many.ts';
import type {HostName} from '../core/service.ts';

/** Resolves where somebody may log in. */
type Ping = (host: HostName) => Promise<unknown>;

/** Who refuses a key says so about as soon as others let us in; a machine that is off would hold up every setup by seconds. */
const laterMs = 1500;
/** sshd answers a wrong password late (PAM's delay), so that one look may end without an answer: each waits for the same attempt. */
const reads = 4;

/** Why machines do not let us log in. One that is off, or on the way to which a jump host refuses us, is none of ours to solve. */
export async function refusals(hosts: readonly HostName[], ping: Ping): Promise<readonly HpchaError[]> {
  const found: HpchaError[] = [];
  const isIn = Promise.withResolvers<void>();
  const asked = hosts.map(async (host) => {
    const error = await loginError(host, ping);
    if (error === null) isIn.resolve();
    else if (isRefusal(error) && error.where === host) found.push(error);
  });
  const done = new AbortController();
  const late = isIn.promise.then(() => delay(laterMs, undefined, {signal: done.signal}));
  // Ended by `done`, which is no failure.
  late.catch(() => undefined);
  await Promise.race([Promise.all(asked), late]);
  done.abort();
  return [...found];
}

/** The same of machines that have refused us before: whether they do now. Throws where one gives no answer at all. */
export async function stillRefusing(hosts: readonly HostName[], ping: Ping): Promise<readonly HpchaError[]> {
  const errors = await fewAtATime(hosts, async (host) => {
    let error = await loginError(host, ping);
    for (let round = 1; round < reads && error !== null && !isRefusal(error); round += 1)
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
