// Predicts what losing one controller would do to the VIP.

import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {MakeFinding} from '../drain.ts';
import {predictedWinner, vipView} from './candidates.ts';

export function vipEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: MakeFinding,
): readonly Finding[] {
  const view = vipView(snapshot, config);
  const eligible = view.candidates.filter((each) => each.host !== host && each.blockers.length === 0);
  if (!view.owners.some((owner) => owner.host === host)) {
    return eligible.length <= 1 ? [make('keepalived', 'PartNoSpare', 'warning', {service: 'keepalived'})] : [];
  }
  const to = predictedWinner(eligible);
  if (to === undefined) return [make('keepalived', 'PartAddress', 'critical')];
  return [
    make('keepalived', 'PartMovesAddress', 'info', {to: to.host}),
    ...(eligible.length === 1 ? [make('keepalived', 'PartNoSpare', 'warning', {service: 'keepalived'})] : []),
  ];
}
