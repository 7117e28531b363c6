// `power on` and `power off`. `power on --all` powers on the controllers, starts the services, and powers on the nodes.

import {hostnames} from '../../actions/hostnames.ts';
import type {ActionInput} from '../../base/core/action-form.ts';
import {translate} from '../../base/core/message.ts';
import {planHash} from '../../base/core/plan-hash.ts';
import type {PowerState} from '../../base/core/power.ts';
import {retry} from '../../base/system/retry.ts';
import {t} from '../../base/text/phrases.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import type {Invocation} from './run/invocation.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';
import {type Session, withSession} from './run/session.ts';

/** How long the services that start at boot, and the automatic recovery of Galera, may keep changing the plan. */
const settleTimeoutMs = 300_000;
const settleIntervalMs = 10_000;

export function runPower(
  io: CliIo,
  options: CommandOptions,
  state: PowerState,
  hosts: string | undefined,
): Promise<number> {
  const flags = runFlags(options);
  const all = options['all'] === true;
  const input = {state, all, force: options['force'] === true, ...(hosts !== undefined && {hosts})};
  const invocation = {request: {action: 'power', input, overrides: flags.overrides}, options, flags, rolling: false};
  const isSiteStart = state === 'on' && all && hosts === undefined && !flags.dryRun;
  return withSession(io, options, (session) =>
    isSiteStart ? startSite(session, invocation) : planInSession(session, invocation, runPlan),
  );
}

/** Every part can be repeated, so the same command continues after a failure. */
async function startSite(session: Session, invocation: Invocation): Promise<number> {
  const {config} = session.loaded;
  const {request} = invocation;
  const part = (action: string, input: ActionInput, isLast: boolean): Invocation => ({
    ...invocation,
    request: {...request, action, input},
    rolling: true,
    ...(!isLast && {prelude: true}),
  });
  const controllers = part('power', {...request.input, part: 'controllers'}, false);
  // The nodes are still off, so they are left out, and so is phase 7, which would run a job.
  const services = part('phases', {from: 1, to: 6, nodes: hostnames(config.nodes.controllers).join(',')}, false);
  // This part has all hosts, because a controller that runs jobs must be resumed too.
  const nodes = part('power', request.input, true);
  for (const next of [controllers, services, nodes]) {
    if (next === services) await awaitStablePlan(session, next);
    if (session.io.signal.aborted) return 130;
    const exitCode = await planInSession(session, next, runPlan);
    if (exitCode !== 0) return exitCode;
  }
  return 0;
}

/** Returns when the same plan was made twice in a row while no run held the lock, or after the timeout. */
async function awaitStablePlan(session: Session, {request, options}: Invocation): Promise<void> {
  const {io} = session;
  io.stderr(`… ${translate(t('waiting for the services that start at boot'), languageOf(options, io.env))}\n`);
  let previous: string | undefined;
  const isStable = async (): Promise<boolean> => {
    const {answer, holders} = await session.plan(request);
    const hash = answer.kind === 'refusal' || holders.length > 0 ? undefined : planHash(answer.plan);
    const isSame = hash !== undefined && hash === previous;
    previous = hash;
    return isSame;
  };
  await retry(isStable, {until: Boolean, pauseMs: settleIntervalMs, timeoutMs: settleTimeoutMs, signal: io.signal});
}
