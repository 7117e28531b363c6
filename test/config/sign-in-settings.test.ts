// The keys of single sign-on: their checks, and their way to the Auth service.

import {expect, it} from 'vitest';
import {webPhase} from '../../src/actions/web/deploy.ts';
import {checkSite} from '../../src/engine/config/check-site.ts';
import {publicConfigText, secretValues} from '../../src/engine/config/public-config.ts';
import {webSettingsSchema} from '../../src/portal/settings.ts';
import {bareSnapshot, configOf} from '../actions/support/cluster.ts';
import {fileOn, filesOf, partOf} from '../actions/support/parts.ts';

const oidc = {issuer: 'https://idp.example', client_id: 'hpcha'};
const saml = {metadata_url: 'https://idp.example/metadata'};

function messagesOf(web: object): readonly string[] {
  const messages: string[] = [];
  checkSite(configOf(3, {web}), (level, path) => messages.push(`${level} ${path.join('.')}`));
  return messages;
}

function deploy(web: object) {
  const config = configOf(3, {web});
  const {steps} = partOf(webPhase.plan(bareSnapshot(config), config));
  const text = fileOn(steps, 'server1', '/etc/hpcha/web/web.json');
  const settings = webSettingsSchema.parse({...JSON.parse(text), tokenKey: 'k'.repeat(43)});
  return {config, settings, files: steps.filter(({on}) => on === 'server1').flatMap(filesOf)};
}

it('warns about the claim email, and not about the default', () => {
  expect(messagesOf({oidc: {...oidc, claim: 'email'}})).toEqual(['warning web.oidc.claim']);
  expect(messagesOf({oidc})).toEqual([]);
});

it('warns if PAM is enabled but no group has a role', () => {
  expect(messagesOf({pam: {roles: {}}})).toEqual(['warning web.pam.roles']);
  expect(messagesOf({pam: {roles: {researchers: 'user'}}})).toEqual([]);
});

it('requires the encryption key and its certificate together', () => {
  expect(messagesOf({saml: {...saml, encryption_key: 'k'}})).toEqual(['error web.saml.encryption_certificate']);
  expect(messagesOf({saml: {...saml, encryption_certificate: 'c'}})).toEqual(['error web.saml.encryption_key']);
});

it('passes the OIDC and group keys to the service', () => {
  const {settings} = deploy({oidc: {...oidc, client_auth: 'basic', session_hours: 2}, groups: {strip_domain: 'a.org'}});
  expect(settings).toMatchObject({oidc: {clientAuth: 'basic', sessionHours: 2}, groups: {strip_domain: 'a.org'}});
});

it('gives the encryption key only to Auth, as a credential', () => {
  const {config, settings, files} = deploy({saml: {...saml, encryption_key: 'hidden', encryption_certificate: 'c'}});
  expect(settings.saml).toEqual({...saml, attribute: 'uid', encryption_certificate: 'c'});
  expect(publicConfigText(config) + JSON.stringify(files)).not.toContain('hidden');
  expect(secretValues(config).get('web.saml.encryption_key')?.reveal()).toBe('hidden');
  expect(files.find(({path}) => path.endsWith('/saml_key'))).toMatchObject({mode: '0600'});
  const units = files.filter(({content}) => JSON.stringify(content).includes('LoadCredential=saml_key'));
  expect(units.map(({path}) => path)).toEqual([expect.stringContaining('@auth')]);
});

it('installs nothing for PAM by default', () => {
  const {settings, files} = deploy({});
  expect(files.filter(({path, content}) => /pam/.test(path) || JSON.stringify(content).includes('hpcha-pam'))).toEqual(
    [],
  );
  expect(Object.keys(settings).filter((key) => ['pam', 'secondFactor'].includes(key))).toEqual([]);
});

it('installs the PAM helper with its socket and service file, and passes the roles to it', () => {
  const {settings, files} = deploy({pam: {roles: {hpc: 'user'}}, second_factor: {required_roles: ['admin']}});
  const text = (name: string) => files.find(({path}) => path.endsWith(name))?.content.join('');
  expect(settings).toMatchObject({
    pam: {roles: {hpc: 'user'}, session_hours: 8},
    secondFactor: {required_roles: ['admin']},
  });
  expect(text('/hpcha-helpers.target')).toContain('Wants=hpcha-pam.socket');
  expect(text('/hpcha-pam.socket')).toMatch(
    /ListenStream=\/run\/hpcha\/pam.sock.*SocketGroup=hpcha-web\nSocketMode=0660/s,
  );
  expect(text('/hpcha-pam@.service')).toContain(
    'python3 -I /usr/local/lib/hpcha/pam-helper.py /etc/hpcha/web/web.json',
  );
  expect(text('/usr/local/lib/hpcha/pam-helper.py')).toContain('pam_acct_mgmt');
  expect(text('/etc/pam.d/hpcha')).toContain('@include common-auth\n@include common-account\n');
});

it('gives the key of the second factors only to Auth', () => {
  const units = deploy({}).files.filter(({content}) =>
    JSON.stringify(content).includes('Credential=second_factor_key'),
  );
  expect(units.map(({path}) => path)).toEqual([expect.stringContaining('@auth')]);
});
