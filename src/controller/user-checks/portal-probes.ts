// The user checks of the portal: its certificate, a request through the VIP, and a sign-in.

import {X509Certificate} from 'node:crypto';
import {existsSync, statSync} from 'node:fs';
import {isHpchaError, toHpchaError} from '../../base/core/error.ts';
import {inspectCertificate} from '../../portal/round-trip/certificate.ts';
import type {Site} from '../../portal/round-trip/site-client.ts';
import {asUser, command, lastKnown, noResponse} from './command.ts';
import {notHere, type Probe, type Settings, simpleProbe} from './probe.ts';
import {attemptOf, type Stage} from './stages.ts';
import {holdsAddress, isOperationRunning, textOf} from './this-host.ts';

const signInTimeoutMs = 20_000;

export function portalProbes(settings: Settings): readonly Probe[] {
  const {portal} = settings;
  const run = async () => {
    if (!existsSync(portal.inServiceMarker)) return [];
    const certificate = await timed('certificate', () => certificateError(settings));
    const isExpired = certificate.error?.includes('expired') === true;
    // The certificate comes last, because a site's own may be for another name, which must not hide the other stages.
    return attemptOf({check: 'portal'}, [
      ...(isExpired ? [{...certificate, name: 'expiry'}] : []),
      await timed('buffers', bufferError),
      await timed('request', () => requestError(settings)),
      certificate,
    ]);
  };
  return [{checks: ['portal'], intervalMs: 60_000, run}, simpleProbe('signin', 60_000, () => signInError(settings))];
}

async function timed(name: string, attempt: () => Promise<string | undefined>): Promise<Stage> {
  const startedAt = performance.now();
  const error = await attempt();
  return {name, ms: performance.now() - startedAt, ...(error !== undefined && {error})};
}

function siteAt(address: string, {portal}: Settings): Site {
  return {address, port: 443, origin: portal.origin, authority: textOf(`${portal.tls}/ca.crt`)};
}

/** Each controller verifies its own nginx, which may get the VIP at any time. The probe `web` reports one that is down. */
async function certificateError(settings: Settings): Promise<string | undefined> {
  try {
    await inspectCertificate(siteAt('127.0.0.1', settings), Date.now(), AbortSignal.timeout(5000));
    return undefined;
  } catch (thrown) {
    if (!isHpchaError(thrown)) throw thrown;
    if (thrown.code !== 'command') return undefined;
    if (!thrown.message.includes('expired on')) return thrown.message;
    const file = `${settings.portal.tls}/server.crt`;
    const isRenewed = new X509Certificate(textOf(file)).validToDate.getTime() > Date.now();
    return isRenewed ? `nginx serves an expired certificate, but ${file} is valid` : 'the certificate has expired';
  }
}

/** nginx buffers large requests and responses in files. */
async function bufferError(): Promise<string | undefined> {
  const directories = ['/var/lib/nginx/body', '/var/lib/nginx/proxy'].filter((path) =>
    statSync(path, {throwIfNoEntry: false}),
  );
  const worker = /^\s*user\s+([^\s;]+)/m.exec(textOf('/etc/nginx/nginx.conf'))?.[1];
  if (worker === undefined || directories.length === 0) return undefined;
  const write = 'printf "%s\\n" "$@" | xargs -I{} sh -c \'file=$(mktemp -p {}) && rm "$file"\'';
  return (await command(['setpriv', `--reuid=${worker}`, 'sh', '-c', write, 'hpcha-buffers', ...directories])).error;
}

/** The header makes the request larger than one packet. */
async function requestError({user, portal}: Settings): Promise<string | undefined> {
  const curl = [
    ...['curl', '--silent', '--show-error', '--fail', '--insecure', '--noproxy', '*', '--max-time', '8'],
    ...[
      '--output',
      '/dev/null',
      '--header',
      `X-Padding: ${'0'.repeat(6000)}`,
      `https://${portal.address}/hpcha-ca.crt`,
    ],
  ];
  const account = await lastKnown(user);
  return (await command(typeof account === 'string' ? curl : asUser(account, curl))).error;
}

/** One controller signs in for all. An operation may be replacing the portal's secrets or its users. */
async function signInError(settings: Settings) {
  const {address, isFirst, inServiceMarker} = settings.portal;
  if (!existsSync(inServiceMarker) || !isFirst || !holdsAddress(address) || isOperationRunning()) return notHere;
  const {signInOnce} = await import('../../portal/round-trip/sign-in-once.ts');
  const signal = AbortSignal.timeout(signInTimeoutMs);
  const timeout = new Promise<string>((resolve) =>
    signal.addEventListener('abort', () => resolve(noResponse(signInTimeoutMs))),
  );
  const attempt = signInOnce(siteAt(address, settings), signal).then(
    () => undefined,
    (thrown: unknown) => toHpchaError(thrown, 'sign in').message,
  );
  return Promise.race([attempt, timeout]);
}
