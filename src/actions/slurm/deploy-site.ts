// The site's own Slurm settings and files in phase 4.

import type {Finding} from '../../base/core/finding.ts';
import {displayVersion} from '../../base/core/package-version.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {type SlurmLine, slurmGlobals, slurmLineText} from '../../base/core/slurm-conf.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {removedSlurmKeys} from '../../base/core/upgrade-compatibility.ts';
import {includedPath} from '../../base/core/written-files.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {isSlurmOption} from '../../engine/config/slurm-options.ts';
import {writeStep} from '../file-steps.ts';
import {distributionOn} from '../platform.ts';
import {siteFileText, unreadableFiles} from '../site-files.ts';
import {slurmPaths} from './paths.ts';
import {siteSlurmText} from './site-text.ts';

function siteSettings(snapshot: Snapshot, config: ClusterConfig): SlurmLine {
  return slurmGlobals(siteSlurmText(snapshot, config));
}

/** Finds settings that this version of Slurm has removed. Its daemons would exit on them. */
export function removedSettings(snapshot: Snapshot, config: ClusterConfig, version: string): readonly Finding[] {
  const settings = [
    ...siteSettings(snapshot, config),
    ...Object.entries({...config.slurm.options, ...config.slurm.cgroup}),
  ];
  const list = removedSlurmKeys(settings.flat().map(String), version).join(', ');
  return list === ''
    ? []
    : [
        {
          code: 'SlurmSettingGone',
          level: 'critical',
          where: 'cluster',
          service: 'slurm',
          params: {list, version: displayVersion(version)},
        },
      ];
}

export function siteRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {include = [], prolog, epilog, job_submit, topology} = config.slurm;
  const list = slurmLineText(siteSettings(snapshot, config).filter(([key, value]) => !isSlurmOption(key, value)));
  const versions = new Set(
    controllersWith(config, 'slurm').flatMap(({hostname}) => distributionOn(snapshot, hostname)?.versions.slurm ?? []),
  );
  return [
    ...unreadableFiles(snapshot, [...include, prolog, epilog, job_submit, topology]),
    ...[...versions].flatMap((version) => removedSettings(snapshot, config, version)),
    ...(list === ''
      ? []
      : [{code: 'SlurmSettingOurs', level: 'critical', where: 'cluster', service: 'slurm', params: {list}} as const]),
  ];
}

/** Scripts are read for each job and need no restart. The other files are read when the daemons start. */
export function siteFileSteps(
  stage: string,
  on: HostName,
  snapshot: Snapshot,
  config: ClusterConfig,
  daemons: readonly string[],
): readonly Step[] {
  const {include = [], prolog, epilog, job_submit, topology} = config.slurm;
  const {etc} = slurmPaths(config);
  const write = (local: string | undefined, path: string, marks: readonly string[], mode?: string) =>
    local === undefined ? [] : [writeStep(stage, on, path, [siteFileText(snapshot, local)], marks, mode)];
  return [
    ...include.flatMap((local) => write(local, includedPath(config, local), daemons)),
    ...write(topology, `${etc}/topology.conf`, daemons),
    ...write(job_submit, `${etc}/job_submit.lua`, []),
    ...write(prolog, `${etc}/prolog`, [], '0755'),
    ...write(epilog, `${etc}/epilog`, [], '0755'),
  ];
}
