// Guards a slurmctld that has started: opens its gate while it may serve, saves its state, and stops it when the term
// ends.

import type {SupervisorProblem} from '../../../base/core/facts/slurm-lease.ts';
import {slurmGlobals, slurmValue} from '../../../base/core/slurm-conf.ts';
import {leasePaths} from '../../../base/core/slurm-lease.ts';
import {nameSuccessor, readLeaseRecords} from '../lease/records.ts';
import {errorText, repeatUntil} from '../runtime.ts';
import {unreachableFromHere} from '../slurmd-reach.ts';
import type {System} from '../system/system.ts';
import {releaseAbandonedAllocations} from './abandoned-allocations.ts';
import {accountingCheckMs, createAccountingGuard, hasQueuedRecords} from './accounting-connection.ts';
import {createStandbyComparison, type Successor} from './better-standby.ts';
import {recordClosedPartitions} from './closed-partitions.ts';
import {refreshDaemonConf} from './daemon-conf.ts';
import {undrainAfterDuplicateLaunch} from './duplicate-launch.ts';
import {createLeadershipMover} from './etcd-leadership.ts';
import type {NetworkGate} from './network-gate.ts';
import {sweepNodes} from './node-sweep.ts';
import {readRegistration} from './registration.ts';
import {closeRunawayJobsTwice} from './runaway-jobs.ts';
import {digestSlurmConf, forgetConfiguration} from './runtime-changes.ts';
import {createCancellationSaver} from './save-cancellations.ts';
import {saveAndRelease} from './save-loop.ts';
import {SaveWatch, saveWatchMs} from './save-watch.ts';
import {decideServing, type ServeDecision} from './serve-decision.ts';
import type {Slurmctld} from './slurmctld.ts';
import type {StateSaver} from './state-saver.ts';
import type {TermContext} from './term-context.ts';

export type GuardContext = TermContext & {
  readonly daemon: Slurmctld;
  readonly gate: NetworkGate;
  readonly saver: StateSaver;
  /** The configuration with which slurmctld started. */
  readonly conf: string;
  readonly confDigest: string;
  /** Why slurmctld runs without the hook. */
  readonly hookFault: string | null;
  readonly followsOrderlyStop: boolean;
};

const gateRefreshMs = 700;

/**
 * slurmctld saves its state first when it stops. After that it may wait for slurmdbd, which is worth little time in a
 * failover.
 */
const stopPatienceMs = {orderly: 30_000, failover: 5000};

/** The lease waits this long for the stop and the final save, which never finish on a disk that hangs. */
const handoverLimitMs = {orderly: 90_000, failover: 20_000};

/** One round of the guard runs nft, which has a shorter timeout unless it hangs in the kernel. */
const guardRoundLimitMs = 60_000;

/** The other controllers leave the free lease to the chosen successor for so long. */
const reservationSeconds = 5;

/** Resolves to what ended the term, after slurmctld has stopped; null after an orderly stop. */
export async function serveUntilEnd(context: GuardContext): Promise<SupervisorProblem | null> {
  const {system, settings, etcd, lease, daemon, gate, saver, stop, report, registration, conf, hookFault} = context;
  const clusterName = slurmValue(slurmGlobals(conf), 'ClusterName') ?? '';
  const messageTimeoutMs = (Number(slurmValue(slurmGlobals(conf), 'MessageTimeout')) || 10) * 1000;
  const hasHook = hookFault === null;
  const ended = new AbortController();
  let saveError: string | null = null;
  let respondedAt = system.now();
  let isHandoverRequested = false;
  // The supervisor's own reason for an orderly stop. For a restart, the successor is this controller.
  let chosen = null as Successor | null;
  let isStopping = false;
  let confChangedAt = 0;
  let statistics = '';

  const repeat = repeatUntil(system, ended.signal);
  const saveOnce = (): Promise<void> => saveAndRelease(system, daemon.hook, saver);
  const saving = repeat('save the state', 0, saveOnce, (error) => {
    saveError = error;
  });
  if (hasHook)
    sweepNodes(system, daemon.hook, conf, ended.signal).catch((thrown: unknown) =>
      system.log(`cannot request the registration of the compute nodes: ${errorText(thrown)}`),
    );
  void repeat('ping slurmctld', 3000, async () => {
    if (isStopping) return;
    await daemon.ping();
    respondedAt = system.now();
  });
  const saveCancellations = createCancellationSaver(daemon);
  void repeat('save the cancelled jobs', 2000, async () => {
    if (isStopping) return;
    statistics = await daemon.statistics();
    if (!hasHook) await saveCancellations(statistics);
  });
  const saveWatch = new SaveWatch(daemon, saver);
  void repeat('request a save of the new jobs', saveWatchMs, async () => {
    if (!isStopping) await saveWatch.requestIfDue(system.now());
  });
  // This does not wait for sdiag, which hangs if slurmctld holds its locks while it waits for slurmdbd.
  const guardAccounting = createAccountingGuard(system, gate.refuseAccounting, settings);
  void repeat('check the connection to slurmdbd', accountingCheckMs, () =>
    guardAccounting(hasQueuedRecords(statistics)),
  );
  const isAccountingCurrent = (): boolean => statistics !== '' && !hasQueuedRecords(statistics);
  const hasAccounting = slurmValue(slurmGlobals(conf), 'AccountingStorageHost') !== undefined;
  if (hasAccounting) void releaseAbandonedAllocations(system, settings, ended.signal);
  if (hasAccounting && !context.followsOrderlyStop)
    closeRunawayJobsTwice(system, settings, isAccountingCurrent, ended.signal).catch((thrown: unknown) =>
      system.log(`cannot close the runaway jobs: ${errorText(thrown)}`),
    );
  const recordPartitions = async (): Promise<void> =>
    recordClosedPartitions(system, leasePaths.liveState, conf, await daemon.partitionStates());
  void repeat('record the closed partitions', 10_000, async () => {
    if (!isStopping) await recordPartitions();
  });
  void repeat('undrain the nodes that refused a duplicate job', 10_000, async () => {
    if (!isStopping) await undrainAfterDuplicateLaunch(system, daemon);
  });
  void repeat('check for a switchover', 500, async () => {
    const {successor} = await readLeaseRecords(etcd);
    isHandoverRequested = successor !== null && successor !== settings.host;
  });
  // An edit of slurm.conf has to be in the daemon's own file before `scontrol reconfigure` arrives.
  void repeat('update the configuration of slurmctld', 100, async () => {
    const {ctimeMs} = await system.files.stat(settings.slurmConf);
    if (ctimeMs === confChangedAt) return;
    if ((await digestSlurmConf(system, settings.slurmConf)) !== context.confDigest)
      await forgetConfiguration(system, leasePaths.liveState);
    await refreshDaemonConf(system, settings);
    confChangedAt = ctimeMs;
  });
  void repeat('announce the term to the compute nodes', 60_000, gate.announceTerm);
  void repeat('move the leadership of etcd', 3000, createLeadershipMover(system, context.ownMember, context.standbys));
  registration.beginTerm();
  void repeat('check the registration with slurmdbd', 10_000, async () => {
    const found = await readRegistration(system, settings, clusterName);
    if (!isStopping && registration.observe(found, system.now()))
      chosen ??= {host: settings.host, reason: 'it has to register with slurmdbd again'};
  });
  const findBetterStandby = createStandbyComparison(
    daemon,
    (addresses) => unreachableFromHere(system, addresses),
    context.standbys,
  );
  void repeat('compare which controllers reach the compute nodes', 5000, async () => {
    if (!isStopping) chosen = (await findBetterStandby()) ?? chosen;
  });

  const decide = (): ServeDecision =>
    decideServing({
      hasLeaseExpired: lease.ended.aborted,
      leaseRemainingMs: lease.remainingMs(),
      renewalError: lease.renewalError,
      diskFault: context.diskFault(),
      saveDelayMs: saver.delayMs(),
      sinceSaveProgressMs: system.now() - saver.progressAt,
      saveError,
      holdsMessages: saver.holdsMessages,
      messageTimeoutMs,
      overdueSaveMs: Math.max(saveWatch.overdueMs(system.now()), hasHook ? daemon.hook.overdueMs() : 0),
      unresponsiveMs: system.now() - respondedAt,
      maxUnresponsiveMs: Math.max(30, 4 * settings.controllerTimeoutSeconds) * 1000,
    });

  async function guard(): Promise<SupervisorProblem | null> {
    system.log('slurmctld is active');
    let isPaused = false;
    let gateRefreshedAt = Number.NEGATIVE_INFINITY;
    for (;;) {
      lease.keepFor(guardRoundLimitMs);
      if (daemon.exited.aborted) return {kind: 'start', detail: daemon.exitReason()};
      const {kind, problem} = decide();
      if (kind === 'resign') return problem;
      if (stop.aborted || isHandoverRequested || chosen !== null) return null;
      const shouldPause = kind === 'pause';
      // Behind a closed gate slurmctld would go on scheduling, and would mark the nodes that it cannot reach as down.
      if (shouldPause && !isPaused) daemon.signal('SIGSTOP');
      if (shouldPause !== isPaused || system.now() - gateRefreshedAt > gateRefreshMs) {
        gateRefreshedAt = system.now();
        await (shouldPause ? gate.close() : gate.openDuring(lease));
      }
      if (isPaused && !shouldPause) daemon.signal('SIGCONT');
      // A paused slurmctld can neither respond nor save.
      if (shouldPause) {
        respondedAt = system.now();
        saveWatch.forgetRequests();
        daemon.hook.restartOverdueClock();
      }
      if (shouldPause !== isPaused)
        system.log(kind === 'pause' ? `slurmctld is paused: ${problem.detail}` : 'slurmctld continues');
      isPaused = shouldPause;
      report({role: isPaused ? 'paused' : 'active', problem, ...(!hasHook && {hookFault})});
      await system.sleep(100, lease.ended);
    }
  }

  try {
    const problem = await guard();
    const manner = problem === null ? 'orderly' : 'failover';
    lease.keepFor(handoverLimitMs[manner]);
    isStopping = true;
    report({role: 'stopping', problem});
    system.log(`stopping slurmctld: ${problem?.detail ?? chosen?.reason ?? 'requested by an operator'}`);
    // In an orderly stop slurmctld first finishes what it is sending to clients and nodes.
    if (problem === null) void repeat('keep the gate open', gateRefreshMs, () => gate.openDuring(lease));
    else await gate.close();
    if (problem === null)
      await Promise.race([Promise.allSettled([recordPartitions()]), system.sleep(2000, ended.signal)]);
    const isFinal = await daemon.stop(stopPatienceMs[manner]);
    ended.abort();
    await saving;
    await saveFinalState(system, saver, isFinal);
    const isOverruled = problem !== null || stop.aborted || isHandoverRequested;
    if (chosen !== null && !isOverruled) await nameSuccessor(etcd, chosen.host, reservationSeconds);
    return problem;
  } finally {
    ended.abort();
  }
}

async function saveFinalState(system: System, saver: StateSaver, isFinal: boolean): Promise<void> {
  try {
    await saver.save({thorough: true, isLast: true, isFinal});
  } catch (thrown) {
    system.log(
      `the final state was not committed, so a successor finds it only while this host is up: ${errorText(thrown)}`,
    );
  }
}
