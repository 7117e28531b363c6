// The flow of every command that changes the cluster: collect evidence, make a plan, preview or confirm it, start the
// Runner and follow the run.

import type {Language} from '../../core/message.ts';
import {translate} from '../../core/message.ts';
import type {Plan, PlanResult} from '../../core/plan.ts';
import type {RunProgress} from '../../core/run-event.ts';
import type {ActionRequest} from '../../operate/plan-action.ts';
import {startRun} from '../../operate/start-run.ts';
import {lockedError} from '../../runner/lock/see-locks.ts';
import {runText} from '../../text/commands.ts';
import {findingText} from '../../text/findings.ts';
import {pauseUnlessAborted} from '../../transport/errors.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import type {CommandOptions} from '../options.ts';
import {freshProgram} from '../own-program.ts';
import {confirmPlan} from './confirm-plan.ts';
import {dryRun} from './dry-run.ts';
import {firstPasswordText} from './first-password.ts';
import type {RunSummary} from './follow-run.ts';
import {attachRun} from './follow-run.ts';
import {evidenceLines, lossText, noteText, planText, refusalText} from './plan-text.ts';
import {refuseUnreachable} from './refuse-unreachable.ts';
import type {RunFlags} from './run-flags.ts';
import type {Session} from './session.ts';
import {withSession} from './session.ts';

export type Wish = {
  readonly request: ActionRequest;
  readonly options: CommandOptions;
  readonly flags: RunFlags;
  /** setup and start: a disruptive plan needs no more than --yes. */
  readonly rolling: boolean;
  /** Another answer follows: where this run ends well, stdout has only that one as JSON. */
  readonly prelude?: true;
  /** What has to be done on this machine once the plan is confirmed and before it begins. */
  readonly confirmed?: () => Promise<void>;
  /** What is said and returned of a finished run beside its own lines. */
  readonly summary?: RunSummary;
};

/** Evidence that an action asks for leads to another plan, but not for ever. */
const mostEvidence = 4;

/** Resolves to the exit code: 0, 1, 3, 130 of a run, 77 refused, 75 locked. */
export async function planAndRun(io: CliIo, wish: Wish): Promise<number> {
  return withSession(io, wish.options, (session) => carryOut(session, wish, runPlan));
}

/** Asks the action, and again after each run that only collected evidence for it; one answer at the end, 3 where none was found. */
export async function carryOut(session: Session, wish: Wish, run: typeof runPlan): Promise<number> {
  const {io} = session;
  const language = languageOf(wish.options, io.env);
  for (let collected = 0; ; collected += 1) {
    const {answer, snapshot, holders} = await session.plan(wish.request);
    if (answer.kind === 'refusal') {
      // An action that shows its evidence says itself what an unreachable machine means for it.
      if (answer.evidence === undefined) refuseUnreachable(answer.findings, snapshot);
      return refused(io, answer, wish, language);
    }
    if (wish.flags.dryRun) return dryRun(session, answer, wish, language);
    if (answer.kind === 'needs-evidence' && collected === mostEvidence) return undecided(io, answer, wish, language);
    // Said before anybody is asked to confirm; the Runner finds out again, under the lock itself.
    if (holders.length > 0) throw lockedError(holders);
    const exitCode = await run(session, answer, wish, language);
    if (exitCode === 0 && answer.plan.continues) return goOn(session, wish, answer.plan, run);
    if (answer.kind === 'plan' || exitCode !== 0) return exitCode;
  }
}

/** Services that have just come back need a moment before the next one may go. */
const settleMs = 180_000;

async function goOn(session: Session, wish: Wish, done: Plan, run: typeof runPlan): Promise<number> {
  const {signal} = session.io;
  const until = performance.now() + settleMs;
  for (let text = ''; performance.now() < until && !signal.aborted; await pauseUnlessAborted(3000, signal)) {
    const {answer} = await session.plan(wish.request);
    if (answer.kind !== 'refusal') break;
    const [first] = answer.findings;
    if (first !== undefined && first.code !== text)
      session.io.stderr(`… ${findingText(first, languageOf(wish.options, session.io.env))}\n`);
    text = first?.code ?? '';
  }
  if (signal.aborted) return 130;
  return carryOut(
    session,
    {...wish, flags: {...wish.flags, yes: true, confirm: done.target, reason: wish.flags.reason ?? String(done.title)}},
    run,
  );
}

/** All that ran has ended well, but what was asked for has not been done: that is no 0. */
function undecided(io: CliIo, {plan, why}: NeedsEvidence, {options}: Wish, language: Language): number {
  if (options.json) io.stdout(`${JSON.stringify({schema: 1, action: plan.action, result: 'unknown', why})}\n`);
  else io.stderr(runText(language, 'undecided', {times: mostEvidence, why: translate(why, language)}));
  return 3;
}

function refused(io: CliIo, answer: Extract<PlanResult, {kind: 'refusal'}>, wish: Wish, language: Language): number {
  if (wish.options.json) io.stdout(`${JSON.stringify(refusalJson(answer))}\n`);
  else io.stderr(refusalText(answer.findings, language, answer.evidence));
  return 77;
}

function refusalJson({findings, evidence}: Extract<PlanResult, {kind: 'refusal'}>): object {
  return {schema: 1, refused: true, findings, ...(evidence === undefined ? {} : {evidence})};
}

export type Planned = Exclude<PlanResult, {kind: 'refusal'}>;
type NeedsEvidence = Extract<PlanResult, {kind: 'needs-evidence'}>;

export async function runPlan(session: Session, answer: Planned, wish: Wish, language: Language): Promise<number> {
  const {io, loaded, answers, login} = session;
  const {plan} = answer;
  const asks = !wish.flags.yes && io.stdinIsTty;
  if (!wish.options.json || asks) showPlan(io, plan, answer, language, wish);
  const reason = await confirmPlan(io, plan, {...wish.flags, rolling: wish.rolling, language});
  await wish.confirmed?.();
  const why = reason === undefined ? {} : {reason};
  // The Runner would make it without a word.
  if (plan.steps.some(({operation}) => operation.kind === 'program')) await freshProgram(io.stderr);
  const {runId, once} = await startRun({
    ...{loaded, answers, request: wish.request, plan, ...why, env: io.env},
    ...(login === undefined ? {} : {login}),
  });
  const {json, verbose} = wish.options;
  const summary = wish.summary === undefined ? {} : {summary: wish.summary};
  const ended = (progress: RunProgress): void => io.stderr(firstPasswordText(progress, once, language));
  const prelude = answer.kind === 'needs-evidence' || wish.prelude === true || plan.continues === true;
  return attachRun(io, runId, {json, verbose, language, cancelOnInterrupt: true, prelude, ended, ...summary});
}

/** Whoever confirms has seen it; with --yes the run's own lines tell the same story. */
function showPlan(io: CliIo, plan: Plan, answer: Planned, language: Language, wish: Wish): void {
  if (answer.kind === 'needs-evidence')
    io.stderr(`${runText(language, 'evidenceFirst', {why: translate(answer.why, language)})}\n`);
  if (!wish.flags.yes || wish.options.verbose) io.stderr(planText(plan, language));
  else {
    for (const line of [...evidenceLines(plan.evidence, language), lossText(plan, language)]) io.stderr(`${line}\n`);
    for (const note of plan.notes) if (note.level !== 'info') io.stderr(`${noteText(note, language)}\n`);
  }
}
