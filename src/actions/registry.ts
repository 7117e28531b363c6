// The registry of actions: the probes that each one needs, the parser of its input, and the pure function that plans
// it.

import type {ActionInput} from '../base/core/action-form.ts';
import type {PlanResult} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import type {ProbeId} from '../base/core/snapshot.ts';
import {planningProbes} from '../base/core/snapshot.ts';
import type {ActionId} from '../base/text/action-forms.ts';
import {t} from '../base/text/phrases.ts';
import {unreachableWithBmc} from '../engine/cluster/powered-off.ts';
import {withReplicaCount} from '../engine/cluster/replica-count.ts';
import {acknowledgeNeeds, planAcknowledge} from './acknowledge.ts';
import type {ActionContext} from './action.ts';
import {adoptNeeds, planAdopt} from './adopt/plan.ts';
import {alignNeeds, planAlign} from './align-primary.ts';
import {planClusterBackup} from './archive/backup.ts';
import {planRestoreFromSnapshot, refersToSnapshot} from './archive/restore.ts';
import {planClusterRestore} from './archive/restore-cluster.ts';
import {drillNeeds, planDrill} from './drill.ts';
import {planExec, readExec} from './exec.ts';
import {planHeal} from './glusterfs/heal-gluster.ts';
import {planReplaceBrick} from './glusterfs/replace-brick.ts';
import {planSettleEntry} from './glusterfs/settle-entry.ts';
import {glusterNeeds} from './glusterfs/volume.ts';
import {firstContactNeeds, planFirstContact, readFirstContact} from './host/first-contact.ts';
import {inputError, requiredText} from './input-validation.ts';
import {failoverNeeds, planFailover} from './keepalived/failover-vip.ts';
import {planRepairVip, repairVipNeeds} from './keepalived/repair-vip.ts';
import {maintenanceNeeds, planMaintenance} from './maintenance.ts';
import {planAutomaticRecovery} from './mariadb/auto-recover.ts';
import {backupNeeds} from './mariadb/backup.ts';
import {bootstrapNeeds, planBootstrap} from './mariadb/bootstrap-galera.ts';
import {planCompareGalera} from './mariadb/compare-galera.ts';
import {planResolveSplitBrain, resolveNeeds} from './mariadb/resolve-split-brain.ts';
import {planRestartGalera, restartGaleraNeeds} from './mariadb/restart-galera.ts';
import {planRestore, restoreNeeds} from './mariadb/restore.ts';
import {readMembershipInput} from './members/change.ts';
import {planMembershipChange} from './members/plan.ts';
import {withPastRunBlockers} from './past-runs.ts';
import type {JobQuery} from './power/jobs.ts';
import {powerPlanner} from './power/plan.ts';
import {
  readDrill,
  readEntry,
  readMaintenance,
  readRange,
  readRestore,
  readStop,
  readTarget,
  readTest,
  readUser,
} from './read-input.ts';
import {planSwitchRedis, switchNeeds} from './redis/switch-redis.ts';
import {planRotateOnAllHosts} from './rotate/on-all-hosts.ts';
import {readRotate, rotateNeeds} from './rotate/plan.ts';
import {planSetup, setupNeeds} from './setup.ts';
import {slurmCommandNeeds} from './slurm/command-plan.ts';
import {planJobs, readJobsInput} from './slurm/jobs.ts';
import {planAcknowledgeLostJobs} from './slurm/lease/acknowledge-lost-jobs.ts';
import {planRestoreState} from './slurm/lease/restore-state.ts';
import {planMoveState} from './slurm/move-state-directory.ts';
import {planNodes, readNodeInput} from './slurm/nodes.ts';
import {planReservation, readReservationInput} from './slurm/reservations.ts';
import {planTakeover, takeoverNeeds} from './slurm/takeover-slurm.ts';
import {withUniqueStepIds} from './step-id.ts';
import {planStop} from './stop.ts';
import {planTest, testNeeds} from './test.ts';
import {planUndo, undoNeeds} from './undo.ts';
import {planUninstall, readUninstall} from './uninstall/plan.ts';
import {planUpgrade, readUpgrade} from './upgrade/plan.ts';
import {planSilence, planTestAlerts} from './web/alerts.ts';
import {planResetPassword, resetNeeds} from './web/reset-web-password.ts';

/**
 * An action that takes unparsed input. The console, the command line, the portal and the Runner all plan through this.
 */
export type Planner = {
  /** The probes whose readings must be at most 10 s old when the action is planned. */
  readonly needs: readonly ProbeId[];
  /** Whether the plan compares the configuration with `deployed`. Every plan with the stages of `setup` does. */
  readonly needsDeployed?: true;
  /** Whether the plan may create a brick, and so needs `brickMounts`. */
  readonly needsBrickMounts?: true;
  /** Whether the plan for this input needs `resticListing` in its snapshot. */
  needsResticListing?(input: ActionInput): boolean;
  /** Whether the plan for this input may stop a database server, and so needs `stalledDatabases` in its snapshot. */
  needsStalledDatabases?(input: ActionInput): boolean;
  /** The hosts whose power state the plan needs, given the readings of its probes. */
  needsPowerOf?(context: Omit<ActionContext<ActionInput>, 'overrides'>): readonly HostName[];
  /** The commands whose distinct lines the plan needs counted as `power.jobs`, given the power states. */
  needsJobCount?(context: Omit<ActionContext<ActionInput>, 'overrides'>): readonly JobQuery[];
  /** Throws an HpchaError with the code `usage` for invalid input. */
  plan(context: ActionContext<ActionInput>): PlanResult;
};

/**
 * Combines a planning function with the parser of its input. The parser ignores fields that the action does not use.
 */
export function planner<Input>(
  needs: readonly ProbeId[],
  read: (given: ActionInput) => Input,
  plan: (context: ActionContext<Input>) => PlanResult,
): Planner {
  return {needs, plan: (context) => plan({...context, input: read(context.input)})};
}

const setupReadings = {needsDeployed: true, needsBrickMounts: true} as const;

/**
 * The actions in the menus (`ActionId`), and those that only a command can start, because they take several runs or
 * edit the configuration file.
 */
const planners: Readonly<
  Record<
    | ActionId
    | 'first-contact'
    | 'node'
    | 'upgrade'
    | 'uninstall'
    | 'rotate'
    | 'power'
    | 'exec'
    | 'restore-cluster'
    | 'auto-recover-galera',
    Planner
  >
> = {
  'first-contact': planner(firstContactNeeds, readFirstContact, planFirstContact),
  acknowledge: {needs: acknowledgeNeeds, plan: planAcknowledge},
  undo: {needs: undoNeeds, plan: (context) => planUndo(context, context.run)},
  phases: {...planner(setupNeeds, readRange, planSetup), ...setupReadings},
  adopt: {needs: adoptNeeds, ...setupReadings, plan: planAdopt},
  stop: {...planner(planningProbes, readStop, planStop), needsStalledDatabases: () => true},
  drill: planner(drillNeeds, readDrill, planDrill),
  test: planner(testNeeds, readTest, planTest),
  'bootstrap-galera': {...planner(bootstrapNeeds, () => ({}), planBootstrap), needsPowerOf: unreachableWithBmc},
  'auto-recover-galera': planner(bootstrapNeeds, () => ({}), planAutomaticRecovery),
  'failover-vip': planner(failoverNeeds, readTarget, planFailover),
  'switch-redis': planner(switchNeeds, readTarget, planSwitchRedis),
  'takeover-slurm': {...planner(takeoverNeeds, readTarget, planTakeover), needsPowerOf: unreachableWithBmc},
  'restore-slurm-state': planner(
    ['reach', 'slurm'],
    ({generation}) => (typeof generation === 'string' && generation !== '' ? {generation} : {}),
    planRestoreState,
  ),
  'move-slurm-state': {needs: setupNeeds, ...setupReadings, plan: planMoveState},
  'acknowledge-lost-jobs': {needs: ['reach', 'slurm'], plan: planAcknowledgeLostJobs},
  'align-primary': planner(alignNeeds, readTarget, planAlign),
  maintenance: {...planner(maintenanceNeeds, readMaintenance, planMaintenance), needsStalledDatabases: () => true},
  'restart-galera': {...planner(restartGaleraNeeds, () => ({}), planRestartGalera), needsStalledDatabases: () => true},
  'compare-galera': {needs: ['reach', 'mariadb'], plan: planCompareGalera},
  'resolve-split-brain': {
    ...planner(resolveNeeds, ({keep}) => (typeof keep === 'string' ? {keep} : {}), planResolveSplitBrain),
    needsPowerOf: unreachableWithBmc,
  },
  'heal-gluster': planner(glusterNeeds, ({full}) => ({full: full === true}), planHeal),
  'settle-gluster-entry': planner(glusterNeeds, readEntry, planSettleEntry),
  'replace-brick': {
    needsBrickMounts: true,
    ...planner(glusterNeeds, ({host}) => ({host: requiredText('replace-brick', 'host', host)}), planReplaceBrick),
  },
  'slurm-node': planner(slurmCommandNeeds, readNodeInput, planNodes),
  'slurm-job': planner(slurmCommandNeeds, readJobsInput, planJobs),
  'slurm-reservation': planner(slurmCommandNeeds, readReservationInput, planReservation),
  'test-alerts': {needs: ['reach'], plan: planTestAlerts},
  silence: {needs: ['reach'], plan: planSilence},
  'repair-vip': planner(repairVipNeeds, () => ({}), planRepairVip),
  'reset-web-password': planner(resetNeeds, readUser, planResetPassword),
  backup: {needs: backupNeeds, needsResticListing: ({mode}) => mode === 'list', plan: planClusterBackup},
  restore: {
    needs: restoreNeeds,
    needsResticListing: refersToSnapshot,
    plan: (context) =>
      refersToSnapshot(context.input)
        ? planRestoreFromSnapshot(context, readRestore({...context.input, from: ''}).database)
        : planRestore({...context, input: readRestore(context.input)}),
  },
  'restore-cluster': {needs: setupNeeds, ...setupReadings, plan: planClusterRestore},
  node: {
    ...planner([...setupNeeds, 'slurmCluster'], readMembershipInput, planMembershipChange),
    ...setupReadings,
    needsStalledDatabases: () => true,
  },
  upgrade: {
    ...planner([...setupNeeds, 'slurmCluster'], readUpgrade, planUpgrade),
    ...setupReadings,
    needsStalledDatabases: () => true,
  },
  rotate: {...planner(rotateNeeds, readRotate, planRotateOnAllHosts), needsDeployed: true},
  power: powerPlanner,
  exec: planner([], readExec, planExec),
  uninstall: {...planner(setupNeeds, readUninstall, planUninstall), needsStalledDatabases: () => true},
};

/**
 * Returns the planner of an action, or throws a usage error. Its plans have unique step IDs, and respect the blockers
 * from earlier runs.
 */
export function plannerOf(id: string): Planner {
  const found = Object.entries(planners).find(([name]) => name === id)?.[1];
  if (found !== undefined)
    return {
      ...found,
      plan: withPastRunBlockers(id, (context) =>
        withUniqueIds(found.plan({...context, config: withReplicaCount(context)})),
      ),
    };
  throw inputError(
    id,
    t('unknown action {action}', {action: id}),
    t('one of: {names}', {names: Object.keys(planners).join(', ')}),
  );
}

function withUniqueIds(result: PlanResult): PlanResult {
  return result.kind === 'refusal' ? result : {...result, plan: withUniqueStepIds(result.plan)};
}
