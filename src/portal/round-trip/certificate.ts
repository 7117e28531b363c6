// Verifies the portal's certificate: its validity period, names and issuer.

import {once} from 'node:events';
import {checkServerIdentity, connect, type PeerCertificate} from 'node:tls';
import {HpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {type Site, siteError, tlsOptionsOf} from './site-client.ts';

const dayMs = 24 * 3600 * 1000;
const handshakeMs = 10_000;
/** OpenSSL's errors for an unknown issuer. They are expected when the certificate comes from a corporate CA. */
const unknownIssuerCodes = new Set([
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
]);

export type CertificateReport = {
  readonly saw: string;
  /** What could not be verified from this host, if anything. */
  readonly unchecked: string | null;
};

/**
 * Rejects with the HpchaError `command` if a browser would reject the certificate, or with `unreachable` or `timeout`.
 */
export async function inspectCertificate(site: Site, now: number, signal: AbortSignal): Promise<CertificateReport> {
  const {certificate, protocol, chainFault} = await handshake(site, signal);
  const {hostname} = new URL(site.origin);
  const [from, until] = [Date.parse(certificate.valid_from), Date.parse(certificate.valid_to)];
  const shown = `${protocol}, for ${hostname}, until ${certificate.valid_to}`;
  if (Number.isNaN(from) || Number.isNaN(until)) throw badCertificate(site, 'invalid validity dates');
  if (until <= now) throw badCertificate(site, `expired on ${certificate.valid_to}`);
  if (from > now) throw badCertificate(site, `not valid before ${certificate.valid_from}`);
  const misnamed = checkServerIdentity(hostname, certificate);
  if (misnamed !== undefined) throw badCertificate(site, misnamed.message);
  const saw = `${shown} (${Math.floor((until - now) / dayMs)} days)`;
  if (chainFault === null) return {saw, unchecked: null};
  if (unknownIssuerCodes.has(chainFault)) return {saw, unchecked: 'its CA is not trusted on this controller'};
  throw badCertificate(site, `verification failed: ${chainFault}`);
}

type Handshake = {
  readonly certificate: PeerCertificate;
  readonly protocol: string;
  readonly chainFault: string | null;
};

async function handshake(site: Site, signal: AbortSignal): Promise<Handshake> {
  const socket = connect(tlsOptionsOf(site));
  const timeout = AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]);
  try {
    await once(socket, 'secureConnect', {signal: timeout});
    // This is typed as Error, but at run time it is OpenSSL's error code (tls.TLSSocket, authorizationError).
    const fault: unknown = socket.authorizationError;
    const chainFault =
      fault == null ? null : fault instanceof Error ? (systemCode(fault) ?? fault.message) : String(fault);
    return {certificate: socket.getPeerCertificate(), protocol: socket.getProtocol() ?? 'TLS', chainFault};
  } catch (thrown) {
    throw siteError(thrown, `TLS at ${site.address}:${site.port}`, timeout);
  } finally {
    socket.destroy();
  }
}

function badCertificate({address}: Site, what: string): HpchaError {
  return new HpchaError({code: 'command', where: `certificate at ${address}`, what});
}
