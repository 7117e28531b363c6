// The log that an administrator finds on every controller: /var/log/multihead_cluster/phaseN_<name>.log, plain text.

import {programText} from '../assets.ts';
import {script} from '../core/argv.ts';
import type {Finding} from '../core/finding.ts';
import type {Permit} from '../core/permit.ts';
import type {Plan} from '../core/plan.ts';
import type {RunEvent, RunEventOf} from '../core/run-event.ts';
import type {HostConnection} from '../transport/host.ts';

const directory = '/var/log/multihead_cluster';
const phaseNames = ['prepare', 'glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web', 'verify'] as const;

/** Most of one phase of one run that is copied, in characters; the journal keeps the rest. */
const longest = 256 * 1024;

const append = programText('runner/append-log.sh');

export function phaseLogName(phase: number): string {
  return `phase${phase}_${phaseNames[phase] ?? 'other'}.log`;
}

/** What happened in one phase, a line a step, from events that hold no secrets. */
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
  return text.length <= longest ? text : `${text.slice(0, longest)}\n… truncated; the run log has the rest\n`;
}

/** Copies the log of a phase to every controller that answers; resolves to those that did not take it. */
export async function copyPhaseLog(
  phase: number,
  text: string,
  controllers: readonly HostConnection[],
  permit: Permit,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const argv = script('hpcha-log', append, directory, phaseLogName(phase));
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

/** Lines of a log carry the time of the console in UTC, so that logs of machines in different zones can be laid side by side. */
function time(at: number): string {
  return new Date(at).toISOString();
}

// Copies each phase's log to the controllers as soon as the phase's last stage has ended, while the next one runs.

export class PhaseLogs {
  private readonly plan: Plan;
  private readonly controllers: readonly HostConnection[];
  private readonly permit: Permit;
  private readonly events: () => readonly RunEvent[];
  private readonly begun = new Set<number>();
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
    this.begun.add(phase);
    const more = stages.slice(at + 1).some((stage) => stage.phase === phase);
    if (!more) this.copy(phase);
  }

  /** Also the phase in which a run stopped has something to tell. Resolves to the logs that could not be copied. */
  async finish(): Promise<readonly Finding[]> {
    for (const phase of this.begun) if (!this.copies.has(phase)) this.copy(phase);
    const missing = [...this.copies].map(async ([phase, copy]) =>
      (await copy).map((host): Finding => notCopied(host, phaseLogName(phase))),
    );
    return (await Promise.all(missing)).flat();
  }

  private copy(phase: number): void {
    const text = phaseLogText(this.plan, phase, this.events());
    this.copies.set(phase, copyPhaseLog(phase, text, this.controllers, this.permit, AbortSignal.timeout(15_000)));
  }
}

function notCopied(host: string, log: string): Finding {
  return {code: 'PhaseLogNotCopied', level: 'info', where: host, params: {log}};
}
