// The act helper of the browser tests' site: plans for the few actions that tests ask for, confirmed by the real rules, and runs that go on until the test ends them.

import {HpchaError} from '../../../../src/base/core/error.ts';
import type {Danger, Plan} from '../../../../src/base/core/plan.ts';
import {planHash} from '../../../../src/base/core/plan-hash.ts';
import {documentOf} from '../../../../src/engine/report/document.ts';
import type {RunMeta} from '../../../../src/engine/runner/record/run-meta.ts';
import type {
  ActRequest,
  ActResponse,
  callActHelper,
  PlanResponse,
} from '../../../../src/portal/helpers/operations/act-protocol.ts';
import {
  checkConfirmation,
  confirmationOf,
  whyNotFromWeb,
} from '../../../../src/portal/helpers/operations/web-confirmation.ts';
import {auditPage} from '../../../../src/portal/metrics/audit-entries.ts';
import type {VerifyToken} from '../../../../src/portal/session/verify-token.ts';
import {audited, journal} from './cluster.ts';
import {sampleReport} from './sample-report.ts';

export type TestRun = {readonly meta: RunMeta; readonly plan: Plan; state: 'running' | 'ended'};
export type ActHelper = {readonly runs: TestRun[]; readonly ask: typeof callActHelper};

type Input = Extract<ActRequest, {ask: 'plan'}>['input'];
type Answer = Exclude<ActResponse, {kind: 'error'}>;

const noSecrets: ReadonlySet<string> = new Set();

export function makeActHelper(verify: VerifyToken): ActHelper {
  const runs: TestRun[] = [];
  const find = (id: string): TestRun => {
    const found = runs.find(({meta}) => meta.runId === id);
    if (found !== undefined) return found;
    throw new HpchaError({code: 'usage', where: 'runs', what: `there is no run ${id}`});
  };
  const answer = async (question: ActRequest): Promise<Answer> => {
    const {name} = await verify(question.token);
    switch (question.ask) {
      case 'plan':
        return {kind: 'planned', answer: plannedFor(question.action, question.input)};
      case 'journal': {
        const lines = journal('server1').filter(({text}) => text.includes(question.query.text ?? ''));
        return {kind: 'journal', journal: {lines, cut: false}};
      }
      case 'audit':
        return {kind: 'audit', page: auditPage([{name: 'server1', text: `${JSON.stringify(audited())}\n`}], question)};
      case 'run': {
        const answered = plannedFor(question.action, question.input);
        if (answered.kind === 'refusal' || answered.planHash !== question.planHash) {
          throw new HpchaError({code: 'refused', where: question.action, what: 'the plan is another one now'});
        }
        checkConfirmation(answered.plan, noSecrets, question);
        const meta: RunMeta = {
          runId: `a${runs.length}01f`,
          cluster: 'lab',
          action: question.action,
          title: answered.plan.title,
          user: name,
          console: 'web.server1',
          ...(question.reason === undefined ? {} : {reason: question.reason}),
          planHash: answered.planHash,
          startedAt: Date.now(),
          pid: 1,
          pidStart: '1',
        };
        runs.unshift({meta, plan: answered.plan, state: 'running'});
        return {kind: 'started', runId: meta.runId};
      }
      case 'runs':
        return {kind: 'runs', runs: runs.map(({meta, state}) => ({...meta, state}))};
      case 'show':
        return {kind: 'shown', run: shown(find(question.runId))};
      case 'cancel':
        find(question.runId).state = 'ended';
        return {kind: 'cancelling', runId: question.runId};
      case 'report':
        return {kind: 'report', document: documentOf(await sampleReport(), question.language)};
    }
  };
  return {runs, ask: answer};
}

function shown({meta, plan, state}: TestRun): object {
  const isOver = state === 'ended';
  return {
    runId: meta.runId,
    action: plan.action,
    title: plan.title,
    result: isOver ? 'done' : null,
    counts: {changed: isOver ? 1 : 0, unchanged: 0, failed: 0, unknown: 0, skipped: 0},
    steps: plan.steps.map(({id, on, title, stage, operation}) => ({
      id,
      on,
      title,
      stage,
      operation,
      result: isOver ? 'changed' : 'running',
      tookMs: isOver ? 410 : null,
      diff: null,
      saw: isOver ? 'node001 is DRAINED' : null,
    })),
    account: null,
    stop: null,
    state,
    meta,
  };
}

function plannedFor(action: string, input: Input): PlanResponse {
  if (action === 'replace-brick') {
    return {kind: 'refusal', findings: [{code: 'GaleraNodeLost', level: 'critical', where: 'server1', params: {}}]};
  }
  const plan = planOf(action, input);
  return {
    kind: 'plan',
    plan,
    planHash: planHash(plan),
    confirmation: confirmationOf(plan, noSecrets),
    why: whyNotFromWeb(plan, noSecrets),
    lockedBy: [],
  };
}

function planOf(action: string, input: Input): Plan {
  const node = String(input['nodes'] ?? 'node001');
  const dangers: Readonly<Record<string, Danger>> = {'slurm-node': 'safe', 'bootstrap-galera': 'destructive'};
  const danger = dangers[action] ?? 'disruptive';
  const target = danger === 'destructive' ? 'lab' : String(input['host'] ?? input['to'] ?? input['nodes'] ?? 'server1');
  const title = danger === 'destructive' ? 'bootstrap Galera from server1' : `${action} ${target}`;
  return {
    action,
    title,
    danger,
    target,
    stages: [{id: 'order', title: 'give the order', mode: 'parallel'}],
    steps: [
      {
        id: 'order-1',
        stage: 'order',
        on: 'server1',
        title,
        operation: {
          kind: 'exec',
          argv: ['scontrol', 'update', `NodeName=${node}`, 'State=DRAIN'],
          unless: {argv: ['scontrol', 'show', 'node', node], expect: {kind: 'stdout-matches', pattern: 'DRAIN'}},
        },
        before: [{name: 'slurm-in-control', args: {}}],
        after: [{name: 'slurm-node-state', args: {node, state: 'drain'}}],
        timeoutMs: 30_000,
      },
    ],
    mayLose:
      danger === 'safe'
        ? 'Nothing: jobs that run go on until their end.'
        : 'Clients of the address are cut off for about a second.',
    notes: [],
    decidedBy: {},
  };
}
