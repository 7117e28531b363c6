// Announces on a controller which service the run is about to change, so that monitoring does not report it as a fault.

import {script} from '../../base/core/argv.ts';
import {toHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import type {Permit} from '../../base/core/permit.ts';
import type {Plan, Step} from '../../base/core/plan.ts';
import {plannedChangeForStep, plannedChangesDirectory} from '../../base/core/planned-change.ts';
import type {HostConnection} from '../transport/host.ts';
import {commandFailed} from './operations/contract.ts';

const announceScript = 'mkdir -p "$1" && : >"$1/$2.$3" && find "$1" -name "$2.*" ! -name "$2.$3" -delete';

/**
 * The returned function announces each change once per controller. It returns an error message instead of throwing,
 * because a missing announcement only causes a false alert and must not stop a repair.
 */
export function createAnnouncer(
  plan: Plan,
  controllers: readonly HostConnection[],
  permit: Permit,
): (step: Step, signal: AbortSignal) => Promise<Text | null> {
  const announced = new Set<string>();
  return async (step, signal) => {
    const change = plannedChangeForStep(plan, step);
    const writer = controllers.find(({host}) => host === step.on)?.writer;
    if (change === undefined || writer === undefined || announced.has(`${step.on} ${change.service}`)) return null;
    announced.add(`${step.on} ${change.service}`);
    const argv = script('hpcha-order', announceScript, plannedChangesDirectory, change.service, change.action);
    try {
      const output = await writer.run(argv, permit, {timeoutMs: 10_000}, signal);
      return output.exitCode === 0 ? null : commandFailed(step.on, argv, output).text;
    } catch (thrown) {
      return toHpchaError(thrown, step.on).text;
    }
  };
}
