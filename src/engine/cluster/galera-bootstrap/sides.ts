// Groups the Primary servers into the sides of a split-brain, by state UUID and by member list.

import type {SeenNode} from './evidence.ts';
import {isPrimary, reportedStateUuid, shortUuid} from './evidence.ts';

export type Side = {readonly uuid: string; readonly nodes: readonly SeenNode[]};

/**
 * The clusters that accept writes. Two that were bootstrapped from the same data have the same UUID but diverge
 * (TwoPrimariesSameHistory, docs/development/services.md#galera-thresholds). Only their member lists distinguish them.
 */
export function primarySides(seen: readonly SeenNode[]): readonly Side[] {
  return seen
    .filter(({facts}) => isPrimary(facts))
    .reduce<readonly Side[]>((sides, node) => {
      const own = sides.filter((side) => side.nodes.some((other) => areTogether(node, other)));
      const merged = {uuid: reportedStateUuid(node.facts) ?? '', nodes: [...own.flatMap(({nodes}) => nodes), node]};
      return [...sides.filter((side) => !own.includes(side)), merged];
    }, []);
}

export function describeSides(sides: readonly Side[]): string {
  return sides.map(({uuid, nodes}) => `${nodes.map(({host}) => host).join(', ')} (UUID ${shortUuid(uuid)})`).join('; ');
}

/**
 * One shared member is enough, because the lists differ briefly while a node joins or leaves. An incomplete list is no
 * evidence of a split.
 */
function areTogether(a: SeenNode, b: SeenNode): boolean {
  if ((reportedStateUuid(a.facts) ?? '') !== (reportedStateUuid(b.facts) ?? '')) return false;
  const [ours, theirs] = [membersOf(a), membersOf(b)];
  return ours === undefined || theirs === undefined || ours.some((member) => theirs.includes(member));
}

/** An arbitrator's entry is empty. `AUTO` is a member that has not announced its address yet. */
function membersOf({facts}: SeenNode): readonly string[] | undefined {
  const members = (facts.status?.['wsrep_incoming_addresses'] ?? '').split(',').map((entry) => entry.trim());
  const named = members.filter((entry) => entry !== '');
  return named.length === 0 || named.includes('AUTO') ? undefined : named;
}
