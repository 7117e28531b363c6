// The `network` section.

import * as z from 'zod';
import {isAlignedBlock} from '../../base/core/ipv4.ts';
import {timeServers} from './spellings.ts';
import {ipv4, port} from './value-schemas.ts';

const trustedBlock = z
  .string()
  .refine(
    (block) =>
      /^[\d.]+(\/([89]|[12]\d|3[0-2]))?$/.test(block) &&
      ipv4.safeParse(block.split('/')[0]).success &&
      isAlignedBlock(block),
    'an IPv4 address, or a subnet of /8 or smaller by its first address, such as 10.1.0.0/24',
  )
  // ufw lists a single address without its prefix length.
  .transform((block) => block.replace(/\/32$/, ''));

const prefixLength = z.int().min(8).max(32).default(24);
const interfaceName = z.string().regex(/^[A-Za-z0-9_.:@-]{1,15}$/);

const additionalVip = z.strictObject({
  address: ipv4.describe('An unused IPv4 address.'),
  prefix: prefixLength.describe('Prefix length of its subnet.'),
  interface: interfaceName
    .optional()
    .describe('Its network interface. Default: the interface that has an address in its subnet.'),
});

export const networkSchema = z.strictObject({
  vip: ipv4.describe(
    "Virtual IP address (VIP) that clients connect to. It must be an unused address in the controllers' subnet, or in the subnet of network.interface.",
  ),
  vip_prefix: prefixLength.describe(
    "Prefix length of the VIP's subnet. A netmask such as 255.255.255.0 is also accepted.",
  ),
  catch_up: z
    .boolean()
    .optional()
    .describe(
      'Lets the controllers log in to every host as root on TCP port 722, to apply the changes that it missed while it was down. With false, such a host stays out of service until the next setup. Default: true.',
    ),
  vip_ssh_port: z
    .union([port, z.literal(false)])
    .optional()
    .describe(
      'On this port of the VIP, usually 22, every controller presents the same SSH host key, so that a failover causes no warning. With false, the VIP presents the key of the controller that holds it. Default: ssh.port for a new cluster whose sshd listens on all addresses. An existing cluster keeps what it has.',
    ),
  interface: interfaceName
    .optional()
    .describe(
      "Network interface for the VIP. Default: the interface that has the controller's address in the VIP's subnet.",
    ),
  additional_vips: z
    .array(additionalVip)
    .max(16)
    .optional()
    .describe('More VIPs, usually in other networks. They are always on the controller that holds network.vip.'),
  vrid: z
    .int()
    .min(1)
    .max(255)
    .default(51)
    .describe('VRRP virtual router ID (virtual_router_id). It must be unique in the network segment.'),
  advert_interval: z
    .number()
    .min(0.05)
    .max(10)
    .default(0.2)
    .describe('Seconds between VRRP advertisements. The VIP fails over after about four intervals.'),
  firewall: z
    .enum(['managed', 'off'])
    .default('managed')
    .describe(
      'managed loads an nftables table that opens the service ports only to the hosts in this file. off removes that table.',
    ),
  trusted: z
    .array(trustedBlock)
    .max(256)
    .optional()
    .describe(
      'Other hosts and subnets, such as 10.1.0.0/24, that may reach the service ports and mount the Gluster volume. root on them can read every file on the volume.',
    ),
  ntp_servers: z
    .union([z.string(), z.array(z.string())])
    .transform((written, context) =>
      [written].flat().flatMap((entry) => {
        const servers = timeServers(entry);
        if (servers === undefined)
          context.addIssue({
            code: 'custom',
            message: 'time servers such as time.example.org or pool ntp.example.org',
          });
        return servers ?? [];
      }),
    )
    .prefault([])
    .describe(
      'NTP servers for chrony, by name or address; write "pool NAME" for a pool. An empty list keeps the distribution\'s servers.',
    ),
});
