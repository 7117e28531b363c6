// Writes the hosts of a cluster as an Ansible inventory in YAML. It contains no secret.

import {Document, Scalar, visit} from 'yaml';
import {quoteArgument} from '../../base/core/argv.ts';
import {isDeepEqual} from '../../base/core/plan-equality.ts';
import {allHosts, isLoginNode, slurmNodes} from '../../engine/config/hosts.ts';
import {property} from '../../engine/config/known-keys.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig, SshConfig} from '../../engine/config/schema.ts';
import {type Role, roles} from './roles.ts';
import {connectionVariables, keysOfRole, variableOf} from './variables.ts';

type Host = ControllerConfig | ComputeNodeConfig;
type Variables = Record<string, unknown>;

export function inventoryText(config: ClusterConfig): string {
  const members = hostsByRole(config);
  const variables = new Map(allHosts(config).map((host) => [host.hostname, connectionOf(host)]));
  // A controller that also runs jobs has two entries. Its own comes last, and so takes precedence.
  for (const role of roles.toReversed())
    for (const host of members[role]) Object.assign(variables.get(host.hostname) ?? {}, settingsOf(host, role));
  const groups = roles
    .filter((role) => members[role].length > 0)
    .map((role) => [role, {hosts: Object.fromEntries(members[role].map(({hostname}) => [hostname, {}]))}]);
  const vars = {[variableOf('vip')]: config.network.vip, [variableOf('vip_prefix')]: config.network.vip_prefix};
  // Ansible reads YAML 1.1, in which words such as `no` are not text unless they are quoted.
  const document = new Document(
    {all: {vars, hosts: Object.fromEntries(variables), children: Object.fromEntries(groups)}},
    {version: '1.1', aliasDuplicateObjects: false},
  );
  visit(document, {Scalar: (_key, node) => markIfTemplate(node)});
  return document.toString({lineWidth: 0, directives: false});
}

/** Ansible would evaluate such a value as Jinja, which can run commands. */
function markIfTemplate(node: Scalar): void {
  if (typeof node.value !== 'string' || !/\{[{%#]/.test(node.value)) return;
  node.tag = '!unsafe';
  node.type = Scalar.QUOTE_DOUBLE;
}

function hostsByRole(config: ClusterConfig): Readonly<Record<Role, readonly Host[]>> {
  const {controllers, compute_nodes, witness} = config.nodes;
  return {
    controllers: controllers.filter(({hostname}) => hostname !== witness?.hostname),
    witness: controllers.filter(({hostname}) => hostname === witness?.hostname),
    compute: slurmNodes(config),
    login: compute_nodes.filter(isLoginNode),
  };
}

function connectionOf({ip_address, ssh}: Host): Variables {
  return {
    [connectionVariables.ip_address[0]]: ip_address,
    [connectionVariables.user[0]]: ssh.user,
    // A port in the inventory would override the one in ~/.ssh/config.
    [connectionVariables.port[0]]: ssh.port === 22 ? undefined : ssh.port,
    [connectionVariables.identity_file[0]]: ssh.identity_file,
    ansible_ssh_common_args: sshArguments(ssh),
  };
}

/** Ansible splits this value into words as a shell does. */
function sshArguments({jump, known_hosts, config_file}: SshConfig): string | undefined {
  const words = [
    ...(jump === undefined ? [] : ['-J', jump]),
    ...(known_hosts === undefined ? [] : ['-o', `UserKnownHostsFile="${known_hosts}"`]),
    ...(config_file === undefined ? [] : ['-F', config_file === false ? '/dev/null' : config_file]),
  ];
  return words.length === 0 ? undefined : words.map(quoteArgument).join(' ');
}

function settingsOf(host: Host, role: Role): Variables {
  const settings = keysOfRole[role].map((key) => [variableOf(key), property(host, key)] as const);
  return Object.fromEntries(settings.filter(([, value]) => value !== undefined && !isDeepEqual(value, {})));
}
