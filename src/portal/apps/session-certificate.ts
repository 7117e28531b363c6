// Creates the key and the certificate with which one session encrypts its connections to the controllers.

import {KeyObject} from 'node:crypto';

const algorithm = {name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256'} as const;

/** Returns both as one PEM text. Controllers compare the fingerprint, so the name and the dates do not matter. */
export async function createSessionCertificate(): Promise<string> {
  // Few of the helper's requests need the library. It needs the polyfill to load first.
  await import('reflect-metadata');
  const {X509CertificateGenerator} = await import('@peculiar/x509');
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const certificate = await X509CertificateGenerator.createSelfSigned(
    {keys, signingAlgorithm: algorithm, name: 'CN=hpcha session'},
    crypto,
  );
  return `${KeyObject.from(keys.privateKey).export({format: 'pem', type: 'pkcs8'})}${certificate.toString('pem')}\n`;
}
