// The way of every command that changes something: evidence, plan, dry run or confirmation, Runner, and following it.

import {HpchaError} from '../../core/error.ts';
import type {Finding} from '../../core/finding.ts';
import {concat, joinTexts, type Language, type Text, translate} from '../../core/message.ts';
import {type Danger, operationJson, type Plan, type PlanResult, planHash} from '../../core/plan.ts';
import {countsLine, type RunProgress} from '../../core/run-event.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import type {ActionRequest} from '../../operate/plan-action.ts';
import {startRun} from '../../operate/start-run.ts';
import {lockedError} from '../../runner/lock/see-locks.ts';
import {previewPlan} from '../../runner/preview.ts';
import {runText} from '../../text/commands.ts';
import {findingText} from '../../text/findings.ts';
import {t} from '../../text/phrases.ts';
import {pauseUnlessAborted} from '../../transport/errors.ts';
import type {CliIo} from '../io.ts';
import {type CommandOptions, languageOf} from '../options.ts';
import {freshProgram} from '../own-program.ts';
import {firstPasswordText} from './first-password.ts';
import {attachRun, type RunSummary} from './follow-run.ts';
import {evidenceLines, lossText, noteText, planText, previewCounts, previewText, refusalText} from './plan-text.ts';
import type {RunFlags} from './run-flags.ts';
import {type Session, withSession} from './session.ts';

// Confirmation by danger: y, the target's name, or the cluster's name and a reason; by flags without a terminal.

export type ConfirmFlags = {
  readonly yes: boolean;
  readonly confirm?: string;
  readonly reason?: string;
  /** setup and start roll behind health gates: for them a disruptive plan needs no more than --yes. */
  readonly rolling: boolean;
  readonly language: Language;
};

/** Resolves to the reason, if one was given. Rejects with `refused` where the answer is not the one that is wanted. */
export async function confirmPlan(io: CliIo, plan: Plan, flags: ConfirmFlags): Promise<string | undefined> {
  const tier: Danger = plan.danger === 'disruptive' && flags.rolling ? 'safe' : plan.danger;
  const language = flags.language;
  if (flags.yes) return confirmByFlags(plan, tier, flags);
  refuseWithoutTerminal(io, plan, tier);
  if (tier === 'safe') {
    const answer = await io.ask(runText(language, 'carryOut'));
    if (!/^y(es)?$/i.test(answer.trim())) throw notConfirmed(t('nothing was changed'));
    return flags.reason;
  }
  const reason =
    tier === 'destructive' ? (flags.reason ?? (await io.ask(runText(language, 'reason'))).trim()) : flags.reason;
  if (tier === 'destructive' && reason === '') throw notConfirmed(t('a reason is required; nothing was changed'));
  const typed = await io.ask(runText(language, 'type', {name: plan.target}));
  if (typed.trim() !== plan.target)
    throw notConfirmed(t('the name you entered does not match {target}; nothing was changed', {target: plan.target}));
  return reason;
}

function confirmByFlags(plan: Plan, tier: Danger, {confirm, reason}: ConfirmFlags): string | undefined {
  if (tier === 'safe') return reason;
  if (confirm !== plan.target) {
    throw notConfirmed(
      confirm === undefined
        ? t(`this operation is ${tier}, so --yes alone is not enough`)
        : t('--confirm {given} does not match the target, {target}', {given: confirm, target: plan.target}),
      `--yes --confirm ${plan.target} --reason "why"`,
    );
  }
  if (reason === undefined || reason.trim() === '') {
    throw notConfirmed(
      t(`this operation is ${tier}, so a reason is required`),
      `--yes --confirm ${plan.target} --reason "why"`,
    );
  }
  return reason;
}

function refuseWithoutTerminal(io: CliIo, plan: Plan, tier: Danger): void {
  if (io.stdinIsTty) return;
  const flags = tier === 'safe' ? '--yes' : `--yes --confirm ${plan.target} --reason "why"`;
  throw new HpchaError({
    code: 'usage',
    where: plan.action,
    what: t('confirmation is required, but no terminal is attached; nothing was changed'),
    hint: t('add {flags}, or use --dry-run to preview the changes', {flags}),
  });
}

function notConfirmed(what: Text, hint?: Text): HpchaError {
  return new HpchaError({code: 'refused', where: 'confirmation', what, ...(hint === undefined ? {} : {hint})});
}

// A refusal that is only about machines that do not let us in is an error of reaching them, with ssh's own reason.

const waysToFail = ['unreachable', 'auth', 'host-key', 'timeout'] as const;

/** Throws (exit code 69) when every finding is about a host whose login failed; otherwise the refusal speaks for itself. */
export function refuseUnreachable(findings: readonly Finding[], snapshot: Snapshot): void {
  const failed = Object.entries(snapshot.hosts.reach).flatMap(([host, reading]) =>
    reading.kind === 'lost' && waysToFail.some((code) => code === reading.error.code)
      ? [{host, error: reading.error}]
      : [],
  );
  const [first] = failed;
  const explained = findings.every((finding) => failed.some(({host}) => host === finding.where));
  if (first === undefined || !explained) return;
  const what = failed.map(({host, error}) => concat`${host}: ${error.what}`);
  throw new HpchaError({
    code: first.error.code,
    where: failed.map(({host}) => host).join(', '),
    what: failed.length === 1 ? first.error.what : joinTexts([t('cannot be reached'), ...what], '\n'),
    hint: first.error.hint ?? t('restore SSH access to these hosts, then run the command again; nothing was changed'),
  });
}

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

type Planned = Exclude<PlanResult, {kind: 'refusal'}>;
type NeedsEvidence = Extract<PlanResult, {kind: 'needs-evidence'}>;

/** Shows exactly what would change, and changes nothing: there is no writer anywhere in here. */
async function dryRun(session: Session, answer: Planned, wish: Wish, language: Language): Promise<number> {
  const {io, loaded, transport} = session;
  const {plan} = answer;
  const controllers = loaded.config.nodes.controllers.map(({hostname}) => hostname);
  const inspector = (host: string) => transport.connection(host).inspector;
  const previews = await previewPlan(
    plan,
    {secrets: loaded.secrets, controllers, inspector, program: () => freshProgram(io.stderr)},
    io.signal,
  );
  const counts = previewCounts(previews);
  if (wish.options.json) {
    const steps = previews.map(({step, would, diff, why}, index) => {
      const {id, on, title, stage} = step;
      const operation = operationJson(plan, step, index);
      return {id, on, title, stage, operation, would, diff: diff ?? null, why: why ?? null};
    });
    const {action, title, danger, target, stages, mayLose, notes, evidence} = plan;
    const head = {
      schema: 1,
      dryRun: true,
      action,
      title,
      danger,
      target,
      planHash: planHash(plan),
      mayLose,
      notes,
      stages,
      ...(evidence === undefined ? {} : {evidence}),
    };
    io.stdout(`${JSON.stringify({...head, steps, counts})}\n`);
    return counts.failed > 0 ? 1 : 0;
  }
  io.stdout(planText(plan, language));
  if (answer.kind === 'needs-evidence')
    io.stdout(`${runText(language, 'evidence', {why: translate(answer.why, language)})}\n`);
  io.stdout(previewText(plan, previews, language));
  io.stdout(`${runText(language, 'dryRun')}\n${countsLine(counts)}\n`);
  return counts.failed > 0 ? 1 : 0;
}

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
