// The names under which an Ansible inventory holds what the configuration says about a host.

import {controllerSchema, nodeKeys, nodesSchema} from '../../engine/config/nodes-schema.ts';
import type {Role} from './roles.ts';

/** Ansible has an older second name for some variables. The first is the one that is exported. */
export const connectionVariables = {
  ip_address: ['ansible_host', 'ansible_ssh_host'],
  user: ['ansible_user', 'ansible_ssh_user'],
  port: ['ansible_port', 'ansible_ssh_port'],
  identity_file: ['ansible_ssh_private_key_file', 'ansible_private_key_file'],
} as const;

const withoutConnection = (shape: object): readonly string[] =>
  Object.keys(shape).filter((key) => !['hostname', 'ip_address', 'ssh'].includes(key));

/** The other keys of a host's entry. Each is held by the variable that `variableOf` names. */
export const keysOfRole: Readonly<Record<Role, readonly string[]>> = {
  controllers: withoutConnection(controllerSchema.shape),
  witness: withoutConnection(nodesSchema.shape.witness.unwrap().shape),
  compute: withoutConnection(nodeKeys.shape),
  login: ['storage_address', 'aliases'],
};

/** These keys of the `network` section are read from the first controller. */
export const networkKeys = ['vip', 'vip_prefix'];

export function variableOf(key: string): string {
  return `hpcha_${key}`;
}
