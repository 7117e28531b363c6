// Judges the site's file systems: each must be mounted, respond, be writable and have space on every controller.

import type {HostFacts, SiteMountFacts} from '../../base/core/facts/host.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {holdsSlurmState, homesDirectory, isReadOnly, siteMountOf, siteMounts} from '../../engine/config/storage.ts';
import type {SiteMount} from '../../engine/config/storage-schema.ts';

export function siteMountFindings(config: ClusterConfig, host: HostName, facts: HostFacts): readonly Finding[] {
  return (facts.siteMounts ?? []).flatMap((seen) => {
    const mount = siteMounts(config).find(({path}) => path === seen.path);
    return mount === undefined ? [] : mountFindings(config, mount, host, seen);
  });
}

function mountFindings(config: ClusterConfig, mount: SiteMount, where: HostName, seen: SiteMountFacts): Finding[] {
  const {path, fstype, error, usedPercent: percent} = seen;
  const base = {where, service: 'host', level: isEssential(config, mount) ? 'critical' : 'warning'} as const;
  if (fstype === null) {
    const remedy = mount.source === undefined ? {} : {remedy: 'start' as const};
    return [{...base, code: 'SiteMountMissing', params: {path}, ...remedy}];
  }
  if (error !== null) return [{...base, code: 'SiteMountUnresponsive', params: {path, error}}];
  if (isReadOnly(mount)) return [];
  if (seen.readOnly) return [{...base, code: 'SiteMountReadOnly', params: {path}}];
  const {disk_warning_percent, disk_critical_percent} = config.thresholds;
  if (percent === null || percent < disk_warning_percent) return [];
  const level = percent >= disk_critical_percent ? base.level : 'warning';
  return [{...base, level, code: 'SiteMountFilling', params: {path, percent}}];
}

/** The number in "fault tolerance" counts controllers, so a file server is reported beside it. */
export function singleServerFindings(config: ClusterConfig): readonly Finding[] {
  return siteMounts(config)
    .filter((mount) => !mount.redundant && isEssential(config, mount))
    .map(({path}) => ({
      code: 'SiteMountNotRedundant',
      level: 'info',
      where: 'cluster',
      service: 'host',
      params: {path},
    }));
}

/** Whether users cannot work without the mount: it holds their home directories, or the state of a running slurmctld. */
function isEssential(config: ClusterConfig, mount: SiteMount): boolean {
  return siteMountOf(config, homesDirectory(config)) === mount || holdsSlurmState(config, mount);
}
