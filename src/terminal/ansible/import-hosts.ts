// Turns the hosts of an Ansible inventory into the `nodes` and `ssh` sections of a configuration.

import pMap from 'p-map';
import type {Text} from '../../base/core/message.ts';
import {isDeepEqual} from '../../base/core/plan-equality.ts';
import {shortName} from '../../base/core/short-name.ts';
import {t} from '../../base/text/phrases.ts';
import {foldNodeRanges} from '../../engine/config/node-range.ts';
import {hostname as hostnameSchema, ipv4} from '../../engine/config/value-schemas.ts';
import {failoverWarnings, skippedHostWarnings, skippedVariableWarnings, unusedKeyWarnings} from './import-warnings.ts';
import {hostsBelow, type Inventory, inventoryError} from './read-inventory.ts';
import {type Role, roles} from './roles.ts';
import {connectionVariables, keysOfRole, networkKeys, variableOf} from './variables.ts';

type Settings = Readonly<Record<string, unknown>>;
type Connection = {readonly hostname: string; readonly ip_address: string; readonly ssh: Settings};

export type ImportedHosts = {
  readonly nodes: Settings;
  /** The SSH settings, if all hosts have the same. Otherwise each entry has its own. */
  readonly ssh: Settings;
  readonly network: Settings;
  readonly storage?: Settings;
  readonly redis?: Settings;
  readonly warnings: readonly Text[];
};

export type ImportOptions = {
  /** A group that is named here must exist. Without an entry, a role has the group of its own name. */
  readonly groups: Readonly<Partial<Record<Role, readonly string[]>>>;
  /** Resolves to undefined if the name has no IPv4 address. */
  readonly resolveName: (name: string) => Promise<string | undefined>;
};

const concurrentLookups = 16;

/** The defaults of these keys need three controllers. */
const singleControllerSections = {storage: {gluster: {replica_count: 1}}, redis: {sentinel: {quorum: 1}}};

export async function importHosts(inventory: Inventory, options: ImportOptions): Promise<ImportedHosts> {
  const membersOf = (role: Role): readonly string[] => [
    ...new Set((options.groups[role] ?? [undefined]).flatMap((group) => groupMembers(inventory, role, group))),
  ];
  const [controllers = [], witnesses = [], compute = [], login = []] = roles.map(membersOf);
  if (witnesses.length > 1) throw inventoryError(inventory.path, t('a cluster can have only one witness'));
  // A controller or a compute node already has everything that a login node gets.
  const hasOtherRole = new Set([...controllers, ...compute]);
  const loginOnly = login.filter((name) => !hasOtherRole.has(name));
  const names = [...new Set([...controllers, ...witnesses, ...compute, ...loginOnly])];
  const connections = await pMap(
    names,
    (name) => connectionOf(inventory, name, !controllers.includes(name) && !witnesses.includes(name), options),
    {
      concurrency: concurrentLookups,
    },
  );
  const sshOfFirst = connections[0]?.ssh ?? {};
  const isSshShared = connections.every(({ssh}) => isDeepEqual(ssh, sshOfFirst));
  const connectionByName = new Map(names.map((name, index) => [name, connections[index]]));
  const entries = (members: readonly string[], role: Role) =>
    members.flatMap((name) => {
      const connection = connectionByName.get(name);
      if (connection === undefined) return [];
      const {ssh, ...address} = connection;
      const isSecondEntry = role === 'compute' && controllers.includes(name);
      const keys = keysOfRole[role].filter(
        (key) => !(isSecondEntry && (key === 'aliases' || key === 'storage_address')),
      );
      const hasOwnSsh = !isSshShared && !isSecondEntry && Object.keys(ssh).length > 0;
      const type = role === 'login' && {node_type: 'login'};
      return {...address, ...type, ...settingsOf(inventory, name, keys), ...(hasOwnSsh && {ssh})};
    });
  const nodes = [...entries(compute, 'compute'), ...entries(loginOnly, 'login')];
  const [witness] = entries(witnesses, 'witness');
  return {
    nodes: {
      controllers: entries(controllers, 'controllers'),
      ...(witness && {witness}),
      compute_nodes: nodes.every(hasValidAliases) ? foldNodeRanges(nodes) : nodes,
    },
    ssh: isSshShared ? sshOfFirst : {},
    network: settingsOf(inventory, controllers[0] ?? '', networkKeys),
    ...(controllers.length === 1 && singleControllerSections),
    warnings: [
      ...failoverWarnings(controllers.length + witnesses.length),
      ...skippedHostWarnings(inventory, names),
      ...skippedVariableWarnings(inventory, names),
      ...unusedKeyWarnings(inventory, {controllers, witness: witnesses, compute, login: loginOnly}),
    ],
  };
}

/** A range counts its aliases upwards, which works only for IPv4 addresses. `config check` reports any others. */
function hasValidAliases(node: Settings): boolean {
  return ipv4.array().optional().safeParse(node['aliases']).success;
}

function groupMembers(inventory: Inventory, role: Role, chosen: string | undefined): readonly string[] {
  const members = hostsBelow(inventory, chosen ?? role);
  if (members.length > 0 || (chosen === undefined && role !== 'controllers')) return members;
  const groups = [...inventory.groups.keys()].filter((name) => name !== 'all').slice(0, 30);
  throw inventoryError(
    inventory.path,
    t('the inventory has no hosts in the group {group}', {group: chosen ?? role}),
    t('choose the group with --{role}; the inventory has these: {groups}', {role, groups: groups.join(', ')}),
  );
}

async function connectionOf(
  inventory: Inventory,
  name: string,
  isNode: boolean,
  {resolveName}: ImportOptions,
): Promise<Connection> {
  if (ipv4.safeParse(name).success)
    throw inventoryError(
      inventory.path,
      t('{host} is not a host name', {host: name}),
      t('list the host by its name, and set its IP address as ansible_host'),
    );
  // Slurm accepts an underscore in the name of a node.
  if (!hostnameSchema.safeParse(isNode ? shortName(name).replaceAll('_', '-') : shortName(name)).success)
    throw inventoryError(
      inventory.path,
      t('{host} is not a host name', {host: name}),
      t('use the name that hostname -s prints on that host'),
    );
  const setting = (key: keyof typeof connectionVariables): string | undefined =>
    connectionVariables[key].map((variable) => textValue(inventory, name, variable)).find((each) => each !== undefined);
  const target = setting('ip_address') ?? name;
  const [user, port, identity_file] = [setting('user'), setting('port'), setting('identity_file')];
  const ip_address = ipv4.safeParse(target).success ? target : await resolveName(target);
  // On the host itself, its name usually resolves to 127.0.1.1.
  if (ip_address === undefined || ip_address.startsWith('127.'))
    throw inventoryError(
      inventory.path,
      t('{host} has no IPv4 address that other hosts can reach', {host: name}),
      t('list the host by its name, and set its IP address as ansible_host'),
    );
  const ssh = {
    ...(user !== undefined && {user}),
    ...(port !== undefined && {port: /^\d+$/.test(port) ? Number(port) : port}),
    ...(identity_file !== undefined && {identity_file}),
  };
  return {hostname: shortName(name), ip_address, ssh};
}

/** The values are not validated here, because `config check` reports every mistake with its line. */
function settingsOf(inventory: Inventory, name: string, keys: readonly string[]): Settings {
  const settings = keys.map((key) => [key, plainValue(inventory, name, variableOf(key))] as const);
  return Object.fromEntries(settings.filter(([, value]) => value !== undefined));
}

function textValue(inventory: Inventory, name: string, variable: string): string | undefined {
  const value = plainValue(inventory, name, variable);
  if (typeof value !== 'object') return value?.toString();
  throw inventoryError(inventory.path, t('{variable} of {host} must be a single value', {variable, host: name}));
}

/** ansible-inventory neither evaluates templates nor decrypts values. */
function plainValue(inventory: Inventory, name: string, variable: string): unknown {
  const value = inventory.variables.get(name)?.[variable] ?? undefined;
  if (typeof value === 'string' && /\s[#;]/.test(value))
    throw inventoryError(
      inventory.path,
      t('{variable} of {host} ends in a comment, which Ansible reads as part of the value', {variable, host: name}),
      t('move the comment to a line of its own'),
    );
  if (!/\{\{|\{%|"__ansible_vault"/.test(JSON.stringify(value) ?? '')) return value;
  throw inventoryError(
    inventory.path,
    t('{variable} of {host} is a template or is encrypted', {variable, host: name}),
    t('give it a plain value in a copy of the inventory'),
  );
}
