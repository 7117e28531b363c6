// The planning context of a release upgrade, and the facts that its parts derive from it.

import type {Argv} from '../../base/core/argv.ts';
import type {Versions} from '../../base/core/capabilities.ts';
import {findDistribution} from '../../base/core/distribution.ts';
import {displayVersion} from '../../base/core/package-version.ts';
import type {EvidenceTable} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith, slurmClusterName} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {shellProgram} from '../command-operations.ts';
import {distributionOn} from '../platform.ts';
import {slurmPaths} from '../slurm/paths.ts';

export type ReleaseContext = ActionContext<{readonly to: string; readonly emptyQueue: boolean; readonly mark: string}>;
export function blockingJobStates(emptyQueue: boolean): readonly string[] {
  return ['running', 'suspended', 'completing', 'configuring', ...(emptyQueue ? ['pending'] : [])];
}

/** The host that runs the Slurm commands of the upgrade, and stores the exported accounting data. */
export function slurmAdminHost(config: ClusterConfig): HostName | undefined {
  return (accountingHosts(config).at(-1) ?? controllersWith(config, 'slurm')[0])?.hostname;
}

export function exportDirectory({config, input}: ReleaseContext): string {
  return `${config.backup.path}/slurm-before-${input.to}`;
}

export function accountingCommand(context: ReleaseContext, verb: string): Argv {
  return shellProgram(
    'upgrade/accounting',
    verb,
    exportDirectory(context),
    slurmClusterName(context.config),
    slurmPaths(context.config).state,
  );
}

export function currentVersions({snapshot, config}: ReleaseContext): Versions | undefined {
  return distributionOn(snapshot, slurmAdminHost(config) ?? config.nodes.controllers[0]?.hostname ?? '')?.versions;
}

export function versionsTable(context: ReleaseContext): EvidenceTable {
  const both = [currentVersions(context), findDistribution(context.input.to)?.versions];
  const programs = ['slurm', 'mariadb', 'glusterfs', 'redis', 'keepalived'] as const;
  return {
    head: [t('program'), t('now'), t('after the upgrade')],
    rows: programs.map((name) => [name, ...both.map((versions) => displayVersion(versions?.[name] ?? '?'))]),
  };
}
