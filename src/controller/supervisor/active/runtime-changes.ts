// Decides whether a new slurmctld keeps the changes that were made with scontrol to partitions and nodes.
//
// Slurm's own backup controller keeps them in a failover. An ordinary start reopens the partitions that were closed, and
// kills the jobs in partitions that slurm.conf lacks. `slurmctld -R` keeps the changes, but it prefers the saved
// partitions and nodes to those in slurm.conf. So it is right only if they were saved with the current slurm.conf.

import {createHash} from 'node:crypto';
import {dirname, resolve} from 'node:path';
import {unlessMissing} from '../../../base/core/system-code.ts';
import type {System} from '../system/system.ts';

/** It is in the state directory, so that it is replicated with the files that it describes. */
const recordName = 'hpcha_configuration';
const describedFiles = ['node_state', 'part_state'];

/** Slurm itself would follow a cycle of Include lines forever. */
const maxIncludeDepth = 8;

/**
 * Returns whether slurmctld is to be started with -R. Otherwise it records the configuration that slurmctld is about to
 * apply. `isFailover` is false after the whole cluster was down, because -R assumes that the compute nodes are still up.
 */
export async function prepareRecovery(
  system: System,
  directory: string,
  confDigest: string,
  isFailover: boolean,
): Promise<boolean> {
  const current = await Promise.all(describedFiles.map((name) => fileLine(system, directory, name)));
  const heading = ['format 1', `slurm.conf ${confDigest}`];
  const recorded =
    (await unlessMissing(system.files.readFile(`${directory}/${recordName}`, 'utf8')))?.split('\n') ?? [];
  const hasSameConf = heading.every((line, index) => recorded[index] === line);
  // A file that has not changed since the record was written is from before that configuration was applied.
  const isSavedSince = current.every((line) => !recorded.includes(line));
  if (isFailover && hasSameConf && isSavedSince) return true;
  await system.files.writeFile(`${directory}/${recordName}`, [...heading, ...current, ''].join('\n'));
  return false;
}

/** After an edit of slurm.conf it is unknown which version slurmctld has applied. */
export function forgetConfiguration(system: System, directory: string): Promise<void> {
  return system.files.rm(`${directory}/${recordName}`, {force: true});
}

/** A digest of slurm.conf and the files that it includes. It is the same on every controller. */
export async function digestSlurmConf(system: System, path: string, depth = 0): Promise<string> {
  const text = (await unlessMissing(system.files.readFile(path, 'utf8'))) ?? '';
  const names = depth < maxIncludeDepth ? (text.match(/(?<=^[ \t]*include[ \t]+)[^\s#]+/gim) ?? []) : [];
  const included = await Promise.all(
    names.map((name) => digestSlurmConf(system, resolve(dirname(path), name), depth + 1)),
  );
  return sha256([text, ...included].join('\0'));
}

async function fileLine(system: System, directory: string, name: string): Promise<string> {
  return `${name} ${sha256((await unlessMissing(system.files.readFile(`${directory}/${name}`))) ?? '')}`;
}

function sha256(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
