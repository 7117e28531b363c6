// Measures the current use of jobs and nodes, with one command on each node. sstat would send slurmctld two requests for
// every job, and has no GPUs before Slurm 23.02.

import {programText} from '../../assets.ts';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {toHpchaError} from '../../base/core/error.ts';
import type {Job} from '../../base/core/job.ts';
import {jobUse, type NodeSample, nodeUse, parseNodeSample, type Resources} from '../../base/core/live-use.ts';
import type {Text} from '../../base/core/message.ts';
import {compressHostlist, expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {conditionOf, type SlurmNode, type UseMode, type WorkloadData} from '../../base/core/workload.ts';
import {t} from '../../base/text/phrases.ts';
import {defineCommand} from '../../probes/read-kit.ts';
import {gpusOf, slurmNodes} from '../config/hosts.ts';
import type {WorkloadSource} from './slurm-client.ts';

const timeoutMs = 12_000;
const minPauseMs = 10_000;
const pausePerRoundTime = 4;
/** After a page has been closed for this long, its samples are not shown again. */
const maxOverdueMs = 60_000;
/** A console keeps a connection to each node that it measures. */
const maxBackgroundNodes = 1000;

class NodeSamples {
  readonly byNode = new Map<string, NodeSample>();
  readonly #failures = new Map<string, Text>();
  #dueAt = 0;
  #isMeasuring = false;

  /** In the background, it returns at once and leaves the results to a later call. Resolves to what is missing. */
  async update(source: WorkloadSource, names: readonly string[], mode: UseMode, signal: AbortSignal) {
    if (mode === 'now') await this.#measure(source, names, signal);
    else if (names.length > maxBackgroundNodes)
      return t('the console measures at most {count} nodes; the commands have the option --use', {
        count: maxBackgroundNodes,
      });
    else if (!this.#isMeasuring && Date.now() >= this.#dueAt && names.length > 0) {
      if (Date.now() > this.#dueAt + maxOverdueMs) this.byNode.clear();
      void this.#measure(source, names, signal);
    }
    const failed = names.filter((name) => this.#failures.has(name));
    const why = this.#failures.get(failed[0] ?? '');
    return why && t('the use on {nodes} was not measured: {why}', {nodes: compressHostlist(failed), why});
  }

  /** Never rejects. */
  async #measure({config, transport}: WorkloadSource, names: readonly string[], signal: AbortSignal): Promise<void> {
    const command = defineCommand('node-use', ['perl', '-e', programText('slurm/node-use.pl')], {timeoutMs});
    const known = new Set(slurmNodes(config).map(({hostname}) => hostname));
    const startedAt = Date.now();
    this.#isMeasuring = true;
    const wanted = new Set(names);
    for (const name of this.byNode.keys()) if (!wanted.has(name)) this.byNode.delete(name);
    const measure = async (name: string): Promise<NodeSample | Text> => {
      if (!known.has(name)) return t('is not a host of this cluster');
      const {stdout} = await transport.connection(name).reader.read(command, signal);
      return parseNodeSample(stdout, Date.now()) ?? t('no output');
    };
    await mapConcurrently(names, async (name) => {
      if (signal.aborted) return;
      const result = await measure(name).catch((thrown: unknown) => toHpchaError(thrown, name).what);
      if (signal.aborted) return;
      this.byNode.delete(name);
      this.#failures.delete(name);
      if (typeof result === 'object' && 'jobs' in result) this.byNode.set(name, result);
      else this.#failures.set(name, result);
    });
    this.#isMeasuring = false;
    this.#dueAt =
      Date.now() + (signal.aborted ? 0 : Math.max(minPauseMs, (Date.now() - startedAt) * pausePerRoundTime));
  }
}

/** The pages of one console share their samples. */
const samplesByTransport = new WeakMap<object, NodeSamples>();

function samplesOf({transport}: WorkloadSource): NodeSamples {
  const samples = samplesByTransport.get(transport) ?? new NodeSamples();
  samplesByTransport.set(transport, samples);
  return samples;
}

function clusterResources({config}: WorkloadSource): Resources {
  const nodes = slurmNodes(config);
  return {
    cpus: nodes.reduce((sum, {cpus}) => sum + cpus, 0),
    memoryBytes: nodes.reduce((sum, {memory}) => sum + memory * 2 ** 20, 0),
    gpus: nodes.flatMap(gpusOf).reduce((sum, {count}) => sum + count, 0),
  };
}

export async function withJobUse(
  source: WorkloadSource,
  jobs: readonly Job[],
  mode: UseMode,
  signal: AbortSignal,
): Promise<Extract<WorkloadData, {kind: 'jobs'}>> {
  const lists = new Set(jobs.flatMap(({state, nodeList}) => (state === 'RUNNING' ? (nodeList ?? []) : [])));
  const samples = samplesOf(source);
  const problem = await samples.update(source, [...new Set([...lists].flatMap(expandHostlist))], mode, signal);
  const context = {cluster: clusterResources(source), now: Date.now()};
  const withUse = (job: Job) => (job.phase === 'running' ? {...job, use: jobUse(job, samples.byNode, context)} : job);
  return {kind: 'jobs', jobs: jobs.map(withUse), ...(problem && {problem})};
}

export async function withNodeUse(
  source: WorkloadSource,
  nodes: readonly SlurmNode[],
  mode: UseMode,
  signal: AbortSignal,
): Promise<Extract<WorkloadData, {kind: 'nodes'}>> {
  const names = nodes.filter(({state}) => !['down', 'off'].includes(conditionOf(state))).map(({name}) => name);
  const samples = samplesOf(source);
  const problem = await samples.update(source, names, mode, signal);
  const withUse = nodes.map((node) => ({...node, use: nodeUse(node, samples.byNode.get(node.name))}));
  return {kind: 'nodes', nodes: withUse, ...(problem && {problem})};
}
