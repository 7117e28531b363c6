import type {Finding} from '../../core/finding.ts';
import type {SeenNode} from './evidence.ts';
import {historyOf, shortUuid} from './evidence.ts';
import {galeraFinding} from './findings.ts';

/** `reached`: how far its data are known to have come; -1 where that is not known. */
export function joinBlockers(
  {host, facts}: SeenNode,
  reached: bigint,
  primary: readonly SeenNode[],
): readonly Finding[] {
  const own = historyOf(facts);
  const cluster = primary.map((node) => historyOf(node.facts)).find((uuid) => uuid !== undefined);
  if (facts.grastate === 'malformed') return [galeraFinding('GaleraGrastateMalformed', host, {}, 'bootstrap-galera')];
  if (own === undefined) return strangeData({host, facts, kind: 'seen'}, primary);
  if (own !== cluster)
    return [galeraFinding('GaleraOtherHistory', host, {own: shortUuid(own), cluster: shortUuid(cluster)}, chooses)];
  const committed = furthest(primary);
  // Galera would abort its start, and whoever forces it throws those commits away.
  return committed >= 0n && reached > committed
    ? [galeraFinding('GaleraAheadOfCluster', host, {own: String(reached), cluster: String(committed)}, chooses)]
    : [];
}

/** How far the servers of a component have come; -1 where none of them says. */
export function furthest(nodes: readonly SeenNode[]): bigint {
  return nodes
    .map(({facts}) => facts.status?.['wsrep_last_committed'] ?? '')
    .map((text) => (/^\d+$/.test(text) ? BigInt(text) : -1n))
    .reduce((a, b) => (a > b ? a : b), -1n);
}

const chooses = 'resolve-split-brain';

/** Without a history its data are a torn copy of the cluster's, or somebody's own: then the names are others. */
function strangeData({host, facts}: SeenNode, primary: readonly SeenNode[]): readonly Finding[] {
  const shared = new Set(primary.flatMap((node) => node.facts.databases ?? []));
  const strange = (facts.databases ?? []).filter((name) => !shared.has(name));
  return strange.length > 0 ? [galeraFinding('GaleraForeignData', host, {databases: strange.join(', ')})] : [];
}
