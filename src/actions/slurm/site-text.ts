// The text that the site adds to slurm.conf with `slurm.lines` and `slurm.include`.

import {slurmGlobals, slurmValue} from '../../base/core/slurm-conf.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {siteFileText} from '../site-files.ts';

export function siteSlurmText(snapshot: Snapshot, {slurm: {lines = [], include = []}}: ClusterConfig): string {
  return [...lines, ...include.map((path) => siteFileText(snapshot, path))].join('\n');
}

/** The value that the site gives to a setting in any form, including `slurm.options`. */
export function siteSlurmValue(snapshot: Snapshot, config: ClusterConfig, key: string): string | undefined {
  const options = Object.entries(config.slurm.options ?? {}).map(([name, value]) => [name, String(value)] as const);
  return slurmValue([...options, ...slurmGlobals(siteSlurmText(snapshot, config))], key);
}
