// Checks the optional sections: witness, users and accounts, copied files, alerts, single sign-on and the backup
// repository.

import {basename} from 'node:path';
import type {Text} from '../../base/core/message.ts';
import type {Secret} from '../../base/core/secret.ts';
import {accountsParentsFirst} from '../../base/core/slurm-account-order.ts';
import {placeholderNames, unknownPlaceholders} from '../../base/core/web/alert-template.ts';
import {t} from '../../base/text/phrases.ts';
import {checkPeople} from './check-people.ts';
import {checkSlurmAccountEffects} from './check-slurm-accounts.ts';
import {allHosts, observersOf} from './hosts.ts';
import type {KeyPath, Report} from './message.ts';
import {keyName} from './message.ts';
import type {ClusterConfig} from './schema.ts';
import {isWithin, siteMountOf} from './storage.ts';

const requiredChannelKeys = {
  email: ['to', 'smtp_host'],
  slack: ['url'],
  webhook: ['url'],
  command: ['command'],
} as const;
const typeOfChannelKey = [
  ['headers', 'webhook'],
  ['body', 'webhook'],
  ['command', 'command'],
] as const;

export function checkSite(config: ClusterConfig, report: Report): void {
  const {nodes, web, backup, files = [], slurm} = config;
  const reportMissing = (path: KeyPath, what: Text): void =>
    report(
      'error',
      path,
      what,
      t('add {key} to {section}', {key: String(path.at(-1)), section: keyName(path.slice(0, -1))}),
    );
  const requireKey = (path: KeyPath, value: unknown, cause: string): void => {
    if (value === undefined)
      reportMissing(path, t('{key} is required because {cause} is set', {key: String(path.at(-1)), cause}));
  };
  const requireHttpUrl = (path: KeyPath, url: Secret | undefined): void => {
    if (url !== undefined && !/^https?:$/.test(URL.parse(url.reveal())?.protocol ?? ''))
      report('error', path, t('expected an http:// or https:// URL'));
  };
  if (nodes.witness !== undefined && (nodes.controllers.length !== 3 || !config.database.arbitrator))
    report(
      'error',
      ['nodes', 'witness'],
      t('a witness requires exactly two controllers and database.arbitrator: true'),
      t('with three or more controllers, remove nodes.witness'),
    );
  for (const [index, channel] of (config.alerts?.channels ?? []).entries()) {
    const path = ['alerts', 'channels', index];
    for (const key of requiredChannelKeys[channel.type])
      requireKey([...path, key], channel[key], `type: ${channel.type}`);
    if (channel.user !== undefined) requireKey([...path, 'password'], channel.password, 'user');
    requireHttpUrl([...path, 'url'], channel.url);
    for (const [key, type] of typeOfChannelKey)
      if (channel[key] !== undefined && channel.type !== type)
        report('error', [...path, key], t('{key} can only be used with type: {type}', {key, type}));
    for (const name of unknownPlaceholders(channel.body?.reveal() ?? '{}'))
      report(
        'error',
        [...path, 'body'],
        t('unknown placeholder {name}', {name}),
        t('one of {names}', {names: placeholderNames.join(', ')}),
      );
    if (observersOf(config).length === 0)
      report('error', path, t('alerts are sent by the web services, but no controller has web enabled'));
  }
  requireHttpUrl(['alerts', 'heartbeat_url'], config.alerts?.heartbeat_url);
  requireHttpUrl(['web', 'proxy'], web.proxy);
  if (web.saml !== undefined && web.oidc !== undefined)
    report('error', ['web', 'saml'], t('only one identity provider can be configured: oidc or saml'));
  if (web.saml !== undefined && web.saml.metadata_url === undefined)
    for (const key of ['sso_url', 'certificate'] as const)
      if (web.saml[key] === undefined)
        reportMissing(['web', 'saml', key], t('{key} is required unless {other} is set', {key, other: 'metadata_url'}));
  if (web.saml?.encryption_key !== undefined)
    requireKey(['web', 'saml', 'encryption_certificate'], web.saml.encryption_certificate, 'encryption_key');
  if (web.saml?.encryption_certificate !== undefined)
    requireKey(['web', 'saml', 'encryption_key'], web.saml.encryption_key, 'encryption_certificate');
  if (web.pam !== undefined && Object.keys(web.pam.roles).length === 0)
    report(
      'warning',
      ['web', 'pam', 'roles'],
      t('no Unix group has a role, so no user can sign in through PAM'),
      t('add a group with its role, such as researchers: user'),
    );
  if (web.oidc?.claim === 'email')
    report(
      'warning',
      ['web', 'oidc', 'claim'],
      t('with the claim email, a new user can sign in only if the provider marks the address as verified'),
      t('prefer a claim that users cannot change at the provider'),
    );
  if (backup.repository !== undefined) requireKey(['backup', 'password'], backup.password, 'backup.repository');
  if (isWithin(backup.repository ?? '', config.storage.gluster.mount_point))
    report(
      'error',
      ['backup', 'repository'],
      t('the repository must not be on the Gluster volume that it backs up'),
      t('use a shared mount outside the volume, or a repository that starts with sftp: or s3:'),
    );
  const repositoryMount = siteMountOf(config, backup.repository ?? '');
  if (repositoryMount?.backup === true)
    report(
      'error',
      ['backup', 'repository'],
      t('the repository must not be on {path}, which it backs up', {path: repositoryMount.path}),
      t('use a shared mount outside the volume, or a repository that starts with sftp: or s3:'),
    );
  const known = new Set(allHosts(config).map(({hostname}) => hostname));
  for (const [index, rule] of files.entries())
    for (const name of typeof rule.nodes === 'string' ? [] : rule.nodes)
      if (!known.has(name))
        report('error', ['files', index, 'nodes'], t('unknown compute node {name}', {name: `"${name}"`}));
  const included = (slurm.include ?? []).map((path) => basename(path));
  if (new Set(included).size < included.length)
    report('error', ['slurm', 'include'], t('two of these files have the same name'));
  checkUsersAndAccounts(config, report);
  checkPeople(config, report);
}

function checkUsersAndAccounts(config: ClusterConfig, report: Report): void {
  const {users = [], slurm} = config;
  const taken = new Set<string | number>();
  for (const [index, {name, uid}] of users.entries())
    for (const each of uid === undefined ? [name] : [name, uid]) {
      if (taken.has(each))
        report('error', ['users', index], t('two users have the same name or UID: {value}', {value: each}));
      taken.add(each);
    }
  const accounts = Object.entries(slurm.accounts ?? {});
  const ordered = new Set(accountsParentsFirst(slurm.accounts ?? {}));
  for (const [name] of accounts.filter(([each]) => !ordered.has(each)))
    report('error', ['slurm', 'accounts', name, 'parent'], t('the parents of the account {name} form a loop', {name}));
  if (accounts.length === 0 && slurm.qos === undefined) return;
  if (slurm.accounting) checkSlurmAccountEffects(config, report);
  else report('error', ['slurm', 'accounting'], t('slurm.accounts and slurm.qos require accounting: true'));
}
