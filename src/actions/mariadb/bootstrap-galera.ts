// bootstrap-galera: brings a database cluster back that has no Primary component, without ever choosing the wrong node
// (docs/services.md#galera-bootstrap).

import {type BootstrapDecision, decideBootstrap} from '../../cluster/galera-bootstrap/decide.ts';
import {
  type BootstrapCase,
  bootstrapCase,
  claimsLastOut,
  historyOf,
  isUp,
  type SeenNode,
  shortUuid,
} from '../../cluster/galera-bootstrap/evidence.ts';
import type {Finding} from '../../core/finding.ts';
import type {Danger, EvidenceTable, Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import type {ActionContext} from '../action.ts';
import {bootstrapStages, bootstrapSteps, joinSteps} from './bootstrap-steps.ts';
import {
  endWaitingSteps,
  idleStage,
  idleSteps,
  pcBootstrapSteps,
  pcRecoveryStages,
  pcRecoverySteps,
  pcStages,
  recoverStage,
  recoverSteps,
  waitStage,
  waitSteps,
} from './recover-steps.ts';

// The evidence of a Galera recovery as a table: one row a database node, so that the choice can be checked by eye.

/** node, what runs, history, seqno, last-out flag, recovered position, and how it was reached. */
export function evidenceTable(given: BootstrapCase, chosen?: HostName): EvidenceTable {
  return {
    head: ['', 'node', 'server', 'uuid', 'seqno', 'safe', 'recovered', 'reach'],
    rows: given.hosts.map((host) => [host === chosen ? '▶' : '', host, ...cells(host, given)]),
  };
}

function cells(host: HostName, given: BootstrapCase): readonly string[] {
  const node = given.seen.find((each) => each.host === host);
  if (node !== undefined) return seenCells(node, given);
  const unseen = given.unseen.find((each) => each.host === host);
  if (unseen === undefined) return ['not installed', '-', '-', '-', '-', 'seen'];
  const alive = unseen.answersTo.length > 0 ? `, its database answers ${unseen.answersTo.join(', ')}` : '';
  return ['?', '?', '?', '?', '?', `NOT SEEN: ${unseen.why}${alive}`];
}

function seenCells(node: SeenNode, {recovery}: BootstrapCase): readonly string[] {
  const {facts} = node;
  const {grastate} = facts;
  const readable = grastate === null || grastate === 'malformed' ? undefined : grastate;
  const recovered = recovery[node.host]?.recovered;
  const status = facts.status?.['wsrep_cluster_status'];
  return [
    isUp(facts) ? (status ?? 'no SQL') : facts.unit.active,
    grastate === 'malformed' ? 'unreadable' : shortUuid(historyOf(facts)),
    status === undefined ? String(readable?.seqno ?? '-') : (facts.status?.['wsrep_last_committed'] ?? '?'),
    readable === undefined ? '-' : claimsLastOut(node) ? 'yes' : 'no',
    recovered == null
      ? '-'
      : recovered.kind === 'error'
        ? `failed: ${recovered.why}`
        : `${shortUuid(recovered.uuid)}:${recovered.seqno}`,
    'seen',
  ];
}

export const bootstrapNeeds: readonly ProbeId[] = ['reach', 'mariadb', 'galeraRecovery'];

/** In which Galera may re-form by itself; scaled down where nothing but a lab waits for it. */
const waitSeconds = 30;
const labWaitSeconds = 10;

type Decided = Exclude<BootstrapDecision, {kind: 'refuse'}>;

/** One plan for what the evidence says, a wish for evidence, or everything that stands against it. Never a second candidate by itself. */
export function planBootstrap(context: ActionContext<object>): PlanResult {
  const given = bootstrapCase(context.snapshot, context.config, context.overrides);
  const decision = decideBootstrap(given);
  if (decision.kind === 'refuse') {
    return {kind: 'refusal', findings: decision.findings, evidence: evidenceTable(given)};
  }
  const plan = planFor(decision, given, context);
  if (decision.kind === 'recover' || decision.kind === 'wait' || decision.kind === 'stop') {
    return {kind: 'needs-evidence', plan, why: whyEvidence(decision)};
  }
  return {kind: 'plan', plan};
}

function whyEvidence(decision: Extract<Decided, {kind: 'recover' | 'wait' | 'stop'}>): string {
  if (decision.kind === 'stop') return decision.why;
  return decision.kind === 'recover'
    ? `how far ${decision.on.join(', ')} came is not known, and only the data themselves can tell`
    : `Galera may re-form by itself when its members have found each other (${decision.on.join(', ')})`;
}

function planFor(decision: Decided, given: BootstrapCase, {config}: ActionContext<object>): Plan {
  const {title, danger, stages, steps, mayLose} = shapeOf(decision, given, config);
  const used = new Set(steps.map(({stage}) => stage));
  // Whoever was not seen and no longer stands against it was attested to be off: the lock must not want it for any of the plans.
  const attested = decision.kind === 'join' ? decision.without : given.unseen.map(({host}) => host);
  return {
    action: 'bootstrap-galera',
    title,
    danger,
    target: config.cluster.name,
    stages: stages.filter(({id}) => used.has(id)),
    steps,
    mayLose,
    notes: 'accepted' in decision ? decision.accepted.map(asWarning) : [],
    evidence: evidenceTable(given, 'on' in decision && typeof decision.on === 'string' ? decision.on : undefined),
    ...(attested.length === 0 ? {} : {without: attested}),
    decidedBy: decidedBy(decision, attested),
  };
}

type Shape = Pick<Plan, 'title' | 'mayLose'> & {
  readonly danger: Danger;
  readonly stages: readonly Stage[];
  readonly steps: readonly Step[];
};

const nothingLost = 'Nothing:';

function shapeOf(decision: Decided, given: BootstrapCase, config: ActionContext<object>['config']): Shape {
  switch (decision.kind) {
    case 'recover':
      return {
        title: `recover the positions of ${decision.on.join(', ')}`,
        danger: 'safe',
        stages: [recoverStage],
        steps: recoverSteps(decision.on),
        mayLose: `${nothingLost} each stopped server recovers its own data, as its next start would do anyway.`,
      };
    case 'stop':
      return {
        title: `stop the databases of ${decision.on.join(', ')}, which serve nobody`,
        danger: 'disruptive',
        stages: [idleStage],
        steps: decision.row === 'B3' ? endWaitingSteps(decision.on) : idleSteps(decision.on),
        mayLose: `${nothingLost} they serve nobody, and their data keep what they have.`,
      };
    case 'wait':
      return {
        title: 'wait whether Galera becomes Primary by itself',
        danger: 'safe',
        stages: [waitStage],
        steps: waitSteps(decision.on, config.lab ? labWaitSeconds : waitSeconds),
        mayLose: `${nothingLost} this only watches.`,
      };
    case 'join':
      return {
        title: `start ${decision.missing.join(', ')} into the running cluster`,
        danger: 'safe',
        stages: bootstrapStages,
        steps: joinSteps(decision, given, config),
        mayLose: `${nothingLost} ${decision.primary.join(', ')} already serve, so nothing is bootstrapped.`,
      };
    case 'pc-recovery':
      return {
        title: `start ${decision.hosts.join(', ')} together, so that their component re-forms`,
        danger: 'safe',
        stages: pcRecoveryStages,
        steps: pcRecoverySteps(decision, config),
        mayLose: `${nothingLost} Galera itself re-forms the component that all of them saved; no file is edited.`,
      };
    case 'pc-bootstrap':
      return {
        title: `make the component of ${decision.members.join(', ')} Primary again`,
        danger: 'destructive',
        stages: pcStages,
        steps: pcBootstrapSteps(decision, config),
        mayLose: lossOf(decision.seqno, decision.without, 'no other node can be ahead of this component'),
      };
    case 'bootstrap':
      return {
        title: `bootstrap ${config.cluster.name} from ${decision.on} at ${decision.seqno} (${decision.row}: ${decision.because})`,
        danger: 'destructive',
        stages: bootstrapStages,
        steps: bootstrapSteps(decision, given, config),
        mayLose:
          decision.row === 'B14' && decision.without.length === 0
            ? `Whatever the data of ${decision.on} lack. Those of the others are kept in /var/lib/hpcha-aside.`
            : decision.isNewHistory
              ? newHistoryLoss(decision.seqno, decision.without)
              : lossOf(decision.seqno, decision.without, `${decision.on} is as far as the furthest of all nodes`),
      };
  }
}

/** One sentence about what may be lost. */
function lossOf(seqno: bigint, without: readonly HostName[], sure: string): string {
  if (without.length === 0) return `${nothingLost} ${sure}, and every node was seen.`;
  return `Commits after ${seqno} that only ${without.join(', ')} may hold.`;
}

/** Every other node copies all data then: that takes longer, and nobody may be surprised by it. */
function newHistoryLoss(seqno: bigint, without: readonly HostName[]): string {
  return `Commits after ${seqno} that only ${without.join(', ')} may hold. The cluster begins a new history: every other node takes a full copy, and whoever comes back later takes one too or shows up as a split brain.`;
}

function asWarning(finding: Finding): Finding {
  return {...finding, level: 'warning'};
}

/** Everything that the choice rests on: a changed position, flag or sight makes it another plan. */
function decidedBy(decision: Decided, attested: readonly HostName[]): Plan['decidedBy'] {
  const base = {row: decision.row, attested: attested.join(' ')};
  switch (decision.kind) {
    case 'bootstrap':
      return {...base, on: decision.on, uuid: decision.uuid, seqno: String(decision.seqno), gap: String(decision.gap)};
    case 'pc-bootstrap':
      return {
        ...base,
        on: decision.on,
        uuid: decision.uuid,
        seqno: String(decision.seqno),
        members: decision.members.join(' '),
      };
    case 'pc-recovery':
      return {...base, view: decision.view};
    case 'wait':
      return {...base, component: decision.component};
    case 'recover':
    case 'stop':
      return {...base, on: decision.on.join(' ')};
    case 'join':
      return {...base, primary: decision.primary.join(' ')};
  }
}
