// Plans the run that upgrades the packages of the compute and login nodes while jobs keep running.

import type {Finding} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmNodes} from '../../engine/config/hosts.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, inSequence, stageFragment} from '../plan-fragment.ts';
import {platformNotes} from '../platform-findings.ts';
import {removeProgressMarkers} from '../progress-markers.ts';
import type {UpgradeContext} from './input.ts';
import {decideRebootSteps, rebootSteps, stopRebootQueue} from './reboot.ts';
import {restartNodeDaemonsStep} from './restart-daemons.ts';
import {liveUpgradeSteps, planFields, recordProgress} from './steps.ts';

export const nodesUpgradedMarker = 'nodes-renewed';

/** One node goes first and its failure ends the run, so that a faulty package cannot end the jobs on all nodes. */
export function planNodeUpgrade(
  context: UpgradeContext,
  controllers: readonly HostName[],
  allNodes: readonly HostName[],
): PlanResult {
  const {snapshot, config, input} = context;
  const rebooting = nodesInState(snapshot, /[@^]|^(re)?boot/);
  const nodes = allNodes.filter((on) => !rebooting.has(on));
  const runsSlurmd = new Set(hostnames(slurmNodes(config)));
  const candidates = nodes.filter((on) => runsSlurmd.has(on));
  // On a node that is down or drained, slurmd may be stopped, and the new version would then not be tried.
  const outOfService = nodesInState(snapshot, /./);
  const inService = candidates.find((node) => !outOfService.has(node));
  const first = inService === undefined ? candidates.slice(0, 1) : [inService];
  const others = nodes.filter((on) => !first.includes(on));
  const stepsOn = (on: HostName): readonly HostStep[] => [
    ...liveUpgradeSteps(on),
    restartNodeDaemonsStep(config, on, {mayBeStopped: on !== inService}),
    ...decideRebootSteps(context, on),
  ];
  const loginNodes = input.reboot ? nodes.filter((on) => !runsSlurmd.has(on) && on !== input.ownHost) : [];
  return {
    kind: 'plan',
    plan: {
      ...planFields(config),
      title: t('upgrade the compute nodes'),
      mayLose: input.reboot
        ? t('The sessions on a login node end when it reboots. Jobs keep running.')
        : t('Nothing. Jobs keep running. To load a new kernel, run upgrade --reboot.'),
      notes: [...platformNotes(snapshot, config), ...allNodes.filter((on) => rebooting.has(on)).map(awaitsReboot)],
      decidedBy: {},
      // A login node that does not boot must end the run before the next one reboots.
      failAlone: others.filter((on) => !loginNodes.includes(on)),
      ...(input.reboot && {continues: true}),
      ...inSequence(
        ...(input.reboot ? [stopRebootQueue(context)] : []),
        stageFragment('upgrade-first-node', t('try the new packages on one node'), first.flatMap(stepsOn)),
        stageFragment('upgrade-nodes', t('upgrade the packages'), others.flatMap(stepsOn)),
        stageFragment('upgrade-login-reboots', t('reboot the login nodes'), loginNodes.flatMap(rebootSteps), {
          mode: 'rolling',
        }),
        input.reboot
          ? recordProgress(nodesUpgradedMarker, controllers)
          : removeProgressMarkers([...controllers, ...allNodes]),
      ),
    },
  };
}

function nodesInState({shared}: Snapshot, state: RegExp): ReadonlySet<HostName> {
  const groups = readingValue(shared.slurmCluster)?.badNodes.filter((group) => state.test(group.state));
  return new Set(groups?.flatMap(({node}) => expandHostlist(node)));
}

function awaitsReboot(where: HostName): Finding {
  const why = t('Slurm is about to reboot it, which could interrupt the installation');
  return {code: 'ComputeNodeSkipped', level: 'warning', where, service: 'slurm', params: {why}};
}
