// Checks what no single key can tell: duplicates, the VIP's place, replica counts, quorums, references between sections.

import {basename} from 'node:path';
import type {Text} from '../core/message.ts';
import {expandHosts, sameKey} from '../core/slurm-conf.ts';
import {allOf, t} from '../text/phrases.ts';
import {checkDataServices, checkSlurm, checkWeb} from './check-services.ts';
import {type ConfigMessage, type KeyPath, keyName, type Locations, type Report} from './message.ts';
import {controllersOf, hostsOf, isController, observersOf} from './order.ts';
import {secretValues} from './public-config.ts';
import {defaultPriority} from './resolve.ts';
import type {ClusterConfig} from './schema.ts';
import {messageAt, type YamlSource} from './yaml-source.ts';

// IPv4 addresses as numbers: which network one is in.

function toNumber(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

function networkNumber(address: string, prefix: number): number {
  return Math.floor(toNumber(address) / 2 ** (32 - prefix));
}

export function sameNetwork(a: string, b: string, prefix: number): boolean {
  return networkNumber(a, prefix) === networkNumber(b, prefix);
}

export function networkOf(address: string, prefix: number): string {
  const first = networkNumber(address, prefix) * 2 ** (32 - prefix);
  return [24, 16, 8, 0].map((shift) => Math.floor(first / 2 ** shift) % 256).join('.');
}

// Checks of hosts as a whole: names and addresses, the VIP's place and owner, priorities, how many there are.

export function checkHosts(config: ClusterConfig, locations: Locations, report: Report): void {
  checkDuplicates(config, locations, report);
  checkVip(config, locations, report);
  checkPriorities(config, locations, report);
}

function checkDuplicates(config: ClusterConfig, locations: Locations, report: Report): void {
  const hosts = [
    ...config.nodes.controllers.map((host) => ({host, path: locations.controller(host.hostname)})),
    ...config.nodes.compute_nodes
      .filter((node) => !isController(config, node))
      .map((host) => ({host, path: locations.compute(host.hostname)})),
  ];
  const names = new Map<string, string>();
  const addresses = new Map<string, string>();
  for (const {host, path} of hosts) {
    const known = names.get(shortName(host.hostname));
    if (known !== undefined) {
      report(
        'error',
        [...path, 'hostname'],
        known === host.hostname
          ? t('duplicate host name {name}', {name: `"${host.hostname}"`})
          : t('{name} and {other} are the same host name: they differ only in case or domain', {
              name: `"${host.hostname}"`,
              other: `"${known}"`,
            }),
        t('give every host a unique name'),
      );
    }
    names.set(shortName(host.hostname), host.hostname);
    const holder = addresses.get(host.ip_address);
    if (holder !== undefined) {
      report(
        'error',
        [...path, 'ip_address'],
        t('{address} is also the IP address of {host}', {address: host.ip_address, host: holder}),
        t('give every host a unique IP address'),
      );
    }
    addresses.set(host.ip_address, host.hostname);
  }
  const holder = addresses.get(config.network.vip);
  if (holder !== undefined) {
    report(
      'error',
      ['network', 'vip'],
      t('{address} is the IP address of {host}', {address: config.network.vip, host: holder}),
      t('choose an unused IP address for the VIP'),
    );
  }
}

/** What /etc/hosts, Slurm and Gluster go by: the first part, in which only Slurm tells capitals from small letters. */
function shortName(hostname: string): string {
  return (hostname.split('.')[0] ?? hostname).toLowerCase();
}

function checkVip(config: ClusterConfig, locations: Locations, report: Report): void {
  const owners = config.nodes.controllers.filter((controller) => controller.vip_owner);
  if (owners.length > 1) {
    const names = allOf(owners.map((owner) => owner.hostname));
    for (const owner of owners.slice(1)) {
      report(
        'error',
        [...locations.controller(owner.hostname), 'vip_owner'],
        t('vip_owner is set on more than one controller: {hosts}', {hosts: names}),
        t('set vip_owner: true on only one controller'),
      );
    }
  }
  const [owner] = owners;
  if (owner !== undefined && !owner.services.keepalived) {
    report(
      'error',
      [...locations.controller(owner.hostname), 'vip_owner'],
      t('{host} is vip_owner but has keepalived: false', {host: owner.hostname}),
      t('enable keepalived on that controller, or choose another vip_owner'),
    );
  }
  const holders = controllersOf(config, 'keepalived');
  const {vip, vip_prefix: prefix} = config.network;
  if (holders.length > 0 && !holders.some((controller) => sameNetwork(controller.ip_address, vip, prefix))) {
    const networks = [
      ...new Set(holders.map((controller) => `${networkOf(controller.ip_address, prefix)}/${prefix}`)),
    ].join(', ');
    report(
      'error',
      ['network', 'vip'],
      t('{vip} is not in the subnet of any controller ({networks})', {vip, networks}),
      t('choose an unused address in that subnet, or correct network.vip_prefix'),
    );
  }
}

function checkPriorities(config: ClusterConfig, locations: Locations, report: Report): void {
  const seen = new Map<number, string>();
  for (const controller of config.nodes.controllers) {
    const other = seen.get(controller.priority);
    if (other !== undefined) {
      report(
        'error',
        [...locations.controller(controller.hostname), 'priority'],
        t('{hosts} both have priority {priority}', {
          hosts: allOf([controller.hostname, other]),
          priority: controller.priority,
        }),
        t('use different priorities, for example {priorities}', {
          priorities: `${defaultPriority(0)}, ${defaultPriority(1)}, ${defaultPriority(2)}`,
        }),
      );
    }
    seen.set(controller.priority, controller.hostname);
  }
  if (config.nodes.controllers.length < 3) {
    report(
      'warning',
      ['nodes', 'controllers'],
      t('with fewer than 3 controllers ({count} configured), any controller failure breaks quorum', {
        count: config.nodes.controllers.length,
      }),
      t('use three or five controllers, or two controllers and nodes.witness'),
    );
  }
}

/** All messages about the cluster as a whole. `config` is resolved; positions come from the source. Pure. */
export function checkCluster(config: ClusterConfig, source: YamlSource): readonly ConfigMessage[] {
  const messages: ConfigMessage[] = [];
  const report: Report = (level, path, what, hint) => {
    messages.push(messageAt(source, path, level, what, hint));
  };
  const locations = locationsOf(source);
  checkHosts(config, locations, report);
  checkDataServices(config, report);
  checkSlurm(config, locations, report);
  checkWeb(config, locations, report);
  checkSite(config, report);
  checkSecrets(config, report);
  checkPlaceholders(config, report);
  return messages;
}

/** The resolved controllers are sorted; the file's order gives the positions. */
function locationsOf(source: YamlSource): Locations {
  const names = (section: 'controllers' | 'compute_nodes'): readonly unknown[] => {
    const nodes =
      isRecord(source.value) && isRecord(source.value['nodes']) ? source.value['nodes'][section] : undefined;
    return Array.isArray(nodes) ? nodes.map((node: unknown) => (isRecord(node) ? node['hostname'] : undefined)) : [];
  };
  const finder = (section: 'controllers' | 'compute_nodes') => {
    const indexOfName = new Map(
      names(section)
        .flatMap((written, index) => expandHosts(String(written)).map((name) => [name, index] as const))
        .reverse(),
    );
    return (name: string): KeyPath => ['nodes', section, indexOfName.get(name) ?? 0];
  };
  return {controller: finder('controllers'), compute: finder('compute_nodes')};
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function checkSecrets(config: ClusterConfig, report: Report): void {
  const need = (missing: boolean, path: KeyPath, what: Text, hint: Text): void => {
    if (missing) report('error', path, what, hint);
  };
  const database = controllersOf(config, 'mariadb').length > 0;
  const slurmDb = controllersOf(config, 'slurm').length > 0 && config.slurm.accounting;
  need(
    database && config.database.password === undefined,
    ['database', 'password'],
    t('MariaDB requires an administrator password'),
    t('set {key}: {variable} and define {name} under environment:', {
      key: 'database.password',
      variable: '${DB_ROOT_PASSWORD}',
      name: 'DB_ROOT_PASSWORD',
    }),
  );
  need(
    slurmDb && config.slurm.db_password === undefined,
    ['slurm', 'db_password'],
    t('slurmdbd requires a database password'),
    t('define {name} under environment:', {name: 'DB_SLURM_PASSWORD'}),
  );
  need(
    controllersOf(config, 'redis').length > 0 && config.redis.password === undefined,
    ['redis', 'password'],
    t('Redis requires a password'),
    t('set {key}: {variable} and define {name} under environment:', {
      key: 'redis.password',
      variable: '${REDIS_PASSWORD}',
      name: 'REDIS_PASSWORD',
    }),
  );
}

/** What stands in our example and in the reference README's. The web services' signing key comes from such a secret and the cluster's name. */
const placeholder = /^(change-me|your_\w+)$/;

function checkPlaceholders(config: ClusterConfig, report: Report): void {
  const names = [...secretValues(config)].filter(([, value]) => placeholder.test(value.reveal())).map(([name]) => name);
  if (names.length === 0) return;
  const hint = t('replace them; anyone who knows these values can gain administrator access');
  report(
    'warning',
    ['environment'],
    t('these secrets still have the publicly known example value: {names}', {names: names.join(', ')}),
    hint,
  );
}

// Checks of what is a site's own: the witness, users and accounts, copied files, alerts, the provider of sign-ins, the repository.

function checkSite(config: ClusterConfig, report: Report): void {
  const {nodes, web, backup, files = [], slurm} = config;
  const reportMissing = (path: KeyPath, what: Text): void =>
    report(
      'error',
      path,
      what,
      t('add {key} to {section}', {key: String(path.at(-1)), section: keyName(path.slice(0, -1))}),
    );
  const need = (path: KeyPath, value: unknown, cause: string): void => {
    if (value === undefined)
      reportMissing(path, t('{key} is required because {cause} is set', {key: String(path.at(-1)), cause}));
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
    for (const key of channel.type === 'email' ? (['to', 'smtp_host'] as const) : (['url'] as const))
      need([...path, key], channel[key], `type: ${channel.type}`);
    if (channel.user !== undefined) need([...path, 'password'], channel.password, 'user');
    if (channel.url !== undefined && !/^https?:$/.test(URL.parse(channel.url.reveal())?.protocol ?? ''))
      report('error', [...path, 'url'], t('expected an http:// or https:// URL'));
    if (observersOf(config).length === 0)
      report('error', path, t('alerts are sent by the web services, but no controller has web enabled'));
  }
  if (web.saml !== undefined && web.oidc !== undefined)
    report('error', ['web', 'saml'], t('only one identity provider can be configured: oidc or saml'));
  if (web.saml !== undefined && web.saml.metadata_url === undefined)
    for (const key of ['sso_url', 'certificate'] as const)
      if (web.saml[key] === undefined)
        reportMissing(['web', 'saml', key], t('{key} is required unless {other} is set', {key, other: 'metadata_url'}));
  if (backup.repository !== undefined) need(['backup', 'password'], backup.password, 'backup.repository');
  if (`${backup.repository}/`.startsWith(`${config.storage.gluster.mount_point}/`))
    report('error', ['backup', 'repository'], t('the repository must not be on the Gluster volume that it backs up'));
  const known = new Set(hostsOf(config).map(({hostname}) => hostname));
  for (const [index, rule] of files.entries())
    for (const name of typeof rule.nodes === 'string' ? [] : rule.nodes)
      if (!known.has(name))
        report('error', ['files', index, 'nodes'], t('unknown compute node {name}', {name: `"${name}"`}));
  const included = (slurm.include ?? []).map((path) => basename(path));
  if (new Set(included).size < included.length)
    report('error', ['slurm', 'include'], t('two of these files have the same name'));
  checkPeople(config, report);
}

function checkPeople({users = [], slurm}: ClusterConfig, report: Report): void {
  const taken = new Set<string | number>();
  for (const [index, {name, uid}] of users.entries())
    for (const each of uid === undefined ? [name] : [name, uid]) {
      if (taken.has(each))
        report('error', ['users', index], t('two users have the same name or UID: {value}', {value: each}));
      taken.add(each);
    }
  const accounts = Object.entries(slurm.accounts ?? {});
  for (const [index, [name, {parent}]] of accounts.entries())
    if (accounts.findIndex(([other]) => other === parent) >= index)
      report(
        'error',
        ['slurm', 'accounts', name, 'parent'],
        t('the parent account {parent} must be listed before {name}', {parent: String(parent), name}),
      );
  if (accounts.length === 0 && slurm.qos === undefined) return;
  const isEnforced =
    slurm.include !== undefined ||
    Object.keys(slurm.options ?? {}).some((key) => sameKey(key, 'AccountingStorageEnforce'));
  if (!slurm.accounting)
    report('error', ['slurm', 'accounting'], t('slurm.accounts and slurm.qos require accounting: true'));
  else if (!isEnforced)
    report(
      'warning',
      ['slurm'],
      t('Slurm will record accounts and QOS but will not enforce their limits'),
      t('set AccountingStorageEnforce: limits,qos under slurm.options'),
    );
}
