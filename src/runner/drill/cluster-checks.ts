// Preflight: everything green for long enough, nothing left of another drill, and not too soon after the last one.

import type {DrillSpec} from '../../core/drill/drill.ts';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import type {Finding} from '../../core/finding.ts';
import type {Incident} from '../../core/incident.ts';
import {withIncidents} from '../../core/incident.ts';
import {concat, joinTexts, type Text} from '../../core/message.ts';
import type {PlanResult} from '../../core/plan.ts';
import {findingPhrase} from '../../text/findings.ts';
import {t} from '../../text/phrases.ts';
import type {DrillDeps, Judged} from './drill-deps.ts';
import {lastDrillAge} from './fault.ts';
import {pause} from './stream.ts';

/** Seconds between two drills (docs/services.md#cooldowns); in a lab nobody works meanwhile. */
const cooldown = {real: 900, lab: 5} as const;
/** How much longer than asked for we wait for green before we give up. */
const patienceMs = 90_000;

/** Rejects with `refused` and every reason. */
export async function checkPreflight(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  await refuseTooSoon(spec, deps, signal);
  const begun = performance.now();
  let greenSince: number | null = null;
  for (;;) {
    const at = performance.now();
    const judged = await deps.support.read(signal);
    const green = isGreen(judged, deps);
    greenSince = green ? (greenSince ?? at) : null;
    if (greenSince !== null && performance.now() - greenSince >= spec.waits.preflightMs) return;
    const why = deps.stopRequested();
    if (why !== null) throw refused(spec, why);
    if (!green) deps.progress(t('waiting for the cluster to be healthy: {why}', {why: whatIsWrong(judged, deps)}));
    if (performance.now() - begun > spec.waits.preflightMs + patienceMs) {
      throw refused(spec, t('a drill needs a healthy cluster: {why}', {why: whatIsWrong(judged, deps)}));
    }
    await pause(Math.min(5_000, Math.max(500, spec.waits.preflightMs / 10)), signal);
  }
}

async function refuseTooSoon(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const {config} = deps.support;
  const wait = config.lab ? cooldown.lab : cooldown.real;
  for (const {hostname} of config.nodes.controllers) {
    const age = await lastDrillAge(hostname, deps, signal);
    if (age === null || age >= wait) continue;
    const left = wait - age;
    if (config.lab) await pause(left * 1000, signal);
    else
      throw refused(
        spec,
        t('the last drill was {age} s ago (on {host}); wait {left} s more', {age, host: hostname, left}),
      );
  }
}

/** In a lab an address that earlier drills moved is no reason to wait ten minutes. */
export function blockers({findings}: Judged, deps: DrillDeps): readonly Finding[] {
  return findings.filter(({level, code}) => level !== 'info' && !(deps.support.config.lab && code === 'VipFlapping'));
}

export function isGreen(judged: Judged, deps: DrillDeps): boolean {
  const flaps = deps.support.config.lab && judged.level === 'warning';
  return (judged.level === 'ok' || flaps) && blockers(judged, deps).length === 0;
}

/**
 * What stays against green after a fault because nobody but an operator mends it: a Redis cluster leaves its masters where its
 * failovers have put them (and may then lose no further controller). [] where anything else is wrong too, or nothing is.
 */
export function leftToOperator(judged: Judged, deps: DrillDeps): readonly Finding[] {
  const left = blockers(judged, deps);
  const together = left.filter(({code}) => code === 'RedisClusterColocatedMasters');
  const follows = ({code, params}: Finding): boolean => code === 'NoTolerance' && params?.['services'] === 'redis';
  return left.every((each) => together.includes(each) || follows(each)) ? together : [];
}

export function whatIsWrong(judged: Judged, deps: DrillDeps): Text {
  const found = blockers(judged, deps);
  const [worst] = found;
  if (worst === undefined) return t('the cluster status is {level}', {level: judged.level});
  const first = concat`${worst.code}: ${findingPhrase(worst)}`;
  return found.length > 1 ? t('{first} (and {count} more)', {first, count: found.length - 1}) : first;
}

function refused(spec: DrillSpec, what: Text): HpchaError {
  return new HpchaError({code: 'refused', where: spec.drill, what, hint: t('no fault was injected')});
}

// What is seen of the cluster while a drill lasts, and whether it is such that the drill has to end at once.

/** Seen while a fault lasts, these end it at once: data is at stake (docs/services.md#drill-engine). */
const abortCodes = /SplitBrain|TwoPrimaries|DualControl|Diverged/;

type Watched = Pick<DrillDeps, 'progress'> & {readonly support: Pick<DrillDeps['support'], 'read'>};

export type Seen = {readonly code: string; readonly where: string; readonly at: number};

export class Impact {
  readonly #deps: Watched;
  readonly #now: () => number;
  readonly #seen = new Map<string, Seen>();
  readonly #after: Finding[] = [];
  #found: Finding | null = null;
  #incidents: readonly Incident[] = [];

  /** `now`: milliseconds since the drill began. */
  constructor(deps: Watched, now: () => number) {
    this.#deps = deps;
    this.#now = now;
  }

  /** Every finding, when it was first seen. */
  get seen(): readonly Seen[] {
    return [...this.#seen.values()];
  }

  /** What ends the drill; null: nothing so far. */
  get found(): Finding | null {
    return this.#found;
  }

  /** The same, seen only after the fault was taken back: too late to end anything, and the worst news of the report. */
  get afterRestore(): readonly Finding[] {
    return this.#after;
  }

  /** Looks while the fault lasts. A look that fails is told and ends nothing: the fault may be the reason for it. */
  async look(signal: AbortSignal): Promise<void> {
    try {
      const worst = this.#take(await this.#deps.support.read(signal));
      this.#found ??= worst;
    } catch (thrown) {
      this.#deps.progress(t('a status check failed: {why}', {why: toHpchaError(thrown, 'drill').text}));
    }
  }

  /** Takes in a look that was made for another purpose, after restore. */
  lookedAfterRestore(judged: Judged): void {
    const worst = this.#take(judged);
    if (worst !== null && !this.#after.some(({code}) => code === worst.code)) this.#after.push(worst);
  }

  /** The causes that were told meanwhile, oldest first. */
  get causes(): readonly Finding[] {
    return this.#incidents
      .map(({cause}) => cause)
      .filter(({code}) => code !== 'DrillResidue')
      .toReversed();
  }

  #take({findings, incidents = []}: Judged): Finding | null {
    this.#incidents = withIncidents(this.#incidents, incidents);
    for (const {code, where, level} of findings) {
      // The mark that this drill itself has left on its target is no news.
      if (level === 'info' || code === 'DrillResidue' || this.#seen.has(`${code} ${where}`)) continue;
      this.#seen.set(`${code} ${where}`, {code, where, at: Math.round(this.#now())});
    }
    // A first sample of such a thing is a suspicion, and says so by its level (docs/services.md#second-sample).
    return findings.find(({code, level}) => level === 'critical' && abortCodes.test(code)) ?? null;
  }
}

// What must be refused, and what must be seen, while a fault lasts: asked for real, with the plan as the answer.

type Asked = Pick<DrillDeps, 'progress'> & {readonly support: Pick<DrillDeps['support'], 'ask'>};

/** What was not refused or not seen, as findings. */
export async function checkRefusals(
  {mustRefuse, mustSee, drill, target}: DrillSpec,
  seen: readonly {readonly code: string}[],
  deps: Asked,
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  const found: Finding[] = [];
  for (const action of mustRefuse) {
    const answer = await deps.support.ask(action, signal);
    deps.progress(concat`${action}: ${answerText(answer)}`);
    if (isHarmless(answer)) continue;
    found.push({code: 'DrillNotRefused', level: 'critical', where: target, params: {drill, action}});
  }
  for (const code of mustSee) {
    if (seen.some((each) => each.code === code)) continue;
    found.push({code: 'DrillNotSeen', level: 'warning', where: target, params: {drill, code}});
  }
  return found;
}

/**
 * A safe plan is as good as a refusal: beside a Primary component bootstrap-galera only starts what is missing, which joins
 * whatever its files claim (B1, docs/services.md#galera-bootstrap).
 */
function isHarmless(answer: PlanResult): boolean {
  return answer.kind === 'refusal' || answer.plan.danger === 'safe';
}

function answerText(answer: PlanResult): Text {
  if (answer.kind === 'refusal') return `refused: ${answer.findings.map(({code}) => code).join(', ')}`;
  return isHarmless(answer)
    ? t('only a safe plan: {title}', {title: answer.plan.title})
    : t('NOT refused: {title}', {title: answer.plan.title});
}

// Waits until the cluster is well again after a fault was taken back, and tells what is not.

/** Two looks in a row must be green before the cluster counts as healed. */
const greenReads = 2;

export type Healed = {
  /** Milliseconds of the drill's clock: the first of the green looks; null: not in time. */
  readonly greenAt: number | null;
  readonly findings: readonly Finding[];
};

/** To be called without canaries: files that are just being written look like files that are to be healed. */
export async function waitUntilHealed(
  spec: DrillSpec,
  deps: DrillDeps,
  impact: Impact,
  now: () => number,
  signal: AbortSignal,
): Promise<Healed> {
  const until = now() + spec.waits.healMs;
  let green = 0;
  let first: number | null = null;
  let wrong: Text = t('the cluster status could not be read');
  while (now() < until) {
    const at = now();
    const judged = await readOrNull(spec, deps, signal);
    if (judged === null) green = 0;
    else {
      impact.lookedAfterRestore(judged);
      const left = leftToOperator(judged, deps);
      green = left.length > 0 || isGreen(judged, deps) ? green + 1 : 0;
      first = green === 0 ? null : (first ?? at);
      if (green >= greenReads) return {greenAt: first, findings: leftToDo(spec, left)};
      wrong = whatIsWrong(judged, deps);
    }
    await pause(1_000, signal);
  }
  const params = {drill: spec.drill, seconds: Math.round(spec.waits.healMs / 1000), what: wrong};
  return {greenAt: null, findings: [{code: 'DrillNotHealed', level: 'critical', where: spec.target, params}]};
}

function leftToDo({drill, target}: DrillSpec, left: readonly Finding[]): readonly Finding[] {
  if (left.length === 0) return [];
  const what = joinTexts(
    left.map((each) => concat`${each.code}: ${findingPhrase(each)}`),
    '; ',
  );
  return [{code: 'DrillLeftToDo', level: 'warning', where: target, params: {drill, what}}];
}

/** null: it failed, which is told; nobody knows then whether all is well. */
async function readOrNull({drill}: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<Judged | null> {
  try {
    return await deps.support.read(signal);
  } catch (thrown) {
    if (signal.aborted) throw thrown;
    deps.progress(t('a status check failed: {why}', {why: toHpchaError(thrown, drill).text}));
    return null;
  }
}
