// The stages that change the Gluster pool and its bricks. `orderedStages` lists them.

import type {Check} from '../../base/core/check.ts';
import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed, controllersWith, glusterNameOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram, runAlways, shellProgram, waitOnly} from '../command-operations.ts';
import {brickSteps, optionStep} from '../glusterfs/deploy-volume.ts';
import {compareBricksStep} from '../glusterfs/heal-gluster.ts';
import type {Volume} from '../glusterfs/volume.ts';
import {brickName, healTimeoutMs} from '../glusterfs/volume.ts';
import {brickOwners} from '../glusterfs/volume-shape.ts';
import {hostnames} from '../hostnames.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {inSequence, noStages, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import type {StepSpec} from '../step.ts';
import {check, checkOn} from '../step.ts';
import {unmaskAndStartUnitStep} from '../unit-steps.ts';
import {type BrickChanges, knowsVolume} from './bricks.ts';

export type Pool = BrickChanges & {
  readonly snapshot: Snapshot;
  /** The configuration as it will be afterwards. */
  readonly config: ClusterConfig;
  readonly volume: Volume;
  /** A controller that keeps its brick. It runs the gluster commands. */
  readonly coordinator: HostName;
  readonly coordinatorFacts: GlusterFacts;
  /** The host names and IP addresses of removed hosts. Gluster may know a peer by either. */
  readonly removedPeers: readonly string[];
  /** The name under which the pool knows an existing peer, which readings list by its host name. */
  readonly registeredName: (peer: string) => string;
};

export function orderedStages(pool: Pool): PlanFragment {
  return inSequence(
    joinPool(pool),
    shrinkToRemainingBricks(pool),
    healBeforeLiveBrickLeaves(pool),
    createBrickDirectories(pool),
    restartGlusterdOnEmptiedBricks(pool),
    changeBricksAndDetachPeers(pool),
    waitForHeal(pool),
  );
}

/**
 * Starts glusterd on the hosts that do not know the volume, and probes them. A reinstalled host gets its old UUID back
 * first, because the pool would reject a known peer that has a new one
 * (docs/development/services.md#replaced-controller).
 */
function joinPool({snapshot, config, volume, coordinator, coordinatorFacts, registeredName}: Pool): PlanFragment {
  const joiningHosts = hostnames(controllersWith(config, 'glusterfs')).filter(
    (host) => !knowsVolume(snapshot, host, volume),
  );
  const members = [{uuid: coordinatorFacts.uuid, hostname: coordinator}, ...coordinatorFacts.peers].toSorted((a, b) =>
    a.hostname.localeCompare(b.hostname),
  );
  const opVersion = surveyOf(snapshot, coordinator)?.glusterOpVersion ?? '';
  const restoreUuid = (on: HostName): readonly Omit<StepSpec, 'stage'>[] => {
    const ownUuid = members.find(({hostname}) => controllerNamed(config, hostname)?.hostname === on)?.uuid;
    if (ownUuid == null) return [];
    const peers = members
      .filter(({uuid}) => uuid !== ownUuid)
      .map(({uuid, hostname}) => `${uuid}=${registeredName(hostname)}`);
    const operation = idempotentProgram('members/identity', 'give', ownUuid, opVersion, ...peers);
    return [{on, title: t('restore the previous UUID of glusterd'), operation}];
  };
  return inSequence(
    stageFragment(
      'members-glusterd',
      t('install and start glusterd'),
      joiningHosts.flatMap((on) => [
        ...restoreUuid(on),
        unmaskAndStartUnitStep(unassignedStage, on, 'glusterd.service', [check('port-open', {port: 24007})]),
      ]),
    ),
    stageFragment(
      'members-gluster-pool',
      t('form the trusted storage pool'),
      joiningHosts.map((host) => ({
        on: coordinator,
        title: t('probe the peer {host}', {host}),
        ...runAlways(shellProgram('members/gluster', 'peer', 'probe', glusterNameOf(config, host))),
        after: [checkOn(host, 'gluster-volume-started', {volume: volume.name})],
      })),
    ),
  );
}

/** The remaining bricks must be online before any is added, or nothing records that the new ones need a heal. */
function shrinkToRemainingBricks({volume, coordinator: on, lostBricks}: Pool): PlanFragment {
  if (lostBricks.length === 0) return noStages;
  const bricks = volume.bricks.length - lostBricks.length;
  const args = ['replica', String(bricks), ...lostBricks.map(brickName), 'force'];
  return stageFragment('members-shrink', t('reduce the volume to the remaining bricks'), [
    {
      on,
      title: t('gluster {verb} {any}', {verb: 'remove-brick', any: args.join(' ')}),
      ...runAlways(shellProgram('members/gluster', 'volume', 'remove-brick', volume.name, ...args)),
      after: [check('gluster-bricks-online', {volume: volume.name, bricks})],
    },
  ]);
}

/** A brick can move away from a controller that stays in the cluster. It may hold the only good copy of a file. */
function healBeforeLiveBrickLeaves(pool: Pool): PlanFragment {
  const isLiveBrickRemoved = pool.removedBricks.some(({host}) => !pool.removedPeers.includes(host));
  return isLiveBrickRemoved ? healStage('members-spare', pool, []) : noStages;
}

function createBrickDirectories(pool: Pool): PlanFragment {
  return stageFragment(
    'members-brick-place',
    t('create the brick directory'),
    brickSteps(unassignedStage, pool.config)
      .filter(({on}) => hostsToFill(pool).includes(on))
      .map((step) => ({...step, before: brickDiskChecks(pool)})),
  );
}

/** If glusterd learned of its brick before the directory existed, it treats the brick as new until restarted (10.3). */
function restartGlusterdOnEmptiedBricks({emptiedBricks, volume}: Pool): PlanFragment {
  const title = t('restart glusterd so that it detects the brick');
  return stageFragment(
    'members-brick-path',
    title,
    emptiedBricks.map(({host: on}) => ({
      on,
      title,
      ...runAlways(['systemctl', 'restart', 'glusterd.service']),
      after: [check('gluster-volume-started', {volume: volume.name})],
    })),
  );
}

function changeBricksAndDetachPeers(pool: Pool): PlanFragment {
  const {config, volume, coordinator: on} = pool;
  return stageFragment('members-bricks', t('update the bricks of the volume'), [
    optionStep(unassignedStage, on, config),
    ...brickCommands(pool).map(([verb = '', ...args]) => ({
      on,
      title: t('gluster {verb} {any}', {verb, any: args.join(' ')}),
      before: brickDiskChecks(pool),
      ...runAlways(shellProgram('members/gluster', 'volume', verb, volume.name, ...args)),
    })),
    ...pool.coordinatorFacts.peers
      .filter(({hostname}) => pool.removedPeers.includes(hostname))
      .map(({hostname}) => ({
        on,
        title: t('gluster peer detach {host}', {host: hostname}),
        ...runAlways(shellProgram('members/gluster', 'peer', 'detach', pool.registeredName(hostname), 'force')),
      })),
  ]);
}

function waitForHeal(pool: Pool): PlanFragment {
  const bricks = brickOwners(pool.config).length;
  const allOnline = check('gluster-bricks-online', {volume: pool.volume.name, bricks});
  return bricks > 1 ? healStage('members-heal', pool, [allOnline]) : noStages;
}

/** An interrupted brick command can leave a new brick empty, with no heal pending. */
export function compareBricks({coordinator, config}: Pool): PlanFragment {
  const step = compareBricksStep(coordinator, config);
  return stageFragment('members-compare', step.title, [step]);
}

function healStage(id: string, {coordinator, volume}: Pool, checks: readonly Check[]): PlanFragment {
  return stageFragment(id, t('wait for the volume to heal'), [
    {
      on: coordinator,
      title: t('wait until no heal entries are pending'),
      operation: waitOnly,
      timeoutMs: 24 * healTimeoutMs,
      after: [...checks, check('gluster-heal-zero', {volume: volume.name})],
    },
  ]);
}

/** The hosts whose brick the heal will fill from empty. */
function hostsToFill({addedHosts, emptiedBricks}: Pool): readonly HostName[] {
  return [...addedHosts, ...emptiedBricks.map(({host}) => host)];
}

function brickDiskChecks(pool: Pool): readonly Check[] {
  const path = pool.config.storage.gluster.brick_path;
  return hostsToFill(pool).map((host) => checkOn(host, 'gluster-brick-disk', {path, others: pool.remainingHosts}));
}

/**
 * The `gluster volume` commands, without the volume's name. A replacement takes the position of the old brick, so the
 * replica count and the arbiter's position stay the same.
 */
function brickCommands({config, emptiedBricks, removedBricks, addedHosts}: Pool): readonly (readonly string[])[] {
  const {brick_path, arbiter} = config.storage.gluster;
  const replica = ['replica', String(brickOwners(config).length)];
  const add = (bricks: readonly string[]) =>
    bricks.length === 0 ? [] : [['add-brick', ...replica, ...(arbiter ? ['arbiter', '1'] : []), ...bricks, 'force']];
  const resets = emptiedBricks.map((brick) => ['reset-brick', brickName(brick)]);
  const added = addedHosts.map((host) => `${glusterNameOf(config, host)}:${brick_path}`);
  const [removed] = removedBricks.map(brickName);
  const [replacement, ...further] = added;
  if (removed === undefined) return [...resets, ...add(added)];
  if (replacement === undefined) return [...resets, ['remove-brick', ...replica, removed, 'force']];
  return [...resets, ['replace-brick', removed, replacement, 'commit', 'force'], ...add(further)];
}
