// Renders the cluster configuration of a lab.

import {createHash, randomBytes} from 'node:crypto';
import {HOST_INTERFACE, vipAddress} from './naming.ts';
import type {LabPaths} from './paths.ts';
import type {LabState} from './state.ts';
import {loginOf} from './traits.ts';

const VARIABLES = [
  'DB_ROOT_PASSWORD',
  'DB_SLURM_PASSWORD',
  'DB_AUTH_PASSWORD',
  'REDIS_PASSWORD',
  'SESSION_SECRET',
  'JWT_SECRET',
  'GRAFANA_PASSWORD',
] as const;

/** Generates a 144-bit password for every variable. */
export function newPasswords(): Readonly<Record<string, string>> {
  return Object.fromEntries(VARIABLES.map((name) => [name, randomBytes(18).toString('base64url')]));
}

export function configHash(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

export type Hardware = {readonly cpus: number; readonly memoryMb: number};

/** `hardware` is the CPU count that every host sees and the memory that Slurm may give to jobs. */
export function clusterYaml(
  paths: LabPaths,
  state: LabState,
  passwords: Readonly<Record<string, string>>,
  hardware: Hardware,
): string {
  const controllers = state.machines.filter((host) => host.role === 'controller');
  const nodes = state.machines.filter((host) => host.role === 'compute');
  return [
    `# Cluster of the lab "${state.name}", written by: hpcha-tui lab up`,
    'cluster:',
    `  name: ${state.name}`,
    '',
    '# Real controllers with real services in namespaces of this machine; drills that only a lab survives may run here.',
    'lab: true',
    '',
    '# A lab is disposable, so it needs no backup of the homes, no alerts and no disks for its bricks.',
    'accept: {no_home_backup: true, no_alerts: true, brick_on_system_disk: true}',
    '',
    'environment:',
    ...Object.entries(passwords).map(([name, value]) => `  ${name}: "${value}"`),
    '',
    'ssh:',
    `  user: ${loginOf(state.traits ?? [])}`,
    `  identity_file: ${paths.key}`,
    `  known_hosts: ${paths.knownHosts}`,
    '  host_key: strict',
    '  config_file: false',
    '',
    'nodes:',
    '  controllers:',
    ...controllers.flatMap((host, n) => controllerLines(host.name, host.address, n)),
    nodes.length === 0 ? '  compute_nodes: []' : '  compute_nodes:',
    ...nodes.flatMap((host) => [
      `    - hostname: ${host.name}`,
      `      ip_address: ${host.address}`,
      `      cpus: ${hardware.cpus}`,
      `      memory: ${hardware.memoryMb}`,
    ]),
    '',
    ...serviceLines(vipAddress(state.index), controllers.length),
  ].join('\n');
}

/** Priorities decrease from 100 in steps of ten, and in steps of one after ten controllers, to stay positive. */
function priorityOf(position: number): number {
  return position < 10 ? 100 - 10 * position : 19 - position;
}

function controllerLines(name: string, address: string, position: number): readonly string[] {
  return [
    `    - hostname: ${name}`,
    `      ip_address: ${address}`,
    '      services:',
    ...['glusterfs', 'mariadb', 'redis', 'slurm', 'web', 'keepalived'].map((service) => `        ${service}: true`),
    `      vip_owner: ${position === 0}`,
    `      priority: ${priorityOf(position)}`,
  ];
}

function serviceLines(vip: string, controllers: number): readonly string[] {
  return [
    'network:',
    `  vip: ${vip}`,
    '  vip_prefix: 24',
    `  interface: ${HOST_INTERFACE}`,
    '',
    'database:',
    '  user: admin',
    '  password: ${DB_ROOT_PASSWORD}',
    '',
    'redis:',
    '  mode: sentinel',
    // The default quorum of 2 is rejected when there is only one sentinel.
    ...(controllers === 1 ? ['  sentinel:', '    quorum: 1'] : []),
    '  password: ${REDIS_PASSWORD}',
    '',
    'web:',
    '  domain: cluster.local',
    '  session_secret: ${SESSION_SECRET}',
    '  jwt_secret: ${JWT_SECRET}',
    '',
    'storage:',
    '  gluster:',
    '    volume_name: data_volume',
    `    replica_count: ${Math.min(3, controllers)}`,
    ...(controllers === 2 ? ['    accept_replica_2: true'] : []),
    '    brick_path: /data/gluster/data_volume/brick',
    '',
  ];
}
