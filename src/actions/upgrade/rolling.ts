// Upgrades the packages within the current release, one controller at a time, and then on the compute nodes.

import type {EvidenceTable, PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {slurmSeries} from '../../base/core/upgrade-compatibility.ts';
import {inProgressDirectory} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {planMaintenance} from '../maintenance.ts';
import {inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {distributionOn, plannedHosts, surveyOf} from '../platform.ts';
import {progressMarkers, runOnce} from '../progress-markers.ts';
import {timeouts} from '../timeouts.ts';
import type {UpgradeContext} from './input.ts';
import {nodesUpgradedMarker, planNodeUpgrade} from './nodes.ts';
import {decideRebootSteps, isRebootDue, planControllerReboot, planLastReboots, rebootBlockers} from './reboot.ts';
import {restartDaemonsStep, waitForEtcd} from './restart-daemons.ts';
import {backUpCluster, downloadStep, liveUpgradeSteps, planFields, recordProgress} from './steps.ts';

/**
 * Each controller takes two runs: one for maintenance and the upgrade, and one for its return. Its reboot is a further
 * run between them. No data format changes, so reinstalling the old packages rolls back.
 */
export function planRollingUpgrade(context: UpgradeContext): PlanResult {
  const {snapshot, config, input} = context;
  const controllers = hostnames(config.nodes.controllers).toReversed();
  const hosts = hostnames(plannedHosts(snapshot, config));
  const nodes = hosts.filter((each) => !controllers.includes(each));
  const having = (marker: string) => controllers.filter((host) => progressMarkers(snapshot, host).includes(marker));
  const findings = rebootBlockers(context);
  if (findings.length > 0) return {kind: 'refusal', findings};
  const pending = controllers.filter((host) => !having('returned').includes(host));
  const isFirst = having('renewed').length === 0;
  if (input.ifNeeded && isFirst && having('compared').length === 0)
    return planComparison(context, hosts, remainingWork(context, pending, nodes));
  const [host] = pending;
  if (host === undefined)
    return input.reboot && having(nodesUpgradedMarker).length > 0
      ? planLastReboots(context, hosts)
      : planNodeUpgrade(context, controllers, nodes);
  if (!having('renewed').includes(host))
    return planControllerUpgrade(context, {host, pending, nodes, downloads: isFirst ? hosts : [host], isFirst});
  return isRebootDue(context, host) && host !== input.ownHost
    ? planControllerReboot(context, host)
    : planReturn(context, host);
}

function download({snapshot}: UpgradeContext, hosts: readonly HostName[]): PlanFragment {
  const steps = hosts.map((on) => {
    const release = surveyOf(snapshot, on)?.os.codename ?? '';
    return downloadStep(on, release, release, [slurmSeries(distributionOn(snapshot, on)?.versions.slurm ?? '')]);
  });
  return stageFragment('upgrade-fetch', t('download the packages'), steps);
}

/** A controller that has nothing to install or to load counts as done, so no service moves for it. */
function planComparison(context: UpgradeContext, hosts: readonly HostName[], evidence: EvidenceTable): PlanResult {
  const {config, input} = context;
  const controllers = hostnames(config.nodes.controllers);
  const title = t('skip the controllers that are up to date');
  const scope = input.reboot ? 'with-reboot' : 'packages';
  const operation = verifyCommand(
    shellProgram('upgrade/reboot', 'mark-if-current', `${inProgressDirectory}/returned`, scope),
  );
  const steps = controllers.map((on) => ({on, title, operation, timeoutMs: timeouts.unit}));
  return {
    kind: 'plan',
    plan: {
      ...planFields(config),
      ...inSequence(
        download(context, hosts),
        stageFragment('upgrade-compare', title, steps),
        recordProgress('compared', controllers),
      ),
      title: t('upgrade the hosts that need it, one at a time'),
      mayLose: t('Nothing. Fault tolerance is reduced by one controller during the upgrade.'),
      notes: [],
      evidence,
      continues: true,
      decidedBy: {},
    },
  };
}

type Turn = {
  readonly host: HostName;
  readonly pending: readonly HostName[];
  readonly nodes: readonly HostName[];
  readonly downloads: readonly HostName[];
  readonly isFirst: boolean;
};

function planControllerUpgrade(context: UpgradeContext, {host, pending, nodes, downloads, isFirst}: Turn): PlanResult {
  const maintenance = planMaintenance({...context, input: {host, mode: 'on', hours: 2}});
  if (maintenance.kind !== 'plan') return maintenance;
  return {
    kind: 'plan',
    plan: {
      ...maintenance.plan,
      ...inSequence(
        download(context, downloads),
        isFirst ? backUpCluster(context) : noStages,
        maintenance.plan,
        stageFragment('upgrade-packages', t('upgrade the packages'), [
          ...liveUpgradeSteps(host),
          restartDaemonsStep(context.config, host, 'restarted'),
          ...decideRebootSteps(context, host),
          {on: host, title: t('record the progress'), operation: runOnce('renewed')},
        ]),
      ),
      ...planFields(context.config),
      continues: true,
      evidence: remainingWork(context, pending, nodes),
      title: t('upgrade {hosts}, one at a time', {hosts: pending.join(', ')}),
      mayLose: t(
        'Nothing. Fault tolerance is reduced by one controller during the upgrade. To roll back, reinstall the old packages and run maintenance off {host}.',
        {host},
      ),
    },
  };
}

function planReturn(context: UpgradeContext, host: HostName): PlanResult {
  const {config} = context;
  const maintenance = planMaintenance({...context, input: {host, mode: 'off', hours: 2}});
  if (maintenance.kind !== 'plan') return maintenance;
  const fragments = inSequence(maintenance.plan, waitForEtcd(config, host), recordProgress('returned', [host]));
  return {kind: 'plan', plan: {...maintenance.plan, ...fragments, ...planFields(config), continues: true}};
}

/** A plan has the steps of one run only, but its confirmation also covers the runs that follow. */
function remainingWork(
  {input}: UpgradeContext,
  [host = '', ...later]: readonly HostName[],
  nodes: readonly HostName[],
): EvidenceTable {
  const laterRun = t('later run');
  const reboots = (each: HostName): boolean => input.reboot && each !== input.ownHost;
  const wholeTurn = (each: HostName) =>
    reboots(each)
      ? t('enter maintenance, upgrade, reboot and return to service')
      : t('enter maintenance, upgrade and return to service');
  const nodeWork = input.reboot
    ? t('upgrade; reboot compute nodes after their jobs, and login nodes immediately')
    : t('upgrade while jobs keep running');
  return {
    head: [t('order of runs'), t('upgraded hosts'), t('planned work')],
    rows: [
      [t('this run'), host, t('enter maintenance and upgrade')],
      [laterRun, host, reboots(host) ? t('reboot and return to service') : t('return to service')],
      ...later.map((each) => [laterRun, each, wholeTurn(each)]),
      ...(nodes.length === 0 ? [] : [[laterRun, compressHostlist(nodes), nodeWork]]),
      ...(input.reboot && input.ownHost !== undefined
        ? [[laterRun, input.ownHost, t('reboot after this command has finished')]]
        : []),
    ],
  };
}
