// Makes all compute nodes register soon after a start of slurmctld, so that it finds the jobs that never arrived.
//
// A launch is saved before it is sent. If the controller fails in between, the successor has a running job that no node
// knows. Slurm requeues such a job when its node registers more than BatchStartTimeout plus 10 s after the start
// (job_mgr.c, _purge_missing_jobs). It requests the registration of TreeWidth nodes with each ping, in a cycle of at
// least 20 pings, which usually takes half an hour.

import {slurmLines, slurmValue} from '../../../base/core/slurm-conf.ts';
import {leasePaths} from '../../../base/core/slurm-lease.ts';
import type {HookChannel} from '../hook/hook-channel.ts';
import type {System} from '../system/system.ts';

const minCyclePings = 20;

/** The lowest default of all Slurm versions. */
const defaultTreeWidth = 16;

/** slurmctld checks once a second whether a ping is due. */
const pingEveryMs = 1500;

export async function sweepNodes(system: System, hook: HookChannel, conf: string, ended: AbortSignal): Promise<void> {
  const settings = slurmLines(conf).flat();
  const graceSeconds = (Number(slurmValue(settings, 'BatchStartTimeout')) || 10) + 11;
  await system.sleep(graceSeconds * 1000, ended);
  const nodes = (await system.files.readFile(leasePaths.nodeAddresses, 'utf8')).split('\n').length;
  const nodesPerPing = Math.min(Number(slurmValue(settings, 'TreeWidth')) || defaultTreeWidth, defaultTreeWidth);
  for (let left = Math.max(minCyclePings, nodes / nodesPerPing) + 1; left > 0 && !ended.aborted; left--) {
    hook.pingNodes();
    await system.sleep(pingEveryMs, ended);
  }
}
