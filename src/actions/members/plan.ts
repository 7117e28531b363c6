// Plans `node add`, `node replace` and `node remove`. Each is the plan of `setup` for the new list of hosts, plus the
// stages that `setup` never runs on its own. For compute nodes, only the steps that they affect remain.
// The command (cli/node.ts) edits the configuration file, and passes
// `node replace OLD --with NEW` as "add NEW, remove OLD". It saves the file after the confirmation, or for `remove`
// after the run has succeeded.
//
// `orderedStages` below is the whole order. It refers to five files:
//   ../extension-points.ts   the phases of `setup`, and the positions in between
//   stages.ts                the added stages for Galera, Redis, Slurm and the removed hosts
//   volume.ts                the added stages for GlusterFS
//   from-minority.ts         the added stages for Redis and Slurm if half or more of the controllers were lost
//   removed-secrets.ts       the deletion of the secrets on the removed hosts

import {applyOverrides, type Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext, AppliedRevision} from '../action.ts';
import {criticalFinding} from '../common-findings.ts';
import {extendSetup} from '../extension-points.ts';
import {ignoringDeployed} from '../outdated-file/deployed.ts';
import {withLossesStated} from '../outdated-file/losses.ts';
import {outdatedFileBlockers} from '../outdated-file/refusals.ts';
import {inSequence, noStages, type PlanFragment} from '../plan-fragment.ts';
import {distributionOn, surveyOf} from '../platform.ts';
import {platformNotes} from '../platform-findings.ts';
import {splitPreflight} from '../preflight.ts';
import {allPhases, planChange, planSetup} from '../setup.ts';
import {describeChange, type MembershipChange, type MembershipInput} from './change.ts';
import {type LeaseRebuild, planLeaseRebuild, promoteRedisReplica} from './from-minority.ts';
import {membershipBlockers} from './refusals.ts';
import {deleteSecretsOfRemovedHosts, keptSecretsNotes} from './removed-secrets.ts';
import {
  checkThenDrain,
  disableRemovedHosts,
  planMaintenanceOfRemovedController,
  raiseGaleraTimeouts,
  resetSentinels,
  stopFormerArbitrator,
  stopSlurmControllers,
  withoutGaleraRestart,
} from './stages.ts';
import {planVolumeChange, type VolumeChange} from './volume.ts';

/** The parts that can refuse, and are therefore planned before the stages are put together. */
type PlannedParts = {
  readonly maintenance: PlanFragment;
  readonly volume: VolumeChange;
  readonly setup: PlanFragment;
  readonly lease: LeaseRebuild;
};

/** An entry that does not apply to this change contributes no stages. */
function orderedStages(change: MembershipChange, {maintenance, volume, setup, lease}: PlannedParts): PlanFragment {
  const {preflight, rest} = splitPreflight(setup);
  return inSequence(
    // 1. Run the checks of `setup`, and let the jobs on removed compute nodes finish.
    checkThenDrain(change, preflight),
    // 2. With more than three Galera members, give them more time to agree on a new membership. `setup` writes
    //    the same timeouts to the settings, so they stay.
    raiseGaleraTimeouts(change),
    // 3. If the removed controller still runs services: move the VIP, slurmctld and the Redis master away from it,
    //    and stop its services, exactly as `maintenance on` does. A dead controller is never contacted.
    maintenance,
    // 4. Disable the services and the mount on every removed host that is reachable.
    disableRemovedHosts(change),
    // 5. Run `setup` for the new list of hosts. This installs the new host and joins it to every service.
    //    MariaDB is not restarted for the new member list, which it reads only at startup.
    extendSetup(withoutGaleraRestart(change, rest), change.target, {
      // 5a. Start glusterd on the new host, join it to the pool, add, replace or remove a brick, and wait for the heal.
      beforeGlusterfsPhase: volume.part,
      // 5b. Stop garbd on a controller that is no longer the arbitrator.
      beforeMariadbRestart: stopFormerArbitrator(change),
      // 5c. Make the sentinels forget the removed controller.
      beforeRedisRestart: resetSentinels(change),
      // 5d. If etcd has lost its majority for good, let `setup` create a new one, and give it the newest saved state.
      beforeSlurmFiles: lease.discardEtcd,
      beforeSlurmState: lease.restoreState,
      // 5e. Stop every slurmctld and slurmdbd before any starts with the new controller list.
      beforeSlurmDaemons: stopSlurmControllers(change),
    }),
    // 6. Check that a new brick has every file. This lists the whole volume, so the services do not wait for it.
    volume.comparison,
    // 7. Delete the secrets on every removed host that is reachable. Until here, a failed run leaves it able to return.
    deleteSecretsOfRemovedHosts(change),
  );
}

/** After a failed run, the same command plans whatever is still missing. */
export function planMembershipChange(context: ActionContext<MembershipInput>): PlanResult {
  const change = describeChange(context);
  const {input} = change;
  const outdated = applyOverrides(outdatedFileBlockers(comparisonOf(change)), context.overrides).blockers;
  if (outdated.length > 0) return {kind: 'refusal', findings: outdated};
  const volume = planVolumeChange(change);
  const lease = planLeaseRebuild(change);
  const promotion = promoteRedisReplica(change);
  const isFromMinority = volume.isFromMinority || inSequence(promotion, lease.restoreState).steps.length > 0;
  const {blockers, accepted} = applyOverrides(
    [
      ...volume.blockers,
      ...lease.blockers,
      ...membershipBlockers(change),
      ...(isFromMinority ? [majorityLost(input)] : []),
    ],
    context.overrides,
  );
  // Fixing the other blockers would not help while too few controllers are left, so that refusal stands alone.
  const tooFew = blockers.find(({code}) => code === 'MembersTooFew');
  if (blockers.length > 0) return {kind: 'refusal', findings: tooFew === undefined ? blockers : [tooFew]};
  if (promotion.steps.length > 0) return promotionFirst(change, promotion);
  const warnings = accepted.map(asWarning);
  return planWithSetup(change, {volume, lease, isFromMinority, warnings});
}

/** An added controller may have the files of an earlier cluster. */
function comparisonOf({snapshot, target, input}: MembershipChange) {
  return {snapshot: ignoringDeployed(snapshot, input.added), config: target, leaving: input.removed};
}

/** A node that was reinstalled under its old name needs every step again. */
function withoutAddedHosts({applied = [], input}: MembershipChange): readonly AppliedRevision[] {
  const added = new Set(input.added);
  return applied.map((revision) => ({...revision, hosts: revision.hosts.filter((host) => !added.has(host))}));
}

type Checked = {
  readonly volume: VolumeChange;
  readonly lease: LeaseRebuild;
  readonly isFromMinority: boolean;
  readonly warnings: readonly Finding[];
};

function planWithSetup(change: MembershipChange, {volume, lease, isFromMinority, warnings}: Checked): PlanResult {
  const {snapshot, config, input, removedController} = change;
  const maintenance = planMaintenanceOfRemovedController(change);
  if (maintenance?.kind === 'refusal') return maintenance;
  const comparison = comparisonOf({...change, snapshot: volume.snapshot});
  const setup = change.changesControllers
    ? planSetup({...change, ...comparison, input: allPhases})
    : planChange({...change, ...comparison, applied: withoutAddedHosts(change)});
  if (setup.kind !== 'plan') return setup;
  const hasUsableAddedHost = input.added.some((host) => distributionOn(snapshot, host) !== undefined);
  if (input.added.length > 0 && !hasUsableAddedHost)
    return {kind: 'refusal', findings: platformNotes(snapshot, config)};

  const isRemovedUnreachable = removedController !== undefined && surveyOf(snapshot, removedController) === undefined;
  const deadControllers = isRemovedUnreachable ? [removedController] : [];
  const keepOff = deadControllers.map((host) => asWarning(criticalFinding('MembersKeepOff', {}, host)));
  const parts = {maintenance: maintenance?.plan ?? noStages, volume, setup: setup.plan, lease};
  const plan: Plan = {
    ...setup.plan,
    ...orderedStages(change, parts),
    action: 'node',
    title: planTitle(input),
    danger: removedController === undefined ? 'disruptive' : 'destructive',
    notes: [...warnings, ...keepOff, ...keptSecretsNotes(change), ...setup.plan.notes],
    without: deadControllers,
  };
  if (!change.changesControllers) return {kind: 'plan', plan};
  const mayLose = t(
    'No data. The cluster cannot tolerate another controller failure until the run finishes. Slurm accepts no new jobs for several seconds; running jobs continue.',
  );
  const risk = isFromMinority ? minorityRisk(input) : {mayLose};
  return {kind: 'plan', plan: withLossesStated({...plan, ...risk}, comparison)};
}

/** The Redis phase is planned from the master that it finds, so the promotion is a run of its own. */
function promotionFirst({config, input}: MembershipChange, promotion: PlanFragment): PlanResult {
  const title = t('promote a remaining Redis replica');
  return {
    kind: 'needs-evidence',
    why: t('the Redis master was on a reinstalled controller'),
    plan: {
      action: 'node',
      title,
      target: config.cluster.name,
      ...promotion,
      ...minorityRisk(input),
      notes: [],
      decidedBy: {},
    },
  };
}

function majorityLost({added}: MembershipInput): Finding {
  return {...criticalFinding('MembersMajorityLost', {hosts: added.join(', ')}), overridable: true};
}

function minorityRisk({added}: MembershipInput): Pick<Plan, 'danger' | 'mayLose'> {
  return {
    danger: 'destructive',
    mayLose: t('Files, jobs and Redis keys that had reached only {hosts}.', {hosts: added.join(', ')}),
  };
}

function asWarning(finding: Finding): Finding {
  return {...finding, level: 'warning'};
}

function planTitle({added, removed}: MembershipInput): Text {
  if (removed.length === 0) return t('add {hosts} to the cluster', {hosts: compressHostlist(added)});
  if (added.length === 0) return t('remove {hosts} from the cluster', {hosts: compressHostlist(removed)});
  return t('replace {old} with {host}', {host: compressHostlist(added), old: compressHostlist(removed)});
}
