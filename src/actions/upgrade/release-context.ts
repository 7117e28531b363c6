// The planning context of a release upgrade, and the facts that its parts derive from it.

import {controllersOf, slurmClusterName} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import {shownVersion, type Versions} from '../../core/capabilities.ts';
import {distributionNamed} from '../../core/distribution.ts';
import type {EvidenceTable} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {shellProgram} from '../command-operations.ts';
import {distributionOn} from '../platform.ts';
import {accountingHosts, slurmPaths} from '../slurm/paths.ts';

export type Context = ActionContext<{readonly to: string; readonly emptyQueue: boolean; readonly mark: string}>;
export function jobsInTheWay(emptyQueue: boolean): readonly string[] {
  return ['running', 'suspended', 'completing', 'configuring', ...(emptyQueue ? ['pending'] : [])];
}

/** Where Slurm is asked, and its exports lie. */
export function keeperOf(config: ClusterConfig): HostName | undefined {
  return (accountingHosts(config).at(-1) ?? controllersOf(config, 'slurm')[0])?.hostname;
}

export function exportFolder({config, input}: Context): string {
  return `${config.backup.path}/slurm-before-${input.to}`;
}

export function accounting(context: Context, verb: string): Argv {
  return shellProgram(
    'upgrade/accounting',
    verb,
    exportFolder(context),
    slurmClusterName(context.config),
    slurmPaths(context.config).state,
  );
}

export function versionsNow({snapshot, config}: Context): Versions | undefined {
  return distributionOn(snapshot, keeperOf(config) ?? config.nodes.controllers[0]?.hostname ?? '')?.versions;
}

export function versionsTable(context: Context): EvidenceTable {
  const both = [versionsNow(context), distributionNamed(context.input.to)?.versions];
  const programs = ['slurm', 'mariadb', 'glusterfs', 'redis', 'keepalived'] as const;
  return {
    head: [t('program'), t('now'), t('after the upgrade')],
    rows: programs.map((name) => [name, ...both.map((versions) => shownVersion(versions?.[name] ?? '?'))]),
  };
}
