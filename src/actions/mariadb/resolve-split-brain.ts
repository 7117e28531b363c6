// resolve-split-brain: guided, never automatic (docs/services.md#split-brain). A person names the side that lives; the others' data are put
// aside.

import {
  type BootstrapCase,
  bootstrapCase,
  furthest,
  galeraFinding,
  historyOf,
  isPrimary,
  isUp,
  overridable,
  positionOf,
  primarySides,
  type SeenNode,
  type Side,
  shortUuid,
} from '../../cluster/galera-bootstrap/evidence.ts';
import {applyOverrides, type Finding} from '../../core/finding.ts';
import type {EvidenceTable, PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';
import {joinStep} from './bootstrap-steps.ts';
import {asideStep} from './data-directory-steps.ts';
import {mariadbUnit} from './server.ts';
import {serverStopTimeoutMs} from './timeouts.ts';

/** A controller of the side that lives, or the beginning of its uuid; without it the sides are only shown. */
export type ResolveInput = {readonly keep?: string};

export const resolveNeeds: readonly ProbeId[] = ['reach', 'mariadb', 'galeraRecovery'];

const stages: readonly Stage[] = [
  {id: 'split-stop', title: t('stop MariaDB on the discarded sides'), mode: 'parallel'},
  {id: 'split-aside', title: t('move their data to /var/lib/hpcha-aside'), mode: 'parallel'},
  {id: 'split-join', title: t('rejoin them one at a time by SST'), mode: 'rolling'},
];

export function planResolve({snapshot, config, input, overrides}: ActionContext<ResolveInput>): PlanResult {
  const given = bootstrapCase(snapshot, config, overrides);
  const sides = sidesOf(given);
  const evidence = sidesTable(given);
  const winner = retainedBy(input.keep, sides);
  const unseen = applyOverrides(notSeen(given), overrides);
  const blockers = [
    ...unseen.blockers,
    // A controller that was not read may be the other side.
    ...(sides.length < 2 && unseen.blockers.length === 0
      ? [galeraFinding('GaleraNotSplit', 'cluster', {count: sides.length})]
      : []),
    ...(sides.length >= 2 && winner.length !== 1
      ? [galeraFinding('GaleraChooseHistory', 'cluster', {histories: sides.map(sideText).join('; ')})]
      : []),
  ];
  const [keep] = winner;
  if (blockers.length > 0 || keep === undefined) return {kind: 'refusal', findings: blockers, evidence};
  const others = sides.filter((side) => side !== keep).flatMap(({nodes}) => nodes);
  const losers = given.seen.filter((node) => others.includes(node));
  const primary = keep.nodes.filter(({facts}) => isPrimary(facts));
  const steps = [
    ...losers.map(({host}) => stopStep(host)),
    ...losers.map((node) => asideStep('split-aside', node.host, historyOfData(node, given))),
    ...joins(losers, primary),
  ];
  const used = new Set(steps.map(({stage}) => stage));
  return {
    kind: 'plan',
    plan: {
      action: 'resolve-split-brain',
      title: t('keep the data of {hosts} and replace the data of {others}', {
        hosts: namesOf(keep.nodes),
        others: namesOf(losers),
      }),
      danger: 'destructive',
      target: config.cluster.name,
      stages: stages.filter(({id}) => used.has(id)),
      steps,
      mayLose: t(
        'Writes that exist only on {hosts} are removed from the cluster. The old data is kept there in /var/lib/hpcha-aside.',
        {hosts: namesOf(losers)},
      ),
      notes: [
        ...unseen.accepted.map((finding): Finding => ({...finding, level: 'warning'})),
        ...(primary.length === 0 ? [thenBootstrap()] : []),
      ],
      evidence,
      ...(given.unseen.length === 0 ? {} : {without: given.unseen.map(({host}) => host)}),
      decidedBy: {
        keep: keep.uuid,
        losers: losers.map(({host}) => host).join(' '),
        primary: primary.map(({host}) => host).join(' '),
      },
    },
  };
}

/** It may be another side that serves; only a machine that is off, and whose database answers nobody, can be left out of the choice. */
function notSeen({unseen}: BootstrapCase): readonly Finding[] {
  return unseen.map(({host, why, answersTo}) =>
    answersTo.length > 0
      ? galeraFinding('GaleraUnseenAlive', host, {why, names: answersTo.join(', ')})
      : overridable(galeraFinding('GaleraSplitUnseen', host, {why})),
  );
}

/**
 * Each cluster that serves, with the stopped nodes of its history. A stopped node is on a side of its own where it holds commits that
 * the cluster lacks, and where two that serve share its history: it may hold rows of either. Without a history it holds nothing to choose.
 */
function sidesOf(given: BootstrapCase): readonly Side[] {
  const primary = primarySides(given.seen);
  const rest = given.seen.filter(({facts}) => !isPrimary(facts));
  const follows = (node: SeenNode, side: Side): boolean => {
    const position = positionOf(node, given.recovery[node.host]);
    const isAhead = position.kind === 'known' && !isUp(node.facts) && position.seqno > furthest(side.nodes);
    return historyOfData(node, given) === side.uuid && !isAhead;
  };
  const whole = primary.map((side): Side => {
    const isOnly = primary.filter(({uuid}) => uuid === side.uuid).length === 1;
    return isOnly ? {...side, nodes: [...side.nodes, ...rest.filter((node) => follows(node, side))]} : side;
  });
  const members = whole.flatMap(({nodes}) => nodes);
  const apart = rest.filter((node) => !members.includes(node));
  const histories = Map.groupBy(apart, (node) => historyOfData(node, given));
  return [...whole, ...[...histories].flatMap(([uuid, nodes]) => (uuid === undefined ? [] : [{uuid, nodes}]))];
}

/** A controller names its side; a uuid only where no other side has the same. */
function retainedBy(keep: string | undefined, sides: readonly Side[]): readonly Side[] {
  if (keep === undefined) return [];
  const named = sides.filter(({nodes}) => nodes.some(({host}) => host === keep));
  return named.length > 0 || keep.length < 4 ? named : sides.filter(({uuid}) => uuid.startsWith(keep));
}

function sideText({uuid, nodes}: Side): string {
  return `${namesOf(nodes)} (${shortUuid(uuid)})`;
}

function namesOf(nodes: readonly SeenNode[]): string {
  return nodes.map(({host}) => host).join(', ');
}

/** The history that its data belong to: the running server's, its file's, or what a recovery told. */
function historyOfData(node: SeenNode, given: BootstrapCase): string | undefined {
  const position = positionOf(node, given.recovery[node.host]);
  return isUp(node.facts) ? historyOf(node.facts) : position.kind === 'known' ? position.uuid : historyOf(node.facts);
}

/** What helps to choose: who serves, how far each side is. */
function sidesTable(given: BootstrapCase): EvidenceTable {
  return {
    head: [t('state UUID'), t('node'), t('Primary'), t('seqno'), t('visible members')],
    rows: given.seen.map((node) => {
      const position = positionOf(node, given.recovery[node.host]);
      const {status} = node.facts;
      return [
        shortUuid(historyOfData(node, given)),
        node.host,
        isPrimary(node.facts) ? t('yes') : isUp(node.facts) ? t('not Primary') : t('stopped'),
        status?.['wsrep_last_committed'] ?? (position.kind === 'known' ? String(position.seqno) : '?'),
        status?.['wsrep_incoming_addresses'] ?? '-',
      ];
    }),
  };
}

function stopStep(on: HostName): Step {
  return step({
    stage: 'split-stop',
    on,
    title: t('stop mariadb and mask it'),
    operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped', masked: 'runtime'},
    after: [check('galera-at-rest')],
    timeoutMs: serverStopTimeoutMs,
  });
}

function joins(losers: readonly SeenNode[], primary: readonly SeenNode[]): readonly Step[] {
  const [first] = primary;
  return first === undefined ? [] : losers.flatMap(({host}) => joinStep(host, first.host, 'split-join'));
}

function thenBootstrap(): Finding {
  return {code: 'GaleraThenBootstrap', level: 'warning', where: 'cluster', service: 'mariadb', params: {}};
}
