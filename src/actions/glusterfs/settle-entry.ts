// The plan of `settle-gluster-entry`: resolves one split-brain entry in favor of the brick that the operator names
// (docs/development/services.md#gluster-quorum).

import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {runAlways} from '../command-operations.ts';
import {step} from '../step.ts';
import {repairCommand, withRepairExecutable} from './repair-program.ts';
import {hostsWithUnreadableEntries, keptPath} from './repair-results.ts';
import {blocker, brickName, brickTable, healTimeoutMs, observedVolume, refused, type Volume} from './volume.ts';

/** Gluster counts a GFID mismatch as a pending heal or not at all, never as a split brain. */
function hasNothingToSettle(context: ActionContext<object>, {bricks}: Volume): boolean {
  const isHealed = bricks.every(({splitBrain, healPending}) => splitBrain === 0 && healPending === 0);
  return isHealed && hostsWithUnreadableEntries(context).length === 0;
}

/** `path` is relative to the root of the volume. `keep` is the controller whose version is kept. */
export type SettleInput = {readonly path: string; readonly keep: HostName};

/**
 * The operator chooses the version; it is never chosen by time or size. The other versions are saved, then overwritten.
 */
export function planSettleEntry(context: ActionContext<SettleInput>): PlanResult {
  const {input, config} = context;
  const seen = observedVolume(context);
  if ('code' in seen) return refused(seen);
  const {volume, askedOf} = seen;
  const brick = volume.bricks.find(({host}) => host === input.keep);
  const findings = [
    ...(brick === undefined
      ? [blocker('GlusterNoBrickThere', input.keep, {names: volume.bricks.map(({host}) => host).join(', ')})]
      : []),
    ...volume.bricks.filter(({online}) => !online).map(({host}) => blocker('GlusterBrickAway', host)),
    ...(hasNothingToSettle(context, volume) ? [blocker('GlusterNothingSplit', 'cluster')] : []),
  ];
  if (brick === undefined || findings.length > 0) return {kind: 'refusal', findings, evidence: brickTable(volume)};
  const source = brickName(brick);
  return {
    kind: 'plan',
    plan: {
      action: 'settle-gluster-entry',
      title: t('keep the version of {path} on {host}', {path: input.path, host: input.keep}),
      danger: 'destructive',
      target: config.cluster.name,
      stages: [{id: 'settle', title: t('resolve the split-brain entry'), mode: 'parallel'}],
      steps: withRepairExecutable(context.snapshot, {stage: 'settle', on: askedOf}, (executable) => [
        step({
          stage: 'settle',
          on: askedOf,
          title: t('heal {path} from {source}', {source, path: input.path}),
          ...runAlways(repairCommand('settle', config, executable, input.path, source)),
          // The other versions are copied first, and may be large.
          timeoutMs: healTimeoutMs,
        }),
      ]),
      mayLose: t('The other versions of {path} are replaced. They are kept in {kept}.', {
        path: input.path,
        kept: keptPath(context),
      }),
      notes: [],
      evidence: brickTable(volume),
      decidedBy: {source, path: input.path},
    },
  };
}
