// heal-gluster: starts bricks, repairs GFID mismatches and waits for the heal; settle-gluster-entry: decides what the heal cannot.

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
import {blocker, brickName, healTimeoutMs, refused, seenVolume, tableOf, type Volume} from './volume.ts';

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

function hostsWithUnreadableEntries({
  snapshot,
  config,
}: Pick<ActionContext<object>, 'snapshot' | 'config'>): readonly HostName[] {
  return config.nodes.controllers.flatMap(({hostname}) => {
    const report = seenValue(readingOf(snapshot, 'glusterfs', hostname))?.repair;
    return report?.result === 'checked' && report.unreadable > 0 ? [hostname] : [];
  });
}

/** Gluster counts a GFID mismatch as an entry to heal, or not at all, but not as a split brain. */
function isUndisputed(context: ActionContext<object>, {bricks}: Volume): boolean {
  const isHealed = bricks.every(({splitBrain, healPending}) => splitBrain === 0 && healPending === 0);
  return isHealed && hostsWithUnreadableEntries(context).length === 0;
}

function keptPath({config}: ActionContext<object>): string {
  return `${config.storage.gluster.mount_point}/.hpcha/kept`;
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

/** Never by time or size; a person names the copy that lives, the others are kept and then overwritten. */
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
    ...(isUndisputed(context, volume) ? [blocker('GlusterNothingSplit', 'cluster')] : []),
  ];
  if (brick === undefined || findings.length > 0) return {kind: 'refusal', findings, evidence: tableOf(volume)};
  const source = brickName(brick);
  return {
    kind: 'plan',
    plan: {
      action: 'settle-gluster-entry',
      title: t('keep the version of {path} on {host}', {path: input.path, host: input.keep}),
      danger: 'destructive',
      target: config.cluster.name,
      stages: [{id: 'settle', title: t('resolve the split-brain entry'), mode: 'parallel'}],
      steps: [
        step({
          stage: 'settle',
          on: askedOf,
          title: t('heal {path} from {source}', {source, path: input.path}),
          operation: {kind: 'verify', act: {via: 'exec', argv: repairCommand('settle', config, input.path, source)}},
          // The other versions are copied first, and may be large.
          timeoutMs: healTimeoutMs,
        }),
      ],
      mayLose: t('The other versions of {path} are replaced. They are kept in {kept}.', {
        path: input.path,
        kept: keptPath(context),
      }),
      notes: [],
      evidence: tableOf(volume),
      decidedBy: {source, path: input.path},
    },
  };
}
