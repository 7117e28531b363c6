// Phase 1: one replicated volume, created in one command with its quorum, mounted on every controller and compute node.

import {controllersOf, isSameMachine} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import {can} from '../../core/capabilities.ts';
import type {Distribution} from '../../core/distribution.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import {hostsAtOnce} from '../../core/many.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {phraseOf, t} from '../../text/phrases.ts';
import type {Phase, PhasePart} from '../action.ts';
import {homeSteps} from '../host/deploy-site.ts';
import {distributionOn, plannedComputeNodes, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {check, checkOn, packageStep, step} from '../step.ts';
import {controllerKeeperSteps, mountSteps, nodeMountSteps, writeCheckSteps} from './deploy-mount.ts';
import {repairSteps, storeGuardSteps} from './deploy-repair.ts';
import {slurmdGateSteps} from './deploy-slurmd-gate.ts';
import {
  brickOwners,
  brickSteps,
  knownVolume,
  sameShape,
  shapeText,
  type VolumeStatus,
  volumeSteps,
  wantedShape,
} from './deploy-volume.ts';

// Steps that form the pool: the first controller probes the others; whoever is in it already is left alone.

/** `pool list` shows only the first name of a member, which in a pool that others formed is an address or a full name. */
function namesCommand(snapshot: Snapshot, controllers: readonly ControllerConfig[]): Argv {
  const names = surveyOf(snapshot, controllers[0]?.hostname ?? '')?.glusterPeers ?? [];
  const short = names.every((name) => controllers.some(({hostname}) => hostname === name));
  return short ? ['gluster', 'pool', 'list'] : ['gluster', 'peer', 'status'];
}

export function peerSteps(stage: string, namesStage: string, config: ClusterConfig, peerNames: Argv): readonly Step[] {
  const controllers = controllersOf(config, 'glusterfs');
  const [first, ...others] = controllers;
  if (first === undefined || others.length === 0) return [];
  const connected = {count: others.length};
  return [
    ...others.map((other, index) =>
      step({
        stage,
        on: first.hostname,
        title: t('add {host} as a peer', {host: other.hostname}),
        operation: {
          kind: 'exec',
          argv: ['gluster', '--mode=script', 'peer', 'probe', other.hostname],
          unless: {argv: peerNames, expect: {kind: 'stdout-matches', pattern: inPool(other)}},
        },
        before: [checkOn(other.hostname, 'port-open', {port: 24007})],
        // The pool is complete only when every member sees every other (asymmetry is an outage in waiting).
        after:
          index === others.length - 1
            ? controllers.map(({hostname}) => checkOn(hostname, 'gluster-peers-connected', connected))
            : [],
      }),
    ),
    ...others.slice(0, 1).map((second) => nameFirstStep(namesStage, second, first, others.length, peerNames)),
  ];
}

/** A pool's first member is known to the others by its address until somebody probes it by name. */
function nameFirstStep(
  stage: string,
  second: ControllerConfig,
  first: ControllerConfig,
  count: number,
  peerNames: Argv,
): Step {
  return step({
    stage,
    on: second.hostname,
    title: t('register {host} by host name', {host: first.hostname}),
    operation: {
      kind: 'exec',
      argv: ['gluster', '--mode=script', 'peer', 'probe', first.hostname],
      unless: {
        argv: peerNames,
        expect: {kind: 'stdout-matches', pattern: `\\s${escaped(first.hostname)}\\s`},
      },
    },
    before: [check('gluster-peers-connected', {count})],
  });
}

function inPool({hostname, ip_address}: ControllerConfig): string {
  return `\\s(${escaped(hostname)}|${escaped(ip_address)})\\s`;
}

function escaped(text: string): string {
  return text.replaceAll('.', '\\.');
}

// What stands against building or converging the volume: each reason is a finding that names what is and what is wanted.

export function glusterRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const known = knownVolume(snapshot, config);
  return [
    ...unobserved(snapshot, config),
    ...replicaRefusals(config),
    ...(known === undefined ? usedBricks(snapshot, config) : otherShape(snapshot, config)),
    ...(known === undefined ? [] : rebuiltControllers(snapshot, config)),
  ];
}

export function glusterNotes(config: ClusterConfig): readonly Finding[] {
  const {replica_count, arbiter, accept_replica_2} = config.storage.gluster;
  if (replica_count === 1) return [finding('GlusterNoReplica', 'cluster', {}, 'warning')];
  if (replica_count === 2 && !arbiter && accept_replica_2)
    return [finding('GlusterReplica2Accepted', 'cluster', {}, 'warning')];
  return [];
}

/** A brick of a volume that exists, and nothing of it lies there: its disk is new, or is not mounted. */
export function blankBricks(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {brick_path: path, volume_name: volume} = config.storage.gluster;
  if (knownVolume(snapshot, config) === undefined) return [];
  return brickOwners(config).flatMap(({hostname}) => {
    const brick = surveyOf(snapshot, hostname)?.brick;
    if (brick !== 'empty' && brick !== 'absent') return [];
    return [finding('GlusterBrickBlank', hostname, {path, volume, brick: t(brick)}, 'warning')];
  });
}

/** A glusterd that could not be asked may hold a volume; building beside it would be building on a guess. */
function unobserved(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return controllersOf(config, 'glusterfs').flatMap(({hostname}) => {
    const reading = readingOf(snapshot, 'glusterfs', hostname);
    return reading.kind === 'lost' ? [finding('GlusterUnobserved', hostname, {why: reading.error.what})] : [];
  });
}

/** Replica 2 has either safety or availability, an arbiter gives both for little disk. */
function replicaRefusals(config: ClusterConfig): readonly Finding[] {
  const {replica_count, arbiter, accept_replica_2} = config.storage.gluster;
  const controllers = controllersOf(config, 'glusterfs').length;
  const wanted = replica_count === 2 && arbiter ? 3 : replica_count;
  const few = controllers < wanted ? [finding('GlusterTooFewControllers', 'cluster', {wanted, controllers})] : [];
  const two = replica_count === 2 && !arbiter && !accept_replica_2 ? [finding('GlusterReplica2', 'cluster', {})] : [];
  return [...few, ...two];
}

/** Only what differs in shape is refused; options, peers and mounts converge. */
function otherShape(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const known = knownVolume(snapshot, config);
  const wanted = wantedShape(config);
  if (known === undefined || sameShape(known, wanted)) return [];
  const params = {volume: config.storage.gluster.volume_name, found: shapeText(known), wanted: shapeText(wanted)};
  return [finding('GlusterVolumeShape', 'cluster', params)];
}

/** A brick path with content: the volume would hide those files, or belongs to a volume that the pool forgot. */
function usedBricks(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return brickOwners(config).flatMap(({hostname}) => {
    const brick = surveyOf(snapshot, hostname)?.brick;
    if (brick !== 'used' && brick !== 'volume') return [];
    return [finding('GlusterBrickUsed', hostname, {path: config.storage.gluster.brick_path, brick: phraseOf(brick)})];
  });
}

/**
 * Others know the volume with a brick on this controller, and its own glusterd knows nothing: its system disk was replaced.
 * Probing it now would make a stranger of it ("Peer Rejected"); it needs its identity back first (docs/services.md#replaced-controller).
 */
function rebuiltControllers(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {volume_name} = config.storage.gluster;
  const knows = (host: HostName) =>
    surveyOf(snapshot, host)?.glusterVolumes.some(({name}) => name === volume_name) ?? false;
  const hosts = brickOwners(config).map(({hostname}) => hostname);
  if (!hosts.some(knows)) return [];
  return hosts
    .filter((host) => !knows(host))
    .map((host) => finding('GlusterControllerRebuilt', host, {volume: volume_name}));
}

function finding<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  level: 'critical' | 'warning' = 'critical',
): Finding {
  return asFinding({code, level, where, service: 'glusterfs', params});
}

const stages = {
  daemon: {id: 'glusterfs-daemon', title: t('install and start glusterd'), mode: 'parallel'},
  peers: {id: 'glusterfs-peers', title: t('form the trusted storage pool'), mode: 'parallel'},
  names: {id: 'glusterfs-names', title: t('register the first peer by host name'), mode: 'parallel'},
  volume: {id: 'glusterfs-volume', title: t('create and start the volume'), mode: 'parallel'},
  mount: {id: 'glusterfs-mount', title: t('mount the volume'), mode: 'parallel'},
  nodes: {
    id: 'glusterfs-nodes',
    title: t('mount the volume on the compute nodes'),
    mode: 'parallel',
    atOnce: hostsAtOnce,
  },
} as const satisfies Record<string, Stage>;

export const glusterfsPhase: Phase = {
  number: 1,
  name: 'glusterfs',
  title: {en: 'GlusterFS', ko: 'GlusterFS'},
  plan: planGlusterfs,
};

function planGlusterfs(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersOf(config, 'glusterfs');
  const [first] = controllers;
  if (first === undefined) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const blockers = glusterRefusals(snapshot, config);
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const exists = knownVolume(snapshot, config) !== undefined;
  const blank = blankBricks(snapshot, config);
  return {
    kind: 'part',
    stages: Object.values(stages),
    steps: [
      ...controllers.flatMap((controller) => daemonSteps(controller, snapshot)),
      ...(exists ? [] : brickSteps(stages.daemon.id, config)),
      ...peerSteps(stages.peers.id, stages.names.id, config, namesCommand(snapshot, controllers)),
      ...volumeSteps(stages.volume.id, first.hostname, config, {
        exists,
        blank: blank.length > 0,
        granular: healsByEntries(snapshot),
      }),
      ...controllers.flatMap(({hostname}) => [
        ...mountSteps(stages.mount.id, hostname, config),
        ...writeCheckSteps(stages.mount.id, hostname, snapshot, config),
        ...controllerKeeperSteps(stages.mount.id, hostname, config),
        ...repairSteps(stages.mount.id, hostname, config),
      ]),
      ...controllers
        .filter((controller) => config.nodes.compute_nodes.some((node) => isSameMachine(controller, node)))
        .flatMap(({hostname}) => slurmdGateSteps(stages.mount.id, hostname, config)),
      ...homeSteps(stages.mount.id, first.hostname, config),
      ...plannedComputeNodes(snapshot, config)
        // A controller mounts it by its own glusterd already.
        .filter((node) => !controllers.some((each) => isSameMachine(each, node)))
        .flatMap(({hostname}) => nodeSteps(hostname, snapshot, config)),
    ],
    notes: [...glusterNotes(config), ...blank],
    decidedBy: {volume: exists ? 'exists' : 'absent'},
  };
}

/** How the volume will say it: a new one `on`, one where the command is given `enable`. null: it was given already. */
function healsByEntries(snapshot: Snapshot): VolumeStatus['granular'] {
  const options = seenValue(snapshot.shared.glusterVolume)?.volume?.options;
  const granular = options === undefined ? 'on' : (options['cluster.granular-entry-heal'] ?? '');
  if (granular === 'on') return granular;
  return /^(enable|yes|true|1)$/.test(granular) ? null : 'enable';
}

function nodeSteps(on: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const packages = distributionOn(snapshot, on)?.packages.glusterfsClient ?? [];
  return [
    packageStep(stages.daemon.id, on, packages),
    ...nodeMountSteps(stages.nodes.id, on, config),
    ...slurmdGateSteps(stages.nodes.id, on, config),
  ];
}

function daemonSteps({hostname: on, ip_address: address}: ControllerConfig, snapshot: Snapshot): readonly Step[] {
  const distribution = distributionOn(snapshot, on);
  if (distribution === undefined) return [];
  const unit = distribution.units.glusterd;
  return [
    packageStep(stages.daemon.id, on, distribution.packages.glusterfs),
    ...(startsTooSoon(snapshot, on, distribution) ? [awaitAddressStep(on, address)] : []),
    ...storeGuardSteps(stages.daemon.id, on),
    step({
      stage: stages.daemon.id,
      on,
      title: t('start glusterd'),
      operation: {kind: 'unit', unit, state: 'started', enabled: true},
      after: [check('unit-active', {unit}), check('port-open', {port: 24007})],
    }),
  ];
}

/** ifupdown has set all addresses before anything else is started; systemd-networkd takes its time. */
function startsTooSoon(snapshot: Snapshot, on: string, {versions}: Distribution): boolean {
  const byNetworkd = surveyOf(snapshot, on)?.interfaces.some(({networkFile}) => networkFile !== undefined) === true;
  return byNetworkd && !can(versions, 'glusterdAwaitsNetwork');
}

/** Read at the next start: it only matters at boot. */
function awaitAddressStep(on: string, address: string): Step {
  return step({
    stage: stages.daemon.id,
    on,
    title: t("make glusterd wait for the host's IP address"),
    operation: {
      kind: 'file',
      path: '/etc/systemd/system/glusterd.service.d/hpcha.conf',
      content: render('glusterfs/glusterd-unit.conf', {address}),
      mode: '0644',
      owner: 'root',
      group: 'root',
    },
  });
}
