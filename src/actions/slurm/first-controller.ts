// Decides whether phase 4 may start the primary controller (the first SlurmctldHost). A switchover masks it until the
// operator fails back (docs/decisions/0017).

import {controllersWith, hasSlurmLease} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {readingValue} from '../../core/reading.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {slurmControl} from './control.ts';

/**
 * The state of the primary controller. `free`: no switchover has masked it. `away`: it is masked and another controller
 * is active, so starting it would fail back. `needed`: it is masked but no other controller is active, as after a full
 * stop or a failed switchover, so the mask must be removed.
 */
export type FirstController = 'free' | 'away' | 'needed';

export function firstController(snapshot: Snapshot, config: ClusterConfig): FirstController {
  const [first] = controllersWith(config, 'slurm');
  if (first === undefined) return 'free';
  const unit = readingValue(readingOf(snapshot, 'slurm', first.hostname))?.slurmctld;
  // A switchover masks the unit only until the next boot. A permanent mask is an administrator's own decision.
  if (unit?.enabled !== 'masked-runtime') return 'free';
  const {inControl, isLeased} = slurmControl(snapshot, config);
  // With the lease, a switchover masks nothing, and a mask from before the lease is obsolete.
  if (isLeased) return 'free';
  if (hasSlurmLease(config)) return 'needed';
  return inControl === undefined || inControl === first.hostname ? 'needed' : 'away';
}

/** The plan shows this warning because it explains how to fail back. */
export function primaryStaysMaskedNotes(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const [first] = controllersWith(config, 'slurm');
  if (first === undefined || firstController(snapshot, config) !== 'away') return [];
  const to = slurmControl(snapshot, config).inControl ?? '?';
  return [{code: 'SlurmFirstStaysAway', level: 'warning', where: first.hostname, service: 'slurm', params: {to}}];
}
