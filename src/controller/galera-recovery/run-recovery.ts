// `hpcha-tui helper recover-galera`: one attempt of the automatic recovery. It plans and runs as `bootstrap-galera`
// does, with the ordinary Runner, and reaches the other controllers through their `galera-peer` helpers. Its output
// goes to the systemd journal.

import {open, rm} from 'node:fs/promises';
import {
  automaticOperator,
  automaticRecoveryAction,
  recoveryStateDirectory,
  runInProgressFile,
} from '../../base/core/galera-recovery.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {systemClock} from '../../base/system/clock.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {probeAndPlan} from '../../engine/operate/plan-action.ts';
import {runUnattended} from '../../engine/operate/run-unattended.ts';
import {holderText, lockHolders, readLocks} from '../../engine/runner/lock/read-locks.ts';
import {recordOrphan, releaseOrphan} from '../../engine/runner/lock/release-orphan.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import type {Transport} from '../../engine/transport/host.ts';
import {openTransport} from '../../engine/transport/open-transport.ts';
import type {PeerAccess} from '../../engine/transport/peer-link.ts';
import {localController} from '../../engine/transport/this-controller.ts';
import {isAbandoned, isOwnLock} from './abandoned-lock.ts';
import {planAfterStart} from './plan-after-start.ts';
import {readRecoverySettings, recoveryPeers} from './recovery-settings.ts';

type Recovery = {
  readonly config: ClusterConfig;
  readonly host: HostName;
  readonly peers: PeerAccess;
  readonly transport: Transport;
  readonly env: Readonly<Record<string, string | undefined>>;
};

const request = {action: automaticRecoveryAction, input: {}, overrides: []};
/** The longest chain is: recover positions, stop the servers, recover their positions, bootstrap. */
const maxRuns = 5;
const planTimeoutMs = 90_000;

/** Resolves to 0 if Galera was recovered, 1 if a run failed, 75 if the cluster is locked, or 77 if it was refused. */
export async function runGaleraRecovery(): Promise<number> {
  const {config, key} = await readRecoverySettings();
  const host = localController(config).hostname;
  const peers = recoveryPeers(key);
  const transport = openTransport(config, {secrets: new Map(), peers});
  const env = {...process.env, HOME: '/root', XDG_STATE_HOME: recoveryStateDirectory};
  try {
    return await recover({config, host, peers, transport, env});
  } finally {
    await transport.close();
  }
}

async function recover(recovery: Recovery): Promise<number> {
  const {config, transport, env} = recovery;
  const plan = (): Promise<PlanResult> =>
    probeAndPlan(request, {config, transport, state: stateDirectory(env)}, AbortSignal.timeout(planTimeoutMs));
  for (let runs = 0; runs < maxRuns; runs += 1) {
    if (await isLocked(recovery, AbortSignal.timeout(planTimeoutMs))) return 75;
    const response = await planAfterStart(plan, systemClock);
    if (response.kind === 'refusal') {
      for (const finding of response.findings) log(`No automatic action (${finding.code}): ${findingText(finding)}`);
      return 77;
    }
    if (!(await runPlan(response.plan, recovery))) return 1;
    if (response.kind === 'plan') return (await isLocked(recovery, AbortSignal.timeout(planTimeoutMs))) ? 75 : 0;
  }
  log(`No decision after ${maxRuns} runs.`);
  return 1;
}

/** Also releases a lock that an earlier attempt of this controller has abandoned. */
async function isLocked({config, host, transport, env}: Recovery, signal: AbortSignal): Promise<boolean> {
  const state = stateDirectory(env);
  const connections = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
  const sights = await readLocks(
    connections.map(({inspector}) => inspector),
    signal,
  );
  const found = lockHolders(sights);
  const isClear = sights.every(({seen}) => seen.kind !== 'lost') && !found.some((holder) => isOwnLock(holder, host));
  if (isClear) await rm(runInProgressFile, {force: true});
  let locked = false;
  for (const holder of found) {
    if (await isAbandoned(holder, host, state)) {
      await releaseOrphan(holder, connections, signal);
      await recordOrphan(holder, {cluster: config.cluster.name, state, env}, connections);
      log(`Released the lock of an interrupted recovery: ${holderText(holder)}`);
    } else {
      log(`The cluster is locked: ${holderText(holder)}`);
      locked = true;
    }
  }
  return locked;
}

/** Resolves to whether the run succeeded. */
async function runPlan(plan: Plan, {config, host, peers, env}: Recovery): Promise<boolean> {
  await markRunInProgress();
  const actor = {user: automaticOperator, console: host};
  const loaded = {config, secrets: new Map()};
  const reason = 'database.auto_recovery';
  return runUnattended({loaded, answers: new Map(), request, plan, reason, actor, peers, env}, log);
}

async function markRunInProgress(): Promise<void> {
  const file = await open(runInProgressFile, 'w', 0o600);
  try {
    await file.sync();
  } finally {
    await file.close();
  }
}

function log(line: string): void {
  process.stdout.write(`${line}\n`);
}
