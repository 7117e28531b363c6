// Reports missing safeguards: the port guard, a backup of the home directories, and a channel for alerts.

import type {HostFacts} from '../../base/core/facts/host.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {isBuiltByUs} from '../../engine/cluster/ownership.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {hasGluster, homeMountsLeftOut, homesDirectory} from '../../engine/config/storage.ts';
import type {JudgeInput} from '../judge-types.ts';

const warning = {level: 'warning', service: 'host', where: 'cluster'} as const;

/** The file says nothing about the backups and alerts of a cluster that another tool set up. */
export function safeguardFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  if (!isBuiltByUs(snapshot)) return [];
  return [
    ...(config.accept?.no_home_backup ? [] : homeBackupFindings(config)),
    ...(config.accept?.no_alerts || sendsAlerts(config)
      ? []
      : [{...warning, code: 'NoAlertChannel', params: {}} as const]),
  ];
}

export function portGuardFindings({snapshot}: JudgeInput, host: HostName, facts: HostFacts): readonly Finding[] {
  if (!facts.portGuardMissing || !isBuiltByUs(snapshot)) return [];
  return [{code: 'PortGuardMissing', level: 'critical', service: 'host', where: host, params: {}, remedy: 'setup'}];
}

function homeBackupFindings(config: ClusterConfig): readonly Finding[] {
  const hasSharedHomes = hasGluster(config) || config.storage.homes !== undefined;
  if (!hasSharedHomes) return [];
  const {repository, at} = config.backup;
  if (repository === undefined || at === false || controllersWith(config, 'mariadb').length === 0)
    return [{...warning, code: 'HomesNotBackedUp', params: {path: homesDirectory(config)}}];
  return homeMountsLeftOut(config).map((path) => ({...warning, code: 'HomesNotInSnapshots', params: {path}}));
}

/** The web services send the alerts. A heartbeat is not enough, because it continues while one controller is up. */
function sendsAlerts(config: ClusterConfig): boolean {
  const {prometheus, alertmanagers = []} = config.web.metrics;
  const hasDestination = (config.alerts?.channels ?? []).length > 0 || (prometheus && alertmanagers.length > 0);
  return hasDestination && controllersWith(config, 'web').length > 0;
}
