// The slurm.conf that slurmctld itself reads: the cluster's file with this host as the only SlurmctldHost.
//
// On any host but the first of the list, slurmctld would start as a backup controller and wait. Clients and slurmd keep
// the whole list.

import {dirname} from 'node:path';
import {slurmLines} from '../../../base/core/slurm-conf.ts';
import type {SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../../base/core/system-code.ts';
import {ownAddress} from '../runtime.ts';
import type {System} from '../system/system.ts';

/** It is in the directory of slurm.conf, because Slurm looks for its other files beside it. */
export function daemonConfPath({slurmConf}: SupervisorSettings): string {
  return `${dirname(slurmConf)}/slurmctld-active.conf`;
}

/** NO_CONF_HASH keeps slurmctld from reporting that every node has a different slurm.conf. */
export function daemonConfText(slurmConf: string, host: string, address: string): string {
  const debugFlags = slurmLines(slurmConf)
    .flat()
    .findLast(([key]) => key.toLowerCase() === 'debugflags')?.[1];
  return [
    '# Generated from slurm.conf by the supervisor of slurmctld. Changes here are overwritten.',
    `SlurmctldHost=${host}(${address})`,
    ...slurmConf.split('\n').filter((line) => !/^\s*(SlurmctldHost|DebugFlags)\s*=/i.test(line)),
    `DebugFlags=${debugFlags ? `${debugFlags},` : ''}NO_CONF_HASH`,
    '',
  ].join('\n');
}

/** Writes the file where it is out of date, and returns its text. */
export async function refreshDaemonConf(system: System, settings: SupervisorSettings): Promise<string> {
  const text = daemonConfText(
    await system.files.readFile(settings.slurmConf, 'utf8'),
    settings.host,
    ownAddress(settings),
  );
  await writeDaemonConf(system, settings, text);
  return text;
}

export async function writeDaemonConf(system: System, settings: SupervisorSettings, text: string): Promise<void> {
  const path = daemonConfPath(settings);
  if ((await unlessMissing(system.files.readFile(path, 'utf8'))) === text) return;
  await system.files.writeFile(`${path}.new`, text, {mode: 0o644});
  await system.files.rename(`${path}.new`, path);
}
