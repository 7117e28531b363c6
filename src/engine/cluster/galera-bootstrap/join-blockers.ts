// Checks that a stopped server can join a Primary component without losing data that only it has.

import type {Finding} from '../../../base/core/finding.ts';
import {highestSeqno} from '../galera-seqno.ts';
import type {SeenNode} from './evidence.ts';
import {reportedStateUuid, shortUuid} from './evidence.ts';
import {galeraFinding} from './findings.ts';

/** `seqno` is the position of the stopped node, or -1 if it is unknown. */
export function joinBlockers({host, facts}: SeenNode, seqno: bigint, primary: readonly SeenNode[]): readonly Finding[] {
  const own = reportedStateUuid(facts);
  const cluster = primary.map((node) => reportedStateUuid(node.facts)).find((uuid) => uuid !== undefined);
  if (facts.grastate === 'malformed') return [galeraFinding('GaleraGrastateMalformed', host, {}, 'bootstrap-galera')];
  if (own === undefined) return foreignDataBlockers({host, facts, kind: 'seen'}, primary);
  if (own !== cluster)
    return [
      galeraFinding('GaleraOtherHistory', host, {own: shortUuid(own), cluster: shortUuid(cluster)}, splitBrainRemedy),
    ];
  const committed = highestSeqno(primary);
  // Galera would abort the start, and forcing it would discard the extra commits.
  return committed >= 0n && seqno > committed
    ? [galeraFinding('GaleraAheadOfCluster', host, {own: String(seqno), cluster: String(committed)}, splitBrainRemedy)]
    : [];
}

const splitBrainRemedy = 'resolve-split-brain';

/** Data without a state UUID is either an interrupted SST or unrelated data. Other database names show the latter. */
function foreignDataBlockers({host, facts}: SeenNode, primary: readonly SeenNode[]): readonly Finding[] {
  const shared = new Set(primary.flatMap((node) => node.facts.databases ?? []));
  const foreign = (facts.databases ?? []).filter((name) => !shared.has(name));
  return foreign.length > 0 ? [galeraFinding('GaleraForeignData', host, {databases: foreign.join(', ')})] : [];
}
