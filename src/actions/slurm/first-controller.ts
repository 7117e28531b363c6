// Decides whether phase 4 may start the primary controller (the first SlurmctldHost). A switchover masks it until the
// operator fails back (docs/decisions/0017).

import {controllersOf, hasSlurmLease} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {slurmControl} from './control.ts';

/**
 * `free`: nothing keeps it. `away`: another has control, which it would take back by being started. `needed`: it is masked and
 * nobody else has control, as after a full stop or a takeover that failed: the mask has lost its reason.
 */
export type FirstController = 'free' | 'away' | 'needed';

export function firstController(snapshot: Snapshot, config: ClusterConfig): FirstController {
  const [first] = controllersOf(config, 'slurm');
  if (first === undefined) return 'free';
  const unit = seenValue(readingOf(snapshot, 'slurm', first.hostname))?.slurmctld;
  // A takeover masks until the next boot; a lasting mask is somebody's own decision.
  if (unit?.enabled !== 'masked-runtime') return 'free';
  const {inControl, isLeased} = slurmControl(snapshot, config);
  // Under the lease no takeover masks anything, and the mask of one from before the lease has lost its reason.
  if (isLeased) return 'free';
  if (hasSlurmLease(config)) return 'needed';
  return inControl === undefined || inControl === first.hostname ? 'needed' : 'away';
}

/** Said in the plan, because it names the way back. */
export function staysAway(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const [first] = controllersOf(config, 'slurm');
  if (first === undefined || firstController(snapshot, config) !== 'away') return [];
  const to = slurmControl(snapshot, config).inControl ?? '?';
  return [{code: 'SlurmFirstStaysAway', level: 'warning', where: first.hostname, service: 'slurm', params: {to}}];
}
