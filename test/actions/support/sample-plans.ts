// One plan of every kind that the registry makes, by a descriptive name.

import {drills} from '../../../src/actions/drills/catalogue.ts';
import {plannerOf} from '../../../src/actions/registry.ts';
import {rotations} from '../../../src/actions/rotate/catalogue.ts';
import type {ActionInput} from '../../../src/base/core/action-form.ts';
import type {Plan} from '../../../src/base/core/plan.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {hostFacts} from '../../probes/support/readings.ts';
import {bareSnapshot, configOf, planOf, rested, seen, survey, unit, withLoginNode, withReadings} from './cluster.ts';
import {controller, healthy, config as healthyConfig, hosts, vrrp} from './healthy.ts';
import {legacyContext} from './legacy-cluster.ts';
import {withNeededReadings} from './needed-readings.ts';
import {planRotation} from './rotating-cluster.ts';
import {configWith, servingCluster, withThirdDead} from './serving-cluster.ts';
import {withStateAt} from './site-storage.ts';

function plan(
  action: string,
  input: ActionInput,
  snapshot: Snapshot = healthy(),
  config: ClusterConfig = {...healthyConfig, lab: true},
  overrides: readonly string[] = [],
): Plan {
  const result = plannerOf(action).plan({snapshot: withNeededReadings(action, snapshot), config, input, overrides});
  if (result.kind === 'refusal') throw new Error(`${action} is refused: ${JSON.stringify(result.findings)}`);
  return result.plan;
}

function without(config: ClusterConfig, ...disabled: readonly string[]): ClusterConfig {
  const off = Object.fromEntries(disabled.map((service) => [service, false]));
  const controllers = config.nodes.controllers.map((each) => ({...each, services: {...each.services, ...off}}));
  return {...config, nodes: {...config.nodes, controllers}};
}

const withRepository = configWith(3, {backup: {repository: '/srv/r', password: 'in the safe'}});
const twoBricks = (controllers: number): ClusterConfig =>
  configOf(controllers, {
    storage: {gluster: {brick_path: '/brick', volume_name: 'data_volume', replica_count: 2, accept_replica_2: true}},
  });
const toTrixie = {to: '13', emptyQueue: true};
const trixieInstalled = {
  os: {id: 'debian', version: '13', codename: 'trixie'},
  underWay: ['upgrade+to_trixie+empty-queue', 'held', 'installed'],
};

function withSecretsRestored(): Snapshot {
  const surveys = withRepository.nodes.controllers.map(({hostname, ip_address}) => [
    hostname,
    seen(survey(ip_address, {underWay: ['restore+all']})),
  ]);
  return withReadings(bareSnapshot(withRepository), 'survey', Object.fromEntries(surveys));
}

/** Slurm runs without the lease, and `takeover-slurm` has masked the primary slurmctld and made server2 active. */
function afterSlurmTakeover(): Snapshot {
  const heartbeat = {index: 1, writtenAt: 100, ageSeconds: 1, digest: 'x'};
  const slurmctld = {...unit('slurmctld.service', 'inactive'), enabled: 'masked-runtime'};
  return withReadings(servingCluster(), 'slurm', {
    server1: seen(controller({heartbeat, slurmctld})),
    server2: seen(controller({heartbeat})),
    server3: seen(controller({heartbeat})),
  });
}

/** The operations that insert their own stages into the plan of `setup` or `stop`, and the runs that precede them. */
export const lifecyclePlans = {
  'node add': () => plan('node', {comes: 'server4'}, servingCluster(), configWith(4)),
  'node add, a compute node': () => plan('node', {comes: 'node001'}, servingCluster(), configWith(3)),
  'node replace, a dead controller': () =>
    plan('node', {comes: 'server4', goes: 'server3'}, withThirdDead(), configWith(4)),
  'node remove, a live controller': () =>
    plan('node', {goes: 'server3'}, servingCluster(), twoBricks(3), ['MembersTooFew']),
  'node remove, a compute node': () => {
    const config = configWith(3);
    const compute_nodes = config.nodes.compute_nodes.flatMap((node) => [
      node,
      {...node, hostname: 'node002', ip_address: '10.0.0.202'},
    ]);
    return plan('node', {goes: 'node002'}, servingCluster(), {...config, nodes: {...config.nodes, compute_nodes}});
  },
  'node remove, without accounting and with the primary slurmctld masked': () =>
    plan('node', {goes: 'server3'}, afterSlurmTakeover(), without(twoBricks(3), 'mariadb', 'web'), ['MembersTooFew']),
  adopt: async () => {
    const {snapshot, config} = await legacyContext();
    return plan('adopt', {}, snapshot, config);
  },
  'adopt, with the Slurm state on a local disk': async () => {
    const {snapshot, config} = await legacyContext(({snapshot: {hosts}}) => {
      for (const host of Object.keys(hosts.slurm)) hosts.slurm[host].value.conf.stateSaveLocation = '/var/spool/slurm';
    });
    return plan('adopt', {}, snapshot, config);
  },
  'upgrade, the first controller': () => plan('upgrade', {}, servingCluster(), configWith(3)),
  'upgrade --to, installation': () => plan('upgrade', toTrixie, servingCluster(), configWith(3)),
  'upgrade --to, start': () => plan('upgrade', toTrixie, servingCluster(trixieInstalled), configWith(3)),
  'upgrade --to, start without Slurm': () =>
    plan('upgrade', toTrixie, servingCluster(trixieInstalled), without(configWith(3), 'slurm')),
  uninstall: () => plan('uninstall', {}, servingCluster(), configWith(3)),
  'uninstall --purge': () => plan('uninstall', {purge: true}, servingCluster(), configWith(3)),
  'restore --all, secrets': () => plan('restore-cluster', {}, bareSnapshot(withRepository), withRepository),
  'restore --all, data': () => plan('restore-cluster', {}, withSecretsRestored(), withRepository),
  'restore --all, data without Slurm': () =>
    plan('restore-cluster', {}, withSecretsRestored(), without(withRepository, 'slurm')),
} satisfies Record<string, () => Plan | Promise<Plan>>;

function afterFullStop(seqno: bigint): Snapshot {
  const answers = {server1: false, server2: false, server3: false};
  const recovery = seen({recovered: null, savedView: null, viewTried: null, lastOut: null, waited: null, answers});
  const databases = hosts.map((host) => [host, seen(rested(seqno, seqno > 0n && host === 'server1'))]);
  const stopped = withReadings(healthy(), 'mariadb', Object.fromEntries(databases));
  return withReadings(stopped, 'galeraRecovery', Object.fromEntries(hosts.map((host) => [host, recovery])));
}

function setup(config: ClusterConfig): Plan {
  return plan('phases', {from: 0, to: 7}, bareSnapshot(config), config);
}

const duplicateVip = {server2: seen(vrrp({vipOn: 'eth0', vrrpState: 'MASTER'}))};
const nightlyBackup = {server2: seen(hostFacts('server2', {backups: ['20261218T023000Z']}))};
const twoUploads = {files: ['a', 'b'].map((source) => ({source, to: '/opt/site', nodes: 'all'}))};

export const samplePlans: Readonly<Record<string, () => Plan | Promise<Plan>>> = {
  ...lifecyclePlans,
  setup: () => setup(configOf()),
  'setup of two controllers': () => setup(twoBricks(2)),
  'setup of five controllers with Redis Cluster': () => setup(configOf(5, {redis: {mode: 'cluster'}})),
  'setup with two uploads to one path': () => setup(configOf(3, twoUploads)),
  'setup with a login node and a host key on the VIP': () => setup(withLoginNode()),
  ...Object.fromEntries([...rotations.keys()].map((name) => [`rotate ${name}`, () => planOf(planRotation(name))])),
  start: () => plan('phases', {from: 2, to: 3}),
  stop: () => plan('stop', {}),
  'stop of the web services': () => plan('stop', {service: 'web'}),
  test: () => plan('test', {test: 'all'}),
  'first-contact': () => plan('first-contact', {key: 'ssh-ed25519 AAAA alice', hosts: 'server1 server2'}),
  'failover-vip': () => plan('failover-vip', {to: 'server3'}),
  'repair-vip': () => plan('repair-vip', {}, withReadings(healthy(), 'keepalived', duplicateVip)),
  'switch-redis': () => plan('switch-redis', {}),
  'takeover-slurm': () => plan('takeover-slurm', {}),
  'move-slurm-state': () => planOf(plannerOf('move-slurm-state').plan(withStateAt('/old/state'))),
  'align-primary': () => plan('align-primary', {to: 'server2'}),
  'maintenance on': () => plan('maintenance', {host: 'server1', mode: 'on'}),
  'maintenance off': () => plan('maintenance', {host: 'server1', mode: 'off'}),
  'restart-galera': () => plan('restart-galera', {}),
  'compare-galera': () => plan('compare-galera', {}),
  'heal-gluster': () => plan('heal-gluster', {}),
  'bootstrap-galera': () => plan('bootstrap-galera', {}, afterFullStop(9n)),
  'bootstrap-galera, seqno recovery': () => plan('bootstrap-galera', {}, afterFullStop(-1n)),
  backup: () => plan('backup', {}, healthy(), withRepository),
  restore: () => plan('restore', {}, withReadings(healthy(), 'host', nightlyBackup)),
  'restore of Slurm': () => plan('restore', {service: 'slurm'}, healthy(), withRepository),
  'slurm-node': () => plan('slurm-node', {nodes: 'node001', mode: 'resume'}),
  'slurm-job': () => plan('slurm-job', {job: '12', mode: 'cancel'}),
  ...Object.fromEntries(drills.map(({id}) => [`drill ${id}`, () => plan('drill', {drill: id})])),
};
