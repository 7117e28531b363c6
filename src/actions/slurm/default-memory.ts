// The memory that a job gets if it requests none. Without a default, Slurm gives it all the memory of its node, so a
// one-core job would block every other core.

import {readingValue} from '../../base/core/reading.ts';
import {type SlurmLine, slurmEntities, slurmGlobals, slurmValue} from '../../base/core/slurm-conf.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig, SlurmNodeConfig} from '../../engine/config/schema.ts';
import {siteSlurmText} from './site-text.ts';

const memoryPolicyKeys = /^(Def|Max)MemPer(CPU|Node)$/i;

/**
 * The largest DefMemPerCPU, in MB, with which a job can use all CPUs of any node. It is undefined if the site has its
 * own memory policy, does not schedule memory, or may have nodes of unknown size.
 */
export function defaultMemoryPerCpu(snapshot: Snapshot, config: ClusterConfig): number | undefined {
  const siteText = siteSlurmText(snapshot, config);
  const siteSettings = [...slurmGlobals(siteText), ...asSettings(config.slurm.options)];
  const hasOwnPolicy = siteSettings.some(([key]) => memoryPolicyKeys.test(key));
  const schedulesMemory = /memory/i.test(slurmValue(siteSettings, 'SelectTypeParameters') ?? 'CR_Core_Memory');
  const allocatesWholeNodes = /linear/i.test(slurmValue(siteSettings, 'SelectType') ?? '');
  // An Include line may set any of these, in a file that exists only on the hosts.
  const hasUnknownContent = /^\s*Include\s/im.test(siteText);
  if (hasOwnPolicy || !schedulesMemory || allocatesWholeNodes || hasUnknownContent) return undefined;
  const nodes = [...slurmNodes(config).map(settingsOf), ...slurmEntities(siteText, 'NodeName').values()];
  const smallest = nodes.reduce((least, node) => Math.min(least, memoryPerCpu(node)), Infinity);
  return Number.isFinite(smallest) && smallest >= 1 ? smallest : undefined;
}

/** Whether a deployed slurm.conf has no default yet. Jobs that rely on getting a whole node's memory are affected. */
export function runsWithoutDefaultMemory(snapshot: Snapshot, config: ClusterConfig): boolean {
  return controllersWith(config, 'slurm').some(({hostname}) => {
    const conf = readingValue(readingOf(snapshot, 'slurm', hostname))?.conf ?? null;
    return conf !== null && conf.hasDefaultMemory !== true;
  });
}

function settingsOf({memory, cpus, options}: SlurmNodeConfig): SlurmLine {
  return [...asSettings({RealMemory: memory, CPUs: cpus}), ...asSettings(options).filter(([, value]) => value !== '')];
}

/** The fallbacks are those of slurm.conf(5). */
function memoryPerCpu(node: SlurmLine): number {
  const value = (key: string, fallback = 1): number => Number(slurmValue(node, key) || fallback);
  const sockets = value('Sockets', value('Boards') * value('SocketsPerBoard'));
  const cpus = value('CPUs', value('Procs', sockets * value('CoresPerSocket') * value('ThreadsPerCore')));
  // Without RealMemory a node has 1 MB, and would reject every job that has a default.
  return Math.floor((value('RealMemory', 0) - value('MemSpecLimit', 0)) / cpus);
}

function asSettings(options: Readonly<Record<string, unknown>> = {}): SlurmLine {
  return Object.entries(options).map(([key, value]) => [key, String(value)]);
}
