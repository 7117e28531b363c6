// Makes the directory `packages.local` a package source of every host, so that apt installs and upgrades from it.

import type {Finding} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {hasSchedmdSlurm, localVersions, schedmdPackages, slurmClientPackages} from '../../base/core/software.ts';
import {slurmSeries} from '../../base/core/upgrade-compatibility.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import type {HostStep} from '../plan-fragment.ts';
import {plannedComputeNodes, surveyOf} from '../platform.ts';
import {step} from '../step.ts';
import {timeouts} from '../timeouts.ts';

/** programs/software/remove.sh names it too. */
const sourceDirectory = '/var/lib/hpcha-packages';

/** If the directory cannot be read, the host keeps the packages that it was given before. */
export function localSourceSteps(on: HostName, snapshot: Snapshot, config: ClusterConfig): readonly HostStep[] {
  const [source, local] = [config.packages?.local, surveyOf(snapshot, on)?.local];
  if (source === undefined || local === undefined || !('files' in local)) return [];
  const files = local.files.map(({file}) => file);
  return [
    {
      on,
      title: t('copy files to {path}', {path: sourceDirectory}),
      operation: {kind: 'upload', source, path: sourceDirectory, mode: '0644', optional: false},
      timeoutMs: timeouts.packages,
    },
    {
      on,
      title: t("offer the site's packages to apt"),
      operation: idempotentProgram('software/local-source', 'apply', sourceDirectory, ...files),
    },
  ];
}

/** `upgrade` sends the site's packages to each host before that host downloads its other packages. */
export function withLocalSource(result: PlanResult, snapshot: Snapshot, config: ClusterConfig): PlanResult {
  if (result.kind !== 'plan') return result;
  const stage = 'upgrade-fetch';
  const hosts = new Set(result.plan.steps.filter((each) => each.stage === stage).map(({on}) => on));
  const sends = [...hosts].flatMap((on) =>
    localSourceSteps(on, snapshot, config).map((each) => step({...each, stage})),
  );
  return {...result, plan: {...result.plan, steps: [...sends, ...result.plan.steps]}};
}

/** An unreadable directory is only a warning for deployed hosts, unless the run `needsDirectory`. */
export function localPackageFindings(
  snapshot: Snapshot,
  config: ClusterConfig,
  {needsDirectory}: {readonly needsDirectory: boolean},
): readonly Finding[] {
  const hosts = hostnames([...controllersWith(config, 'slurm'), ...plannedComputeNodes(snapshot, config)]);
  const local = config.nodes.controllers.flatMap(({hostname}) => surveyOf(snapshot, hostname)?.local ?? [])[0];
  const directory = config.packages?.local ?? '';
  if (local !== undefined && 'unreadable' in local) {
    const params = {directory, why: local.unreadable};
    return needsDirectory || hosts.some((host) => surveyOf(snapshot, host)?.deployedSlurm === null)
      ? [criticalFinding('LocalPackagesUnusable', params)]
      : [{code: 'LocalPackagesSkipped', level: 'warning', where: 'cluster', params}];
  }
  if (config.slurm.prefix !== undefined || controllersWith(config, 'slurm').length === 0) return [];
  const offered = localVersions(local);
  return [...missingSlurmParts(offered, directory), ...otherSlurm(snapshot, [...new Set(hosts)], offered)];
}

type Versions = Readonly<Record<string, string>>;

function missingSlurmParts(offered: Versions, directory: string): readonly Finding[] {
  if (!Object.keys(offered).some((name) => name.startsWith('slurm-smd'))) return [];
  const needed = new Set(['slurm-smd', ...Object.values(schedmdPackages).flat()]);
  const names = [...needed].filter((name) => name.startsWith('slurm') && !(name in offered)).join(', ');
  return names === '' ? [] : [criticalFinding('LocalSlurmIncomplete', {directory, names})];
}

/** Such as `slurm-smd 23.11`. Returns undefined if Slurm is not among the packages. */
function slurmKind(versions: Versions): string | undefined {
  const [version] = slurmClientPackages.flatMap((name) => versions[name] ?? []);
  return version && `${hasSchedmdSlurm(versions) ? 'slurm-smd' : 'slurm-wlm'} ${slurmSeries(version)}`;
}

/**
 * apt would replace one kind of packages by the other on all hosts concurrently, and another series converts the queue
 * and the accounting database for good. A new node must not get another Slurm than the cluster has either.
 */
function otherSlurm(snapshot: Snapshot, hosts: readonly HostName[], offered: Versions): readonly Finding[] {
  const installedOn = (host: HostName): Versions => surveyOf(snapshot, host)?.packages ?? {};
  const wanted = slurmKind(offered);
  if (wanted === undefined) {
    const others = hosts.filter((host) => !hasSchedmdSlurm(installedOn(host)));
    const isMixed = others.length > 0 && others.length < hosts.length;
    return isMixed ? [criticalFinding('LocalSlurmMissing', {hosts: compressHostlist(others)})] : [];
  }
  const byKind = Map.groupBy(hosts, (host) => slurmKind(installedOn(host)) ?? wanted);
  return [...byKind]
    .filter(([installed]) => installed !== wanted)
    .map(([installed, some]) =>
      criticalFinding('LocalSlurmDiffers', {hosts: compressHostlist(some), installed, wanted}),
    );
}
