// Plans the upgrade to the distribution's next release. The whole cluster stops, because two Slurm versions cannot
// share their state, and not all MariaDB versions can share a Galera cluster.

import {releaseBefore} from '../../base/core/distribution.ts';
import {amendFinding, type Finding} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {slurmSuccessors} from '../../base/core/upgrade-compatibility.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import {idempotentProgram, shellProgram} from '../command-operations.ts';
import {criticalFinding, notTriedYet} from '../common-findings.ts';
import {unmountStep} from '../glusterfs/stop.ts';
import {hostnames} from '../hostnames.ts';
import {withLossesStated} from '../outdated-file/losses.ts';
import {type HostStep, inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {plannedHosts, surveyOf} from '../platform.ts';
import {platformNotes} from '../platform-findings.ts';
import {progressMarkers, runOnce} from '../progress-markers.ts';
import {planStop} from '../stop.ts';
import {timeouts} from '../timeouts.ts';
import type {ReleaseContext} from './release-context.ts';
import {currentVersions, exportDirectory, slurmAdminHost, versionsTable} from './release-context.ts';
import {prepareForRelease} from './release-preparation.ts';
import {releaseBlockers} from './release-refusals.ts';
import {planStartOnNewRelease} from './release-start.ts';
import {restartDaemonsStep} from './restart-daemons.ts';
import {downloadStep, releaseUpgradeStep} from './steps.ts';

const blockedUnits = [
  'glusterd',
  'mariadb',
  'garb',
  'redis-server',
  'redis-server@6380',
  'redis-sentinel',
  'slurmctld',
  'slurmdbd',
  'slurmd',
  'keepalived',
  'hpcha-web@',
  'hpcha-gluster-ready',
  'hpcha-gluster-keep-mounted',
].map((name) => `${name}.service`);

/** Each call plans the next run: first the installation, and, when no host is left to upgrade, the start. */
export function planRelease(context: ReleaseContext): PlanResult {
  const {snapshot, config, input} = context;
  const {to, mark} = input;
  const hosts = hostnames(plannedHosts(snapshot, config));
  const hasStarted = (host: HostName): boolean => hasMarker(context, host, mark);
  const pendingHosts = hosts.filter((host) =>
    hasStarted(host) ? !hasMarker(context, host, 'installed') : surveyOf(snapshot, host)?.os.codename !== to,
  );
  if (pendingHosts.length === 0)
    return hosts.some(hasStarted)
      ? planStartOnNewRelease(context, hosts)
      : {kind: 'refusal', findings: [criticalFinding('UpgradeThere', {to})]};

  const pendingControllers = pendingHosts.filter((host) => controllerNamed(config, host) !== undefined);
  const isUnderWay = pendingControllers.length === 0 || hosts.some(hasStarted);
  const from = releaseBefore(to) ?? '';
  const refuse = (findings: readonly Finding[]): PlanResult => ({
    kind: 'refusal',
    findings,
    evidence: versionsTable(context),
  });
  const tooOld = pendingHosts.filter((host) => !hasStarted(host) && surveyOf(snapshot, host)?.os.codename !== from);
  if (tooOld.length > 0)
    return refuse([criticalFinding('UpgradeSkipsRelease', {hosts: compressHostlist(tooOld), from, to})]);
  const blockers = isUnderWay ? [] : releaseBlockers(context);
  if (blockers.length > 0) return refuse(blockers);
  const isBlocked = (host: HostName): boolean => hasMarker(context, host, 'held');
  const stop = pendingControllers.every(isBlocked) ? undefined : planStop({...context, input: {}});
  if (stop?.kind === 'refusal') return stop;

  const runningNodes = pendingHosts.filter((host) => !pendingControllers.includes(host) && !isBlocked(host));
  const acceptedSlurmSeries =
    isUnderWay || input.emptyQueue ? [] : slurmSuccessors(currentVersions(context)?.slurm ?? '');
  const downloads = pendingHosts
    .filter((host) => !hasStarted(host))
    .map((on) => downloadStep(on, from, to, acceptedSlurmSeries));
  return {
    kind: 'plan',
    plan: withLossesStated(
      {
        action: 'upgrade',
        title: t('upgrade {cluster} to {to}', {cluster: config.cluster.name, to}),
        danger: 'destructive',
        target: config.cluster.name,
        continues: true,
        ...inSequence(
          stageFragment('upgrade-fetch', t('download the packages'), downloads),
          isUnderWay ? noStages : prepareForRelease(context),
          stopComputeNodes(context, runningNodes),
          stop?.plan ?? noStages,
          blockServices(context, pendingHosts),
          installPackages(context, from, pendingHosts),
        ),
        mayLose: t(
          'All services are down for 10 to 30 minutes per controller, and longer if Slurm has a large database to convert. After the packages are installed, the only rollback is a restore from the backup.',
        ),
        notes: releaseNotes(context, hosts),
        evidence: versionsTable(context),
        decidedBy: {to},
      },
      context,
    ),
  };
}

function hasMarker({snapshot}: ReleaseContext, host: HostName, marker: string): boolean {
  return progressMarkers(snapshot, host).includes(marker);
}

function stopComputeNodes({config}: ReleaseContext, nodes: readonly HostName[]): PlanFragment {
  const operation = idempotentProgram(
    'members/retire',
    'retire',
    'slurmd.service',
    'hpcha-gluster-keep-mounted.service',
  );
  return stageFragment(
    'upgrade-nodes',
    t('stop slurmd and unmount the volume on the compute nodes'),
    nodes.flatMap((on) => [{on, title: t('stop {unit}', {unit: 'slurmd'}), operation}, unmountStep(on, config)]),
  );
}

/** A daemon that is half upgraded must not open its data, even if the host reboots. */
function blockServices({config, input}: ReleaseContext, hosts: readonly HostName[]): PlanFragment {
  const block = shellProgram('upgrade/hold', 'hold', config.storage.gluster.mount_point, ...blockedUnits);
  return stageFragment(
    'upgrade-hold',
    t('block all services from starting (before this stage, roll back with start)'),
    hosts.flatMap((on) => [
      {on, title: t('record the progress'), operation: runOnce(input.mark)},
      {on, title: t('block the services from starting, even after a reboot'), operation: runOnce('held', block)},
    ]),
  );
}

/**
 * A host that loses power while dpkg replaces libc6 may not boot again, and so may one that gets a broken package. The
 * controllers have the data, so only one is at risk at a time. One compute node goes ahead of the others.
 */
function installPackages(
  {config, input: {to}}: ReleaseContext,
  from: string,
  hosts: readonly HostName[],
): PlanFragment {
  const stepsOn = (on: HostName): readonly HostStep[] => [
    {
      on,
      title: t('switch the APT sources to {to}', {to}),
      operation: runOnce('switched', shellProgram('upgrade/sources', 'switch', from, to)),
      timeoutMs: timeouts.packages,
    },
    releaseUpgradeStep(on),
    restartDaemonsStep(config, on, 'installed'),
  ];
  const controllers = hosts.filter((host) => controllerNamed(config, host) !== undefined);
  const nodes = hosts.filter((host) => !controllers.includes(host));
  return inSequence(
    stageFragment(
      'upgrade-packages',
      t('upgrade the packages (to roll back, restore the backup on the old release)'),
      [...controllers, ...nodes.slice(0, 1)].flatMap(stepsOn),
      {mode: 'rolling'},
    ),
    stageFragment(
      'upgrade-other-nodes',
      t('upgrade the packages of the other compute nodes'),
      nodes.slice(1).flatMap(stepsOn),
    ),
  );
}

function releaseNotes(context: ReleaseContext, hosts: readonly HostName[]): readonly Finding[] {
  const {snapshot, config, input} = context;
  const hasUbuntu = hosts.some((host) => surveyOf(snapshot, host)?.os.id === 'ubuntu');
  const historyIsLost = criticalFinding('UpgradeForgets', {folder: exportDirectory(context)}, slurmAdminHost(config));
  return [
    ...platformNotes(snapshot, config),
    ...(hasUbuntu ? [notTriedYet] : []),
    ...(input.emptyQueue ? [amendFinding(historyIsLost, {level: 'warning'})] : []),
  ];
}
