// Writes a plain-text log of each phase to every controller, as /var/log/multihead_cluster/phaseN_<name>.log.

import {programText} from '../../assets.ts';
import {script} from '../../base/core/argv.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Permit} from '../../base/core/permit.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {RunEvent, RunEventOf} from '../../base/core/run-event.ts';
import type {HostConnection} from '../transport/host.ts';

const directory = '/var/log/multihead_cluster';
const phaseNames = ['prepare', 'glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web', 'verify'] as const;

/** The maximum number of characters per phase and run. The run log keeps the rest. */
const maxLogCharacters = 256 * 1024;

const appendScript = programText('runner/append-log.sh');

export function phaseLogName(phase: number): string {
  return `phase${phase}_${phaseNames[phase] ?? 'other'}.log`;
}

/** One line for each step of the phase. The events have already been redacted. */
export function phaseLogText(plan: Plan, phase: number, events: readonly RunEvent[]): string {
  const stages = new Set(plan.stages.filter((stage) => stage.phase === phase).map((stage) => stage.id));
  const steps = new Map(plan.steps.filter((step) => stages.has(step.stage)).map((step) => [step.id, step]));
  const lines: string[] = [];
  for (const event of events) {
    if (event.type === 'run-started') lines.push(headline(event));
    if (event.type !== 'step-finished') continue;
    const step = steps.get(event.step);
    if (step === undefined) continue;
    lines.push(`${time(event.at)} ${step.on} ${event.result} ${step.title} (${(event.tookMs / 1000).toFixed(1)} s)`);
    for (const detail of [event.diff, event.saw]) if (detail !== undefined) lines.push(indented(String(detail)));
  }
  const text = `${lines.join('\n')}\n`;
  return text.length <= maxLogCharacters
    ? text
    : `${text.slice(0, maxLogCharacters)}\n… truncated; the run log has the rest\n`;
}

/** Appends the text to the phase's log on every controller. Returns the controllers on which that failed. */
export async function copyPhaseLog(
  phase: number,
  text: string,
  controllers: readonly HostConnection[],
  permit: Permit,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const argv = script('hpcha-log', appendScript, directory, phaseLogName(phase));
  const outcomes = await Promise.allSettled(
    controllers.map(async ({host, writer}) => {
      const output = await writer.run(argv, permit, {stdin: text, timeoutMs: 10_000}, signal);
      return output.exitCode === 0 ? null : host;
    }),
  );
  return outcomes.flatMap((outcome, index) => {
    const host = controllers[index]?.host ?? '';
    return outcome.status === 'fulfilled' && outcome.value === null ? [] : [host];
  });
}

function headline(event: RunEventOf<'run-started'>): string {
  const {actor, reason} = event;
  const who = `${actor.user}${actor.sudoUser === undefined ? '' : ` (${actor.sudoUser})`}@${actor.console}`;
  return `\n== ${time(event.at)} run ${event.runId}: ${event.plan.action} by ${who}${reason === undefined ? '' : `, reason: ${reason}`}`;
}

function indented(text: string): string {
  return text
    .trimEnd()
    .split('\n')
    .map((line) => `    ${line}`)
    .join('\n');
}

/** Log lines use the console's time in UTC, so that logs from different time zones can be compared. */
function time(at: number): string {
  return new Date(at).toISOString();
}

/** Writes each phase's log as soon as its last stage has finished, while the next phase runs. */
export class PhaseLogs {
  private readonly plan: Plan;
  private readonly controllers: readonly HostConnection[];
  private readonly permit: Permit;
  private readonly events: () => readonly RunEvent[];
  private readonly startedPhases = new Set<number>();
  private readonly copies = new Map<number, Promise<readonly string[]>>();

  constructor(plan: Plan, controllers: readonly HostConnection[], permit: Permit, events: () => readonly RunEvent[]) {
    this.plan = plan;
    this.controllers = controllers;
    this.permit = permit;
    this.events = events;
  }

  stageFinished(id: string): void {
    const {stages} = this.plan;
    const at = stages.findIndex((stage) => stage.id === id);
    const phase = stages[at]?.phase;
    if (phase === undefined) return;
    this.startedPhases.add(phase);
    const more = stages.slice(at + 1).some((stage) => stage.phase === phase);
    if (!more) this.copy(phase);
  }

  /**
   * Also writes the log of the phase in which the run stopped. Returns a finding for each log that could not be
   * written.
   */
  async finish(): Promise<readonly Finding[]> {
    for (const phase of this.startedPhases) if (!this.copies.has(phase)) this.copy(phase);
    const missing = [...this.copies].map(async ([phase, copy]) =>
      (await copy).map((host): Finding => logNotWrittenFinding(host, phaseLogName(phase))),
    );
    return (await Promise.all(missing)).flat();
  }

  private copy(phase: number): void {
    const text = phaseLogText(this.plan, phase, this.events());
    this.copies.set(phase, copyPhaseLog(phase, text, this.controllers, this.permit, AbortSignal.timeout(15_000)));
  }
}

function logNotWrittenFinding(host: string, log: string): Finding {
  return {code: 'PhaseLogNotCopied', level: 'info', where: host, params: {log}};
}
