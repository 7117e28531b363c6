// The registry of actions: the probes that each one needs, and the pure function that plans it.

import type {ActionInput} from '../base/core/action-form.ts';
import type {PlanResult} from '../base/core/plan.ts';
import {expandHostlist} from '../base/core/slurm-hostlist.ts';
import {planningProbes} from '../base/core/snapshot.ts';
import {formActions} from '../base/text/action-forms.ts';
import {commandOnlyActions} from '../base/text/actions/command-only.ts';
import {t} from '../base/text/phrases.ts';
import {unreachableWithBmc} from '../engine/cluster/powered-off.ts';
import {withReplicaCount} from '../engine/cluster/replica-count.ts';
import {acknowledgeNeeds, planAcknowledge} from './acknowledge.ts';
import type {Actions, InputOf, Planner} from './action.ts';
import {adoptNeeds, planAdopt} from './adopt/plan.ts';
import {alignNeeds, planAlign} from './align-primary.ts';
import {planClusterBackup} from './archive/backup.ts';
import {planRestoreFromSnapshot, refersToSnapshot} from './archive/restore.ts';
import {planClusterRestore} from './archive/restore-cluster.ts';
import {drillNeeds, planDrill} from './drill.ts';
import {planExec} from './exec.ts';
import {planHeal} from './glusterfs/heal-gluster.ts';
import {planReplaceBrick} from './glusterfs/replace-brick.ts';
import {planSettleEntry} from './glusterfs/settle-entry.ts';
import {glusterNeeds} from './glusterfs/volume.ts';
import {firstContactNeeds, planFirstContact} from './host/first-contact.ts';
import {inputError} from './input-validation.ts';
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
import {planMembershipChange} from './members/plan.ts';
import {parseInput} from './parse-input.ts';
import {withPastRunBlockers} from './past-runs.ts';
import {powerPlanner} from './power/plan.ts';
import {planSwitchRedis, switchNeeds} from './redis/switch-redis.ts';
import {planRotateOnAllHosts} from './rotate/on-all-hosts.ts';
import {rotateNeeds} from './rotate/plan.ts';
import {planSetup, setupNeeds} from './setup.ts';
import {slurmCommandNeeds} from './slurm/command-plan.ts';
import {planJobs} from './slurm/jobs.ts';
import {planAcknowledgeLostJobs} from './slurm/lease/acknowledge-lost-jobs.ts';
import {planRestoreState} from './slurm/lease/restore-state.ts';
import {planMoveState} from './slurm/move-state-directory.ts';
import {planNodes} from './slurm/nodes.ts';
import {planReservation} from './slurm/reservations.ts';
import {planTakeover, takeoverNeeds} from './slurm/takeover-slurm.ts';
import {withUniqueStepIds} from './step-id.ts';
import {planStop} from './stop.ts';
import {planTest, testNeeds} from './test.ts';
import {planUndo, undoNeeds} from './undo.ts';
import {planUninstall} from './uninstall/plan.ts';
import {planUpgrade} from './upgrade/plan.ts';
import {blockingJobQueries} from './upgrade/release-refusals.ts';
import {planSilence, planTestAlerts} from './web/alerts.ts';
import {planResetPassword, resetNeeds} from './web/reset-web-password.ts';

const setupReadings = {needsDeployed: true, needsBrickMounts: true} as const;

const stopsDatabases = {needsStalledDatabases: () => true};

const planners: {readonly [Id in keyof Actions]: Planner<InputOf<Id>>} = {
  'first-contact': {needs: firstContactNeeds, plan: planFirstContact},
  acknowledge: {needs: acknowledgeNeeds, plan: planAcknowledge},
  undo: {needs: undoNeeds, plan: (context) => planUndo(context, context.run)},
  phases: {needs: setupNeeds, plan: planSetup, ...setupReadings},
  adopt: {needs: adoptNeeds, ...setupReadings, plan: planAdopt},
  stop: {needs: planningProbes, plan: planStop, ...stopsDatabases},
  drill: {needs: drillNeeds, plan: planDrill},
  test: {needs: testNeeds, plan: planTest},
  'bootstrap-galera': {needs: bootstrapNeeds, plan: planBootstrap, needsPowerOf: unreachableWithBmc},
  'auto-recover-galera': {needs: bootstrapNeeds, plan: planAutomaticRecovery},
  'failover-vip': {needs: failoverNeeds, plan: planFailover},
  'switch-redis': {needs: switchNeeds, plan: planSwitchRedis},
  'takeover-slurm': {needs: takeoverNeeds, plan: planTakeover, needsPowerOf: unreachableWithBmc},
  'restore-slurm-state': {needs: ['reach', 'slurm'], plan: planRestoreState},
  'move-slurm-state': {needs: setupNeeds, ...setupReadings, plan: planMoveState},
  'acknowledge-lost-jobs': {needs: ['reach', 'slurm', 'slurmCluster'], plan: planAcknowledgeLostJobs},
  'align-primary': {needs: alignNeeds, plan: planAlign},
  maintenance: {needs: maintenanceNeeds, plan: planMaintenance, ...stopsDatabases},
  'restart-galera': {needs: restartGaleraNeeds, plan: planRestartGalera, ...stopsDatabases},
  'compare-galera': {needs: ['reach', 'mariadb'], plan: planCompareGalera},
  'resolve-split-brain': {needs: resolveNeeds, plan: planResolveSplitBrain, needsPowerOf: unreachableWithBmc},
  'heal-gluster': {needs: glusterNeeds, plan: planHeal},
  'settle-gluster-entry': {needs: glusterNeeds, plan: planSettleEntry},
  'replace-brick': {needsBrickMounts: true, needs: glusterNeeds, plan: planReplaceBrick},
  'slurm-node': {needs: [...slurmCommandNeeds, 'slurmCluster'], plan: planNodes},
  'slurm-job': {needs: slurmCommandNeeds, plan: planJobs},
  'slurm-reservation': {needs: slurmCommandNeeds, plan: planReservation},
  'test-alerts': {needs: ['reach'], plan: planTestAlerts},
  silence: {needs: ['reach'], plan: planSilence},
  'repair-vip': {needs: repairVipNeeds, plan: planRepairVip},
  'reset-web-password': {needs: resetNeeds, plan: planResetPassword},
  backup: {needs: backupNeeds, needsResticListing: ({mode}) => mode === 'list', plan: planClusterBackup},
  restore: {
    needs: restoreNeeds,
    needsResticListing: refersToSnapshot,
    plan: (context) =>
      refersToSnapshot(context.input) ? planRestoreFromSnapshot(context, context.input.database) : planRestore(context),
  },
  'restore-cluster': {needs: setupNeeds, ...setupReadings, plan: planClusterRestore},
  node: {
    needs: [...setupNeeds, 'slurmCluster'],
    plan: ({input: {comes, goes}, ...context}) =>
      planMembershipChange({...context, input: {added: expandHostlist(comes), removed: expandHostlist(goes)}}),
    ...setupReadings,
    ...stopsDatabases,
  },
  upgrade: {
    needs: [...setupNeeds, 'slurmCluster'],
    needsJobCount: blockingJobQueries,
    plan: planUpgrade,
    ...setupReadings,
    ...stopsDatabases,
  },
  rotate: {needs: rotateNeeds, plan: planRotateOnAllHosts, needsDeployed: true},
  power: powerPlanner,
  exec: {needs: [], plan: planExec},
  uninstall: {needs: setupNeeds, plan: planUninstall, ...stopsDatabases},
};

const actions: Actions = {...formActions, ...commandOnlyActions};

function isActionId(id: string): id is keyof Actions {
  return Object.hasOwn(actions, id);
}

/**
 * Returns the planner of an action, or throws a usage error. It takes unparsed input. Its plans have unique step IDs,
 * and respect the blockers from earlier runs.
 */
export function plannerOf(id: string): Planner {
  if (isActionId(id)) return withParsedInput(id);
  throw inputError(
    id,
    t('unknown action {action}', {action: id}),
    t('one of: {names}', {names: Object.keys(planners).join(', ')}),
  );
}

function withParsedInput<Id extends keyof Actions>(id: Id): Planner {
  const planner: Planner<InputOf<Id>> = planners[id];
  const parse = (given: ActionInput): InputOf<Id> => parseInput<Actions[Id]['fields']>(id, actions[id].fields, given);
  return {
    ...planner,
    needsResticListing: (input) => planner.needsResticListing?.(parse(input)) ?? false,
    needsStalledDatabases: (input) => planner.needsStalledDatabases?.(parse(input)) ?? false,
    needsPowerOf: (context) => planner.needsPowerOf?.({...context, input: parse(context.input)}) ?? [],
    needsJobCount: (context) => planner.needsJobCount?.({...context, input: parse(context.input)}) ?? [],
    plan: withPastRunBlockers(id, (context) =>
      withUniqueIds(planner.plan({...context, input: parse(context.input), config: withReplicaCount(context)})),
    ),
  };
}

function withUniqueIds(result: PlanResult): PlanResult {
  return result.kind === 'refusal' ? result : {...result, plan: withUniqueStepIds(result.plan)};
}
