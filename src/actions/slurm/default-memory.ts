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
 * own memory policy, does not schedule memory, or defines nodes whose size the configuration does not state.
 */
export function defaultMemoryPerCpu(snapshot: Snapshot, config: ClusterConfig): number | undefined {
  const siteText = siteSlurmText(snapshot, config);
  const siteSettings = [...slurmGlobals(siteText), ...asSettings(config.slurm.options)];
  const hasOwnPolicy = siteSettings.some(([key]) => memoryPolicyKeys.test(key));
  const schedulesMemory = /memory/i.test(slurmValue(siteSettings, 'SelectTypeParameters') ?? 'CR_Core_Memory');
  const allocatesWholeNodes = /linear/i.test(slurmValue(siteSettings, 'SelectType') ?? '');
  // An Include line may set any of these, in a file that exists only on the hosts.
  const hasUnknownContent = slurmEntities(siteText, 'NodeName').size > 0 || /^\s*Include\s/im.test(siteText);
  if (hasOwnPolicy || !schedulesMemory || allocatesWholeNodes || hasUnknownContent) return undefined;
  const smallest = slurmNodes(config).reduce((least, node) => Math.min(least, memoryPerCpu(node)), Infinity);
  return Number.isFinite(smallest) && smallest >= 1 ? smallest : undefined;
}

/** Whether a deployed slurm.conf has no default yet. Jobs that rely on getting a whole node's memory are affected. */
export function runsWithoutDefaultMemory(snapshot: Snapshot, config: ClusterConfig): boolean {
  return controllersWith(config, 'slurm').some(({hostname}) => {
    const conf = readingValue(readingOf(snapshot, 'slurm', hostname))?.conf ?? null;
    return conf !== null && conf.hasDefaultMemory !== true;
  });
}

function memoryPerCpu(node: SlurmNodeConfig): number {
  const options = asSettings(node.options);
  const value = (key: string, fallback: number): number => Number(slurmValue(options, key) || fallback);
  return Math.floor((value('RealMemory', node.memory) - value('MemSpecLimit', 0)) / value('CPUs', node.cpus));
}

function asSettings(options: Readonly<Record<string, unknown>> = {}): SlurmLine {
  return Object.entries(options).map(([key, value]) => [key, String(value)]);
}
