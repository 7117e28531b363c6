// The plan of `bootstrap-galera`: recovers a Galera cluster that has no Primary component. The decision is made in
// src/cluster/galera-bootstrap; this file turns it into a plan (docs/services.md#galera-bootstrap).

import {type BootstrapDecision, decideBootstrap} from '../../cluster/galera-bootstrap/decide.ts';
import {type BootstrapCase, bootstrapCase} from '../../cluster/galera-bootstrap/evidence.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Danger, Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {bootstrapStages, bootstrapSteps, joinSteps} from './bootstrap-steps.ts';
import {evidenceTable} from './bootstrap-table.ts';
import {pcBootstrapSteps, pcRecoveryStages, pcRecoverySteps, pcStages} from './component-steps.ts';
import {awaitStartSteps, recoverStage, recoverSteps, waitStage, waitSteps} from './recover-steps.ts';
import {endWaitingSteps, idleStage, idleSteps} from './stop-idle-steps.ts';

export const bootstrapNeeds: readonly ProbeId[] = ['reach', 'mariadb', 'galeraRecovery'];

/** In which Galera may re-form by itself; scaled down where nothing but a lab waits for it. */
const waitSeconds = 30;
const labWaitSeconds = 10;

export type Decided = Exclude<BootstrapDecision, {kind: 'refuse'}>;

/** One plan for what the evidence says, a wish for evidence, or everything that stands against it. Never a second candidate by itself. */
export function planBootstrap(context: ActionContext<object>): PlanResult {
  const given = bootstrapCase(context.snapshot, context.config, context.overrides);
  const decision = decideBootstrap(given);
  if (decision.kind === 'refuse') {
    return {kind: 'refusal', findings: decision.findings, evidence: evidenceTable(given)};
  }
  return planDecision(decision, given, context.config);
}

/** The plan that carries a decision out. `needs-evidence`: it only prepares the next decision. */
export function planDecision(
  decision: Decided,
  given: BootstrapCase,
  config: ClusterConfig,
): Exclude<PlanResult, {kind: 'refusal'}> {
  const plan = planFor(decision, given, config);
  const why = whyEvidence(decision);
  return why === undefined ? {kind: 'plan', plan} : {kind: 'needs-evidence', plan, why};
}

function whyEvidence(decision: Decided): Text | undefined {
  switch (decision.kind) {
    case 'stop':
      return decision.why;
    case 'recover':
      return t('the seqno of {hosts} is unknown and must be recovered from the data directory', {
        hosts: decision.on.join(', '),
      });
    case 'wait':
      return t('Galera may become Primary automatically once its members reconnect ({hosts})', {
        hosts: decision.on.join(', '),
      });
    case 'await-start':
      return t('MariaDB on {hosts} has just started and may still find a Primary component', {
        hosts: decision.on.join(', '),
      });
    default:
      return undefined;
  }
}

function planFor(decision: Decided, given: BootstrapCase, config: ClusterConfig): Plan {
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

function shapeOf(decision: Decided, given: BootstrapCase, config: ClusterConfig): Shape {
  switch (decision.kind) {
    case 'recover':
      return {
        title: t('recover the seqno of {hosts}', {hosts: decision.on.join(', ')}),
        danger: 'safe',
        stages: [recoverStage],
        steps: recoverSteps(decision.on),
        mayLose: t('Nothing. Each stopped server runs the crash recovery that its next start would run anyway.'),
      };
    case 'stop':
      return {
        title: t('stop non-Primary MariaDB on {hosts}', {hosts: decision.on.join(', ')}),
        danger: 'disruptive',
        stages: [idleStage],
        steps: decision.row === 'B3' ? endWaitingSteps(decision.on, decision.viewTried) : idleSteps(decision.on),
        mayLose: t('Nothing. These servers serve no clients, and their data is kept.'),
      };
    case 'wait':
      return {
        title: t('wait for Galera to become Primary'),
        danger: 'safe',
        stages: [waitStage],
        steps: waitSteps(decision.on, config.lab ? labWaitSeconds : waitSeconds),
        mayLose: t('Nothing. This plan only waits.'),
      };
    case 'await-start':
      return {
        title: t('wait for the start of MariaDB on {hosts}', {hosts: decision.on.join(', ')}),
        danger: 'safe',
        stages: [waitStage],
        steps: awaitStartSteps(decision.on),
        mayLose: t('Nothing. This plan only waits.'),
      };
    case 'join':
      return {
        title: t('join {hosts} to the running cluster', {hosts: decision.missing.join(', ')}),
        danger: 'safe',
        stages: bootstrapStages,
        steps: joinSteps(decision, given, config),
        mayLose: t('Nothing. A Primary component already runs on {primary}, so no node is bootstrapped.', {
          primary: decision.primary.join(', '),
        }),
      };
    case 'pc-recovery':
      return {
        title: t('start {hosts} together to recover the Primary component', {hosts: decision.hosts.join(', ')}),
        danger: 'safe',
        stages: pcRecoveryStages,
        steps: pcRecoverySteps(decision, config),
        mayLose: t('Nothing. Galera restores the Primary component that all nodes have saved. No file is edited.'),
      };
    case 'pc-bootstrap':
      return {
        title: t('make the component of {hosts} Primary again', {hosts: decision.members.join(', ')}),
        danger: 'destructive',
        stages: pcStages,
        steps: pcBootstrapSteps(decision, config),
        mayLose: lossOf(
          decision.seqno,
          decision.without,
          t('Nothing. Every node was read, and none can be ahead of this component.'),
        ),
      };
    case 'bootstrap':
      return {
        title: t('bootstrap {cluster} from {host} at seqno {seqno} ({row}: {because})', {
          cluster: config.cluster.name,
          host: decision.on,
          seqno: String(decision.seqno),
          row: decision.row,
          because: decision.because,
        }),
        danger: 'destructive',
        stages: bootstrapStages,
        steps: bootstrapSteps(decision, given, config),
        mayLose:
          decision.row === 'B14' && decision.without.length === 0
            ? t('Any data that {host} does not have. The data of the other nodes is kept in /var/lib/hpcha-aside.', {
                host: decision.on,
              })
            : decision.isNewHistory
              ? newHistoryLoss(decision.seqno, decision.without)
              : lossOf(
                  decision.seqno,
                  decision.without,
                  t('Nothing. Every node was read, and none has a higher seqno than {host}.', {
                    host: decision.on,
                  }),
                ),
      };
  }
}

/** One sentence about what may be lost. */
function lossOf(seqno: bigint, without: readonly HostName[], sure: Text): Text {
  if (without.length === 0) return sure;
  return t('Commits after seqno {seqno} that may exist only on {hosts}.', {
    seqno: String(seqno),
    hosts: without.join(', '),
  });
}

/** Every other node copies all data then: that takes longer, and nobody may be surprised by it. */
function newHistoryLoss(seqno: bigint, without: readonly HostName[]): Text {
  return t(
    'Commits after seqno {seqno} that may exist only on {hosts}. The cluster gets a new state UUID, so every other node needs an SST. A node that returns later either receives an SST too or is reported as a split brain.',
    {seqno: String(seqno), hosts: without.join(', ')},
  );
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
    case 'await-start':
    case 'stop':
      return {...base, on: decision.on.join(' ')};
    case 'join':
      return {...base, primary: decision.primary.join(' ')};
  }
}
