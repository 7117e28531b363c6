// Properties of the readers of OIDC claims and SAML metadata.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {claimAt, identityOf} from '../../src/portal/auth/oidc-claims.ts';
import {parseMetadata} from '../../src/portal/auth/saml-provider.ts';
import {entityXml, samlIssuer} from './support/test-saml.ts';

const seed = {seed: 36};

it('finds a claim at any depth, also if its keys contain dots', () => {
  fc.assert(
    fc.property(fc.array(fc.stringMatching(/^[a-z:/.]{1,8}$/), {minLength: 1, maxLength: 5}), (keys) => {
      const claims = keys.reduceRight<unknown>((inner, key) => ({[key]: inner}), 'found');
      expect(claimAt(claims, keys.join('.'))).toBe('found');
    }),
    seed,
  );
});

it.each(['constructor', 'constructor.name', '__proto__'])('does not take the inherited %s for a claim', (path) => {
  expect(claimAt({}, path)).toBeUndefined();
});

it('yields only strings as groups, whatever the claim contains', () => {
  fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const {groups} = identityOf(
        {iss: 'i', sub: 's', name: 'lee', groups: value},
        {},
        {name: 'name', groups: 'groups'},
      );
      expect(Array.isArray(groups) && groups.every((group) => typeof group === 'string')).toBe(true);
    }),
    seed,
  );
});

it("yields exactly the chosen provider's certificates, however they are wrapped and broken into lines", () => {
  const certificates = fc.array(fc.base64String({minLength: 8, maxLength: 80}), {minLength: 1, maxLength: 3});
  const lineBreak = fc.constantFrom('\n', '\r\n  ', '&#13;\n', '&#xD;&#xA;', '');
  fc.assert(
    fc.property(certificates, certificates, lineBreak, fc.integer({min: 1, max: 4}), (own, foreign, gap, depth) => {
      const broken = own.map((each) => each.replaceAll(/.{6}/g, (line) => line + gap));
      const entities = entityXml(foreign, 'https://other.example') + entityXml(broken);
      const xml = '<md:EntitiesDescriptor>'.repeat(depth) + entities + '</md:EntitiesDescriptor>'.repeat(depth);
      expect(parseMetadata(xml, samlIssuer)).toEqual({entryPoint: `${samlIssuer}/sso`, idpCert: own});
    }),
    seed,
  );
});
