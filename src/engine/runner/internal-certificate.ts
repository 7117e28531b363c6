// Creates the key and certificate that all web services of a cluster share for the requests between controllers.

import {KeyObject} from 'node:crypto';
import {internalTlsName} from '../../base/core/web/services.ts';
import {authorityAlgorithm} from './certificate-authority.ts';

/**
 * Returns both as one PEM text. Clients trust this one certificate, so an expiry or a wrong clock could only cause an
 * outage. The dates are those of a certificate without a validity period (RFC 5280 §4.1.2.5).
 */
export async function createInternalCertificate(): Promise<string> {
  await import('reflect-metadata');
  const {SubjectAlternativeNameExtension, X509CertificateGenerator} = await import('@peculiar/x509');
  const keys = await crypto.subtle.generateKey(authorityAlgorithm, true, ['sign', 'verify']);
  const certificate = await X509CertificateGenerator.createSelfSigned(
    {
      keys,
      signingAlgorithm: authorityAlgorithm,
      name: `CN=${internalTlsName}`,
      notBefore: new Date(0),
      notAfter: new Date('9999-12-31T23:59:59Z'),
      extensions: [new SubjectAlternativeNameExtension([{type: 'dns', value: internalTlsName}])],
    },
    crypto,
  );
  return `${KeyObject.from(keys.privateKey).export({format: 'pem', type: 'pkcs8'})}${certificate.toString('pem')}`;
}
