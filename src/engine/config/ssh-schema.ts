// The `ssh` section, which a host may also have for itself.

import * as z from 'zod';
import {port} from './value-schemas.ts';

export const sshSchema = z.strictObject({
  user: z
    .string()
    .regex(/^[^\s#]+$/, 'an account name without spaces or #')
    .default('root')
    .describe('Account to log in as. An account other than root needs sudo.'),
  port: port.default(22).describe('SSH port.'),
  identity_file: z
    .string()
    .optional()
    .describe('Private key file. Default: ssh-agent and the standard keys in ~/.ssh.'),
  become: z
    .enum(['auto', 'none', 'sudo'])
    .default('auto')
    .describe('How to gain root privileges. auto uses sudo unless the user is root.'),
  known_hosts: z
    .string()
    .optional()
    .describe('File of trusted host keys. Default: ~/.ssh/known_hosts and /etc/ssh/ssh_known_hosts.'),
  host_key: z
    .enum(['strict', 'accept-new'])
    .default('strict')
    .describe('strict accepts only known host keys. accept-new also trusts and saves the key of a new host.'),
  jump: z.string().optional().describe('Jump host as [user@]host[:port], like ProxyJump.'),
  config_file: z
    .union([z.string(), z.literal(false)])
    .optional()
    .describe('OpenSSH client configuration to read, or false to read none. Default: ~/.ssh/config.'),
  connect_timeout: z
    .number()
    .positive()
    .max(120)
    .default(8)
    .describe('Time limit for connecting and logging in, in seconds.'),
  mesh: z
    .boolean()
    .default(false)
    .describe('Accepted for compatibility and has no effect. Controllers need no SSH keys for each other.'),
});

/** `partial` alone would keep the defaults, which would then replace the values of the top-level section. */
function inherited<Value extends z.ZodType>(key: z.ZodDefault<Value>): z.ZodOptional<Value> {
  return key
    .unwrap()
    .optional()
    .describe(key.description ?? '');
}

const {user, port: sshPort, become, host_key, connect_timeout, mesh} = sshSchema.shape;

/** The section of one host. A key that it omits has the value of the top-level section. */
export const hostSshSchema = sshSchema.extend({
  user: inherited(user),
  port: inherited(sshPort),
  become: inherited(become),
  host_key: inherited(host_key),
  connect_timeout: inherited(connect_timeout),
  mesh: inherited(mesh),
});
