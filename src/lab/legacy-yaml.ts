// Renders a lab's configuration in the format of the legacy shell scripts, for testing the migration from them.

import type {Hardware} from './cluster-yaml.ts';
import {HOST_INTERFACE, vipAddress} from './naming.ts';
import type {LabPaths} from './paths.ts';
import type {HostState, LabState} from './state.ts';
import {loginOf} from './traits.ts';

/**
 * The keys, their order and their values are those of the legacy scripts, including many that had no effect. The lab's
 * own settings are at the end, in the current format. `passwords` uses the current variable names.
 */
export function legacyYaml(
  paths: LabPaths,
  state: LabState,
  passwords: Readonly<Record<string, string>>,
  hardware: Hardware,
): string {
  const controllers = state.machines.filter(({role}) => role === 'controller');
  const nodes = state.machines.filter(({role}) => role === 'compute');
  const login = {user: loginOf(state.traits ?? []), key: paths.key};
  const password = (name: string): string => passwords[name] ?? '';
  return [
    `# Cluster of the lab "${state.name}" in the format of the earlier scripts, written by: hpcha-tui lab config --format legacy`,
    "config_version: '2.1'",
    'stage: 0',
    'cluster_info:',
    `  cluster_name: ${state.name}`,
    '  domain: cluster.local',
    '  timezone: Etc/UTC',
    'nodes:',
    '  controllers:',
    ...controllers.flatMap((host, index) => [
      ...hostLines(host, login, 'controller'),
      // Real legacy files often name two owners. The one with the higher priority is meant.
      `      vip_owner: ${index < 2}`,
      `      priority: ${100 - index}`,
      '      services:',
      ...['glusterfs', 'mariadb', 'redis', 'slurm', 'web', 'keepalived'].map((service) => `        ${service}: true`),
    ]),
    nodes.length === 0 ? '  compute_nodes: []' : '  compute_nodes:',
    ...nodes.flatMap((host) => [
      ...hostLines(host, login, 'compute'),
      '      hardware:',
      `        cpus: ${hardware.cpus}`,
      '        sockets: 1',
      `        cores_per_socket: ${hardware.cpus}`,
      '        threads_per_core: 1',
      `        memory_mb: ${hardware.memoryMb}`,
    ]),
    ...networkLines(vipAddress(state.index)),
    ...storageLines(),
    ...dataLines(),
    ...slurmLines(nodes),
    'web:',
    '  ssl:',
    '    mode: self_signed',
    '    domain: ""',
    '    email: ""',
    'environment:',
    `  DB_ROOT_PASSWORD: "${password('DB_ROOT_PASSWORD')}"`,
    `  DB_SLURM_PASSWORD: "${password('DB_SLURM_PASSWORD')}"`,
    `  DB_AUTH_PASSWORD: "${password('DB_AUTH_PASSWORD')}"`,
    `  REDIS_PASSWORD: "${password('REDIS_PASSWORD')}"`,
    `  JWT_SECRET_KEY: "${password('JWT_SECRET')}"`,
    '',
    '# What only a lab needs, in the keys of hpcha-tui: the earlier scripts pass them over.',
    'lab: true',
    'accept: {no_home_backup: true, no_alerts: true, brick_on_system_disk: true}',
    'ssh:',
    `  known_hosts: ${paths.knownHosts}`,
    '  host_key: strict',
    '  config_file: false',
    '',
  ].join('\n');
}

function hostLines(
  {name, address}: HostState,
  login: {readonly user: string; readonly key: string},
  type: string,
): readonly string[] {
  return [
    `    - hostname: ${name}`,
    `      ip_address: ${address}`,
    `      ssh_user: ${login.user}`,
    '      ssh_port: 22',
    `      ssh_key_path: ${login.key}`,
    '      os_type: ubuntu22',
    `      node_type: ${type}`,
  ];
}

function networkLines(vip: string): readonly string[] {
  return [
    'network:',
    `  management_network: ${vip.replace(/\d+$/, '0')}/24`,
    '  vip:',
    `    address: ${vip}`,
    '    netmask: 24',
    `    interface: ${HOST_INTERFACE}`,
    '    vrrp_router_id: 51',
    '  firewall:',
    '    enabled: true',
  ];
}

/** File access blocks for the ping timeout after a power failure. The legacy 10 s would exceed the drill's target. */
function storageLines(): readonly string[] {
  return [
    'shared_storage:',
    '  type: glusterfs',
    '  glusterfs:',
    '    volume_name: shared_data',
    '    volume_type: replica',
    '    replica_count: auto',
    '    brick_path: /data/glusterfs/brick',
    '    mount_point: /mnt/gluster',
    '    options:',
    '      network.ping-timeout: 3',
    '  backup:',
    '    enabled: true',
    '    path: /var/backups/cluster',
    '    schedule:',
    '      full_backup: "0 2 * * *"',
    '    retention:',
    '      daily: 7',
  ];
}

function dataLines(): readonly string[] {
  return [
    'database:',
    '  enabled: true',
    '  type: mariadb-galera',
    '  mariadb:',
    '    version: "10.6"',
    '    root_password: "${DB_ROOT_PASSWORD}"',
    '    databases:',
    '      - name: slurm_acct_db',
    '        user: slurm',
    '        password: "${DB_SLURM_PASSWORD}"',
    '      - name: auth_portal',
    '        user: auth_user',
    '        password: "${DB_AUTH_PASSWORD}"',
    'redis:',
    '  enabled: true',
    '  type: cluster',
    '  cluster:',
    '    port: 6379',
    '    password: "${REDIS_PASSWORD}"',
    '    cluster_mode: true',
    '    cluster_node_timeout: 5000',
    '    maxmemory: 512mb',
  ];
}

function slurmLines(nodes: readonly HostState[]): readonly string[] {
  return [
    'slurm_config:',
    '  state_save_location: /mnt/gluster/slurm/state',
    '  accounting:',
    '    storage_type: accounting_storage/slurmdbd',
    '  partitions:',
    '    - name: normal',
    `      nodes: ${nodes.length === 0 ? 'ALL' : `node[001-${String(nodes.length).padStart(3, '0')}]`}`,
    '      default: true',
    '      max_time: 7-00:00:00',
    '      state: UP',
    'security:',
    '  jwt:',
    '    secret_key: "${JWT_SECRET_KEY}"',
  ];
}
