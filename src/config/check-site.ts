// Checks of what is a site's own: the witness, users and accounts, copied files, alerts, the provider of sign-ins, the repository.

import {basename} from 'node:path';
import {sameKey} from '../core/slurm-conf.ts';
import type {KeyPath, Report} from './message.ts';
import {hostsOf, observersOf} from './order.ts';
import type {ClusterConfig} from './schema.ts';

export function checkSite(config: ClusterConfig, report: Report): void {
  const {nodes, web, backup, files = [], slurm} = config;
  const need = (path: KeyPath, value: unknown): void => {
    if (value === undefined)
      report('error', path, `${String(path.at(-1))} is needed here`, 'write it, or remove the section');
  };
  if (nodes.witness !== undefined && (nodes.controllers.length !== 3 || !config.database.arbitrator))
    report(
      'error',
      ['nodes', 'witness'],
      'a witness belongs to exactly two controllers, and runs their arbitrator',
      'three controllers need none',
    );
  for (const [index, channel] of (config.alerts?.channels ?? []).entries()) {
    const path = ['alerts', 'channels', index];
    for (const key of channel.type === 'email' ? (['to', 'smtp_host'] as const) : (['url'] as const))
      need([...path, key], channel[key]);
    if (channel.user !== undefined) need([...path, 'password'], channel.password);
    if (channel.url !== undefined && !/^https?:$/.test(URL.parse(channel.url.reveal())?.protocol ?? ''))
      report('error', [...path, 'url'], 'this is no http:// or https:// address');
    if (observersOf(config).length === 0)
      report('error', path, 'alerts are sent by the web services, and no controller has them');
  }
  if (web.saml !== undefined && web.oidc !== undefined)
    report('error', ['web', 'saml'], 'there is one provider of sign-ins: oidc or saml');
  if (web.saml !== undefined && web.saml.metadata_url === undefined)
    for (const key of ['sso_url', 'certificate'] as const) need(['web', 'saml', key], web.saml[key]);
  if (backup.repository !== undefined) need(['backup', 'password'], backup.password);
  if (`${backup.repository}/`.startsWith(`${config.storage.gluster.mount_point}/`))
    report('error', ['backup', 'repository'], 'it lies on the volume that it is to save');
  const known = new Set(hostsOf(config).map(({hostname}) => hostname));
  for (const [index, rule] of files.entries())
    for (const name of typeof rule.nodes === 'string' ? [] : rule.nodes)
      if (!known.has(name)) report('error', ['files', index, 'nodes'], `no compute node is called "${name}"`);
  const included = (slurm.include ?? []).map((path) => basename(path));
  if (new Set(included).size < included.length)
    report('error', ['slurm', 'include'], 'two of these files have the same name');
  checkPeople(config, report);
}

function checkPeople({users = [], slurm}: ClusterConfig, report: Report): void {
  const taken = new Set<string | number>();
  for (const [index, {name, uid}] of users.entries())
    for (const each of uid === undefined ? [name] : [name, uid]) {
      if (taken.has(each)) report('error', ['users', index], `${each} belongs to two users`);
      taken.add(each);
    }
  const accounts = Object.entries(slurm.accounts ?? {});
  for (const [index, [name, {parent}]] of accounts.entries())
    if (accounts.findIndex(([other]) => other === parent) >= index)
      report('error', ['slurm', 'accounts', name, 'parent'], `write ${parent} above ${name}`);
  if (accounts.length === 0 && slurm.qos === undefined) return;
  const isEnforced =
    slurm.include !== undefined ||
    Object.keys(slurm.options ?? {}).some((key) => sameKey(key, 'AccountingStorageEnforce'));
  if (!slurm.accounting) report('error', ['slurm', 'accounting'], 'accounts and QOS are kept by slurmdbd');
  else if (!isEnforced)
    report(
      'warning',
      ['slurm'],
      'Slurm records accounts and QOS, and enforces none of their limits',
      'write AccountingStorageEnforce: limits,qos under slurm.options',
    );
}
