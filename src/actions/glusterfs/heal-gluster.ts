// The plan of `heal-gluster`: starts offline bricks, repairs GFID mismatches and waits for self-heal to finish.

import {entryOf} from '../../cluster/glusterfs.ts';
import type {Check} from '../../core/operation.ts';
import type {PlanResult, Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, checkOn, step} from '../step.ts';
import {repairCommand} from './repair-program.ts';
import {hostsWithUnreadableEntries, keptPath} from './repair-results.ts';
import {blocker, healTimeoutMs, refused, seenVolume, tableOf, type Volume} from './volume.ts';

export {planSettleEntry} from './settle-entry.ts'; // FORWARD

/** Twice cluster.heal-timeout, after which the self-heal daemon starts a heal without a request. */
const stallSeconds = 120;

/** Refused while entries are in split brain: no heal decides those. */
export function planHeal(context: ActionContext<object>): PlanResult {
  const seen = seenVolume(context);
  if ('code' in seen) return refused(seen);
  const {volume, askedOf} = seen;
  const split = volume.bricks.filter(({splitBrain}) => (splitBrain ?? 0) > 0);
  const offline = volume.bricks.filter(({online, untold}) => !online && untold !== true);
  if (split.length > 0) {
    const findings = split.map(({host, splitBrain}) =>
      blocker('GlusterEntriesSplit', host, {count: splitBrain ?? 0, volume: volume.name}),
    );
    return {kind: 'refusal', findings, evidence: tableOf(volume)};
  }
  const stages: readonly Stage[] = [
    {id: 'heal-bricks', title: t('start offline bricks'), mode: 'parallel'},
    {id: 'heal-run', title: t('heal the volume'), mode: 'rolling'},
    {id: 'heal-confirm', title: t('confirm that nothing is left to heal'), mode: 'parallel'},
  ];
  const bricks = offline.map(({host}) => host).join(', ');
  const steps = [
    ...(offline.length === 0
      ? []
      : [
          step({
            stage: 'heal-bricks',
            on: askedOf,
            title: t('start the bricks of {hosts}', {hosts: bricks}),
            operation: {
              kind: 'verify',
              act: {via: 'exec', argv: ['gluster', '--mode=script', 'volume', 'start', volume.name, 'force']},
            },
            before: knownBricks(context, offline, askedOf),
            after: [check('gluster-bricks-online', {volume: volume.name, bricks: volume.bricks.length})],
            timeoutMs: 120_000,
          }),
        ]),
    ...healSteps(context, volume, askedOf),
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
      notes: [],
      evidence: tableOf(volume),
      decidedBy: {offline: bricks},
    },
  };
}

/** The program fails when the heal stalls, so the last step only confirms its result with Gluster's own counts. */
function healSteps(context: ActionContext<object>, volume: Volume, askedOf: HostName): readonly Step[] {
  // Each controller knows the entries that answered EIO on its own mount.
  const hosts = new Set([askedOf, ...hostsWithUnreadableEntries(context)]);
  const argv = repairCommand('heal', context.config, String(stallSeconds));
  return [
    ...[...hosts].map((on) =>
      step({
        stage: 'heal-run',
        on,
        title: t('heal pending entries'),
        operation: {kind: 'verify', act: {via: 'exec', argv, showsProgress: true}},
        timeoutMs: healTimeoutMs,
      }),
    ),
    step({
      stage: 'heal-confirm',
      on: askedOf,
      title: t('confirm that nothing is left to heal'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
      after: [check('gluster-heal-zero', {volume: volume.name})],
      timeoutMs: stallSeconds * 1000,
    }),
  ];
}

/**
 * A forced start takes an empty directory for a full copy. Only a controller that is neither in touch with that glusterd nor seen
 * by us is not asked: nothing is started there, and waiting for its word would leave no way to start the others.
 */
function knownBricks(
  {snapshot, config}: ActionContext<object>,
  offline: Volume['bricks'],
  askedOf: HostName,
): readonly Check[] {
  const peers = seenValue(readingOf(snapshot, 'glusterfs', askedOf))?.peers ?? [];
  const away = (host: HostName): boolean => {
    const controller = config.nodes.controllers.find(({hostname}) => hostname === host);
    const peer = controller === undefined ? undefined : entryOf(peers, controller, null);
    return peer?.connected === false && readingOf(snapshot, 'reach', host).kind !== 'seen';
  };
  return offline.filter(({host}) => !away(host)).map(({host, path}) => checkOn(host, 'gluster-brick-known', {path}));
}
