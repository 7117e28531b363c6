// Steps that take a controller out of each service in the order in which nothing is lost, and bring it back in the reverse one.

import {programText} from '../../assets.ts';
import {type GaleraEvidence, galeraEvidence, isPrimary, isUp} from '../../cluster/galera-bootstrap/evidence.ts';
import {galeraSize} from '../../cluster/mariadb.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import {script} from '../../core/argv.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {writeCheckUnit} from '../glusterfs/write-check.ts';
import {accountingHosts, slurmPlaces} from '../slurm/paths.ts';
import {check, checkOn, step} from '../step.ts';
import {back, down} from '../unit-steps.ts';
import {others} from './effects.ts';
import {awayBricks, databasePeer, returnDatabase, returnRedis, returnSlurm} from './return-services.ts';

export const leaveStages: readonly Stage[] = [
  {id: 'leave-slurm', title: 'take it out of Slurm', mode: 'rolling'},
  {id: 'leave-redis', title: 'take it out of Redis', mode: 'rolling'},
  {id: 'leave-mariadb', title: 'take it out of Galera', mode: 'rolling'},
  {id: 'leave-gluster', title: 'take it out of GlusterFS', mode: 'rolling'},
];

export function leaveSteps(
  {hostname: on, services}: ControllerConfig,
  config: ClusterConfig,
  snapshot: Snapshot,
): readonly Step[] {
  return [
    ...(services.slurm ? leaveSlurm(on, config) : []),
    ...(services.redis ? leaveRedis(on, config) : []),
    ...(services.mariadb ? [leaveDatabase(on, config, snapshot)] : []),
    ...(services.glusterfs ? leaveGluster(on, config) : []),
  ];
}

function leaveSlurm(on: HostName, config: ClusterConfig): readonly Step[] {
  const {bin} = slurmPlaces(config);
  const [other] = others(config, 'slurm', on);
  const held = other === undefined ? [] : [checkOn(other, 'slurm-in-control', {bin})];
  const dbd = accountingHosts(config).some(({hostname}) => hostname === on);
  return [
    down('leave-slurm', on, 'slurmctld.service', {before: held, after: held}),
    ...(dbd ? [down('leave-slurm', on, 'slurmdbd.service')] : []),
  ];
}

function leaveRedis(on: HostName, config: ClusterConfig): readonly Step[] {
  if (config.redis.mode === 'cluster') {
    // Whoever still owns slots would take them along; its masters have been moved before.
    const replica = (port: number) => ({before: [check('redis-role', {role: 'slave', port})]});
    return [
      down('leave-redis', on, 'redis-server@6380.service', replica(6380)),
      down('leave-redis', on, 'redis-server.service', replica(6379)),
    ];
  }
  return [down('leave-redis', on, 'redis-sentinel.service'), down('leave-redis', on, 'redis-server.service')];
}

/**
 * An orderly leave makes the component smaller; the rest stays Primary and complete. The rest is whoever is not seen at rest:
 * beside one that is in maintenance the component is smaller already.
 */
function leaveDatabase(on: HostName, config: ClusterConfig, snapshot: Snapshot): Step {
  const evidence = galeraEvidence(snapshot, config);
  const atRest = (each: GaleraEvidence) => each.kind === 'bare' || (each.kind === 'seen' && !isUp(each.facts));
  const rest = evidence.filter((each) => each.host !== on && !atRest(each));
  const members = evidence.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each] : []));
  const size = Number(members[0]?.facts.status?.['wsrep_cluster_size'] ?? galeraSize(config));
  const left = members.some(({host}) => host === on) ? size - 1 : size;
  return down('leave-mariadb', on, 'mariadb.service', {
    before: rest.map(({host}) => checkOn(host, 'galera-synced')),
    after: rest.slice(0, 1).map(({host}) => checkOn(host, 'galera-size', {size: left})),
    timeoutMs: 600_000,
  });
}

/** glusterd alone would leave its brick and its self-heal daemon running: they go too, so that the disk may be touched. */
function leaveGluster(on: HostName, config: ClusterConfig): readonly Step[] {
  const path = config.storage.gluster.mount_point;
  const [other] = others(config, 'glusterfs', on);
  return [
    ...(other === undefined ? [] : [spareStep(on, other, config)]),
    down('leave-gluster', on, writeCheckUnit),
    step({
      stage: 'leave-gluster',
      on,
      title: 'unmount the volume',
      operation: {
        kind: 'exec',
        argv: ['umount', path],
        unless: {argv: ['grep', '-q', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [1]}},
      },
      after: [check('not-mounted', {path})],
    }),
    down('leave-gluster', on, 'glusterd.service'),
    step({
      stage: 'leave-gluster',
      on,
      title: 'end the brick and the self-heal daemon',
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', endBricks, 'hpcha-end-bricks'],
        unless: {argv: ['pgrep', '-x', 'glusterfsd|glusterfs'], expect: {kind: 'exit', codes: [1]}},
      },
    }),
  ];
}

/** A step of its own, because a second try asks it again, whatever the first one has done already. */
function spareStep(on: HostName, other: HostName, config: ClusterConfig): Step {
  return step({
    stage: 'leave-gluster',
    on,
    title: 'wait until everything is healed',
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [checkOn(other, 'gluster-brick-spare', {volume: config.storage.gluster.volume_name, leaving: on})],
    timeoutMs: 600_000,
  });
}

const endBricks = programText('glusterfs/end-bricks.sh');

export function returnSteps(
  {hostname: on, services}: ControllerConfig,
  config: ClusterConfig,
  snapshot: Snapshot,
): readonly Step[] {
  const peer = databasePeer(on, config, snapshot);
  return [
    ...(services.glusterfs ? healLast(returnGluster(on, config), awayBricks(snapshot, config, on).length === 0) : []),
    ...(services.mariadb ? [returnDatabase(on, peer)] : []),
    ...(services.redis ? returnRedis(on, config, snapshot) : []),
    ...(services.slurm ? returnSlurm(on, config, peer) : []),
  ];
}

/** With a brick away, whatever is written stays to be healed there: the count never comes to nothing, and nobody waits for it. */
function healLast(steps: readonly Step[], whole: boolean): readonly Step[] {
  const {waits = [], acts = []} = Object.groupBy(steps, ({operation}) =>
    operation.kind === 'verify' ? 'waits' : 'acts',
  );
  return [...acts, ...(whole ? waits.map((each) => step({...each, stage: 'return-heal'})) : [])];
}

function returnGluster(on: HostName, config: ClusterConfig): readonly Step[] {
  const {mount_point: path, volume_name: volume, brick_path: brick} = config.storage.gluster;
  return [
    back('return-gluster', on, 'glusterd.service', []),
    step({
      stage: 'return-gluster',
      on,
      title: 'mount the volume',
      operation: {
        kind: 'exec',
        // By its unit: a client that belongs to our login would end with it, before slurmctld has written its state.
        argv: script('hpcha-mount', 'systemctl start "$(systemd-escape --path --suffix=mount "$1")"', path),
        unless: {argv: ['grep', '-q', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [0]}},
      },
      before: [check('gluster-volume-started', {volume})],
      after: [check('mounted', {path, fstype: 'fuse.glusterfs'})],
    }),
    back('return-gluster', on, writeCheckUnit, []),
    step({
      stage: 'return-gluster',
      on,
      title: 'wait until everything is healed',
      operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
      after: [check('gluster-caught-up', {volume, path: brick})],
      timeoutMs: 1_800_000,
    }),
  ];
}
