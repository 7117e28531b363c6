// Steps that connect a host to the site's LDAP server or Active Directory through SSSD.
//
// Active Directory is read over LDAP too. A host then needs no machine account, and no administrator of the domain has
// to take part when a node is added or reinstalled.

import {directorySettingsPath} from '../../base/core/people.ts';
import type {SecretRef} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {inactiveNames} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {homesDirectory} from '../../engine/config/storage.ts';
import {idempotentProgram} from '../command-operations.ts';
import {directoryStep, filesStep} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {type HostStep, unassignedStage} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {render} from '../render.ts';

type Directory = NonNullable<ClusterConfig['directory']>;

export const directoryPackages: readonly string[] = ['sssd-ldap', 'libnss-sss', 'libpam-sss'];

const settingsOfType = {
  ldap: {ldap_account_expire_policy: 'shadow'},
  ad: {
    ldap_schema: 'ad',
    // Every host derives the same UID from an account's SID.
    ldap_id_mapping: 'true',
    ldap_referrals: 'false',
    ldap_account_expire_policy: 'ad',
    case_sensitive: 'false',
  },
} as const;

export function directorySteps(snapshot: Snapshot, config: ClusterConfig): (on: HostName) => readonly HostStep[] {
  const {directory} = config;
  if (directory === undefined)
    return (on) => (surveyOf(snapshot, on)?.people?.usesDirectory === true ? [leaveDirectoryStep(on)] : []);
  const settings = Object.entries(domainSettings(directory, homesDirectory(config), inactiveNames(config)));
  const files = Object.entries({
    'sssd.conf': render('people/sssd.conf', {settings}),
    'pam-profile': render('people/pam-profile', {groups: directory.allow_groups.join(':')}),
    'ca.pem': [directory.ca_certificate ?? ''],
  }).map(([name, content]) => ({path: `${directorySettingsPath}/${name}`, content, mode: '0600', marks: []}));
  const operation = idempotentProgram('people/directory', 'apply', directorySettingsPath, ...directory.allow_groups);
  return (on) => [
    packageStep(unassignedStage, on, directoryPackages),
    directoryStep(unassignedStage, on, directorySettingsPath, '0700'),
    filesStep(unassignedStage, on, t('write the settings of the directory'), files),
    {on, title: t('connect to the directory with SSSD'), operation},
  ];
}

export function leaveDirectoryStep(on: HostName): HostStep {
  const operation = idempotentProgram('people/directory', 'apply', directorySettingsPath);
  return {on, title: t('disconnect from the directory'), operation};
}

function domainSettings(
  directory: Directory,
  homes: string,
  inactive: readonly string[],
): Readonly<Record<string, string | number | SecretRef>> {
  const {type, servers, base, bind_user, ca_certificate, options} = directory;
  const nameAttribute = options?.['ldap_user_name'] ?? (type === 'ad' ? 'sAMAccountName' : 'uid');
  return {
    id_provider: 'ldap',
    auth_provider: 'ldap',
    access_provider: 'ldap',
    sudo_provider: 'none',
    autofs_provider: 'none',
    ldap_uri: servers.join(', '),
    ldap_search_base: base,
    ...(bind_user !== undefined && {
      ldap_default_bind_dn: bind_user,
      ldap_default_authtok: {secret: 'directory.bind_password'},
    }),
    // SSSD skips StartTLS on a connection that already has TLS.
    ldap_id_use_start_tls: 'true',
    ldap_tls_reqcert: 'hard',
    ldap_tls_cacert: ca_certificate === undefined ? '/etc/ssl/certs/ca-certificates.crt' : '/etc/sssd/hpcha-ca.pem',
    // Without `expire`, an account that is disabled in the directory could still log in with an ssh key.
    ldap_access_order: 'filter, expire',
    ldap_access_filter: `(&(objectClass=*)${inactive.map((name) => `(!(${nameAttribute}=${name}))`).join('')})`,
    ldap_user_ssh_public_key: 'sshPublicKey',
    // A key that was deleted in the directory works until the user's entry expires, by default after 90 minutes.
    entry_cache_user_timeout: 300,
    cache_credentials: 'true',
    override_homedir: `${homes}/%u`,
    default_shell: '/bin/bash',
    ...settingsOfType[type],
    ...options,
  };
}
