// Predicts what happens to Slurm when controllers stop.

import type {Finding} from '../../base/core/finding.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {type SlurmView, slurmView} from '../../engine/cluster/slurm.ts';
import {spareVoters} from '../../engine/cluster/slurm-lease.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {MakeFinding} from '../drain.ts';
import {slurmControl} from './control.ts';
import {nextStandby} from './takeover-slurm.ts';

export function slurmEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: MakeFinding,
): readonly Finding[] {
  const control = slurmControl(snapshot, config);
  if (control.inControl === undefined && control.nodes.some(({reading}) => reading.kind === 'lost'))
    return [make('slurm', 'PartServiceUnknown', 'critical', {service: 'Slurm'})];
  const {lease} = slurmView({snapshot, config});
  if (losesLeaseQuorum({lease}, [host])) return [make('slurm', 'PartSlurmQuorum', 'critical')];
  const runningOthers = control.order.filter(
    (each) => each !== host && isRunning(control.nodes.find((node) => node.host === each)?.facts?.slurmctld),
  );
  const hasNoSpare = runningOthers.length === 1 || (lease !== null && spareVoters(lease, [host]) <= 0);
  const warnings = hasNoSpare ? [make('slurm', 'PartNoSpare', 'warning', {service: 'Slurm'})] : [];
  if (control.inControl !== host) return warnings;
  const to = nextStandby(control, snapshot, [host]);
  return to === undefined
    ? [make('slurm', 'PartSlurm', 'critical')]
    : [make('slurm', 'PartMovesSlurm', 'info', {to}), ...warnings];
}

/** Whether Slurm holds its lease now and would have no majority without these hosts. */
export function losesLeaseQuorum({lease}: Pick<SlurmView, 'lease'>, hosts: readonly HostName[]): boolean {
  return lease !== null && lease.holder !== null && spareVoters(lease, hosts) < 0;
}
