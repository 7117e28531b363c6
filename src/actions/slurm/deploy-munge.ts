// The cluster's munge key. It is generated once, is the same on every host, and is never replaced while it is in use
// (L05, docs/development/services.md#posture-lints).

import type {Check} from '../../base/core/check.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {RestartMarkerName} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {plannedComputeNodes, surveyOf} from '../platform.ts';
import {mungeKey} from '../secret-refs.ts';
import {check, step} from '../step.ts';

export const mungeUnit = 'munge.service';
export const mungeKeyFile = '/etc/munge/munge.key';

/**
 * Installing the package generates a random key on each host, so the presence of a key proves nothing. A key is in use
 * if two hosts share it, or if its controller has Slurm state.
 */
export type MungeSituation =
  /** No key is in use yet. The cluster's generated key is written on every host. */
  | {readonly kind: 'fresh'}
  /** Every host has the same key, so nothing is written, wherever that key came from. */
  | {readonly kind: 'complete'}
  /** `holder` has the key in use. `hosts` lack it, because they are new or were reinstalled. */
  | {readonly kind: 'missing'; readonly holder: HostName; readonly hosts: readonly HostName[]}
  | {readonly kind: 'contradiction'; readonly findings: readonly Finding[]};

export function mungeSituation(snapshot: Snapshot, config: ClusterConfig): MungeSituation {
  const hosts = mungeHosts(snapshot, config);
  const digest = new Map(hosts.map((host) => [host, surveyOf(snapshot, host)?.mungeKeyDigest ?? null]));
  const controllers = controllersWith(config, 'slurm').map(({hostname}) => hostname);
  const activeControllers = controllers.filter((host) => usesSlurm(snapshot, host) && digest.get(host) !== null);
  const keysInUse = new Set(activeControllers.map((host) => digest.get(host)));
  if (keysInUse.size > 1)
    return {
      kind: 'contradiction',
      findings: activeControllers.map((host) => keysDifferFinding(host, digest.get(host) ?? '')),
    };
  const holder = activeControllers[0] ?? hostWithSharedKey(hosts, digest);
  if (holder === undefined) return {kind: 'fresh'};
  const missing = hosts.filter((host) => digest.get(host) !== digest.get(holder));
  return missing.length === 0 ? {kind: 'complete'} : {kind: 'missing', holder, hosts: missing};
}

/** The Slurm controllers, followed by the compute nodes that this plan can reach. */
export function mungeHosts(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const hosts = [...controllersWith(config, 'slurm'), ...plannedComputeNodes(snapshot, config)];
  return [...new Set(hosts.map(({hostname}) => hostname))];
}

function usesSlurm(snapshot: Snapshot, host: HostName): boolean {
  const facts = readingValue(readingOf(snapshot, 'slurm', host));
  return surveyOf(snapshot, host)?.slurmClusterName != null || isRunning(facts?.slurmctld);
}

function hostWithSharedKey(
  hosts: readonly HostName[],
  digest: ReadonlyMap<HostName, string | null>,
): HostName | undefined {
  return [...Map.groupBy(hosts, (host) => digest.get(host) ?? null)].find(
    ([own, same]) => own !== null && same.length > 1,
  )?.[1][0];
}

function keysDifferFinding(host: HostName, digest: string): Finding {
  return {
    code: 'MungeKeysDiffer',
    level: 'critical',
    where: host,
    service: 'slurm',
    params: {digest: digest.slice(0, 12)},
  };
}

/**
 * Writes the key where it is missing, and starts or restarts munged with it. Those of the `slurmdHosts` where munge needed
 * either repair restart slurmd later. slurmctld has set them DOWN by then, and waits minutes before it contacts them again.
 */
export function mungeSteps(
  stage: string,
  situation: MungeSituation,
  hosts: readonly HostName[],
  slurmdHosts: ReadonlySet<HostName>,
): readonly Step[] {
  return hosts.flatMap((on) => {
    const dependents: readonly RestartMarkerName[] = slurmdHosts.has(on) ? ['slurmd'] : [];
    return [...keySteps(stage, situation, on, dependents), ...unitSteps(stage, on, dependents)];
  });
}

function keySteps(
  stage: string,
  situation: MungeSituation,
  on: HostName,
  dependents: readonly RestartMarkerName[],
): readonly Step[] {
  if (situation.kind === 'complete' || situation.kind === 'contradiction') return [];
  if (situation.kind === 'missing' && !situation.hosts.includes(on)) return [];
  // If hpcha-tui did not generate the key in use, this check fails, and the operator must copy the key by hand.
  const guard: readonly Check[] =
    situation.kind === 'missing' ? [{name: 'munge-key-is-ours', on: situation.holder, args: {file: mungeKeyFile}}] : [];
  return [
    step({
      stage,
      on,
      title: t('write the munge key of the cluster'),
      operation: {
        kind: 'file',
        path: mungeKeyFile,
        content: [mungeKey],
        mode: '0400',
        owner: 'munge',
        group: 'munge',
        marks: ['munge', ...dependents],
      },
      before: guard,
    }),
  ];
}

function unitSteps(stage: string, on: HostName, dependents: readonly RestartMarkerName[]): readonly Step[] {
  const works = [check('munge-works')];
  return [
    step({
      stage,
      on,
      title: t('start munge'),
      operation: {kind: 'unit', unit: mungeUnit, state: 'started', enabled: true, clears: ['munge'], marks: dependents},
      after: works,
    }),
    step({
      stage,
      on,
      title: t('restart munge if its key has changed'),
      operation: {kind: 'restart', unit: mungeUnit, mark: 'munge', how: 'restart'},
      after: works,
    }),
  ];
}
