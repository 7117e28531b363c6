// How each action is planned: what must be known beforehand, what its input must be, and the pure function that plans it.

import type {ActionInput, ActionValue} from '../core/action-form.ts';
import type {PlanResult} from '../core/plan.ts';
import {services} from '../core/service.ts';
import type {ProbeId} from '../core/snapshot.ts';
import {planningProbes} from '../core/snapshot.ts';
import type {ActionId} from '../text/action-forms.ts';
import {t} from '../text/phrases.ts';
import {type ActionContext, textOf, wrongInput} from './action.ts';
import {adoptNeeds, planAdopt} from './adopt/plan.ts';
import {alignNeeds, planAlign} from './align-primary.ts';
import {planEverything} from './archive/backup.ts';
import {isOfSnapshot, planClusterRestore, planFromSnapshot} from './archive/restore.ts';
import {type DrillInput, drillNeeds, planDrill} from './drill.ts';
import {planHeal, planSettleEntry} from './glusterfs/heal-gluster.ts';
import {planReplaceBrick} from './glusterfs/replace-brick.ts';
import {glusterNeeds} from './glusterfs/volume.ts';
import {firstContactNeeds, planFirstContact, readFirstContact} from './host/first-contact.ts';
import {failoverNeeds, planFailover} from './keepalived/failover-vip.ts';
import {planRepairVip, repairVipNeeds} from './keepalived/repair-vip.ts';
import {type MaintenanceInput, maintenanceNeeds, planMaintenance} from './maintenance.ts';
import {planAutomaticRecovery} from './mariadb/auto-recover.ts';
import {backupName, backupNeeds, planRestore, type RestoreInput, restoreNeeds} from './mariadb/backup.ts';
import {bootstrapNeeds, planBootstrap} from './mariadb/bootstrap-galera.ts';
import {planResolve, resolveNeeds} from './mariadb/resolve-split-brain.ts';
import {planRestartGalera, restartGaleraNeeds} from './mariadb/restart-galera.ts';
import {planMembers, readMembers} from './members/plan.ts';
import {acknowledgeNeeds, guarded, planAcknowledge} from './past-runs.ts';
import {planSwitchRedis, switchNeeds} from './redis/switch-redis.ts';
import {type PhaseRange, planSetup, setupNeeds} from './setup.ts';
import {planAcknowledgeLostJobs} from './slurm/lease/acknowledge-lost-jobs.ts';
import {planRestoreState} from './slurm/lease/restore-state.ts';
import {
  planJob,
  planNodes,
  planReservation,
  readJob,
  readNodes,
  readReservation,
  slurmWorkNeeds,
} from './slurm/slurm-work.ts';
import {planTakeover, takeoverNeeds} from './slurm/takeover-slurm.ts';
import {withUniqueStepIds} from './step-id.ts';
import {planStop} from './stop.ts';
import {testNames} from './test/scenario.ts';
import {planTest, type TestInput, testNeeds} from './test.ts';
import {planUndo, undoNeeds} from './undo.ts';
import type {StopInput} from './unit-steps.ts';
import {planUpgrade, readUpgrade} from './upgrade/plan.ts';
import {planSilence, planTestAlerts} from './web/alerts.ts';
import {isUserName, planResetPassword, type ResetInput, resetNeeds} from './web/reset-web-password.ts';

/** An action whose input has not been read yet: what faces and the Runner ask. */
export type Planner = {
  /** Readings that must be fresh (at most 10 s old) before it is asked. */
  readonly needs: readonly ProbeId[];
  /** Throws HpchaError `usage` for an input that it cannot take. */
  plan(context: ActionContext<ActionInput>): PlanResult;
};

/** Joins an action with the reading of its input. `read` throws HpchaError `usage`; what is not the action's is ignored. */
export function planner<Input>(
  needs: readonly ProbeId[],
  read: (given: ActionInput) => Input,
  plan: (context: ActionContext<Input>) => PlanResult,
): Planner {
  return {needs, plan: (context) => plan({...context, input: read(context.input)})};
}

/** Besides those that are offered: what only a command can lead through, because it takes several runs or changes the file. */
const planners: Readonly<
  Record<ActionId | 'first-contact' | 'node' | 'upgrade' | 'restore-cluster' | 'auto-recover-galera', Planner>
> = {
  'first-contact': planner(firstContactNeeds, readFirstContact, planFirstContact),
  acknowledge: {needs: acknowledgeNeeds, plan: planAcknowledge},
  undo: {needs: undoNeeds, plan: (context) => planUndo(context, context.run)},
  phases: planner(setupNeeds, readRange, planSetup),
  adopt: {needs: adoptNeeds, plan: planAdopt},
  stop: planner(planningProbes, readStop, planStop),
  drill: planner(drillNeeds, readDrill, planDrill),
  test: planner(testNeeds, readTest, planTest),
  'bootstrap-galera': planner(bootstrapNeeds, () => ({}), planBootstrap),
  'auto-recover-galera': planner(bootstrapNeeds, () => ({}), planAutomaticRecovery),
  'failover-vip': planner(failoverNeeds, readTarget, planFailover),
  'switch-redis': planner(switchNeeds, readTarget, planSwitchRedis),
  'takeover-slurm': planner(takeoverNeeds, readTarget, planTakeover),
  'restore-slurm-state': planner(
    ['reach', 'slurm'],
    ({generation}) => (typeof generation === 'string' && generation !== '' ? {generation} : {}),
    planRestoreState,
  ),
  'acknowledge-lost-jobs': {needs: ['reach', 'slurm'], plan: planAcknowledgeLostJobs},
  'align-primary': planner(alignNeeds, readTarget, planAlign),
  maintenance: planner(maintenanceNeeds, readMaintenance, planMaintenance),
  'restart-galera': planner(restartGaleraNeeds, () => ({}), planRestartGalera),
  'resolve-split-brain': planner(resolveNeeds, ({keep}) => (typeof keep === 'string' ? {keep} : {}), planResolve),
  'heal-gluster': planner(glusterNeeds, () => ({}), planHeal),
  'settle-gluster-entry': planner(glusterNeeds, readEntry, planSettleEntry),
  'replace-brick': planner(glusterNeeds, ({host}) => ({host: textOf('replace-brick', 'host', host)}), planReplaceBrick),
  'slurm-node': planner(slurmWorkNeeds, readNodes, planNodes),
  'slurm-job': planner(slurmWorkNeeds, readJob, planJob),
  'slurm-reservation': planner(slurmWorkNeeds, readReservation, planReservation),
  'test-alerts': {needs: ['reach'], plan: planTestAlerts},
  silence: {needs: ['reach'], plan: planSilence},
  'repair-vip': planner(repairVipNeeds, () => ({}), planRepairVip),
  'reset-web-password': planner(resetNeeds, readUser, planResetPassword),
  backup: {needs: backupNeeds, plan: planEverything},
  restore: {
    needs: restoreNeeds,
    plan: (context) =>
      isOfSnapshot(context.input)
        ? planFromSnapshot(context, readRestore({...context.input, from: ''}).database)
        : planRestore({...context, input: readRestore(context.input)}),
  },
  'restore-cluster': {needs: setupNeeds, plan: planClusterRestore},
  node: planner([...setupNeeds, 'slurmCluster'], readMembers, planMembers),
  upgrade: planner([...setupNeeds, 'slurmCluster'], readUpgrade, planUpgrade),
};

/** The planner of that action; HpchaError `usage` where there is none. */
export function plannerOf(id: string): Planner {
  const found = Object.entries(planners).find(([name]) => name === id)?.[1];
  if (found !== undefined)
    return {needs: found.needs, plan: guarded(id, (context) => withUniqueIds(found.plan(context)))};
  throw wrongInput(
    id,
    t('unknown action {action}', {action: id}),
    t('one of: {names}', {names: Object.keys(planners).join(', ')}),
  );
}

function withUniqueIds(result: PlanResult): PlanResult {
  return result.kind === 'refusal' ? result : {...result, plan: withUniqueStepIds(result.plan)};
}

/** `skip`: numbers with blanks between them, because a value of an input is no list. */
function readRange({from, to, skip = ''}: ActionInput): PhaseRange {
  const left = argsOf(skip).map(Number);
  if (!left.every(isPhase))
    throw wrongInput('phases', t('{given}: a phase must be a number from 0 to 7', {given: String(skip)}));
  if (isPhase(from) && isPhase(to) && from <= to) return left.length === 0 ? {from, to} : {from, to, skip: left};
  throw wrongInput(
    'phases',
    t('phases {from} to {to}: expected two numbers from 0 to 7 in ascending order', {
      from: String(from),
      to: String(to),
    }),
  );
}

function argsOf(value: ActionValue): readonly string[] {
  return String(value)
    .split(' ')
    .filter((word) => word !== '');
}

function isPhase(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 7;
}

function readStop({service}: ActionInput): StopInput {
  if (service === undefined) return {};
  const found = services.find((one) => one === service);
  if (found !== undefined && found !== 'host') return {service: found};
  const names = services.filter((one) => one !== 'host').join(', ');
  throw wrongInput('stop', t('unknown service {service}', {service: String(service)}), t('one of: {names}', {names}));
}

function readTest({test, webUser, skip = ''}: ActionInput): TestInput {
  const found = (['all', ...testNames] as const).find((one) => one === test);
  if (found === undefined) {
    throw wrongInput(
      'test',
      t('unknown test {test}', {test: String(test)}),
      t('all, or one of: {names}', {names: testNames.join(', ')}),
    );
  }
  const left = argsOf(skip).map((name) => {
    const known = testNames.find((one) => one === name);
    if (known !== undefined) return known;
    throw wrongInput(
      'test',
      t('unknown test {test}', {test: name}),
      t('one of: {names}', {names: testNames.join(', ')}),
    );
  });
  const input = left.length === 0 ? {test: found} : {test: found, skip: left};
  if (webUser === undefined || webUser === '') return input;
  // As useradd(8) takes it: it becomes a word of commands and a folder's name.
  if (typeof webUser === 'string' && /^[a-z_][a-z0-9_-]{0,31}$/.test(webUser)) return {...input, webUser};
  throw wrongInput(
    'test',
    t('{account} is not a valid Unix account name', {account: String(webUser)}),
    '--web-user NAME',
  );
}

function readTarget({to}: ActionInput): {readonly to?: string} {
  return typeof to === 'string' && to !== '' ? {to} : {};
}

function readDrill({drill, target}: ActionInput): DrillInput {
  if (typeof drill !== 'string') throw wrongInput('drill', t('no drill was specified'), 'hpcha-tui drill list');
  return {drill, ...(typeof target === 'string' ? {target} : {})};
}

/** Hours until the flag counts as forgotten; two where nothing is said. */
function readMaintenance({host, mode, hours}: ActionInput): MaintenanceInput {
  if (typeof host !== 'string' || host === '')
    throw wrongInput('maintenance', t('no controller was specified'), '--host HOST');
  if (mode !== 'on' && mode !== 'off')
    throw wrongInput(
      'maintenance',
      t('{given}: must be one of {names}', {given: `--mode ${String(mode)}`, names: 'on, off'}),
    );
  const wanted = hours ?? 2;
  if (typeof wanted === 'number' && wanted > 0 && wanted <= 720) return {host, mode, hours: wanted};
  throw wrongInput('maintenance', t('--hours {given}: must be greater than 0 and at most 720', {given: String(hours)}));
}

function readUser({user}: ActionInput): ResetInput {
  const name = textOf('reset-web-password', 'user', user).toLowerCase();
  if (isUserName(name)) return {user: name};
  throw wrongInput(
    'reset-web-password',
    t('--user {given}: use at most 64 lower-case letters, digits and . _ @ -', {given: name}),
  );
}

/** Both become words of a script that runs as root: a copy's own form of name, and no database but a plain one. */
function readRestore({from, host, database}: ActionInput): RestoreInput {
  const words = {
    ...(typeof from === 'string' && from !== '' ? {from} : {}),
    ...(typeof host === 'string' && host !== '' ? {host} : {}),
    ...(typeof database === 'string' && database !== '' ? {database} : {}),
  };
  if (words.from !== undefined && !backupName.test(words.from))
    throw wrongInput(
      'restore',
      t('--from {given}: not a valid backup name', {given: words.from}),
      t('use a name such as 20261218T023000Z; restore --dry-run lists the backups'),
    );
  if (words.database !== undefined && !/^[A-Za-z0-9_][A-Za-z0-9_-]{0,63}$/.test(words.database))
    throw wrongInput('restore', t('--database {name}: use only letters, digits, _ and -', {name: words.database}));
  return words;
}

function readEntry({path, keep}: ActionInput): {readonly path: string; readonly keep: string} {
  const text = textOf('settle-gluster-entry', 'path', path);
  if (text.startsWith('/')) return {path: text, keep: textOf('settle-gluster-entry', 'keep', keep)};
  throw wrongInput(
    'settle-gluster-entry',
    t('--path {given}: must start with / and be relative to the root of the volume', {given: text}),
  );
}
