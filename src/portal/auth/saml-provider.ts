// Finds the sign-in URL and the signing certificates of a SAML provider, in its metadata or in the settings.

import {XMLParser} from 'fast-xml-parser';
import * as z from 'zod';
import {httpRequest, isSuccess} from '../../base/system/http-request.ts';
import type {WebSettings} from '../settings.ts';

export type SamlSettings = NonNullable<WebSettings['saml']>;
export type SamlProvider = {readonly entryPoint: string; readonly idpCert: string[]};

/** A federation publishes all its entities in one file. */
const maxMetadataBytes = 256 * 2 ** 20;

/** Metadata is fetched for each sign-in, so that a new certificate takes effect immediately. */
export async function providerOf(saml: SamlSettings): Promise<SamlProvider> {
  const {metadata_url, sso_url = '', certificate = ''} = saml;
  if (metadata_url === undefined) return {entryPoint: sso_url, idpCert: splitCertificates(certificate)};
  const response = await httpRequest(metadata_url, {timeoutMs: 5_000, maxBytes: maxMetadataBytes});
  if (!isSuccess(response)) throw new Error(`the metadata URL responded with HTTP ${response.status}`);
  return parseMetadata(response.body.toString(), saml.idp_entity_id);
}

/** The library uses only the first certificate of a text. A text without PEM lines is one certificate in base64. */
function splitCertificates(text: string): string[] {
  return text.match(/-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----/g) ?? [text.trim()];
}

const list = <T extends z.ZodType>(item: T) => z.array(item).default([]);

const keySchema = z.object({
  use: z.string().optional(),
  KeyInfo: z.object({X509Data: list(z.object({X509Certificate: list(z.object({text: z.string()}))}))}),
});
const descriptorSchema = z.object({
  KeyDescriptor: list(keySchema),
  SingleSignOnService: list(z.object({Binding: z.string(), Location: z.string()})),
});
/** Descriptors stay unchecked here, so that a fault in another entity of a federation does not matter. */
const groupSchema = z.object({
  EntitiesDescriptor: list(z.unknown()),
  EntityDescriptor: list(z.object({entityID: z.string().optional(), IDPSSODescriptor: list(z.unknown())})),
});

const repeatedElements = new Set([
  ...['EntitiesDescriptor', 'EntityDescriptor', 'IDPSSODescriptor', 'SingleSignOnService'],
  ...['KeyDescriptor', 'X509Data', 'X509Certificate'],
]);

function entitiesIn(node: unknown): z.output<typeof groupSchema>['EntityDescriptor'] {
  const {EntityDescriptor, EntitiesDescriptor} = groupSchema.parse(node);
  return [...EntityDescriptor, ...EntitiesDescriptor.flatMap(entitiesIn)];
}

/** Throws unless exactly one provider fits. The keys of a federation's other members are never trusted. */
export function parseMetadata(xml: string, entityId: string | undefined): SamlProvider {
  const parser = new XMLParser({
    removeNSPrefix: true,
    ignoreAttributes: false,
    attributeNamePrefix: '',
    parseTagValue: false,
    alwaysCreateTextNode: true,
    textNodeName: 'text',
    // This also decodes character references such as &#13;.
    htmlEntities: true,
    isArray: (name) => repeatedElements.has(name),
  });
  const [provider, ...others] = entitiesIn(parser.parse(xml)).filter(
    ({entityID, IDPSSODescriptor}) => IDPSSODescriptor.length > 0 && (entityId === undefined || entityID === entityId),
  );
  if (provider === undefined) throw new Error(`the metadata has no identity provider ${entityId ?? ''}`.trimEnd());
  if (others.length > 0) throw new Error('the metadata has several identity providers: set web.saml.idp_entity_id');
  const descriptors = provider.IDPSSODescriptor.map((each) => descriptorSchema.parse(each));
  const entryPoint = descriptors
    .flatMap(({SingleSignOnService}) => SingleSignOnService)
    .find(({Binding}) => Binding.endsWith('HTTP-Redirect'))?.Location;
  if (entryPoint === undefined) throw new Error('the metadata has no sign-in URL with the HTTP-Redirect binding');
  const idpCert = descriptors
    .flatMap(({KeyDescriptor}) => KeyDescriptor)
    .filter(({use}) => use !== 'encryption')
    .flatMap(({KeyInfo}) => KeyInfo.X509Data.flatMap(({X509Certificate}) => X509Certificate))
    .map(({text}) => text.replaceAll(/\s/g, ''));
  if (idpCert.length === 0) throw new Error('the metadata has no signing certificate');
  return {entryPoint, idpCert};
}
