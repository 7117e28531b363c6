// Phase 1: creates one replicated GlusterFS volume with quorum, and mounts it on every controller and compute node.

import {hasCapability} from '../../base/core/capabilities.ts';
import {maxConcurrentHosts} from '../../base/core/concurrency.ts';
import type {Distribution} from '../../base/core/distribution.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {serviceTable} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, isLoginNode, isSameHost} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {homesDirectory, isOnGluster} from '../../engine/config/storage.ts';
import {proveStampSteps} from '../host/deploy-port-guard.ts';
import {packageStep} from '../package-step.ts';
import {homeSteps} from '../people/homes.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {inSequence} from '../plan-fragment.ts';
import {distributionOn, plannedComputeNodes, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {siteStorage} from '../storage/deploy.ts';
import {diskUsageSetup} from '../storage/deploy-quotas.ts';
import {comparisonSteps} from './deploy-comparison.ts';
import {mountSteps} from './deploy-mount.ts';
import {nodeMountSteps} from './deploy-node-mount.ts';
import {peerNamesCommand, peerSteps} from './deploy-peers.ts';
import {blankBricks, glusterNotes, glusterRefusals} from './deploy-refusals.ts';
import {controllerRemountSteps} from './deploy-remount.ts';
import {repairSteps, storeGuardSteps} from './deploy-repair.ts';
import {slurmdGateSteps} from './deploy-slurmd-gate.ts';
import {tlsRefusals, tlsSteps} from './deploy-tls.ts';
import {brickSteps, type VolumeStatus, volumeSteps} from './deploy-volume.ts';
import {writeCheckSteps} from './deploy-write-check.ts';
import {knownVolume} from './volume-shape.ts';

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
    atOnce: maxConcurrentHosts,
  },
} as const satisfies Record<string, Stage>;

export const glusterfsPhase: Phase = {
  number: serviceTable.glusterfs.phase,
  name: 'glusterfs',
  title: {en: 'GlusterFS', ko: 'GlusterFS'},
  plan: planStorage,
};

/** The site's file systems belong to this phase too. They are mounted whether or not the cluster has GlusterFS. */
function planStorage(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const part = planGlusterfs(snapshot, config);
  return part.kind === 'refusal'
    ? part
    : {...part, ...inSequence(part, siteStorage(snapshot, config), diskUsageSetup(config))};
}

function planGlusterfs(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersWith(config, 'glusterfs');
  const [first] = controllers;
  if (first === undefined) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const blockers = [...glusterRefusals(snapshot, config), ...tlsRefusals(snapshot, config)];
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const exists = knownVolume(snapshot, config) !== undefined;
  const blank = blankBricks(snapshot, config);
  return {
    kind: 'part',
    stages: Object.values(stages),
    steps: [
      ...controllers.flatMap((controller) => daemonSteps(controller, snapshot, config)),
      ...(exists ? [] : brickSteps(stages.daemon.id, config)),
      ...peerSteps(stages.peers.id, stages.names.id, config, peerNamesCommand(snapshot, controllers)),
      ...volumeSteps(stages.volume.id, first.hostname, config, {
        exists,
        blank: blank.length > 0,
        granular: granularHealValue(snapshot),
        writeBehind: readingValue(snapshot.shared.glusterVolume)?.volume?.options['performance.write-behind'],
      }),
      ...controllers.flatMap(({hostname}) => [
        ...mountSteps(stages.mount.id, hostname, config),
        ...writeCheckSteps(stages.mount.id, hostname, snapshot, config),
        ...controllerRemountSteps(stages.mount.id, hostname, config),
        ...repairSteps(stages.mount.id, hostname, config),
      ]),
      ...controllers
        .filter((controller) => config.nodes.compute_nodes.some((node) => isSameHost(controller, node)))
        .flatMap(({hostname}) => slurmdGateSteps(stages.mount.id, hostname, config)),
      ...(isOnGluster(config, homesDirectory(config)) ? homeSteps(stages.mount.id, first.hostname, config) : []),
      ...plannedComputeNodes(snapshot, config)
        // A controller already mounts the volume through its own glusterd.
        .filter((node) => !controllers.some((each) => isSameHost(each, node)))
        .flatMap((node) => nodeSteps(node, snapshot, config)),
    ],
    notes: [...glusterNotes(config), ...blank],
    decidedBy: {volume: exists ? 'exists' : 'absent'},
  };
}

/**
 * The value that granular-entry-heal will show: `on` for a new volume, and `enable` after the command has enabled it.
 * Returns null if the command has already been run.
 */
function granularHealValue(snapshot: Snapshot): VolumeStatus['granular'] {
  const options = readingValue(snapshot.shared.glusterVolume)?.volume?.options;
  const granular = options === undefined ? 'on' : (options['cluster.granular-entry-heal'] ?? '');
  if (granular === 'on') return granular;
  return /^(enable|yes|true|1)$/.test(granular) ? null : 'enable';
}

function nodeSteps(node: ComputeNodeConfig, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const on = node.hostname;
  const packages = distributionOn(snapshot, on)?.packages.glusterfsClient ?? [];
  return [
    packageStep(stages.daemon.id, on, packages),
    ...tlsSteps(stages.daemon.id, node, config),
    ...proveStampSteps(stages.nodes.id, on, config),
    ...nodeMountSteps(stages.nodes.id, on, config),
    ...(isLoginNode(node) ? [] : slurmdGateSteps(stages.nodes.id, on, config)),
  ];
}

function daemonSteps(controller: ControllerConfig, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const on = controller.hostname;
  const distribution = distributionOn(snapshot, on);
  if (distribution === undefined) return [];
  const unit = distribution.units.glusterd;
  return [
    packageStep(stages.daemon.id, on, distribution.packages.glusterfs),
    ...tlsSteps(stages.daemon.id, controller, config),
    ...(mayStartBeforeAddress(snapshot, on, distribution)
      ? [awaitAddressStep(on, replicationAddress(controller))]
      : []),
    ...storeGuardSteps(stages.daemon.id, on),
    ...comparisonSteps(stages.daemon.id, on, config),
    step({
      stage: stages.daemon.id,
      on,
      title: t('start glusterd'),
      operation: {kind: 'unit', unit, state: 'started', enabled: true},
      after: [check('unit-active', {unit}), check('port-open', {port: 24007})],
    }),
  ];
}

/** ifupdown sets all addresses before other services start, but systemd-networkd may set them later. */
function mayStartBeforeAddress(snapshot: Snapshot, on: string, {versions}: Distribution): boolean {
  const usesNetworkd = surveyOf(snapshot, on)?.interfaces.some(({networkFile}) => networkFile !== undefined) === true;
  return usesNetworkd && !hasCapability(versions, 'glusterdAwaitsNetwork');
}

/** The drop-in matters only at boot, so glusterd is not restarted. */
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
