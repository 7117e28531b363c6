// The reboots of `upgrade --reboot`. A controller reboots during its maintenance. The compute nodes and the host on which
// the command runs reboot after the last run, because the command cannot wait for either.

import {programText} from '../../assets.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {inProgressDirectory} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmView} from '../../engine/cluster/slurm.ts';
import {controllerNamed, controllersWith, isComputeNode, slurmNodes} from '../../engine/config/hosts.ts';
import {exitsZero, runAlways, shellProgram} from '../command-operations.ts';
import {drainEffects} from '../drain-effects.ts';
import {hostnames} from '../hostnames.ts';
import {planMaintenance} from '../maintenance.ts';
import {type HostStep, inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {bootTimeoutMs, hasBooted, waitStep} from '../power/steps.ts';
import {progressMarkers, removeProgressMarkers} from '../progress-markers.ts';
import {maintenanceReason} from '../slurm/leave-node.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import type {UpgradeContext} from './input.ts';
import {planFields} from './steps.ts';

const dueMarker = 'reboot-due';
const dueFile = `${inProgressDirectory}/${dueMarker}`;
const queueUnit = 'hpcha-reboot-nodes.service';
/** A smaller share would multiply the wait for long jobs, and a larger one would leave too few nodes for new jobs. */
const shareOfNodesAtOnce = 0.25;
/** A node holds no lock whose release shows that the run has finished, so it waits longer. */
const ownRebootDelaySeconds = {controller: 10, node: 60};

export function isRebootDue({snapshot, input}: UpgradeContext, host: HostName): boolean {
  return input.reboot && progressMarkers(snapshot, host).includes(dueMarker);
}

export function rebootBlockers({snapshot, config, input}: UpgradeContext): readonly Finding[] {
  const needsSlurm = input.reboot && slurmNodes(config).some(({hostname}) => !controllerNamed(config, hostname));
  const canReboot = slurmView({snapshot, config}).hosts.some(({facts}) => facts?.conf?.reboots);
  return needsSlurm && !canReboot
    ? [{code: 'SlurmNoRebootProgram', level: 'critical', where: 'cluster', service: 'slurm', params: {}}]
    : [];
}

/** This follows the restart of the host's daemons, which removes some reasons for a reboot. */
export function decideRebootSteps({input}: UpgradeContext, on: HostName): readonly HostStep[] {
  const decide = shellProgram('upgrade/reboot', 'decide', dueFile, input.ifNeeded ? 'if-needed' : 'always');
  return input.reboot ? [{on, title: t('record whether a reboot is due'), ...runAlways(decide)}] : [];
}

/** These steps do nothing on a host whose reboot is not due. */
export function rebootSteps(on: HostName): readonly HostStep[] {
  const isDone = shellProgram('upgrade/reboot', 'is-done', dueFile);
  return [
    {
      on,
      title: t('reboot the host'),
      operation: {kind: 'exec', argv: shellProgram('upgrade/reboot', 'request', dueFile), unless: exitsZero(isDone)},
      after: [check('command-succeeds', {argv: isDone})],
      timeoutMs: 2 * bootTimeoutMs,
    },
    waitStep(on, t('wait for the boot'), hasBooted, bootTimeoutMs),
    {
      on,
      title: t('record the progress'),
      operation: {kind: 'exec', argv: ['rm', dueFile], unless: exitsZero(['test', '!', '-e', dueFile])},
    },
  ];
}

/** For a controller in maintenance. Its vote in etcd still counts, and another controller may have failed meanwhile. */
export function planControllerReboot(context: UpgradeContext, host: HostName): PlanResult {
  const {snapshot, config} = context;
  const findings = drainEffects(snapshot, config, host).filter(({level}) => level === 'critical');
  if (findings.length > 0) return {kind: 'refusal', findings};
  // The operator may have returned it to service after a failed or interrupted run.
  const isServing = readingValue(readingOf(snapshot, 'keepalived', host))?.maintenance === null;
  const leaving = isServing ? planMaintenance({...context, input: {host, mode: 'on', hours: 2}}) : undefined;
  if (leaving !== undefined && leaving.kind !== 'plan') return leaving;
  const title = t('reboot {host}', {host});
  return {
    kind: 'plan',
    plan: {
      ...planFields(config),
      ...inSequence(leaving?.plan ?? noStages, stageFragment('upgrade-reboot', title, rebootSteps(host))),
      title,
      mayLose: t('Nothing.'),
      notes: leaving?.plan.notes ?? [],
      without: [host],
      continues: true,
      decidedBy: {},
    },
  };
}

/**
 * The command's own controller is taken out of service as for maintenance, but without the record that would outlast
 * the reboot. It therefore rejoins like any controller that boots, and needs neither the command nor its credentials.
 */
export function planLastReboots(context: UpgradeContext, hosts: readonly HostName[]): PlanResult {
  const {config, input} = context;
  const due = hosts.filter((host) => isRebootDue(context, host));
  const runsSlurmd = new Set(hostnames(slurmNodes(config)));
  const queued = due.filter((host) => runsSlurmd.has(host) && controllerNamed(config, host) === undefined);
  const own = due.find((host) => host === input.ownHost && !queued.includes(host));
  const leaving =
    own !== undefined && controllerNamed(config, own) !== undefined
      ? planMaintenance({...context, input: {host: own, mode: 'on', hours: 1, isRemoved: true}})
      : undefined;
  if (leaving !== undefined && leaving.kind !== 'plan') return leaving;
  const rebooted = compressHostlist([...queued, ...(own === undefined ? [] : [own])]);
  const plan: Plan = {
    ...planFields(config),
    title: rebooted === '' ? t('remove the progress markers') : t('reboot {hosts} after this run', {hosts: rebooted}),
    mayLose: t('Nothing. Each compute node reboots when its jobs have finished. hpcha-tui updates shows the progress.'),
    notes: leaving?.plan.notes ?? [],
    decidedBy: leaving?.plan.decidedBy ?? {},
    ...inSequence(
      leaving?.plan ?? noStages,
      queueNodeReboots(context, queued),
      own === undefined ? noStages : rebootOwnHost(context, own),
      removeProgressMarkers(hosts),
    ),
  };
  return {kind: 'plan', plan};
}

/** A queue of an earlier upgrade would otherwise reboot a node while its packages are being installed. */
export function stopRebootQueue({config}: UpgradeContext): PlanFragment {
  const title = t('stop the node reboots of an earlier upgrade');
  const operation = {kind: 'unit', unit: queueUnit, state: 'stopped'} as const;
  const steps = hostnames(controllersWith(config, 'slurm')).map((on) => ({on, title, operation}));
  return stageFragment('upgrade-earlier-reboots', title, steps);
}

function queueNodeReboots({config, input}: UpgradeContext, nodes: readonly HostName[]): PlanFragment {
  const on = hostnames(controllersWith(config, 'slurm')).find((host) => host !== input.ownHost) ?? input.ownHost;
  if (on === undefined || nodes.length === 0) return noStages;
  const count = Math.ceil(slurmNodes(config).length * shareOfNodesAtOnce);
  const list = compressHostlist(nodes);
  const title = t('start to reboot {nodes}, {count} at a time', {nodes: list, count});
  const programs = [programText('upgrade/reboot-queue.sh'), programText('slurm/reboot-nodes.sh')];
  const argv = shellProgram('upgrade/start-reboot-queue', ...programs, slurmPaths(config).bin, String(count), list);
  const unless = exitsZero(['systemctl', 'is-active', '--quiet', queueUnit]);
  return stageFragment('upgrade-node-reboots', title, [{on, title, operation: {kind: 'exec', argv, unless}}]);
}

function rebootOwnHost({config}: UpgradeContext, on: HostName): PlanFragment {
  const isController = controllerNamed(config, on) !== undefined;
  const seconds = ownRebootDelaySeconds[isController ? 'controller' : 'node'];
  const title = t('reboot this host {seconds} s after this run', {seconds});
  const resume = shellProgram('upgrade/resume-at-boot', slurmPaths(config).bin, on, maintenanceReason);
  return stageFragment('upgrade-own-reboot', title, [
    ...(isController && isComputeNode(config, on)
      ? [{on, title: t('let the node take jobs after its reboot'), ...runAlways(resume)}]
      : []),
    {on, title, ...runAlways(shellProgram('upgrade/reboot', 'after-run', String(seconds)))},
  ]);
}
