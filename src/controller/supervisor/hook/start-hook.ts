// Installs the hook before slurmctld starts, and proves afterwards that it works with the installed Slurm.

import {leasePaths, type SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import type {Slurmctld} from '../active/slurmctld.ts';
import {errorText, timeoutSignal} from '../runtime.ts';
import type {System} from '../system/system.ts';

/** A save of a very large queue on a busy disk takes a while. */
const proofTimeoutMs = 60_000;

/** The hook has sent these reports before the reply to the request, so this is only the time to read them. */
const reportTimeoutMs = 1000;

/** Resolves to why slurmctld has to start without the hook, or to null. */
export async function installHook(system: System, {slurmctld}: SupervisorSettings): Promise<string | null> {
  const library = system.hookLibrary();
  if (library === null) return 'this build has no hook for the CPU architecture of the host';
  // A former slurmctld that hangs may still have the old file mapped.
  await system.files.writeFile(`${leasePaths.hook}.new`, library, {mode: 0o644});
  await system.files.rename(`${leasePaths.hook}.new`, leasePaths.hook);
  const {failed, stderr} = await system.run(slurmctld, ['-V'], {env: {LD_PRELOAD: leasePaths.hook}, reject: false});
  return failed || stderr.includes(leasePaths.hook) ? `slurmctld cannot load the hook: ${errorText(stderr)}` : null;
}

/**
 * Sends a request whose reply the hook must see, and waits for the save that this forces. Resolves to why the hook does
 * not work, or to null. The hook holds nothing until then, so a slurmctld with a failed proof runs as it does without it.
 */
export async function proveHook(
  system: System,
  daemon: Slurmctld,
  holds: boolean,
  stop: AbortSignal,
): Promise<string | null> {
  const {hook} = daemon;
  const interrupted = AbortSignal.any([stop, daemon.exited]);
  const givenUp = AbortSignal.any([interrupted, timeoutSignal(system, proofTimeoutMs)]);
  while (!givenUp.aborted) {
    const [request] = await Promise.allSettled([daemon.requestSave()]);
    if (request.status === 'fulfilled') break;
    await system.sleep(200, givenUp);
  }
  if (!(await hook.awaitReport('ready', reportTimeoutMs, interrupted)))
    return 'the hook does not recognize the save thread of this Slurm version';
  if (!(await hook.awaitReport('waiting', reportTimeoutMs, interrupted)))
    return 'the hook does not see the replies of slurmctld';
  if (!(await hook.awaitReport('saved', proofTimeoutMs, interrupted)))
    return `slurmctld did not save within ${proofTimeoutMs / 1000} s of the hook's request`;
  if (!holds) return null;
  hook.startHolding();
  // The command cannot be withdrawn, so this slurmctld must not run as one without a hook.
  if (!(await hook.awaitReport('holding', proofTimeoutMs, interrupted))) throw new Error('the hook does not respond');
  return null;
}
