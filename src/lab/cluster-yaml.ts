// The configuration of a lab's cluster, in today's format and in that of the replaced scripts.

import {createHash, randomBytes} from 'node:crypto';
import {readFile, writeFile} from 'node:fs/promises';
import {availableParallelism, totalmem} from 'node:os';
import type {LabContext, Progress} from './context.ts';
import {MACHINE_INTERFACE, vipAddress} from './naming.ts';
import {fileExists, type LabPaths} from './paths.ts';
import type {LabState, MachineState} from './state.ts';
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

/** A new strong password (144 bits) for every variable. */
export function newPasswords(): Readonly<Record<string, string>> {
  return Object.fromEntries(VARIABLES.map((name) => [name, randomBytes(18).toString('base64url')]));
}

export function configHash(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

type Hardware = {readonly cpus: number; readonly memoryMb: number};

/** The whole file. `hardware` is what every machine sees (the host's processors) and the memory that Slurm may give to jobs. */
export function clusterYaml(
  paths: LabPaths,
  state: LabState,
  passwords: Readonly<Record<string, string>>,
  hardware: Hardware,
): string {
  const controllers = state.machines.filter((machine) => machine.role === 'controller');
  const nodes = state.machines.filter((machine) => machine.role === 'compute');
  return [
    `# Cluster of the lab "${state.name}", written by: hpcha-tui lab up`,
    'cluster:',
    `  name: ${state.name}`,
    '',
    '# Real controllers with real services in namespaces of this machine; drills that only a lab survives may run here.',
    'lab: true',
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
    ...controllers.flatMap((machine, n) => controllerLines(machine.name, machine.address, n)),
    nodes.length === 0 ? '  compute_nodes: []' : '  compute_nodes:',
    ...nodes.flatMap((machine) => [
      `    - hostname: ${machine.name}`,
      `      ip_address: ${machine.address}`,
      `      cpus: ${hardware.cpus}`,
      `      memory: ${hardware.memoryMb}`,
    ]),
    '',
    ...serviceLines(vipAddress(state.index), controllers.length),
  ].join('\n');
}

/** Priorities fall from 100 in tens; beyond ten controllers in ones, so that they stay different and positive. */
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
    `  interface: ${MACHINE_INTERFACE}`,
    '',
    'database:',
    '  user: admin',
    '  password: ${DB_ROOT_PASSWORD}',
    '',
    'redis:',
    '  mode: sentinel',
    // The usual quorum of 2 is refused where there is only one sentinel.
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

// Keeps the lab's YAML in step with its machines, and never overwrites one that somebody has edited.

/** Writes the YAML unless someone has edited it since; then the new version is put beside it. */
export async function writeConfig(context: LabContext, progress: Progress): Promise<void> {
  const {paths, store} = context;
  const exists = await fileExists(paths.config);
  const old = exists ? await readFile(paths.config, 'utf8') : undefined;
  const passwords = old === undefined ? newPasswords() : passwordsIn(old);
  const text = clusterYaml(paths, store.get(), {...newPasswords(), ...passwords}, hardwareOfMachines());
  if (old === text) return;
  if (old !== undefined && configHash(old) !== store.get().configHash) {
    await writeFile(`${paths.config}.new`, text, {mode: 0o600});
    progress(`config: ${paths.config} was edited and is kept; what the lab would write is beside it (.new)`);
    return;
  }
  await store.change((state) => ({...state, configHash: configHash(text)}));
  await writeFile(paths.config, text, {mode: 0o600});
}

/** The same cluster, with the same passwords, in the format of the earlier scripts. */
export async function legacyConfig({paths, store}: LabContext): Promise<string> {
  return legacyYaml(paths, store.get(), passwordsIn(await readFile(paths.config, 'utf8')), hardwareOfMachines());
}

/** Every machine sees the host's processors; Slurm may give jobs a part of its memory. */
function hardwareOfMachines(): {readonly cpus: number; readonly memoryMb: number} {
  return {cpus: availableParallelism(), memoryMb: Math.min(1024, Math.floor(totalmem() / 2 ** 20 / 4))};
}

/** The passwords of a YAML that the lab wrote, so that rewriting it for more machines keeps them. */
export function passwordsIn(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...text.matchAll(/^ {2}([A-Z][A-Z0-9_]*): "([^"]*)"$/gm)].map((match) => [match[1] ?? '', match[2] ?? '']),
  );
}

// The cluster of a lab as a file for the scripts that this program replaces, so that whoever comes from them can be played through.

/**
 * The whole file: keys, their order and their words as those scripts knew them, many without effect on them too. What only a lab
 * needs stands at the end in today's keys. Passwords are given by today's names of the variables.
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
    ...controllers.flatMap((machine, index) => [
      ...machineLines(machine, login, 'controller'),
      // Those files often name two owners: the one with the higher priority is meant.
      `      vip_owner: ${index < 2}`,
      `      priority: ${100 - index}`,
      '      services:',
      ...['glusterfs', 'mariadb', 'redis', 'slurm', 'web', 'keepalived'].map((service) => `        ${service}: true`),
    ]),
    nodes.length === 0 ? '  compute_nodes: []' : '  compute_nodes:',
    ...nodes.flatMap((machine) => [
      ...machineLines(machine, login, 'compute'),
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
    'ssh:',
    `  known_hosts: ${paths.knownHosts}`,
    '  host_key: strict',
    '  config_file: false',
    '',
  ].join('\n');
}

function machineLines(
  {name, address}: MachineState,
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
    `    interface: ${MACHINE_INTERFACE}`,
    '    vrrp_router_id: 51',
    '  firewall:',
    '    enabled: true',
  ];
}

/** Files stand still for the ping timeout when a controller loses its power: the 10 s of those files are more than a drill allows. */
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

function slurmLines(nodes: readonly MachineState[]): readonly string[] {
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
