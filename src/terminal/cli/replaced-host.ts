// Checks that a controller is off before `node replace --with` takes it out of the configuration.

import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import type {CliIo} from './io.ts';
import type {CommandOptions} from './options.ts';
import {type Session, withSession} from './run/session.ts';

/** A host that rejects our key, or has a new host key, has been reinstalled. */
const errorsOfGoneHost: readonly HpchaError['code'][] = ['unreachable', 'timeout', 'auth', 'host-key'];

/**
 * The plan no longer has the old address, and asks only the cluster's services about that host. They do not see a
 * controller in maintenance, whose keepalived still runs.
 */
export async function requireReplacedHostOff(
  io: CliIo,
  options: CommandOptions,
  {now, next}: Readonly<Record<'now' | 'next', Session['loaded']>>,
  host: HostName,
): Promise<void> {
  const old = controllerNamed(now.config, host);
  if (old === undefined || next.config.nodes.controllers.some(({ip_address}) => ip_address === old.ip_address)) return;
  if (!(await withSession(io, options, (session) => acceptsLogin(session, host), {loaded: now}))) return;
  throw new HpchaError({
    code: 'refused',
    where: 'node',
    what: t('{host} was not replaced, because it is still running and could claim the VIP afterwards', {host}),
    hint: t('power it off first, or use hpcha-tui node add and then hpcha-tui node remove {host}', {host}),
  });
}

async function acceptsLogin({transport, io}: Session, host: HostName): Promise<boolean> {
  try {
    await transport.connection(host).reader.ping(io.signal);
    return true;
  } catch (thrown) {
    if (isHpchaError(thrown) && errorsOfGoneHost.includes(thrown.code)) return false;
    throw thrown;
  }
}
