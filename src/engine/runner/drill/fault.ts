// Arms, injects and undoes a drill's fault. The Runner undoes it with the same script that the dead-man timer would
// run.

import {script} from '../../../base/core/argv.ts';
import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {HostName} from '../../../base/core/service.ts';
import {retry} from '../../../base/system/retry.ts';
import {t} from '../../../base/text/phrases.ts';
import {commandFailed} from '../operations/contract.ts';
import {armDeadMan, restoreHost} from './dead-man.ts';
import type {DrillDeps, Power} from './drill-deps.ts';

/** The hosts whose fault must be undone, either by the Runner or by a dead-man timer. */
export type Armed = {readonly scripted: readonly HostName[]; readonly powered: readonly PoweredOff[]};
type PoweredOff = {readonly host: HostName; readonly disarm: () => Promise<void>};

/** Rejects if a dead-man timer cannot be armed. No fault may be injected in that case. */
export async function arm(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<Armed> {
  const scripted = spec.injections.filter(({via}) => via === 'script').map(({on}) => on);
  await Promise.all(scripted.map((host) => armDeadMan(host, spec, deps, signal)));
  const powered: PoweredOff[] = [];
  for (const {via, on} of spec.injections) {
    if (via === 'power')
      powered.push({host: on, disarm: await requirePowerControl(spec, deps).arm(on, spec.ttlSeconds)});
  }
  return {scripted, powered};
}

/** `onEffect` is called once per host, at the moment when the fault takes effect. */
export async function inject(
  spec: DrillSpec,
  deps: DrillDeps,
  signal: AbortSignal,
  onEffect: () => void,
): Promise<void> {
  await Promise.all(
    spec.injections.map(async (injection) => {
      if (injection.via === 'power') return requirePowerControl(spec, deps).off(injection.on, onEffect);
      const argv = script('hpcha-drill-inject', injection.script);
      const onLine = (line: string): void => {
        if (line.trim() === 'injecting') onEffect();
      };
      const {writer} = deps.connection(injection.on);
      const output = await writer.run(argv, deps.permit, {timeoutMs: 60_000, onLine}, signal);
      if (output.exitCode !== 0) throw commandFailed(injection.on, argv, output);
    }),
  );
  await assertStillReachable(spec, deps, signal);
}

/**
 * A fault may cut a controller off from its peers, but never from the Runner. Otherwise only the dead-man timer could
 * undo it.
 */
async function assertStillReachable(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  for (const {via, on} of spec.injections) {
    if (via === 'power') continue;
    const {inspector} = deps.connection(on);
    const response = inspector.inspect(['true'], {timeoutMs: 2_000}, signal);
    await response.catch((thrown: unknown) => {
      const what = t(
        '{host} stopped responding after the fault was injected ({why}); its dead-man timer will undo the fault',
        {
          host: on,
          why: toHpchaError(thrown, on).what,
        },
      );
      throw new HpchaError({code: 'unreachable', where: on, what});
    });
  }
}

/** By this time after the dead-man timer fired, a target that it restored should respond again. */
const afterDeadManMs = 60_000;

/**
 * Retries until well after the dead-man timer has fired. A controller may respond late after a fault, and the recovery
 * can be measured only once the fault is known to be undone. Rejects if that is never confirmed.
 */
export async function restore(spec: DrillSpec, deps: DrillDeps, armed: Armed | null): Promise<void> {
  if (armed === null) return;
  const until = performance.now() + spec.ttlSeconds * 1_000 + afterDeadManMs;
  await Promise.all([
    ...armed.scripted.map((host) =>
      retryUndo(() => restoreHost(host, deps, AbortSignal.timeout(150_000)), deps, until),
    ),
    ...armed.powered.map(({host, disarm}) =>
      retryUndo(
        async () => {
          await deps.support.power?.on(host);
          await disarm();
        },
        deps,
        until,
      ),
    ),
  ]);
}

function retryUndo(attempt: () => Promise<void>, deps: DrillDeps, until: number): Promise<void> {
  const retryIf = (thrown: unknown): boolean => {
    if (performance.now() > until) return false;
    deps.progress(t('undoing the fault failed, retrying: {why}', {why: toHpchaError(thrown, 'drill').text}));
    return true;
  };
  return retry(attempt, {retryIf, pauseMs: 2_000});
}

function requirePowerControl(spec: DrillSpec, deps: DrillDeps): Power {
  const {power} = deps.support;
  if (power !== null) return power;
  throw new HpchaError({
    code: 'refused',
    where: spec.drill,
    what: t('this drill powers a controller off and on, which is possible only in a lab on this host'),
  });
}
