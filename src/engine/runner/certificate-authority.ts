// Creates a cluster's certificate authority (CA). The controllers use openssl to sign their own server certificates
// with it.

import {KeyObject, randomBytes} from 'node:crypto';

const dayMs = 24 * 3600 * 1000;
const validityMs = 10 * 365 * dayMs;

/** P-256, because browsers do not accept Ed25519 certificates. */
export const authorityAlgorithm = {name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256'} as const;

/**
 * Returns the private key and the self-signed certificate as one PEM text. `now` is in milliseconds since 1970. The
 * certificate is valid from one day earlier, so that hosts whose clocks are behind accept it too.
 */
export async function createCertificateAuthority(now: number): Promise<string> {
  // A CA is created once in a cluster's life, so the library is loaded only here. It needs the polyfill to load first.
  await import('reflect-metadata');
  const {BasicConstraintsExtension, KeyUsageFlags, KeyUsagesExtension, Name, X509CertificateGenerator} = await import(
    '@peculiar/x509'
  );
  const keys = await crypto.subtle.generateKey(authorityAlgorithm, true, ['sign', 'verify']);
  const isCritical = true;
  const certificate = await X509CertificateGenerator.createSelfSigned(
    {
      keys,
      signingAlgorithm: authorityAlgorithm,
      // The random suffix distinguishes the CAs of several clusters in a browser's list.
      name: new Name([{CN: [{utf8String: `HPC cluster authority ${randomBytes(4).toString('hex')}`}]}]),
      notBefore: new Date(now - dayMs),
      notAfter: new Date(now + validityMs),
      extensions: [
        // Path length 0: the CA may sign server certificates, but no further CAs (RFC 5280 §4.2.1.9).
        new BasicConstraintsExtension(true, 0, isCritical),
        new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, isCritical),
      ],
    },
    crypto,
  );
  const privateKey = KeyObject.from(keys.privateKey).export({format: 'pem', type: 'pkcs8'}).toString();
  return `${privateKey}${certificate.toString('pem')}\n`;
}
