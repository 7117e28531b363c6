// The `power` section: how the BMC of each host is reached.

import * as z from 'zod';
import {absolutePath, hostRange, secret} from './value-schemas.ts';

/** A fence agent reads one option per line, so a line break in a value would add an option. */
const oneLine = z.string().regex(/^\P{Cc}+$/u, 'one line of text');

const entrySchema = z.strictObject({
  hosts: hostRange.describe('A controller or node, or a range such as node[001-064].'),
  protocol: z
    .enum(['ipmi', 'redfish', 'agent'])
    .default('ipmi')
    .describe('ipmi uses ipmitool with IPMI 2.0, redfish uses HTTPS, and agent runs a fence agent.'),
  address: z
    .string()
    .regex(/^(\{host\}|[A-Za-z0-9])(\{host\}|[A-Za-z0-9.-]){0,252}$/, 'an IPv4 address, or a name such as {host}-bmc')
    .optional()
    .describe(
      'IPv4 address or name of the BMC. {host} stands for the host name. With ipmi and redfish, the hosts of a range get consecutive addresses, starting with this one.',
    ),
  port: z.int().min(1).max(65_535).optional().describe('Port of the BMC. Default: that of the protocol.'),
  user: oneLine.optional().describe('Account on the BMC. It needs the Operator privilege.'),
  password: secret.optional().describe('Password of that account. The controllers store it in the revisions.'),
  cipher_suite: z
    .int()
    .min(1)
    .max(19)
    .optional()
    .describe('For ipmi: the cipher suite, usually 3 or 17 (ipmitool -C).'),
  system: z
    .string()
    .regex(/^\w[\w.:-]*$/, 'a system ID such as 1 or System.Embedded.1')
    .optional()
    .describe('For redfish: the ID of the system, if the BMC manages several.'),
  ca_file: absolutePath
    .optional()
    .describe("For redfish: PEM file with the CA of the BMC's certificate, on the host that runs hpcha-tui."),
  verify_certificate: z
    .boolean()
    .optional()
    .describe('For redfish: false accepts any certificate. Use it only in an isolated BMC network. Default: true.'),
  verify_identity: z
    .boolean()
    .optional()
    .describe(
      'false trusts the address, for a BMC that reports neither the UUID nor a serial number of its host correctly. Default: true.',
    ),
  agent: z
    .string()
    .regex(/^(\/[\w./-]*\/)?fence_\w+$/, 'a fence agent such as fence_pve')
    .optional()
    .describe('For agent: name or path of the fence agent.'),
  options: z
    .record(z.string().regex(/^(?!action$|option$)[a-z][\w-]*$/), z.union([oneLine, z.number(), z.boolean()]))
    .optional()
    .describe('For agent: its further options, such as plug. {host} stands for the host name.'),
});

export const powerSchema = z.array(entrySchema);

export type PowerEntry = z.output<typeof entrySchema>;
