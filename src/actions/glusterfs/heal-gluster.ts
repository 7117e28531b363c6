// The plan of `heal-gluster`: starts offline bricks, repairs GFID mismatches and waits for self-heal to finish.

import {executablePath} from '../../base/core/executable-path.ts';
import {amendFinding} from '../../base/core/finding.ts';
import type {PlanResult, Stage, Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {findPeerEntry} from '../../engine/cluster/gluster-peers.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {runAlways, waitOnly} from '../command-operations.ts';
import type {HostStep} from '../plan-fragment.ts';
import {check, checkOn, step} from '../step.ts';
import {repairCommand, withRepairExecutable} from './repair-program.ts';
import {hostsWithUnreadableEntries, keptPath} from './repair-results.ts';
import {blocker, brickTable, healTimeoutMs, lacksDaemon, observedVolume, refused, type Volume} from './volume.ts';

/** Twice cluster.heal-timeout, after which the self-heal daemon starts a heal without a request. */
const stallSeconds = 120;

export type HealInput = {readonly full: boolean};

/** Refused while entries are in split brain, because self-heal cannot resolve those. */
export function planHeal(context: ActionContext<HealInput>): PlanResult {
  const seen = observedVolume(context);
  if ('code' in seen) return refused(seen);
  const {volume, askedOf} = seen;
  const splitBricks = volume.bricks.filter(({splitBrain}) => (splitBrain ?? 0) > 0);
  const missing = volume.bricks.filter(
    (brick) => !brick.online && (isCutOff(context, brick.host, askedOf) || lacksDaemon(context, brick)),
  );
  const available = volume.bricks.filter((brick) => !missing.includes(brick));
  const offline = available.filter(({online, untold}) => !online && untold !== true);
  if (splitBricks.length > 0) {
    const findings = splitBricks.map(({host, splitBrain}) =>
      blocker('GlusterEntriesSplit', host, {count: splitBrain ?? 0, volume: volume.name}),
    );
    return {kind: 'refusal', findings, evidence: brickTable(volume)};
  }
  const needsHosts = missing.map((brick) =>
    blocker(lacksDaemon(context, brick) ? 'GlusterNeedsDaemon' : 'GlusterHealNeedsHost', brick.host),
  );
  if (missing.length > 0 && (offline.length === 0 || context.input.full))
    return {kind: 'refusal', findings: needsHosts, evidence: brickTable(volume)};
  const stages: readonly Stage[] = [
    {id: 'heal-bricks', title: t('start offline bricks'), mode: 'parallel'},
    {id: 'heal-run', title: t('heal the volume'), mode: 'rolling'},
    {id: 'heal-confirm', title: t('confirm that nothing is left to heal'), mode: 'parallel'},
  ];
  const bricks = offline.map(({host}) => host).join(', ');
  const steps = [
    ...startSteps(volume.name, askedOf, offline, available.length),
    ...(missing.length > 0 ? [] : healSteps(context, volume, askedOf)),
  ];
  return {
    kind: 'plan',
    plan: {
      action: 'heal-gluster',
      title: t('heal {volume}', {volume: volume.name}),
      danger: 'safe',
      target: context.config.cluster.name,
      stages: stages.filter(({id}) => steps.some(({stage}) => stage === id)),
      steps,
      mayLose: t('Nothing. A version of a file that a repair replaces is kept in {path}.', {path: keptPath(context)}),
      notes: needsHosts.map((each) => amendFinding(each, {level: 'warning'})),
      evidence: brickTable(volume),
      decidedBy: {offline: bricks, missing: missing.map(({host}) => host).join(', ')},
    },
  };
}

function startSteps(volume: string, on: HostName, offline: Volume['bricks'], bricks: number): readonly Step[] {
  if (offline.length === 0) return [];
  const shared = {stage: 'heal-bricks', on, timeoutMs: 120_000};
  return [
    step({
      ...shared,
      title: t('start the bricks of {hosts}', {hosts: offline.map(({host}) => host).join(', ')}),
      ...runAlways(['gluster', '--mode=script', 'volume', 'start', volume, 'force']),
      // A forced start would treat an empty directory as a complete brick.
      before: offline.map(({host, path}) => checkOn(host, 'gluster-brick-known', {path})),
    }),
    step({
      ...shared,
      title: t('wait until the bricks are online'),
      operation: waitOnly,
      // The start reports success for a brick whose directory is missing.
      before: offline.map(({host, path}) => checkOn(host, 'gluster-brick-exists', {path})),
      after: [check('gluster-bricks-online', {volume, bricks})],
    }),
  ];
}

/** The repair script fails if the heal stalls, so the last step only confirms its result with Gluster's own counts. */
function healSteps(context: ActionContext<HealInput>, volume: Volume, askedOf: HostName): readonly Step[] {
  // Each controller knows only the entries that returned EIO on its own mount.
  const hosts = new Set([askedOf, ...hostsWithUnreadableEntries(context)]);
  const {snapshot, config, input} = context;
  const stepsOn = (on: HostName, executable: string): readonly Step[] => {
    const argv = repairCommand('heal', config, executable, String(stallSeconds));
    const heal: HostStep = {
      on,
      title: t('heal pending entries'),
      operation: {kind: 'verify', act: {via: 'exec', argv, showsProgress: true}},
      timeoutMs: healTimeoutMs,
    };
    const comparison = input.full && on === askedOf ? [compareBricksStep(on, config, executable)] : [];
    return [heal, ...comparison].map((each) => step({stage: 'heal-run', ...each}));
  };
  return [
    ...[...hosts].flatMap((on) =>
      withRepairExecutable(snapshot, {stage: 'heal-run', on}, (executable) => stepsOn(on, executable)),
    ),
    step({
      stage: 'heal-confirm',
      on: askedOf,
      title: t('confirm that nothing is left to heal'),
      operation: waitOnly,
      after: [check('gluster-heal-zero', {volume: volume.name})],
      timeoutMs: stallSeconds * 1000,
    }),
  ];
}

/** Gluster's count of pending heals is also 0 if a brick lacks files that no other brick has marked as missing. */
export function compareBricksStep(on: HostName, config: ClusterConfig, executable = executablePath): HostStep {
  const argv = repairCommand('compare', config, executable, String(stallSeconds));
  return {
    on,
    title: t('compare the bricks and restore missing files'),
    operation: {kind: 'verify', act: {via: 'exec', argv, showsProgress: true}},
    timeoutMs: 24 * healTimeoutMs,
  };
}

/** Whether a controller is both disconnected from that glusterd and unreachable for us. No brick can start there. */
function isCutOff({snapshot, config}: ActionContext<object>, host: HostName, askedOf: HostName): boolean {
  const peers = readingValue(readingOf(snapshot, 'glusterfs', askedOf))?.peers ?? [];
  const controller = config.nodes.controllers.find(({hostname}) => hostname === host);
  const peer = controller === undefined ? undefined : findPeerEntry(peers, controller, null);
  return peer?.connected === false && readingOf(snapshot, 'reach', host).kind !== 'seen';
}
