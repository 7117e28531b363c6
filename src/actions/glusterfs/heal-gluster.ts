// heal-gluster: starts bricks and waits for the heal; settle-gluster-entry: decides what the heal cannot.

import {programText} from '../../assets.ts';
import {entryOf} from '../../cluster/glusterfs.ts';
import type {Check} from '../../core/operation.ts';
import type {PlanResult, Stage} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, checkOn, step} from '../step.ts';
import {blocker, brickName, healTimeoutMs, refused, seenVolume, tableOf, type Volume} from './volume.ts';

const healScript = programText('glusterfs/heal.sh');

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
    {id: 'heal-bricks', title: t('start bricks that lack a process'), mode: 'parallel'},
    {id: 'heal-run', title: t('heal'), mode: 'parallel'},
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
    step({
      stage: 'heal-run',
      on: askedOf,
      title: t('heal what is pending'),
      operation: {
        kind: 'verify',
        act: {via: 'exec', argv: ['sh', '-c', healScript, 'hpcha-heal', volume.name]},
      },
      after: [check('gluster-heal-zero', {volume: volume.name})],
      timeoutMs: healTimeoutMs,
    }),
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
      mayLose: t('Nothing: what a brick missed is copied to it from those that have it.'),
      notes: [],
      evidence: tableOf(volume),
      decidedBy: {offline: bricks},
    },
  };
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

// settle-gluster-entry: one entry in split brain keeps the copy of one controller, by the word of a person (docs/services.md#gluster-quorum).

/** One entry, for the copy on one controller. `path` as the mount shows it, beginning at the volume's root. */
export type SettleInput = {readonly path: string; readonly keep: HostName};

/** Never by time or size; a person names the copy that lives, the others are overwritten. */
export function planSettleEntry(context: ActionContext<SettleInput>): PlanResult {
  const {input, config} = context;
  const seen = seenVolume(context);
  if ('code' in seen) return refused(seen);
  const {volume, askedOf} = seen;
  const brick = volume.bricks.find(({host}) => host === input.keep);
  const findings = [
    ...(brick === undefined
      ? [blocker('GlusterNoBrickThere', input.keep, {names: volume.bricks.map(({host}) => host).join(', ')})]
      : []),
    ...volume.bricks.filter(({online}) => !online).map(({host}) => blocker('GlusterBrickAway', host)),
    ...(volume.bricks.every(({splitBrain}) => splitBrain === 0) ? [blocker('GlusterNothingSplit', 'cluster')] : []),
  ];
  if (brick === undefined || findings.length > 0) return {kind: 'refusal', findings, evidence: tableOf(volume)};
  const source = brickName(brick);
  return {
    kind: 'plan',
    plan: {
      action: 'settle-gluster-entry',
      title: t('keep the copy of {path} on {host}', {path: input.path, host: input.keep}),
      danger: 'destructive',
      target: config.cluster.name,
      stages: [{id: 'settle', title: t('settle the entry'), mode: 'parallel'}],
      steps: [
        step({
          stage: 'settle',
          on: askedOf,
          title: t('take {source} as the source of {path}', {source, path: input.path}),
          operation: {
            kind: 'verify',
            act: {
              via: 'exec',
              argv: [
                'gluster',
                '--mode=script',
                'volume',
                'heal',
                volume.name,
                'split-brain',
                'source-brick',
                source,
                input.path,
              ],
            },
          },
          timeoutMs: 120_000,
        }),
      ],
      mayLose: t('What the copies of {path} on other controllers hold and that one does not.', {path: input.path}),
      notes: [],
      evidence: tableOf(volume),
      decidedBy: {source, path: input.path},
    },
  };
}
