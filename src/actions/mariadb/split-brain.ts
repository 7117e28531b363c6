// The refusal of an operation that treats the Galera servers as one cluster while they form several.

import type {Finding} from '../../base/core/finding.ts';
import type {GaleraEvidence} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import {describeSides, primarySides} from '../../engine/cluster/galera-bootstrap/sides.ts';

/**
 * Every server of a split-brain is Primary and Synced, so the checks of a run do not notice it. A write would reach
 * only one side, and a stop would erase the member lists, which alone distinguish two sides with the same state UUID.
 */
export function splitBrainBlockers(evidence: readonly GaleraEvidence[]): readonly Finding[] {
  const sides = primarySides(evidence.filter((each) => each.kind === 'seen'));
  if (sides.length < 2) return [];
  return [galeraFinding('GaleraStartSplitBrain', 'cluster', {sides: describeSides(sides)}, 'resolve-split-brain')];
}
