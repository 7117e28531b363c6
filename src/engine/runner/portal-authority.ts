// Creates the certificate of the portal's CA that users import. Its name constraints (RFC 5280 §4.2.1.10) make browsers
// reject whatever the CA's key signs for another site.

import {createHash, createPrivateKey, createPublicKey} from 'node:crypto';
import {nextValueSuffix, Secret} from '../../base/core/secret.ts';
import type {PortalNames} from '../config/portal-names.ts';
import {authorityAlgorithm} from './certificate-authority.ts';
import {generateSecret, type SecretGenerator} from './generated-secrets.ts';

const authorityName = 'generated.web_ca';
/** It is public, but is stored like a secret, so that all controllers offer a certificate with the same fingerprint. */
const certificateName = 'generated.web_ca_certificate';

/** Generates every secret. The portal's CA is constrained to `names`, and keeps them until it is rotated. */
export function secretGeneratorFor(names: PortalNames): SecretGenerator {
  return async (name, known) => {
    const suffix = name.endsWith(nextValueSuffix) ? nextValueSuffix : '';
    if (name !== certificateName + suffix) return generateSecret(name);
    const authority = known.get(authorityName + suffix);
    if (authority === undefined) throw new Error(`${name} is used without ${authorityName}${suffix}`);
    return new Secret(await constrainAuthority(authority.reveal(), names));
  };
}

/**
 * Returns a second certificate for the CA whose key and certificate are in the PEM text `authority`. Its key and subject
 * are the same, so a browser that has imported the first one also accepts what is issued under the second.
 */
export async function constrainAuthority(authority: string, names: PortalNames): Promise<string> {
  await import('reflect-metadata');
  const x509 = await import('@peculiar/x509');
  const original = new x509.X509Certificate(authority.slice(authority.indexOf('-----BEGIN CERTIFICATE')));
  const privateKey = createPrivateKey(authority);
  const publicKey = createPublicKey(privateKey);
  const keyId = createHash('sha1')
    .update(publicKey.export({format: 'der', type: 'spki'}))
    .digest('hex');
  const isCritical = true;
  const certificate = await x509.X509CertificateGenerator.createSelfSigned(
    {
      keys: {
        privateKey: privateKey.toCryptoKey(authorityAlgorithm, false, ['sign']),
        publicKey: publicKey.toCryptoKey(authorityAlgorithm, true, ['verify']),
      },
      signingAlgorithm: authorityAlgorithm,
      name: original.subjectName,
      notBefore: original.notBefore,
      notAfter: original.notAfter,
      extensions: [
        ...original.extensions,
        // Without a key ID, openssl ties a server certificate to the serial number of this one certificate of the CA.
        new x509.SubjectKeyIdentifierExtension(keyId),
        // The constraints do not cover signatures of e-mail or code.
        new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
        new x509.Extension('2.5.29.30', isCritical, await encodeNameConstraints(names)),
      ],
    },
    crypto,
  );
  return certificate.toString('pem');
}

/**
 * A permitted name includes all names below it, so a controller named `cloud` would permit that top-level domain. Those
 * names are therefore excluded, unless one of them is the cluster's. templates/web/certificate.sh.eta reads both lists.
 */
async function encodeNameConstraints({hostNames, addresses}: PortalNames): Promise<ArrayBuffer> {
  const {GeneralName, GeneralSubtree, GeneralSubtrees, NameConstraints} = await import('@peculiar/asn1-x509');
  const {AsnConvert} = await import('@peculiar/asn1-schema');
  const wanted = hostNames.map((name) => name.toLowerCase());
  const permitted = [...new Set(wanted.map((name) => name.replace(/^\*\./, '')))];
  const excluded = permitted.map((name) => `.${name}`).filter((below) => !wanted.some((name) => name.endsWith(below)));
  const subtrees = (bases: readonly ({dNSName: string} | {iPAddress: string})[]) =>
    new GeneralSubtrees(bases.map((base) => new GeneralSubtree({base: new GeneralName(base)})));
  return AsnConvert.serialize(
    new NameConstraints({
      permittedSubtrees: subtrees([
        ...permitted.map((dNSName) => ({dNSName})),
        ...addresses.map((address) => ({iPAddress: `${address}/32`})),
      ]),
      ...(excluded.length > 0 && {excludedSubtrees: subtrees(excluded.map((dNSName) => ({dNSName})))}),
    }),
  );
}
