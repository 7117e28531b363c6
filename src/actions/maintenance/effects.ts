// What would break, and what would only move, if one controller went down now: the N−1 question (docs/services.md#failure-tolerance).

import {galeraEvidence, isPrimary, isUp} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf} from '../../cluster/mariadb.ts';
import {brickControllers, controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import type {Volume} from '../glusterfs/volume.ts';
import {predictedWinner, vipView} from '../keepalived/candidates.ts';
import {type Make, type Parting, redisEffects} from '../redis/leave.ts';
import {slurmControl} from '../slurm/control.ts';
import {nextStandby} from '../slurm/takeover-slurm.ts';

/** Critical: that service would stop, or it cannot be known. Warning: it would live on without a spare. Info: what moves. */
export function partingEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  parting: Parting = 'abrupt',
): readonly Finding[] {
  const controller = config.nodes.controllers.find(({hostname}) => hostname === host);
  if (controller === undefined) {
    const names = config.nodes.controllers.map(({hostname}) => hostname).join(', ');
    return [{code: 'PartUnknownHost', level: 'critical', where: host, params: {names}}];
  }
  const make: Make = (service, code, level, params = {}) => ({code, level, where: host, service, params});
  const {services} = controller;
  return [
    ...unseen(snapshot, config, host),
    ...(services.mariadb || controller === arbitratorOf(config) ? databaseEffects(snapshot, config, host, make) : []),
    ...(services.glusterfs ? volumeEffects(snapshot, config, host, make) : []),
    ...(services.redis ? redisEffects(snapshot, config, host, make, parting) : []),
    ...(services.slurm ? slurmEffects(snapshot, config, host, make) : []),
    ...(services.keepalived ? addressEffects(snapshot, config, host, make) : []),
  ];
}

/** Whoever is not seen may be down already: then the one that parts would be the second. */
function unseen(snapshot: Snapshot, config: ClusterConfig, host: HostName): readonly Finding[] {
  return config.nodes.controllers.flatMap(({hostname}): readonly Finding[] => {
    const reading = readingOf(snapshot, 'reach', hostname);
    if (reading.kind === 'seen' || hostname === host) return [];
    const why = reading.kind === 'lost' ? reading.error.what : 'it was not looked at';
    return [{code: 'PartNotSeen', level: 'critical', where: hostname, service: 'host', params: {why}}];
  });
}

/**
 * An abrupt loss: the rest must be a majority of the component as it is now (docs/services.md#failure-tolerance). A database that does not
 * answer is a member, unless the component is complete without it.
 */
function databaseEffects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make): readonly Finding[] {
  const evidence = galeraEvidence(snapshot, config);
  const primary = evidence.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each] : []));
  const own = evidence.find((each) => each.host === host);
  // An arbitrator votes, and answers no question.
  const isSilent = own?.kind !== 'seen' || (isUp(own.facts) && own.facts.status === null);
  if (!isSilent && !primary.some((each) => each.host === host)) return [];
  const [first] = primary;
  if (first === undefined) return [make('mariadb', 'PartServiceUnknown', 'critical', {service: 'MariaDB'})];
  const size = Number(first.facts.status?.['wsrep_cluster_size'] ?? '0');
  if (isSilent && primary.length >= size) return [];
  const left = size - 1;
  const majority = majorityOf(size);
  if (left < majority) return [make('mariadb', 'PartDatabase', 'critical', {left, size})];
  return left - majorityOf(left) < 1 ? [make('mariadb', 'PartNoSpare', 'warning', {service: 'MariaDB'})] : [];
}

function volumeEffects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make): readonly Finding[] {
  const reading = snapshot.shared.glusterVolume;
  const holds = brickControllers(config).some(({hostname}) => hostname === host);
  const unknown = make('glusterfs', 'PartServiceUnknown', 'critical', {service: 'GlusterFS'});
  if (holds && reading.kind === 'lost') return [unknown];
  const volume = seenValue(reading)?.volume;
  if (volume == null || !holds) return [];
  const online = volume.bricks.filter((brick) => brick.online && brick.untold !== true);
  const left = online.filter((brick) => brick.host !== host).length;
  const quorum = majorityOf(volume.replicaCount);
  const count = volume.bricks.length;
  return [
    ...(left < quorum ? [make('glusterfs', 'PartVolume', 'critical', {left, count, quorum})] : []),
    ...(hasEnded(volume, snapshot, host) ? [] : healEffects(volume, left >= quorum ? [unknown] : [], make)),
    ...(left === quorum ? [make('glusterfs', 'PartNoSpare', 'warning', {service: 'GlusterFS'})] : []),
  ];
}

/** A count that nobody told is not 0: a long backlog is what takes too long to count. */
function healEffects(volume: Volume, unknown: readonly Finding[], make: Make): readonly Finding[] {
  const pending = volume.bricks.reduce((sum, brick) => sum + (brick.healPending ?? 0) + (brick.splitBrain ?? 0), 0);
  if (pending > 0) return [make('glusterfs', 'PartHealing', 'critical', {count: pending})];
  return volume.bricks.some(({healPending}) => healPending === null) ? unknown : [];
}

/** Its brick serves nobody any more: nothing goes away with it, and what the others keep for it cannot be healed before it is repaired. */
function hasEnded({bricks}: Volume, snapshot: Snapshot, host: HostName): boolean {
  const brick = bricks.find((each) => each.host === host);
  if (brick === undefined || (brick.online && brick.untold !== true)) return false;
  const facts = seenValue(readingOf(snapshot, 'glusterfs', host));
  return facts === undefined ? brick.untold !== true : !facts.brickProcesses.includes(brick.path);
}

function slurmEffects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make): readonly Finding[] {
  const control = slurmControl(snapshot, config);
  const others = control.order.filter(
    (each) => each !== host && control.nodes.find((node) => node.host === each)?.facts?.slurmctld.active === 'active',
  );
  const spare = others.length === 1 ? [make('slurm', 'PartNoSpare', 'warning', {service: 'Slurm'})] : [];
  if (control.inControl !== host) return spare;
  const to = nextStandby(control, snapshot, [host]);
  return to === undefined
    ? [make('slurm', 'PartSlurm', 'critical')]
    : [make('slurm', 'PartMovesSlurm', 'info', {to}), ...spare];
}

function addressEffects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make): readonly Finding[] {
  const view = vipView(snapshot, config);
  const fit = view.candidates.filter((each) => each.host !== host && each.against.length === 0);
  if (!view.owners.some((owner) => owner.host === host)) {
    return fit.length <= 1 ? [make('keepalived', 'PartNoSpare', 'warning', {service: 'keepalived'})] : [];
  }
  const to = predictedWinner(fit);
  if (to === undefined) return [make('keepalived', 'PartAddress', 'critical')];
  return [
    make('keepalived', 'PartMovesAddress', 'info', {to: to.host}),
    ...(fit.length === 1 ? [make('keepalived', 'PartNoSpare', 'warning', {service: 'keepalived'})] : []),
  ];
}

/** Controllers with the service that would be left. */
export function others(
  config: ClusterConfig,
  service: 'mariadb' | 'redis' | 'slurm' | 'keepalived' | 'glusterfs',
  host: HostName,
): readonly HostName[] {
  return controllersOf(config, service)
    .map(({hostname}) => hostname)
    .filter((each) => each !== host);
}
