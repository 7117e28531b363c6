// The plan of `bootstrap-galera`: brings Galera servers back into a Primary component. The decision is made in
// src/engine/cluster/galera-bootstrap; this file turns it into a plan (docs/development/services.md#galera-bootstrap).

import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Danger, Plan, PlanResult, Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {type BootstrapCase, bootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {decideBootstrap} from '../../engine/cluster/galera-bootstrap/decide.ts';
import type {BootstrapDecision} from '../../engine/cluster/galera-bootstrap/decision.ts';
import {poweredOffNotes} from '../../engine/cluster/galera-bootstrap/findings.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {bootstrapLoss, pcBootstrapLoss} from './bootstrap-loss.ts';
import {bootstrapStages, bootstrapSteps, joinSteps} from './bootstrap-steps.ts';
import {bootstrapTable} from './bootstrap-table.ts';
import {pcBootstrapStages, pcBootstrapSteps, pcRecoveryStages, pcRecoverySteps} from './component-steps.ts';
import {killStalledStep, stalledStage} from './kill-stalled-step.ts';
import {awaitStartSteps, recoverSeqnoSteps, recoverStage, waitStage, waitSteps} from './recover-steps.ts';
import {idleStage, killWaitingSteps, stopNonPrimarySteps} from './stop-idle-steps.ts';

export const bootstrapNeeds: readonly ProbeId[] = ['reach', 'mariadb', 'galeraRecovery'];

/** How long Galera is given to become Primary automatically. A lab uses the shorter time. */
const waitSeconds = 30;
const labWaitSeconds = 10;

export type ActionableDecision = Exclude<BootstrapDecision, {kind: 'refuse'}>;

/**
 * Returns a plan, a request for more evidence, or a refusal with all its reasons. It never falls back to a second
 * bootstrap node automatically.
 */
export function planBootstrap(context: ActionContext<object>): PlanResult {
  const bootstrap = bootstrapCase(context.snapshot, context.config, context.overrides);
  const decision = decideBootstrap(bootstrap);
  if (decision.kind === 'refuse') {
    return {kind: 'refusal', findings: decision.findings, evidence: bootstrapTable(bootstrap)};
  }
  return planDecision(decision, bootstrap, context.config);
}

/** The plan that carries out a decision. A `needs-evidence` plan only prepares the next decision. */
export function planDecision(
  decision: ActionableDecision,
  bootstrap: BootstrapCase,
  config: ClusterConfig,
): Exclude<PlanResult, {kind: 'refusal'}> {
  const plan = planFor(decision, bootstrap, config);
  const why = whyEvidence(decision);
  return why === undefined ? {kind: 'plan', plan} : {kind: 'needs-evidence', plan, why};
}

function whyEvidence(decision: ActionableDecision): Text | undefined {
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

function planFor(decision: ActionableDecision, bootstrap: BootstrapCase, config: ClusterConfig): Plan {
  const {title, danger, stages, steps, mayLose} = planContent(decision, bootstrap, config);
  const usedStages = new Set(steps.map(({stage}) => stage));
  // A node that was not read and no longer blocks the decision was confirmed to be off, by its BMC or by the
  // operator. No plan may require the cluster lock on such a node.
  const confirmedOff = decision.kind === 'join' ? decision.without : bootstrap.unseen.map(({host}) => host);
  return {
    action: 'bootstrap-galera',
    title,
    danger,
    target: config.cluster.name,
    stages: stages.filter(({id}) => usedStages.has(id)),
    steps,
    mayLose,
    notes: [
      ...('accepted' in decision ? decision.accepted.map(asWarning) : []),
      ...(decision.kind === 'join' ? [] : poweredOffNotes(bootstrap)),
      ...unmaskNotes(bootstrap, steps),
    ],
    evidence: bootstrapTable(bootstrap, bootstrapNodeOf(decision)),
    ...(confirmedOff.length === 0 ? {} : {without: confirmedOff}),
    decidedBy: decidedBy(decision, confirmedOff),
  };
}

/** Another operator may be working on a controller whose MariaDB is masked. */
function unmaskNotes({seen}: BootstrapCase, steps: readonly Step[]): readonly Finding[] {
  const unmasked = steps.flatMap(({on, operation}) =>
    operation.kind === 'unit' && operation.masked === false ? on : [],
  );
  return seen
    .filter(({host, facts}) => unmasked.includes(host) && facts.unit.enabled.startsWith('masked'))
    .map(({host}) => ({code: 'GaleraStartsMasked', level: 'warning', where: host, service: 'mariadb', params: {}}));
}

function bootstrapNodeOf(decision: ActionableDecision): HostName | undefined {
  return decision.kind === 'bootstrap' || decision.kind === 'pc-bootstrap' ? decision.on : undefined;
}

type PlanContent = Pick<Plan, 'title' | 'mayLose'> & {
  readonly danger: Danger;
  readonly stages: readonly Stage[];
  readonly steps: readonly Step[];
};

function planContent(decision: ActionableDecision, bootstrap: BootstrapCase, config: ClusterConfig): PlanContent {
  switch (decision.kind) {
    case 'recover':
      return {
        title: t('recover the seqno of {hosts}', {hosts: decision.on.join(', ')}),
        danger: 'safe',
        stages: [recoverStage],
        steps: recoverSeqnoSteps(decision.on),
        mayLose: t('Nothing. Each stopped server runs the crash recovery that its next start would run anyway.'),
      };
    case 'stop':
      return {
        title: t('stop non-Primary MariaDB on {hosts}', {hosts: decision.on.join(', ')}),
        danger: 'disruptive',
        stages: [idleStage, recoverStage],
        steps:
          decision.row === 'B3'
            ? [...killWaitingSteps(decision.on, decision.viewTried), ...recoverSeqnoSteps(decision.thenRecover ?? [])]
            : stopNonPrimarySteps(decision.on),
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
        steps: joinSteps(decision, bootstrap, config),
        mayLose: t('Nothing. A Primary component already runs on {primary}, so no node is bootstrapped.', {
          primary: decision.primary.join(', '),
        }),
      };
    case 'rebuild':
      return {
        title: t('rebuild the database on {host} by SST', {host: decision.on.join(', ')}),
        danger: 'destructive',
        stages: [idleStage, ...bootstrapStages],
        // Galera has cleared the server's state UUID, so its next start requests an SST.
        steps: [
          ...stopNonPrimarySteps(decision.on),
          ...joinSteps({primary: decision.primary, missing: decision.on}, bootstrap, config),
        ],
        mayLose: t('Any change that exists only on {host}. The data there is replaced with that of {primary}.', {
          host: decision.on.join(', '),
          primary: decision.primary.join(', '),
        }),
      };
    case 'kill-stalled':
      return {
        title: t('restart the stalled MariaDB on {host}', {host: decision.on}),
        danger: 'disruptive',
        stages: [stalledStage, ...bootstrapStages],
        steps: [
          killStalledStep(decision.on, decision.seqno),
          ...joinSteps({primary: decision.primary, missing: [decision.on]}, bootstrap, config),
        ],
        mayLose: t('No committed data, because {primary} have all of it. The sessions on {host} are disconnected.', {
          host: decision.on,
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
        stages: pcBootstrapStages,
        steps: pcBootstrapSteps(decision, config),
        mayLose: pcBootstrapLoss(decision),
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
        steps: bootstrapSteps(decision, bootstrap, config),
        mayLose: bootstrapLoss(decision),
      };
  }
}

function asWarning(finding: Finding): Finding {
  return {...finding, level: 'warning'};
}

/** The facts that the decision rests on. If a seqno, a flag or a node's reachability changes, the plan changes. */
function decidedBy(decision: ActionableDecision, confirmedOff: readonly HostName[]): Plan['decidedBy'] {
  const base = {row: decision.row, attested: confirmedOff.join(' ')};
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
    case 'rebuild':
      return {...base, on: decision.on.join(' '), primary: decision.primary.join(' ')};
    case 'kill-stalled':
      return {...base, on: decision.on, seqno: String(decision.seqno)};
    case 'join':
      return {...base, primary: decision.primary.join(' ')};
  }
}
