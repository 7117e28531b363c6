// The my_multihead_cluster.yaml of a lab: the same file that an administrator writes for real controllers, with passwords of its own.

import {createHash, randomBytes} from 'node:crypto';
import {readFile, writeFile} from 'node:fs/promises';
import {availableParallelism, totalmem} from 'node:os';
import type {LabContext, Progress} from './context.ts';
import {fileExists} from './files.ts';
import {legacyYaml} from './legacy-yaml.ts';
import {MACHINE_INTERFACE, vipAddress} from './naming.ts';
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
