// Asks an action with fresh evidence: the same for the command line, the console, and the Runner that asks it again.

import {type ActionContext, knownHosts} from '../actions/action.ts';
import {plannerOf} from '../actions/registry.ts';
import {withBundle} from '../bundle/manifest.ts';
import {readSiteFiles} from '../config/load.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {ActionInput, ActionRequest} from '../core/action-form.ts';
import type {PlanResult} from '../core/plan.ts';
import type {HostName} from '../core/service.ts';
import type {Snapshot} from '../core/snapshot.ts';
import {type CollectDeps, collect} from '../monitor/collect.ts';
import {pastOperations} from '../runner/audit/past-operations.ts';
import {pauseUnlessAborted} from '../transport/errors.ts';
import type {Transport} from '../transport/host.ts';
import {namedRun} from './named-run.ts';

export {namedRun} from './named-run.ts'; // FORWARD

/** A machine that is there answers in the end, as do its services; one that may be there gets the time of a slow login. */
const patienceMs = {there: 30_000, unheard: 10_000, gone: 0} as const;

/**
 * Milliseconds from the first look; 0: one look more, whatever it takes. A controller that did not answer us in time but answers the
 * pings of its peers is busy, not gone. Where nobody was reached there is nobody to hear it: a busy network looks the same.
 */
export function patienceFor(snapshot: Snapshot): number {
  const reach = Object.entries(snapshot.hosts.reach);
  const pingsOf = (host: HostName): readonly boolean[] =>
    reach.flatMap(([, reading]) => (reading.kind === 'seen' ? (reading.value.hears?.[host] ?? []) : []));
  const each = reach.map(([host, reading]): keyof typeof patienceMs => {
    if (reading.kind !== 'lost') return 'there';
    if (reading.error.code !== 'timeout') return 'gone';
    const pings = pingsOf(host);
    if (pings.includes(true)) return 'there';
    return pings.includes(false) ? 'gone' : 'unheard';
  });
  return Math.min(patienceMs.there, ...each.map((state) => patienceMs[state]));
}

export type {ActionRequest} from '../core/action-form.ts';

/** What the action said, and the evidence that it said it about. */
export type Asked = {readonly answer: PlanResult; readonly snapshot: Snapshot};

export type AskDeps = {
  readonly config: ClusterConfig;
  readonly transport: Transport;
  /** Where the journals of this machine's runs lie: an action may be about one of them. */
  readonly state: string;
  readonly progress?: CollectDeps['progress'];
};

/** What was given up on a busy machine still runs there and is not asked again until it ends: a look at once would see nothing new. */
const pauseMs = 1_500;

/** A controller that does not answer has nothing to tell that the others do not know. */
const pastMs = 5_000;

/** Collects fresh evidence and asks the action. */
export async function askAction(request: ActionRequest, deps: AskDeps, signal: AbortSignal): Promise<PlanResult> {
  return (await askWithEvidence(request, deps, signal)).answer;
}

/**
 * The same, with the evidence. A refusal on evidence with holes is asked again: one look that came too late on a busy machine
 * is no reason to send somebody away (a first bad sample is looked at again).
 */
export async function askWithEvidence(request: ActionRequest, deps: AskDeps, signal: AbortSignal): Promise<Asked> {
  const since = performance.now();
  const {transport, state, config} = deps;
  const controllers = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
  // Beside the looks, and no longer than they take on a cluster that has lost a controller.
  const soon = AbortSignal.any([signal, AbortSignal.timeout(pastMs)]);
  const remembered = pastOperations(state, config.cluster.name, controllers, soon);
  const run = await namedRun(request.input, state);
  for (let reads = 1; ; reads += 1) {
    const snapshot = {
      ...(await withBundle(await read(request, deps, signal), config.packages?.offline)),
      siteFiles: await readSiteFiles(config),
    };
    const past = await remembered;
    const answer = planOf(request, snapshot, config, {past, ...run});
    if (answer.kind !== 'refusal' || !hasHoles(snapshot) || signal.aborted) return {answer, snapshot};
    if (reads > 1 && performance.now() - since > patienceFor(snapshot)) return {answer, snapshot};
    await pauseUnlessAborted(pauseMs, signal);
  }
}

function read(request: ActionRequest, {config, transport, progress}: AskDeps, signal: AbortSignal): Promise<Snapshot> {
  return collect(
    plannerOf(request.action).needs,
    {config: narrowed(config, request), transport, now: () => Date.now(), progress},
    signal,
  );
}

/** With `setup --nodes` the other compute nodes are not looked at, and so are in no plan. */
export function narrowed(config: ClusterConfig, {action, input}: ActionRequest): ClusterConfig {
  if (action !== 'phases' || input['nodes'] === undefined) return config;
  const wanted = new Set(knownHosts(config, String(input['nodes']), 'setup'));
  return {
    ...config,
    nodes: {...config.nodes, compute_nodes: config.nodes.compute_nodes.filter(({hostname}) => wanted.has(hostname))},
  };
}

function hasHoles(snapshot: Snapshot): boolean {
  const perHost = Object.values(snapshot.hosts).flatMap((column) => Object.values(column));
  return [...perHost, ...Object.values(snapshot.shared)].some((reading) => reading.kind === 'lost');
}

function planOf(
  request: ActionRequest,
  snapshot: Snapshot,
  config: ClusterConfig,
  known: Pick<ActionContext<ActionInput>, 'run' | 'runIsOver' | 'past'>,
): PlanResult {
  const {input, overrides} = request;
  return plannerOf(request.action).plan({snapshot, config, input, overrides, ...known});
}
