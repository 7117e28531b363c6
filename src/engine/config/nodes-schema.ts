// The `nodes` section: controllers, compute nodes and the witness.

import * as z from 'zod';
import type {ManagedService} from '../../base/core/service.ts';
import {managedServices} from '../../base/core/service.ts';
import {slurmOptions} from './slurm-schema.ts';
import {slurmGres} from './spellings.ts';
import {hostSshSchema} from './ssh-schema.ts';
import {hostname, hostRange, ipv4} from './value-schemas.ts';

/**
 * One switch per service. keepalived is last, to keep the key order of the configuration that is stored on controllers.
 */
const switches = [...managedServices.filter((id) => id !== 'keepalived'), 'keepalived' as const].map((id) => [
  id,
  z.boolean().default(true).describe(`Run ${id} on this controller.`),
]);
export const servicesSchema = z.strictObject(
  Object.fromEntries(switches) as Record<ManagedService, z.ZodDefault<z.ZodBoolean>>,
);

export const controllerSchema = z.strictObject({
  hostname,
  ip_address: ipv4.describe('IPv4 address in the management network, for SSH and for all other cluster traffic.'),
  storage_address: ipv4
    .optional()
    .describe(
      'IPv4 address in the storage network, which then carries the traffic of GlusterFS, Galera and Redis. Set it on all controllers or on none, before the first setup.',
    ),
  public_address: ipv4
    .optional()
    .describe(
      "IPv4 address in the users' network. It is added to the portal's certificate. The firewall does not open the service ports to it.",
    ),
  aliases: z
    .array(z.string().regex(/^[\w.:-]{1,253}$/, 'a host name or an IP address'))
    .optional()
    .describe(
      'Other names or addresses under which the services of an existing cluster know this controller. The firewall and the volume accept connections from those that are IPv4 addresses, but setup does not move any traffic to them.',
    ),
  services: servicesSchema.prefault({}).describe('Services that run on this controller.'),
  vip_owner: z
    .boolean()
    .default(false)
    .describe(
      'This controller holds the VIP after the first deployment. Set it on at most one controller. Without it, the highest priority decides.',
    ),
  priority: z
    .int()
    .min(1)
    .max(254)
    .optional()
    .describe(
      'VRRP priority; the highest is preferred, and all must differ. It also orders the controllers on screen and selects the hosts of the Gluster bricks. Default: 100, 90, 80 and so on, in file order.',
    ),
  ssh: hostSshSchema
    .optional()
    .describe(
      'SSH settings for this controller, with the same keys as the top-level ssh section. An omitted key has the top-level value.',
    ),
});

export const nodeKeys = z.strictObject({
  hostname: hostRange,
  ip_address: ipv4.describe('IPv4 address. The nodes of a range get consecutive addresses, starting with this one.'),
  storage_address: ipv4
    .optional()
    .describe(
      "IPv4 address in the storage network; consecutive for a range. A node without it mounts the volume through the controllers' ip_address.",
    ),
  aliases: z
    .array(ipv4)
    .optional()
    .describe(
      'Other IPv4 addresses of the node, such as for InfiniBand. The firewall and the volume accept connections from them. The nodes of a range get consecutive addresses, starting with each of these.',
    ),
  cpus: z
    .int()
    .min(1)
    .optional()
    .describe('Number of logical CPUs (CPUs in slurm.conf). Required, except for a login node.'),
  memory: z
    .int()
    .min(1)
    .optional()
    .describe('Memory available to jobs, in MB (RealMemory). Required, except for a login node.'),
  options: slurmOptions.describe('Additional settings for the NodeName line in slurm.conf.'),
  sockets: z.int().min(1).optional().describe('Number of CPU sockets (Sockets).'),
  features: z
    .array(z.string().regex(/^[\w.=-]+$/, 'one word'))
    .optional()
    .describe('Features that jobs can request with --constraint (Feature).'),
  weight: z.int().min(0).optional().describe('Scheduling weight; nodes with a lower weight are used first (Weight).'),
  tmp_disk: z.int().min(0).optional().describe('Temporary disk space, in MB (TmpDisk).'),
  node_type: z
    .enum(['compute', 'viz', 'login'])
    .optional()
    .describe(
      'viz marks a node for interactive portal apps (see web.apps). A login node gets the Slurm commands, the volume and the users, and runs no jobs. Default: compute.',
    ),
  gpu_devices: z
    .string()
    .regex(/^(nvidia|nvml|rsmi|\/[\w/,[\]-]+)$/, 'device files such as /dev/nvidia[0-3], or nvidia, nvml or rsmi')
    .optional()
    .describe(
      'GPU device files for gres.conf, such as /dev/nvidia[0-3], or the value of AutoDetect: nvidia, nvml or rsmi. Default: the devices found in /dev.',
    ),
  threads_per_core: z.int().min(1).optional().describe('Hardware threads per core (ThreadsPerCore).'),
  gres: z
    .string()
    .transform((written, context) => {
      const gres = slurmGres(written);
      if (gres === undefined)
        context.addIssue({code: 'custom', message: 'name:count or name:type:count, such as gpu:a100:4'});
      return gres ?? '';
    })
    .optional()
    .describe('Generic resources such as GPUs, as name:count or name:type:count, for example gpu:a100:4 (Gres).'),
  ssh: hostSshSchema
    .optional()
    .describe(
      'SSH settings for these nodes, with the same keys as the top-level ssh section. An omitted key has the top-level value.',
    ),
});

/** `when` reports a missing size together with the other mistakes in the entry. */
const computeNodeSchema = nodeKeys.superRefine(
  (node, context) => {
    if (node.node_type === 'login') return;
    for (const key of ['cpus', 'memory'] as const)
      if (node[key] === undefined)
        context.addIssue({code: 'invalid_type', expected: 'number', input: undefined, path: [key]});
  },
  {when: ({value}) => typeof value === 'object' && value !== null && !Array.isArray(value)},
);

export const nodesSchema = z.strictObject({
  controllers: z
    .array(controllerSchema)
    .min(1)
    .describe('The controllers (head nodes). Use three or five, or two with a witness.'),
  compute_nodes: z
    .array(computeNodeSchema)
    .prefault([])
    .describe(
      'The Slurm compute nodes and the login nodes. A controller may also be listed here, with the same name and address.',
    ),
  witness: z
    .strictObject({
      hostname,
      ip_address: ipv4.describe('IPv4 address of the witness.'),
      storage_address: ipv4.optional().describe('IPv4 address in the storage network, if the controllers have one.'),
      ssh: hostSshSchema
        .optional()
        .describe(
          'SSH settings for the witness, with the same keys as the top-level ssh section. An omitted key has the top-level value.',
        ),
    })
    .optional()
    .describe(
      'A small third host that provides quorum for exactly two controllers. It runs the Gluster arbiter, the Galera arbitrator and Redis, and never holds the VIP.',
    ),
});
