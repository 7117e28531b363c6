// The supervisor: the main process of slurmctld.service. It stands by, and runs slurmctld only while this host holds
// the lease.

import {behindFlag} from '../../base/core/catch-up.ts';
import type {SupervisorProblem, SupervisorStatus} from '../../base/core/facts/slurm-lease.ts';
import {leasePaths, leaseSeconds, maxDiskFaultSeconds} from '../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../base/core/system-code.ts';
import {refreshDaemonConf} from './active/daemon-conf.ts';
import {deleteRetiredJobs, retireState} from './active/prepare-state.ts';
import {RegistrationWatch} from './active/registration.ts';
import {runTerm} from './active/term.ts';
import {type ClusterAccess, openClusterAccess} from './cluster-access.ts';
import {type DiskFault, watchDisk} from './disk-watch.ts';
import {HeldLease} from './lease/held-lease.ts';
import {readControlRecords, readLeaseRecords} from './lease/records.ts';
import {createChangeLogger, errorText, repeatUntil, terminationSignal} from './runtime.ts';
import {readSlurmAccount} from './slurm-account.ts';
import {ReadyDirectory} from './state/ready-directory.ts';
import type {System} from './system/system.ts';

const pollMs = 400;

/** After a failed term the other controllers get the first chance. */
const retryAfterFailureMs = 5000;

/** A holder notices within one renewal that etcd has dropped its lease, and then needs three requests. */
const retakeMs = 2000;

/** Every failover from a controller without power is longer by this time. */
const formerHolderTimeoutMs = 200;

type Attempt = {readonly lease: HeldLease} | {readonly problem: SupervisorProblem | null; readonly isTaken: boolean};

export async function runSupervisor(system: System): Promise<number> {
  system.keepHeapSmall();
  const stop = terminationSignal(system);
  // A reload or a log rotation concerns only an active slurmctld, to which the term forwards it.
  for (const name of ['SIGHUP', 'SIGUSR2'] as const) system.onSignal(name, () => system.log(`received ${name}`));
  const access = await openClusterAccess(system);
  let status: SupervisorStatus = {role: 'standby', problem: null};
  let hasSeenService = false;
  const report = (next: SupervisorStatus): void => {
    status = next;
    hasSeenService ||= next.role === 'active';
  };
  const diskFault = watchDisk(system, leasePaths.data, stop);
  system.publishStatus(leasePaths.supervisorStatus, () => withDiskFault(status, diskFault()));

  // A takeover then needs no space on the root file system, which users may have filled by then.
  await refreshDaemonConf(system, access.settings).catch((thrown: unknown) =>
    system.log(`cannot write the configuration of slurmctld: ${errorText(thrown)}`),
  );

  // A power failure leaves the directory of the last term behind.
  await retireState(system, leasePaths.liveState).catch((thrown: unknown) =>
    system.log(`cannot move the last state directory away: ${errorText(thrown)}`),
  );

  void repeatUntil(system, stop)('look for an active slurmctld', pollMs, async () => {
    if (!hasSeenService && (await isHolderServing(access))) hasSeenService = true;
  });

  const ready = new ReadyDirectory(system, leasePaths.readyState, () => readSlurmAccount(system));
  void repeatUntil(system, stop)('keep the job directories ready', 5000, async () => {
    await deleteRetiredJobs(system, leasePaths.liveState);
    const {head} = await readControlRecords(access.etcd);
    if (head !== null && status.role === 'standby')
      await ready.follow(head, (id) => access.replicas.local.readPack(id));
  });

  const registration = new RegistrationWatch();
  const logChange = createChangeLogger(system);
  // The reason for a failed term stays visible until another host holds the lease for longer than a failing start
  // takes.
  let failure: SupervisorProblem | null = null;
  let freeAt = system.now();
  while (!stop.aborted) {
    const attempt = await tryToAcquire(access, diskFault());
    if ('lease' in attempt) {
      report({role: 'starting', problem: failure});
      failure = await runTerm({
        ...access,
        lease: attempt.lease,
        stop,
        report,
        registration,
        diskFault,
        ready,
        isFailover: hasSeenService,
      });
      if (failure !== null) system.log(`this host gave up the lease: ${failure.detail}`);
      if (failure?.kind === 'quorum') failure = null;
      logChange(null);
      report({role: 'standby', problem: failure});
      await system.sleep(failure === null ? pollMs : retryAfterFailureMs, stop);
      freeAt = system.now();
      continue;
    }
    if (!attempt.isTaken) freeAt = system.now();
    if (system.now() - freeAt > 2 * retryAfterFailureMs) failure = null;
    logChange(attempt.problem === null ? 'standing by' : `cannot take the lease: ${attempt.problem.detail}`);
    report({role: 'standby', problem: attempt.problem ?? failure});
    await system.sleep(pollMs, stop);
  }
  return 0;
}

/** The holder's name alone proves nothing, because etcd still has it for some seconds after a power failure. */
async function isHolderServing(access: ClusterAccess): Promise<boolean> {
  const {holder} = await readLeaseRecords(access.etcd);
  return holder !== null && isServing(access, holder.host, 1000);
}

async function isServing({system, settings}: ClusterAccess, host: string, timeoutMs: number): Promise<boolean> {
  const address = settings.voters.find((voter) => voter.host === host)?.address;
  return address !== undefined && system.acceptsConnection(address, 6817, timeoutMs);
}

/**
 * A gate closes before its lease expires. If the former holder's is still open, etcd has dropped the lease early, and
 * that controller gets the time to take it again. The wait is limited, because any user can listen on that port.
 */
async function yieldToFormerHolder(access: ClusterAccess): Promise<void> {
  const {head} = await readControlRecords(access.etcd);
  if (head === null || head.isFinal || head.host === access.settings.host) return;
  if (await isServing(access, head.host, formerHolderTimeoutMs)) await access.system.sleep(retakeMs);
}

/** The term cannot report a hung disk, because it hangs too. */
function withDiskFault(status: SupervisorStatus, fault: DiskFault | null): SupervisorStatus {
  if (fault === null || fault.ms <= maxDiskFaultSeconds * 1000) return status;
  return {...status, problem: {kind: 'save', detail: fault.detail}, ...(fault.isHung && {isDiskHung: true})};
}

/** A held lease is never contested, so a controller that returns does not take control back. */
async function tryToAcquire(access: ClusterAccess, diskFault: DiskFault | null): Promise<Attempt> {
  const {system, settings, etcd} = access;
  try {
    const {holder, successor} = await readLeaseRecords(etcd);
    // With an old slurm.conf, slurmctld would drop the nodes that were added since, and their jobs.
    if ((await unlessMissing(system.files.readFile(behindFlag, 'utf8')))?.trim() === '1')
      return {problem: {kind: 'behind', detail: 'this host has missed a revision'}, isTaken: holder !== null};
    const isForAnother = successor !== null && successor !== settings.host;
    if (holder !== null || isForAnother) return {problem: null, isTaken: holder !== null};
    if (diskFault !== null) return {problem: {kind: 'save', detail: diskFault.detail}, isTaken: false};
    const munge = await system.run('munge', ['--no-input'], {reject: false, timeout: 5000});
    if (munge.failed) return {problem: {kind: 'host', detail: munge.stderr || 'munge fails'}, isTaken: false};
    await yieldToFormerHolder(access);
    const lease = await HeldLease.acquire(system, etcd, settings.host, leaseSeconds(settings.controllerTimeoutSeconds));
    return lease === null ? {problem: null, isTaken: true} : {lease};
  } catch (thrown) {
    return {problem: {kind: 'quorum', detail: errorText(thrown)}, isTaken: false};
  }
}
