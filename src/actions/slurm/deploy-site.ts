// The site's own Slurm settings and files in phase 4. The settings are validated before any file is written.

import {controllersWith} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {isSlurmOption} from '../../config/slurm-options.ts';
import type {Finding} from '../../core/finding.ts';
import {displayVersion} from '../../core/package-version.ts';
import type {Step} from '../../core/plan.ts';
import {type Content, maskContent} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {type SlurmLine, slurmGlobals, slurmLineText} from '../../core/slurm-conf.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {removedSlurmKeys} from '../../core/upgrade-compatibility.ts';
import {includedPath} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {shellProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {distributionOn} from '../platform.ts';
import {siteFileText, unreadableFiles} from '../site-files.ts';
import {step} from '../step.ts';
import {accountStep, accountsBeforePackages} from './deploy-accounts.ts';
import {slurmPaths} from './paths.ts';

function siteSettings(snapshot: Snapshot, {slurm: {lines = [], include = []}}: ClusterConfig): SlurmLine {
  return slurmGlobals([...lines, ...include.map((path) => siteFileText(snapshot, path))].join('\n'));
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

/** Validates slurm.conf on one controller, if the site has any settings of its own. */
export function validateConfSteps(
  stage: string,
  conf: Content,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const {options, lines, include = [], partitions, prefix} = config.slurm;
  const on = controllersWith(config, 'slurm')[0]?.hostname;
  const hasGlobalSettings = options !== undefined || lines !== undefined || include.length > 0;
  const hasNodeOrPartitionSettings = [...partitions, ...config.nodes.compute_nodes].some((each) => each.options);
  if (on === undefined || !(hasGlobalSettings || hasNodeOrPartitionSettings)) return [];
  const withIncludes = include.reduce(
    (text, path) => text.replace(`Include ${includedPath(config, path)}\n`, () => siteFileText(snapshot, path)),
    maskContent(conf),
  );
  const {bin, etc} = slurmPaths(config);
  // The validated file is a temporary one, so relative Include paths must be made absolute.
  const stdin = withIncludes.replaceAll(/^(Include\s+)(?=\w)/gim, `$1${etc}/`);
  return [
    ...accountsBeforePackages(snapshot, config).map((each) => accountStep(stage, on, each)),
    packageStep(
      stage,
      on,
      distributionOn(snapshot, on)?.packages[prefix === undefined ? 'slurmController' : 'munge'] ?? [],
    ),
    step({
      stage,
      on,
      title: t('validate the new slurm.conf with Slurm'),
      operation: {kind: 'verify', act: {via: 'exec', argv: shellProgram('slurm/try-conf', `${bin}scontrol`), stdin}},
    }),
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
