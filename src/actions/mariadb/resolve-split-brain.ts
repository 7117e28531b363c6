// The plan of `resolve-split-brain`, which never runs automatically (docs/development/services.md#split-brain). The
// operator names the side to keep. The data of the other sides is moved aside, and their nodes rejoin by SST.

import {applyOverrides, type Finding} from '../../base/core/finding.ts';
import type {EvidenceTable, PlanResult} from '../../base/core/plan.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {type BootstrapCase, bootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {
  isPrimary,
  isUp,
  reportedStateUuid,
  type SeenNode,
  shortUuid,
} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraFinding, overridable, poweredOffNotes} from '../../engine/cluster/galera-bootstrap/findings.ts';
import {positionOf} from '../../engine/cluster/galera-bootstrap/position.ts';
import {describeSides, primarySides, type Side} from '../../engine/cluster/galera-bootstrap/sides.ts';
import {comparingHost, lastComparison} from '../../engine/cluster/galera-comparison.ts';
import {highestSeqno} from '../../engine/cluster/galera-seqno.ts';
import type {ActionContext} from '../action.ts';
import {discardSidesPlan} from './discard-sides.ts';
import {planResolveDifferences} from './resolve-differences.ts';

/** `keep` is a controller of the side to keep, or a prefix of its state UUID. Without it, the sides are only listed. */
export type ResolveInput = {readonly keep?: string};

export const resolveNeeds: readonly ProbeId[] = ['reach', 'mariadb', 'galeraRecovery'];

export function planResolveSplitBrain(context: ActionContext<ResolveInput>): PlanResult {
  const bootstrap = bootstrapCase(context.snapshot, context.config, context.overrides);
  const sides = findSides(bootstrap);
  const comparison = lastComparison(context);
  const comparedOn = comparingHost(context.config);
  if (sides.length < 2 && comparedOn !== undefined && typeof comparison === 'object' && comparison.sides.length > 1)
    return planResolveDifferences(context, bootstrap, {comparison, comparedOn});
  return planResolveSides(context, bootstrap, sides);
}

function planResolveSides(
  {config, input, overrides}: ActionContext<ResolveInput>,
  bootstrap: BootstrapCase,
  sides: readonly Side[],
): PlanResult {
  const evidence = sidesTable(bootstrap);
  const matchingSides = sidesMatching(input.keep, sides);
  const unseen = applyOverrides(unreadNodeBlockers(bootstrap), overrides);
  const isSplit = sides.length >= 2;
  const noUnreadNodeBlocks = unseen.blockers.length === 0;
  const namesOneSide = matchingSides.length === 1;
  const blockers = [
    ...unseen.blockers,
    // A controller that was not read may be the other side.
    ...(!isSplit && noUnreadNodeBlocks ? [galeraFinding('GaleraNotSplit', 'cluster', {count: sides.length})] : []),
    ...(isSplit && !namesOneSide
      ? [galeraFinding('GaleraChooseHistory', 'cluster', {histories: describeSides(sides)})]
      : []),
  ];
  const [keptSide] = matchingSides;
  if (blockers.length > 0 || keptSide === undefined) return {kind: 'refusal', findings: blockers, evidence};
  const others = sides.filter((side) => side !== keptSide).flatMap(({nodes}) => nodes);
  const discarded = bootstrap.seen
    .filter((node) => others.includes(node))
    .map((node) => ({host: node.host, uuid: stateUuidOf(node, bootstrap)}));
  const plan = discardSidesPlan(config, {kept: keptSide.nodes, discarded, isOneComponent: false});
  return {
    kind: 'plan',
    plan: {
      ...plan,
      notes: [
        ...unseen.accepted.map((finding): Finding => ({...finding, level: 'warning'})),
        ...poweredOffNotes(bootstrap),
        ...plan.notes,
      ],
      evidence,
      ...(bootstrap.unseen.length === 0 ? {} : {without: bootstrap.unseen.map(({host}) => host)}),
      decidedBy: {keep: keptSide.uuid, ...plan.decidedBy},
    },
  };
}

/**
 * A node that was not read may be another Primary side. The operator can override this only if its database responds to
 * no other controller.
 */
function unreadNodeBlockers({unseen}: BootstrapCase): readonly Finding[] {
  return unseen
    .filter(({isPoweredOff}) => !isPoweredOff)
    .map(({host, why, answersTo}) =>
      answersTo.length > 0
        ? galeraFinding('GaleraUnseenAlive', host, {why, names: answersTo.join(', ')})
        : overridable(galeraFinding('GaleraSplitUnseen', host, {why})),
    );
}

/**
 * A side is a Primary component together with the stopped nodes that have its state UUID. A stopped node forms a
 * separate side if it has commits that the component lacks. It also does if two Primary components share its UUID,
 * because it may hold rows of either. A node without a state UUID has no data to choose.
 */
function findSides(bootstrap: BootstrapCase): readonly Side[] {
  const primary = primarySides(bootstrap.seen);
  const nonPrimaryNodes = bootstrap.seen.filter(({facts}) => !isPrimary(facts));
  const belongsTo = (node: SeenNode, side: Side): boolean => {
    const position = positionOf(node, bootstrap.recovery[node.host]);
    const isAhead = position.kind === 'known' && !isUp(node.facts) && position.seqno > highestSeqno(side.nodes);
    return stateUuidOf(node, bootstrap) === side.uuid && !isAhead;
  };
  const primarySidesWithStopped = primary.map((side): Side => {
    const hasUniqueUuid = primary.filter(({uuid}) => uuid === side.uuid).length === 1;
    return hasUniqueUuid
      ? {...side, nodes: [...side.nodes, ...nonPrimaryNodes.filter((node) => belongsTo(node, side))]}
      : side;
  });
  const members = primarySidesWithStopped.flatMap(({nodes}) => nodes);
  const remainingNodes = nonPrimaryNodes.filter((node) => !members.includes(node));
  const nodesByUuid = Map.groupBy(remainingNodes, (node) => stateUuidOf(node, bootstrap));
  return [
    ...primarySidesWithStopped,
    ...[...nodesByUuid].flatMap(([uuid, nodes]) => (uuid === undefined ? [] : [{uuid, nodes}])),
  ];
}

/** A host name selects its side. A UUID prefix may match several sides, which the caller refuses. */
function sidesMatching(keep: string | undefined, sides: readonly Side[]): readonly Side[] {
  if (keep === undefined) return [];
  const named = sides.filter(({nodes}) => nodes.some(({host}) => host === keep));
  const isUuidPrefix = named.length === 0 && keep.length >= 4;
  return isUuidPrefix ? sides.filter(({uuid}) => uuid.startsWith(keep)) : named;
}

/** The state UUID of a node's data: from the running server, from galera_recovery, or from grastate.dat. */
function stateUuidOf(node: SeenNode, bootstrap: BootstrapCase): string | undefined {
  const position = positionOf(node, bootstrap.recovery[node.host]);
  return isUp(node.facts)
    ? reportedStateUuid(node.facts)
    : position.kind === 'known'
      ? position.uuid
      : reportedStateUuid(node.facts);
}

/** Helps the operator choose: it shows which nodes are Primary, and the seqno of each. */
function sidesTable(bootstrap: BootstrapCase): EvidenceTable {
  return {
    head: [t('state UUID'), t('node'), t('Primary'), t('seqno'), t('visible members')],
    rows: bootstrap.seen.map((node) => {
      const position = positionOf(node, bootstrap.recovery[node.host]);
      const {status} = node.facts;
      return [
        shortUuid(stateUuidOf(node, bootstrap)),
        node.host,
        isPrimary(node.facts) ? t('yes') : isUp(node.facts) ? t('not Primary') : t('stopped'),
        status?.['wsrep_last_committed'] ?? (position.kind === 'known' ? String(position.seqno) : '?'),
        status?.['wsrep_incoming_addresses'] ?? '-',
      ];
    }),
  };
}
