// Judges filesystems: used space, used inodes and read-only mounts (X8,
// docs/development/services.md#cross-service-rules).

import type {DiskFacts, HostFacts} from '../../base/core/facts/host.ts';
import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

/** A full data directory makes a Galera node inconsistent, and the node aborts (X8). */
const datadirCriticalPercent = 95;

export function usedPercent(disk: DiskFacts): number {
  return disk.sizeBytes === 0 ? 0 : (100 * disk.usedBytes) / disk.sizeBytes;
}

export function fullestDisk(facts: HostFacts): DiskFacts | undefined {
  return [...facts.disks].sort((a, b) => usedPercent(b) - usedPercent(a))[0];
}

export function diskFindings(config: ClusterConfig, host: HostName, facts: HostFacts): readonly Finding[] {
  return facts.disks.flatMap((disk) => [
    ...fillFindings(config, host, disk, disk === datadirDisk(facts)),
    ...inodeFindings(config, host, disk),
    ...(disk.readOnly ? [diskFinding('FilesystemReadOnly', 'critical', host, {path: disk.path})] : []),
  ]);
}

/** Returns the filesystem of /var/lib/mysql, which is the longest mount point above it. */
function datadirDisk(facts: HostFacts): DiskFacts | undefined {
  return [...facts.disks]
    .filter((disk) => disk.path === '/' || '/var/lib/mysql'.startsWith(disk.path))
    .sort((a, b) => b.path.length - a.path.length)[0];
}

function fillFindings(config: ClusterConfig, host: HostName, disk: DiskFacts, datadir: boolean): readonly Finding[] {
  const percent = usedPercent(disk);
  const params = {path: disk.path, percent: Math.floor(percent)};
  const {disk_warning_percent, disk_critical_percent} = config.thresholds;
  const database = config.nodes.controllers.some((each) => each.hostname === host && each.services.mariadb);
  if (datadir && database && percent > datadirCriticalPercent)
    return [diskFinding('DiskDatadirFull', 'critical', host, params)];
  if (percent >= disk_critical_percent) return [diskFinding('DiskFull', 'critical', host, params)];
  return percent >= disk_warning_percent ? [diskFinding('DiskFilling', 'warning', host, params)] : [];
}

function inodeFindings(config: ClusterConfig, host: HostName, disk: DiskFacts): readonly Finding[] {
  const percent = disk.inodesUsedPercent;
  const {disk_warning_percent, disk_critical_percent} = config.thresholds;
  if (percent === null || percent < disk_warning_percent) return [];
  const level = percent >= disk_critical_percent ? 'critical' : 'warning';
  return [diskFinding('InodesFilling', level, host, {path: disk.path, percent})];
}

function diskFinding<Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  where: HostName,
  params: FindingParams<Code>,
): Finding {
  return asFinding({
    code,
    level,
    where,
    service: 'host',
    params,
    evidence: {command: 'df -B1', raw: `${JSON.stringify(params)}`},
  });
}
