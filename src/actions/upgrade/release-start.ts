// The last run of a release upgrade. It starts the cluster on the new release with the plan of `setup`, and converts
// the data on the way.

import type {Text} from '../../base/core/message.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith, hasSlurmLease} from '../../engine/config/hosts.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {extendSetup} from '../extension-points.ts';
import {hostnames} from '../hostnames.ts';
import {backupTimeoutMs} from '../mariadb/backup-steps.ts';
import {withLossesStated} from '../outdated-file/losses.ts';
import {inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {progressMarkers, removeProgressMarkers, runOnce} from '../progress-markers.ts';
import {allPhases, planSetup} from '../setup.ts';
import {emptyStores} from '../slurm/lease/move-state.ts';
import type {ReleaseContext} from './release-context.ts';
import {accountingCommand, slurmAdminHost} from './release-context.ts';

export function planStartOnNewRelease(context: ReleaseContext, hosts: readonly HostName[]): PlanResult {
  const {snapshot, config, input} = context;
  const setup = planSetup({...context, input: allPhases}, input.mark);
  if (setup.kind !== 'plan') return setup;
  const upgradedHosts = hosts.filter((host) => progressMarkers(snapshot, host).includes(input.mark));
  return {
    kind: 'plan',
    plan: withLossesStated(
      {
        ...setup.plan,
        ...orderedStages(context, upgradedHosts, setup.plan),
        action: 'upgrade',
        title: t('start {cluster} on {to}', {cluster: config.cluster.name, to: input.to}),
        danger: 'destructive',
        mayLose: t(
          'The services convert their data to the new formats. Afterwards, run upgrade --reboot to load the new kernel. GPU jobs fail until a new driver is loaded.',
        ),
      },
      context,
    ),
  };
}

function orderedStages(context: ReleaseContext, upgradedHosts: readonly HostName[], setup: PlanFragment): PlanFragment {
  const {config, input} = context;
  // With --empty-queue, one host discards the old Slurm state and database, and imports the exported accounts.
  const resetHosts = upgradedHosts.filter((host) => input.emptyQueue && host === slurmAdminHost(config));
  const hasAccounting = accountingHosts(config).length > 0;
  const accountingStage = (verb: 'empty' | 'name-qos' | 'import', title: Text): PlanFragment =>
    stageFragment(
      `upgrade-${verb}`,
      title,
      resetHosts.map((on) => ({
        on,
        title,
        operation: runOnce(verb, accountingCommand(context, verb)),
        timeoutMs: backupTimeoutMs,
      })),
    );
  return inSequence(
    unblockServices(upgradedHosts),
    extendSetup(withTimeForAccountingConversion(setup), config, {
      beforeSlurmState: inSequence(
        upgradeSystemTables(context, upgradedHosts),
        accountingStage('empty', t('archive the old Slurm state and accounting database')),
      ),
      beforeSlurmDaemons: hasSlurmLease(config) ? emptyStores(resetHosts) : noStages,
      beforeSlurmctld: hasAccounting ? accountingStage('name-qos', t('create the QOS')) : noStages,
      beforeSlurmd: hasAccounting ? accountingStage('import', t('import the Slurm accounts and QOS')) : noStages,
    }),
    removeProgressMarkers(upgradedHosts),
    // This comes last, so that a difference is reported without leaving the cluster stopped or the upgrade unfinished.
    compareImportedQos(context, hasAccounting ? resetHosts : []),
  );
}

function compareImportedQos(context: ReleaseContext, hosts: readonly HostName[]): PlanFragment {
  const title = t('compare the QOS with the export');
  const operation = verifyCommand(accountingCommand(context, 'compare'));
  return stageFragment(
    'upgrade-compare',
    title,
    hosts.map((on) => ({on, title, operation})),
  );
}

function unblockServices(hosts: readonly HostName[]): PlanFragment {
  const title = t('allow the services to start again');
  const operation = runOnce('released', shellProgram('upgrade/hold', 'release'));
  return stageFragment(
    'upgrade-release',
    title,
    hosts.map((on) => ({on, title, operation})),
  );
}

/** slurmdbd responds only after it has converted its database. */
function withTimeForAccountingConversion({stages, steps}: PlanFragment): PlanFragment {
  return {
    stages,
    steps: steps.map((step) => (step.stage === 'slurm-accounting' ? {...step, timeoutMs: backupTimeoutMs} : step)),
  };
}

function upgradeSystemTables({config}: ReleaseContext, upgradedHosts: readonly HostName[]): PlanFragment {
  const title = t('upgrade the MariaDB system tables');
  // After an SST a server counts as upgraded, even if its donor had not finished its own upgrade.
  const operation = runOnce('tables', ['mariadb-upgrade', '--force', '--skip-write-binlog', '--silent', '--silent']);
  const hosts = hostnames(controllersWith(config, 'mariadb')).filter((host) => upgradedHosts.includes(host));
  const steps = hosts.map((on) => ({on, title, operation, timeoutMs: backupTimeoutMs}));
  return stageFragment('upgrade-tables', title, steps, {mode: 'rolling'});
}
