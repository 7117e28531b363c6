// Reads a person's name and groups from a verified SAML assertion.

import type {Profile} from '@node-saml/node-saml';
import * as z from 'zod';
import type {Identity} from './identity.ts';

/** Entra ID sends this attribute instead of a list of groups that is too long. */
const groupsOverflow = 'http://schemas.microsoft.com/claims/groups.link';

/** The assertion as node-saml parsed it: `$` holds the XML attributes of an element, and `_` its text. */
const attributeSchema = z.object({
  $: z.object({Name: z.string(), FriendlyName: z.string().optional()}),
  AttributeValue: z.array(z.object({_: z.string().optional()}).catch({})).default([]),
});
const assertionSchema = z.object({
  Assertion: z.object({
    AttributeStatement: z.array(z.object({Attribute: z.array(attributeSchema).default([])}).or(z.string())).default([]),
  }),
});

/** Throws unless the assertion contains exactly one user name. */
export function identityOf(profile: Profile, wanted: {readonly name: string; readonly groups: string}): Identity {
  // The profile itself keeps only one attribute of each name, but Keycloak sends one for each role.
  const attributes = assertionSchema
    .parse(profile.getAssertion?.())
    .Assertion.AttributeStatement.flatMap((statement) => (typeof statement === 'string' ? [] : statement.Attribute));
  const valuesBy = (key: 'Name' | 'FriendlyName', name: string): readonly string[] | undefined => {
    const found = attributes.filter(({$}) => $[key] === name);
    return found.length === 0 ? undefined : found.flatMap((each) => each.AttributeValue.flatMap(({_}) => _ ?? []));
  };
  const valuesOf = (name: string): readonly string[] | undefined => {
    // The profile also has `nameID`, and `mail` and `email` for the standard attribute of an address.
    const alias = profile[name];
    return valuesBy('Name', name) ?? (typeof alias === 'string' ? [alias] : valuesBy('FriendlyName', name));
  };
  const received = [
    ...new Set(attributes.map(({$}) => ($.FriendlyName === undefined ? $.Name : `${$.Name} (${$.FriendlyName})`))),
  ];
  const [name, ...others] = new Set(valuesOf(wanted.name));
  if (name === undefined) throw new Error(`the assertion has no ${wanted.name}, only: ${received.join(', ')}`);
  if (others.length > 0) throw new Error(`the assertion has several values for ${wanted.name}`);
  return {
    issuer: profile.issuer,
    subject: profile.nameIDFormat?.endsWith(':persistent') ? profile.nameID : null,
    name,
    isNameVerified: true,
    groups: valuesOf(wanted.groups) ?? (valuesBy('Name', groupsOverflow) === undefined ? [] : 'too-many'),
    received,
  };
}
