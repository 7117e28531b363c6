// One term: from taking the lease, through starting and guarding slurmctld, to its final save.

import type {SupervisorProblem} from '../../../base/core/facts/slurm-lease.ts';
import {leasePaths, type SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../../base/core/system-code.ts';
import {installHook, proveHook} from '../hook/start-hook.ts';
import type {Put} from '../lease/etcd.ts';
import {lostJobsPut} from '../lease/records.ts';
import {errorText, repeatUntil, timeoutSignal} from '../runtime.ts';
import {readSlurmAccount} from '../slurm-account.ts';
import {DamagedStateError} from '../state/damage.ts';
import {generationName} from '../state/generation.ts';
import {jobIdRangeOf} from '../state/job-ids.ts';
import {keepLostJobs} from '../state/lost-jobs.ts';
import type {System} from '../system/system.ts';
import {accountingCheckMs, createAccountingGuard} from './accounting-connection.ts';
import {withClosedPartitions} from './closed-partitions.ts';
import {refreshDaemonConf, writeDaemonConf} from './daemon-conf.ts';
import {serveUntilEnd} from './guard.ts';
import {installGate, type NetworkGate} from './network-gate.ts';
import {type PreparedState, prepareState, retireState} from './prepare-state.ts';
import {digestSlurmConf, prepareRecovery} from './runtime-changes.ts';
import {isAccountingUsable, type Slurmctld, startSlurmctld} from './slurmctld.ts';
import {StateSaver} from './state-saver.ts';
import type {TermContext} from './term-context.ts';

/** Loading a large state, or waiting for a slurmdbd that hangs, takes a while. */
const startTimeoutMs = 300_000;

const forwardedSignals = ['SIGHUP', 'SIGUSR2'] as const;

/** Resolves to what ended the term; null after an orderly stop. It releases the lease in every case. */
export async function runTerm(context: TermContext): Promise<SupervisorProblem | null> {
  const {system, settings, replicas, lease} = context;
  let failure: SupervisorProblem['kind'] = 'host';
  let daemon: Slurmctld | undefined;
  let forwarders: readonly (() => void)[] = [];
  try {
    lease.keepFor(startTimeoutMs);
    const head = lease.inheritedHead;
    if (head === null) throw new DamagedStateError('etcd names no saved state');
    const [conf, confDigest, account] = await Promise.all([
      refreshDaemonConf(system, settings),
      digestSlurmConf(system, settings.slurmConf),
      readSlurmAccount(system),
    ]);
    const [prepared, hasAccounting, loadFault] = await Promise.all([
      prepareState(
        system,
        replicas,
        head,
        {directory: leasePaths.liveState, owner: account},
        jobIdRangeOf(conf),
        context.ready,
      ),
      isAccountingUsable(system, settings),
      installHook(system, settings),
    ]);

    failure = 'start';
    const term = prepared.source.term + 1;
    system.log(`term ${term}: starting slurmctld from generation ${generationName(prepared.source)}`);
    const keepsRuntimeChanges = await prepareRecovery(system, leasePaths.liveState, confDigest, context.isFailover);
    if (!keepsRuntimeChanges) {
      system.log('the partitions are taken from slurm.conf, and those that were closed with scontrol stay closed');
      // The guard writes the plain file again as soon as slurmctld has started.
      await writeDaemonConf(system, settings, await withClosedPartitions(system, leasePaths.liveState, conf));
    }
    const gate = await installGate(system, term, account);
    const hasAccountingCache = prepared.nextJobId !== null;
    if (hasAccountingCache && !hasAccounting) await gate.hideAccounting();
    lease.keepFor(startTimeoutMs);
    daemon = startSlurmctld(system, settings, account, {keepsRuntimeChanges, hasHook: loadFault === null});
    const starting = confirmStart(context, daemon, prepared, loadFault);
    const hookFault = await (hasAccountingCache ? limitWaitForAccounting(context, gate, starting) : starting);
    if (hookFault !== null) system.log(`slurmctld acknowledges jobs before they are saved: ${hookFault}`);
    const lostJobs = await reportLostJobs(context, daemon, prepared);

    failure = 'save';
    const holdsMessages = hookFault === null && waitsForReplication(settings);
    const saver = new StateSaver(system, replicas, lease, leasePaths.liveState, prepared, holdsMessages);
    await saver.beginTerm(lostJobs);

    failure = 'host';
    await gate.announceTerm();
    forwarders = forwardedSignals.map((name) => system.onSignal(name, () => daemon?.signal(name)));
    await ensureAccountingCache(system, daemon);
    const followsOrderlyStop = prepared.source.isFinal;
    return await serveUntilEnd({...context, daemon, gate, saver, conf, confDigest, hookFault, followsOrderlyStop});
  } catch (thrown) {
    return context.stop.aborted
      ? null
      : {kind: thrown instanceof DamagedStateError ? 'state' : failure, detail: errorText(thrown)};
  } finally {
    for (const remove of forwarders) remove();
    await daemon?.stop(0);
    await lease.release();
    await retireState(system, leasePaths.liveState);
  }
}

/**
 * A database that blocks only writes passes the test before the start. slurmctld then waits for its registration, and
 * continues from its cache once that connection is reset.
 */
async function limitWaitForAccounting<Result>(
  {system, settings}: TermContext,
  gate: NetworkGate,
  loading: Promise<Result>,
): Promise<Result> {
  const loaded = new AbortController();
  const guardAccounting = createAccountingGuard(system, gate.hideAccounting, settings);
  void repeatUntil(system, loaded.signal)('check the connection to slurmdbd', accountingCheckMs, () =>
    guardAccounting(true),
  );
  return loading.finally(() => loaded.abort());
}

function waitsForReplication(settings: SupervisorSettings): boolean {
  return settings.waitsForReplication !== false;
}

/** Resolves to why slurmctld runs without the hook, or to null. */
async function confirmStart(
  context: TermContext,
  daemon: Slurmctld,
  prepared: PreparedState,
  loadFault: string | null,
): Promise<string | null> {
  const {system, settings, lease, stop} = context;
  await confirmLoadedState(context, daemon, prepared);
  if (loadFault !== null) return loadFault;
  const interrupted = AbortSignal.any([stop, lease.ended]);
  const fault = await proveHook(system, daemon, waitsForReplication(settings), interrupted);
  if (daemon.exited.aborted) throw new Error(daemon.exitReason());
  if (interrupted.aborted) throw new Error('the start was interrupted');
  return fault;
}

/**
 * slurmctld treats a job_state that it cannot open as no state, and exits on one that it cannot read to the end. So if
 * it responds and continues with the job ID from that file, it has loaded the whole queue. Until then the gate is
 * closed.
 */
async function confirmLoadedState(
  {system, lease, stop}: TermContext,
  daemon: Slurmctld,
  {nextJobId: expected}: PreparedState,
): Promise<void> {
  const interrupted = AbortSignal.any([stop, lease.ended, daemon.exited, timeoutSignal(system, startTimeoutMs)]);
  while (!(await daemon.isListening())) {
    await system.sleep(50, interrupted);
    if (interrupted.aborted) break;
  }
  let lastError = 'slurmctld does not listen';
  while (!interrupted.aborted) {
    const [result] = await Promise.allSettled([daemon.nextJobId()]);
    if (result.status === 'fulfilled') {
      if (expected === null || result.value >= expected) return;
      throw new Error(`slurmctld did not load job_state: its next job ID is ${result.value}, not ${expected}`);
    }
    lastError = errorText(result.reason);
    await system.sleep(200, interrupted);
  }
  throw new Error(daemon.exited.aborted ? daemon.exitReason() : `the start did not finish: ${lastError}`);
}

/**
 * Without slurmdbd, slurmctld starts only if its state has a cache of the accounting. It writes that cache every five
 * minutes, when it stops and when it is reconfigured. A new state has none, so a successor could not start during a
 * database outage.
 */
async function ensureAccountingCache(system: System, daemon: Slurmctld): Promise<void> {
  if ((await unlessMissing(system.files.stat(`${leasePaths.liveState}/last_tres`))) === null) daemon.signal('SIGHUP');
}

async function reportLostJobs(
  {system, settings, replicas}: TermContext,
  daemon: Slurmctld,
  {source, unsavedJobs}: PreparedState,
): Promise<readonly Put[]> {
  if (unsavedJobs.size === 0 || source.holdsMessages) return [];
  // slurmctld writes the header before it locks the queue, so job_state may hold a few jobs more than the header says.
  const known = await daemon.knownJobIds();
  const lost = new Map([...unsavedJobs].filter(([id]) => !known.has(id)));
  const directory = replicas.local.lostJobsDirectory;
  const report = await keepLostJobs(system, lost, {cause: 'failover', host: settings.host, directory});
  if (report === null) return [];
  system.log(`${source.host} accepted jobs that it did not save: ${[...lost.keys()].join(' ')}; see ${directory}`);
  return [lostJobsPut(source.termId, report)];
}
