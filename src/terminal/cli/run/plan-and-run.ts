// The flow of every command that changes the cluster: collect evidence, make a plan, preview or confirm it, start the
// Runner and follow the run.

import {isNoResponse} from '../../../base/core/error.ts';
import type {Language} from '../../../base/core/message.ts';
import {translate} from '../../../base/core/message.ts';
import {continuationWait, type Plan, type PlanResult} from '../../../base/core/plan.ts';
import type {RunProgress} from '../../../base/core/run-progress.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {retry} from '../../../base/system/retry.ts';
import {runText} from '../../../base/text/commands.ts';
import {findingText} from '../../../engine/findings/catalogue.ts';
import {startRun} from '../../../engine/operate/start-run.ts';
import {lockedError} from '../../../engine/runner/lock/read-locks.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import {freshProgram} from '../own-program.ts';
import {exitCodeOfError} from '../print-error.ts';
import {confirmPlan} from './confirm-plan.ts';
import {dryRun} from './dry-run.ts';
import {firstPasswordText} from './first-password.ts';
import {attachRun} from './follow-run.ts';
import type {Invocation, Planned} from './invocation.ts';
import {loginErrorOf} from './login-error.ts';
import {changeLines, evidenceLines, lossText, noteText, planText, refusalText} from './plan-text.ts';
import type {Session} from './session.ts';
import {withSession} from './session.ts';

type SessionPlan = Awaited<ReturnType<Session['plan']>>;

/** The number of runs that may collect evidence before planning is given up. */
const maxEvidenceRuns = 4;

/** How often a later part of an operation is planned again after the Runner has refused it. */
const maxRepeats = 4;

/**
 * Resolves to the exit code of the run (0, 1, 3 or 130), or to 77 if it is refused. Rejects if the cluster is locked.
 */
export async function planAndRun(io: CliIo, invocation: Invocation): Promise<number> {
  return withSession(io, invocation.options, (session) => planInSession(session, invocation, runPlan));
}

/**
 * Plans and runs the action, and plans again after each run that only collected evidence. Resolves to 3 if that never
 * leads to a final plan.
 */
export async function planInSession(
  session: Session,
  invocation: Invocation,
  run: typeof runPlan,
  first?: SessionPlan,
): Promise<number> {
  const {io} = session;
  const language = languageOf(invocation.options, io.env);
  for (let collected = 0; ; collected += 1) {
    const {answer, snapshot, holders} = (collected === 0 && first) || (await session.plan(invocation.request));
    if (answer.kind === 'refusal') return refused(io, answer, snapshot, invocation);
    if (answer.kind === 'plan') await invocation.planned?.(session, snapshot, language, answer.plan);
    if (invocation.flags.dryRun) return dryRun(session, answer, invocation, language);
    if (answer.kind === 'needs-evidence' && collected === maxEvidenceRuns)
      return undecided(io, answer, invocation, language);
    // Report the lock before asking for confirmation. The Runner checks again when it acquires the lock.
    if (holders.length > 0) throw lockedError(holders);
    const exitCode = await run(session, answer, invocation, language);
    if (exitCode === 0 && answer.plan.continues)
      return continueWhenUnblocked(session, {...invocation, repeats: maxRepeats}, answer.plan, run);
    const {repeats = 0} = invocation;
    if (exitCode === exitCodeOfError('refused') && repeats > 0)
      return continueWhenUnblocked(session, {...invocation, repeats: repeats - 1}, answer.plan, run);
    if (answer.kind === 'plan' || exitCode !== 0) return exitCode;
  }
}

/** Waits until the next part of a multi-part operation is no longer refused, and runs it without a new confirmation. */
async function continueWhenUnblocked(
  session: Session,
  invocation: Invocation,
  done: Plan,
  run: typeof runPlan,
): Promise<number> {
  const {signal} = session.io;
  let lastBlockerCode = '';
  const plan = async (): Promise<SessionPlan> => {
    const planned = await session.plan(invocation.request);
    if (planned.answer.kind !== 'refusal') return planned;
    const [blocker] = planned.answer.findings;
    if (blocker !== undefined && blocker.code !== lastBlockerCode)
      session.io.stderr(`… ${findingText(blocker, languageOf(invocation.options, session.io.env))}\n`);
    lastBlockerCode = blocker?.code ?? '';
    return planned;
  };
  if (signal.aborted) return 130;
  const next = await retry(plan, {until: ({answer}) => answer.kind !== 'refusal', ...continuationWait, signal});
  if (signal.aborted) return 130;
  return planInSession(
    session,
    {
      ...invocation,
      flags: {
        ...invocation.flags,
        yes: true,
        confirm: done.target,
        reason: invocation.flags.reason ?? String(done.title),
      },
    },
    run,
    next,
  );
}

/** Every run succeeded, but the requested operation was not done, so the exit code must not be 0. */
function undecided(
  io: CliIo,
  {plan, why: reasonField}: NeedsEvidence,
  {options}: Invocation,
  language: Language,
): number {
  if (options.json)
    io.stdout(`${JSON.stringify({schema: 1, action: plan.action, result: 'unknown', why: reasonField})}\n`);
  else io.stderr(runText(language, 'undecided', {times: maxEvidenceRuns, why: translate(reasonField, language)}));
  return 3;
}

function refused(
  io: CliIo,
  answer: Extract<PlanResult, {kind: 'refusal'}>,
  snapshot: Snapshot,
  {options}: Invocation,
): number {
  const text = refusalText(answer.findings, languageOf(options, io.env), answer.evidence);
  // A refusal that includes evidence explains unreachable hosts itself.
  const loginError = answer.evidence === undefined ? loginErrorOf(answer.findings, snapshot) : undefined;
  if (loginError !== undefined) {
    // Only the refusal says how to proceed if the host stays down.
    if (!options.json && isNoResponse(loginError.code)) io.stderr(text);
    throw loginError;
  }
  if (options.json) io.stdout(`${JSON.stringify(refusalJson(answer))}\n`);
  else io.stderr(text);
  return 77;
}

function refusalJson({findings, evidence}: Extract<PlanResult, {kind: 'refusal'}>): object {
  return {schema: 1, refused: true, findings, ...(evidence === undefined ? {} : {evidence})};
}

type NeedsEvidence = Extract<PlanResult, {kind: 'needs-evidence'}>;

export async function runPlan(
  session: Session,
  answer: Planned,
  invocation: Invocation,
  language: Language,
): Promise<number> {
  const {io, loaded, answers, login} = session;
  const {plan} = answer;
  const willPrompt = !invocation.flags.yes && io.stdinIsTty;
  if (!invocation.options.json || willPrompt) showPlan(io, plan, answer, language, invocation);
  const reason = await confirmPlan(io, plan, {...invocation.flags, rolling: invocation.rolling, language});
  await invocation.confirmed?.();
  const reasonField = reason === undefined ? {} : {reason};
  // Build the executable here, where progress can be shown. The Runner would build it silently.
  if (plan.steps.some(({operation}) => operation.kind === 'program')) await freshProgram(io.stderr);
  const {runId, once} = await startRun({
    ...{loaded, answers, request: invocation.request, plan, ...reasonField, env: io.env},
    ...(login === undefined ? {} : {login}),
  });
  const {json, verbose} = invocation.options;
  const summary = invocation.summary === undefined ? {} : {summary: invocation.summary};
  const ended = (progress: RunProgress): void => io.stderr(firstPasswordText(progress, once, language));
  const prelude = answer.kind === 'needs-evidence' || invocation.prelude === true || plan.continues === true;
  const following = {prelude, isRepeatedIfRefused: (invocation.repeats ?? 0) > 0};
  return attachRun(io, runId, {json, verbose, language, cancelOnInterrupt: true, ...following, ended, ...summary});
}

/** An operator who confirms sees the whole plan. With --yes, the run's own output shows the steps. */
function showPlan(io: CliIo, plan: Plan, answer: Planned, language: Language, invocation: Invocation): void {
  if (answer.kind === 'needs-evidence')
    io.stderr(`${runText(language, 'evidenceFirst', {why: translate(answer.why, language)})}\n`);
  const {verbose} = invocation.options;
  if (!invocation.flags.yes || verbose) io.stderr(planText(plan, language, verbose));
  else {
    const lines = [...evidenceLines(plan.evidence, language), ...changeLines(plan, language), lossText(plan, language)];
    for (const line of lines) io.stderr(`${line}\n`);
    for (const note of plan.notes) if (note.level !== 'info') io.stderr(`${noteText(note, language)}\n`);
  }
}
