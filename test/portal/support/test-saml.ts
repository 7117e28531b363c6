// A SAML identity provider for tests: its keys, its metadata and its signed responses.

import {execFileSync} from 'node:child_process';
import {promisify} from 'node:util';
import {SignedXml} from 'xml-crypto';
import {encrypt} from 'xml-encryption';
import {testOrigin} from './test-service.ts';

export type KeyPair = {readonly key: string; readonly certificate: string};
export type Attribute = {readonly name: string; readonly friendlyName?: string; readonly values: readonly string[]};

export const samlIssuer = 'https://idp.example/metadata';

export function makeKeyPair(): KeyPair {
  const command = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout -';
  const text = execFileSync('openssl', command.split(' '), {encoding: 'utf8', stdio: 'pipe'});
  const at = text.indexOf('-----BEGIN CERTIFICATE');
  return {key: text.slice(0, at), certificate: text.slice(at)};
}

export const base64Of = ({certificate}: KeyPair): string => certificate.replaceAll(/-----[A-Z ]+-----|\s/g, '');

/** The metadata of one provider, with all certificates in a single X509Data. */
export function entityXml(certificates: readonly string[], entityId = samlIssuer): string {
  const data = certificates.map((each) => `<ds:X509Certificate>${each}</ds:X509Certificate>`).join('');
  return `<md:EntityDescriptor xmlns:md="urn:oasis:names:tc:SAML:2.0:metadata" xmlns:ds="http://www.w3.org/2000/09/xmldsig#" entityID="${entityId}">
<md:IDPSSODescriptor><md:KeyDescriptor use="signing"><ds:KeyInfo><ds:X509Data>${data}</ds:X509Data></ds:KeyInfo></md:KeyDescriptor>
<md:SingleSignOnService Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect" Location="${entityId}/sso"/>
</md:IDPSSODescriptor></md:EntityDescriptor>`;
}

export type ResponseOptions = {
  readonly signer: KeyPair;
  readonly attributes: readonly Attribute[];
  readonly persistentId?: string;
  readonly encryptFor?: string;
};

/** The value of the form field SAMLResponse. Only the assertion is signed. */
export async function samlResponse(requestId: string, options: ResponseOptions): Promise<string> {
  const signed = sign(assertionXml(requestId, options), options.signer);
  const assertion = options.encryptFor === undefined ? signed : await encrypted(signed, options.encryptFor);
  return Buffer.from(
    `<Response xmlns="urn:oasis:names:tc:SAML:2.0:protocol" ID="_response" Version="2.0" InResponseTo="${requestId}">${assertion}</Response>`,
  ).toString('base64');
}

function assertionXml(requestId: string, {attributes, persistentId}: ResponseOptions): string {
  const until = new Date(Date.now() + 3_600_000).toISOString();
  const format = `urn:oasis:names:tc:SAML:2.0:nameid-format:${persistentId === undefined ? 'transient' : 'persistent'}`;
  const statement = attributes.map(({name, friendlyName, values}) => {
    const friendly = friendlyName === undefined ? '' : ` FriendlyName="${friendlyName}"`;
    const content = values.map((value) => `<AttributeValue>${value}</AttributeValue>`).join('');
    return `<Attribute Name="${name}"${friendly}>${content}</Attribute>`;
  });
  return `<Assertion xmlns="urn:oasis:names:tc:SAML:2.0:assertion" ID="_assertion" Version="2.0" IssueInstant="${new Date().toISOString()}">
<Issuer>${samlIssuer}</Issuer>
<Subject><NameID Format="${format}">${persistentId ?? requestId}</NameID>
<SubjectConfirmation Method="urn:oasis:names:tc:SAML:2.0:cm:bearer">
<SubjectConfirmationData InResponseTo="${requestId}" NotOnOrAfter="${until}" Recipient="${testOrigin}/api/auth/saml/callback"/>
</SubjectConfirmation></Subject>
<Conditions NotOnOrAfter="${until}"><AudienceRestriction><Audience>${testOrigin}/api/auth/saml/metadata</Audience></AudienceRestriction></Conditions>
<AttributeStatement>${statement.join('')}</AttributeStatement></Assertion>`;
}

function sign(xml: string, {key}: KeyPair): string {
  const exclusive = 'http://www.w3.org/2001/10/xml-exc-c14n#';
  const signature = new SignedXml({
    privateKey: key,
    canonicalizationAlgorithm: exclusive,
    signatureAlgorithm: 'http://www.w3.org/2001/04/xmldsig-more#rsa-sha256',
  });
  signature.addReference({
    xpath: '/*',
    transforms: ['http://www.w3.org/2000/09/xmldsig#enveloped-signature', exclusive],
    digestAlgorithm: 'http://www.w3.org/2001/04/xmlenc#sha256',
  });
  signature.computeSignature(xml, {location: {reference: "/*/*[local-name()='Issuer']", action: 'after'}});
  return signature.getSignedXml();
}

async function encrypted(xml: string, certificate: string): Promise<string> {
  const data = await promisify(encrypt)(xml, {
    rsa_pub: certificate,
    pem: certificate,
    encryptionAlgorithm: 'http://www.w3.org/2009/xmlenc11#aes128-gcm',
    keyEncryptionAlgorithm: 'http://www.w3.org/2001/04/xmlenc#rsa-oaep-mgf1p',
  });
  return `<EncryptedAssertion xmlns="urn:oasis:names:tc:SAML:2.0:assertion">${data}</EncryptedAssertion>`;
}
