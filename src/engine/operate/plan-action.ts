// Probes the cluster and plans an action. The command line, the console and the Runner, which plans again under the
// lock, all use this code.

import {chooseSnapshotHost} from '../../actions/archive/backup.ts';
import {knownHosts} from '../../actions/input-validation.ts';
import {withShellVariableNote} from '../../actions/outdated-file/shell-variables.ts';
import {plannerOf} from '../../actions/registry.ts';
import type {ActionRequest} from '../../base/core/action-form.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {retry} from '../../base/system/retry.ts';
import {withLocalPackages} from '../bundle/local-packages.ts';
import {withBundle} from '../bundle/manifest.ts';
import type {ConfigSource} from '../config/revisions/source.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {readSiteFiles} from '../config/site-files.ts';
import {type CollectDeps, collect} from '../monitor/collect.ts';
import {withStalledDatabases} from '../monitor/follow-galera.ts';
import {pastOperations} from '../runner/audit/past-operations.ts';
import type {Transport} from '../transport/host.ts';
import {listResticSnapshots} from './list-restic-snapshots.ts';
import {loadReferencedRun} from './named-run.ts';
import {shouldProbeAgain} from './probe-again.ts';
import {readBrickMounts} from './read-brick-mounts.ts';
import {readDeployed} from './read-deployed.ts';
import {countJobs, readPower} from './read-power.ts';
import {planWithRevisions} from './revisions/plan-with-revisions.ts';

export type {ActionRequest} from '../../base/core/action-form.ts';

/** The plan or refusal, and the snapshot that it is based on. */
export type PlannedAction = {readonly answer: PlanResult; readonly snapshot: Snapshot};

export type PlanActionDeps = {
  readonly config: ClusterConfig;
  /** Without it, the plan neither compares nor records revisions. */
  readonly source?: ConfigSource | undefined;
  readonly transport: Transport;
  /** The state directory with this host's run logs, which an action may refer to. */
  readonly state: string;
  /** The variables of the file that the operator's shell overrides. */
  readonly shellVariables?: readonly string[] | undefined;
  readonly progress?: CollectDeps['progress'];
};

/**
 * A probe that timed out on a busy host keeps running there and is not repeated until it ends, so an immediate retry
 * would learn nothing.
 */
const retryPauseMs = 1_500;

/** The limit for reading the audit log. An unresponsive controller has no entries that the others lack. */
const auditReadTimeoutMs = 5_000;

/** Probes the cluster and returns the action's plan or refusal. */
export async function probeAndPlan(
  request: ActionRequest,
  deps: PlanActionDeps,
  signal: AbortSignal,
): Promise<PlanResult> {
  return (await probeAndPlanWithSnapshot(request, deps, signal)).answer;
}

/** Also returns the snapshot. */
export async function probeAndPlanWithSnapshot(
  request: ActionRequest,
  deps: PlanActionDeps,
  signal: AbortSignal,
): Promise<PlannedAction> {
  const startedAt = performance.now();
  const {transport, state, config} = deps;
  const controllers = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
  // The audit log is read concurrently with the probes, and takes no longer than they do when a controller is down.
  const auditSignal = AbortSignal.any([signal, AbortSignal.timeout(auditReadTimeoutMs)]);
  const pastOperationsRead = pastOperations(state, config.cluster.name, controllers, auditSignal);
  const run = await loadReferencedRun(request.input, state);
  const readAndPlan = async (reads: number) => {
    const probed = await withLocalPackages(
      await collectWithPowerAndJobs(request, deps, signal),
      config.packages?.local,
    );
    const snapshot = {
      ...(await withBundle(probed, config.packages?.offline)),
      siteFiles: await readSiteFiles(config),
    };
    const past = await pastOperationsRead;
    const context = {snapshot, config, input: request.input, overrides: request.overrides, past, ...run};
    const answer = withShellVariableNote(
      await planWithRevisions(request.action, context, deps, signal),
      deps.shellVariables,
    );
    const attempt = {isRefusal: answer.kind === 'refusal', reads, elapsedMs: performance.now() - startedAt};
    return {answer, snapshot, isFinal: !shouldProbeAgain(snapshot, config, attempt)};
  };
  const {answer, snapshot} = await retry(readAndPlan, {until: ({isFinal}) => isFinal, pauseMs: retryPauseMs, signal});
  return {answer, snapshot};
}

async function collectWithPowerAndJobs(
  request: ActionRequest,
  deps: PlanActionDeps,
  signal: AbortSignal,
): Promise<Snapshot> {
  const {input} = request;
  const {config, transport} = deps;
  const {needsPowerOf, needsJobCount} = plannerOf(request.action);
  const probed = await collectSnapshot(request, deps, signal);
  const hosts = needsPowerOf?.({snapshot: probed, config, input}) ?? [];
  const snapshot = hosts.length === 0 ? probed : {...probed, power: await readPower(hosts, deps, signal)};
  const queries = needsJobCount?.({snapshot, config, input}) ?? [];
  return queries.length === 0 ? snapshot : {...snapshot, jobCount: await countJobs(queries, transport, signal)};
}

async function collectSnapshot(
  request: ActionRequest,
  {config, transport, progress}: PlanActionDeps,
  signal: AbortSignal,
): Promise<Snapshot> {
  const {needs, needsDeployed, needsBrickMounts, needsResticListing, needsStalledDatabases} = plannerOf(request.action);
  const deps = {config: withSelectedNodes(config, request), transport, now: () => Date.now()};
  const probed = await collect(needs, {...deps, progress}, signal);
  const [deployed, brickMounts] = await Promise.all([
    needsDeployed && readDeployed(probed, {config, transport}, signal),
    needsBrickMounts && readBrickMounts(probed, {config, transport}, signal),
  ]);
  const collected = {...probed, ...(deployed && {deployed}), ...(brickMounts && {brickMounts})};
  const snapshot = needsStalledDatabases?.(request.input)
    ? await withStalledDatabases(collected, deps, signal)
    : collected;
  const host = needsResticListing?.(request.input) ? chooseSnapshotHost({snapshot, config}) : undefined;
  if (typeof host !== 'string') return snapshot;
  return {
    ...snapshot,
    resticListing: await listResticSnapshots(transport.connection(host).inspector, signal, request.input),
  };
}

/** With `setup --nodes`, the other compute nodes are not probed and so appear in no plan. */
export function withSelectedNodes(config: ClusterConfig, {action, input}: ActionRequest): ClusterConfig {
  if (action !== 'phases' || input['nodes'] === undefined) return config;
  const wanted = new Set(knownHosts(config, String(input['nodes']), 'setup'));
  return {
    ...config,
    nodes: {...config.nodes, compute_nodes: config.nodes.compute_nodes.filter(({hostname}) => wanted.has(hostname))},
  };
}
