// Upgrades the packages within the current release, one controller at a time, and then on the compute nodes.

import type {EvidenceTable, Plan, PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist, expandHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {slurmSeries} from '../../base/core/upgrade-compatibility.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import {planMaintenance} from '../maintenance.ts';
import {type HostStep, inSequence, noStages, stageFragment} from '../plan-fragment.ts';
import {distributionOn, plannedHosts, surveyOf} from '../platform.ts';
import {platformNotes} from '../platform-findings.ts';
import {progressMarkers, removeProgressMarkers, runOnce} from '../progress-markers.ts';
import {restartDaemonsStep, restartNodeDaemonsStep, waitForEtcd} from './restart-daemons.ts';
import {backUpCluster, downloadStep, liveUpgradeSteps} from './steps.ts';

/**
 * Each controller takes two runs: one for maintenance and the upgrade, and one for its return. No data format changes,
 * so reinstalling the old packages rolls back.
 */
export function planRollingUpgrade(context: ActionContext<UpgradeInput>): PlanResult {
  const {snapshot, config} = context;
  const controllers = hostnames(config.nodes.controllers).toReversed();
  const hosts = hostnames(plannedHosts(snapshot, config));
  const host = controllers.find((each) => !progressMarkers(snapshot, each).includes('returned'));
  const nodes = hosts.filter((each) => !controllers.includes(each));
  if (host === undefined) return planNodeUpgrade(context, controllers, nodes);
  const isInstalled = progressMarkers(snapshot, host).includes('renewed');
  const maintenance = planMaintenance({...context, input: {host, mode: isInstalled ? 'off' : 'on', hours: 2}});
  if (maintenance.kind !== 'plan') return maintenance;
  const downloads = (host === controllers[0] ? hosts : [host]).map((on) => {
    const release = surveyOf(snapshot, on)?.os.codename ?? '';
    return downloadStep(on, release, release, [slurmSeries(distributionOn(snapshot, on)?.versions.slurm ?? '')]);
  });
  const stagesAndSteps = isInstalled
    ? inSequence(
        maintenance.plan,
        waitForEtcd(config, host),
        stageFragment('upgrade-returned', t('record the progress'), [
          {on: host, title: t('record the progress'), operation: runOnce('returned')},
        ]),
      )
    : inSequence(
        stageFragment('upgrade-fetch', t('download the packages'), downloads),
        host === controllers[0] ? backUpCluster(context) : noStages,
        maintenance.plan,
        stageFragment('upgrade-packages', t('upgrade the packages'), [
          ...liveUpgradeSteps(host),
          restartDaemonsStep(config, host, 'renewed'),
        ]),
      );
  return {
    kind: 'plan',
    plan: {
      ...maintenance.plan,
      ...stagesAndSteps,
      ...planFields(config),
      continues: true,
      ...(!isInstalled && {
        evidence: remainingWork(host, controllers.slice(controllers.indexOf(host) + 1), nodes),
        title: t('upgrade {hosts}, one at a time', {
          hosts: controllers.slice(controllers.indexOf(host)).join(', '),
        }),
        mayLose: t(
          'Nothing. Fault tolerance is reduced by one controller during the upgrade. To roll back, reinstall the old packages and run maintenance off {host}.',
          {host},
        ),
      }),
    },
  };
}

function planFields({cluster}: ClusterConfig): Pick<Plan, 'action' | 'danger' | 'target'> {
  return {action: 'upgrade', danger: 'disruptive', target: cluster.name};
}

/** One node goes first and its failure ends the run, so that a faulty package cannot end the jobs on all nodes. */
function planNodeUpgrade(
  {snapshot, config}: ActionContext<UpgradeInput>,
  controllers: readonly HostName[],
  nodes: readonly HostName[],
): PlanResult {
  const runsSlurmd = new Set(hostnames(slurmNodes(config)));
  const candidates = nodes.filter((on) => runsSlurmd.has(on));
  const inService = firstNodeInService(snapshot, candidates);
  const first = inService === undefined ? candidates.slice(0, 1) : [inService];
  const others = nodes.filter((on) => !first.includes(on));
  const stepsOn = (on: HostName): readonly HostStep[] => [
    ...liveUpgradeSteps(on),
    restartNodeDaemonsStep(config, on, {mayBeStopped: on !== inService}),
  ];
  return {
    kind: 'plan',
    plan: {
      ...planFields(config),
      title: t('upgrade the compute nodes'),
      mayLose: t('Nothing. Jobs keep running. To load a new kernel, run slurm-node --mode reboot.'),
      notes: platformNotes(snapshot, config),
      decidedBy: {},
      failAlone: others,
      ...inSequence(
        stageFragment('upgrade-first-node', t('try the new packages on one node'), first.flatMap(stepsOn)),
        stageFragment('upgrade-nodes', t('upgrade the packages'), others.flatMap(stepsOn)),
        removeProgressMarkers([...controllers, ...nodes]),
      ),
    },
  };
}

/** On a node that is down or drained, slurmd may be stopped, and the new version would then not be tried. */
function firstNodeInService({shared}: Snapshot, nodes: readonly HostName[]): HostName | undefined {
  const outOfService = new Set(readingValue(shared.slurmCluster)?.badNodes.flatMap(({node}) => expandHostlist(node)));
  return nodes.find((node) => !outOfService.has(node));
}

/** A plan has the steps of one run only, but its confirmation also covers the runs that follow. */
function remainingWork(host: HostName, later: readonly HostName[], nodes: readonly HostName[]): EvidenceTable {
  return {
    head: [t('order of runs'), t('upgraded hosts'), t('planned work')],
    rows: [
      [t('this run'), host, t('enter maintenance and upgrade')],
      [t('later run'), host, t('return to service')],
      ...later.map((each) => [t('later run'), each, t('enter maintenance, upgrade and return to service')]),
      ...(nodes.length === 0 ? [] : [[t('later run'), compressHostlist(nodes), t('upgrade while jobs keep running')]]),
    ],
  };
}

/** `to` is the code name of the next release. Without it, the packages are upgraded within the current release. */
export type UpgradeInput = {readonly to?: string; readonly emptyQueue: boolean};
