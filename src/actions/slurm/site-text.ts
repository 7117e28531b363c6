// The text that the site adds to slurm.conf with `slurm.lines` and `slurm.include`.

import type {ClusterConfig} from '../../config/schema.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {siteFileText} from '../site-files.ts';

export function siteSlurmText(snapshot: Snapshot, {slurm: {lines = [], include = []}}: ClusterConfig): string {
  return [...lines, ...include.map((path) => siteFileText(snapshot, path))].join('\n');
}
