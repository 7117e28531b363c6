// Keeps the partitions closed that an operator closed with scontrol, when a new slurmctld starts from slurm.conf.
//
// Their states are added to the file with which slurmctld starts. A later scontrol command would come too late, because
// the scheduler may already have started jobs in them.

import {splitRows} from '../../../base/core/slurm/rows.ts';
import {slurmEntities, slurmLines, slurmValue} from '../../../base/core/slurm-conf.ts';
import {unlessMissing} from '../../../base/core/system-code.ts';
import type {System} from '../system/system.ts';

/** It is in the state directory, so that it is replicated. */
const recordName = 'hpcha_closed_partitions';
const heading = 'format 1\n';

const closedStates = ['DOWN', 'DRAIN', 'INACTIVE'];

function isOpenIn(conf: string): (partition: string) => boolean {
  const partitions = slurmEntities(conf, 'PartitionName');
  return (name) => {
    const settings = partitions.get(name);
    return settings !== undefined && (slurmValue(settings, 'State') ?? 'UP').toUpperCase() === 'UP';
  };
}

/** `states`: a line `NAME|STATE` for each partition. Those that `conf` itself closes are left to that file. */
export async function recordClosedPartitions(
  system: System,
  directory: string,
  conf: string,
  states: string,
): Promise<void> {
  const isOpen = isOpenIn(conf);
  const closed = splitRows(states, ['name', 'state']).filter(({name, state}) => state !== 'UP' && isOpen(name));
  const text = heading + closed.map(({name, state}) => `${name}|${state}\n`).join('');
  const path = `${directory}/${recordName}`;
  if (text === ((await unlessMissing(system.files.readFile(path, 'utf8'))) ?? heading)) return;
  await system.files.writeFile(`${path}.new`, text);
  await system.files.rename(`${path}.new`, path);
}

export async function withClosedPartitions(system: System, directory: string, conf: string): Promise<string> {
  const record = (await unlessMissing(system.files.readFile(`${directory}/${recordName}`, 'utf8'))) ?? '';
  const rows = splitRows(record.startsWith(heading) ? record.slice(heading.length) : '', ['name', 'state']);
  const closed = rows.filter(({state}) => closedStates.includes(state));
  const isOpen = isOpenIn(conf);
  return conf.replaceAll(/^[ \t]*PartitionName\s*=[^\n#\\]*$/gim, (line) => {
    const name = slurmValue(slurmLines(line).flat(), 'PartitionName') ?? '';
    const state = closed.find((row) => row.name === name)?.state;
    return state !== undefined && isOpen(name) ? `${line.replace(/\s+State\s*=\s*\S+/i, '')} State=${state}` : line;
  });
}
