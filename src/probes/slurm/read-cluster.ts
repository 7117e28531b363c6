// Reads the whole Slurm cluster from one controller. It uses summaries only, so that the output stays a few lines long
// even with 10,000 nodes and 100,000 jobs.

import {slurmView} from '../../cluster/slurm.ts';
import {controllersOf, hasGpus} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import type {SlurmClusterFacts} from '../../core/facts/services.ts';
import type {Instant} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {parseGpus} from '../../core/slurm-conf.ts';
import {usageOf} from '../../core/slurm-job.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {HostReader, ReadResult} from '../../transport/host.ts';
import {wholeText} from '../option-files.ts';
import type {PerClusterProbeDefinition} from '../probe.ts';
import {
  slurmAccountingCommand,
  slurmGpusCommand,
  slurmLoadCommand,
  slurmNodesCommand,
  slurmPartitionsCommand,
  slurmQueueCommand,
} from './commands.ts';

const maxNodeGroups = 50;
const maxNodeListLength = 200;

type NodeSummary = Pick<
  SlurmClusterFacts,
  'nodesByState' | 'nodesTotal' | 'nodesNotResponding' | 'nodesDown' | 'badNodes' | 'badNodesLeftOut' | 'unreadLines'
>;

type NodeGroup = {
  readonly base: string;
  readonly flags: string;
  readonly count: number;
  readonly nodes: string;
  readonly reason: string;
};

/** Parses sinfo's `STATE|COUNT|NODES|REASON` lines. Empty output is valid for a cluster without compute nodes. */
export function parseNodes(text: string, where: string): NodeSummary {
  const {groups, unread} = parseGroups(text, where);
  const byState: Record<string, number> = {};
  for (const group of groups) byState[group.base] = (byState[group.base] ?? 0) + group.count;
  const bad = groups.filter(isBad);
  return {
    nodesByState: byState,
    nodesTotal: sum(groups),
    nodesNotResponding: sum(groups.filter(isUnresponsive)),
    nodesDown: sum(groups.filter((group) => isUnresponsive(group) || group.base === 'down')),
    badNodes: bad.slice(0, maxNodeGroups).map((group) => ({
      node: group.nodes.length > maxNodeListLength ? `${group.nodes.slice(0, maxNodeListLength)}…` : group.nodes,
      state: `${group.base}${group.flags}`,
      reason: group.reason,
      count: group.count,
    })),
    badNodesLeftOut: Math.max(0, bad.length - maxNodeGroups),
    ...(unread.length === 0 ? {} : {unreadLines: unread.slice(0, 5)}),
  };
}

/** A reason may span several lines. Malformed group lines are collected in `unread`. Throws if no line is valid. */
function parseGroups(
  text: string,
  where: string,
): {readonly groups: readonly NodeGroup[]; readonly unread: readonly string[]} {
  const groups: NodeGroup[] = [];
  const unread: string[] = [];
  for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
    const [group, before] = [parseGroup(line), groups.at(-1)];
    if (group !== null) groups.push(group);
    else if (before === undefined || before.reason === '' || /^[^|\s]+\|\d/.test(line)) unread.push(line.slice(0, 120));
    else groups[groups.length - 1] = {...before, reason: `${before.reason} ${line.trim()}`};
  }
  if (groups.length > 0 || unread.length === 0) return {groups, unread};
  throw new HpchaError({
    code: 'parse',
    where,
    what: t('cannot parse this line of sinfo output: {line}', {line: unread[0] ?? ''}),
  });
}

function parseGroup(line: string): NodeGroup | null {
  const match = /^([A-Za-z_]+)([^|A-Za-z_]*)\|(\d+)\|([^|]*)\|(.*)$/.exec(line.trimEnd());
  if (match === null) return null;
  const [, base = '', flags = '', count = '0', nodes = '', reason = ''] = match;
  return {base: base.toLowerCase(), flags, count: Number(count), nodes, reason: reason === 'none' ? '' : reason};
}

function sum(groups: readonly NodeGroup[]): number {
  return groups.reduce((total, group) => total + group.count, 0);
}

/** `*` means that the node does not respond to slurmctld. */
function isUnresponsive(group: NodeGroup): boolean {
  return group.flags.includes('*');
}

const badStates = new Set([
  'down',
  'drained',
  'draining',
  'drng',
  'drain',
  'fail',
  'failing',
  'failg',
  'inval',
  'error',
  'unknown',
]);

function isBad(group: NodeGroup): boolean {
  return isUnresponsive(group) || badStates.has(group.base);
}

/** Parses one partition per line: `PartitionName=normal … State=UP … TotalNodes=1 …`. */
export function parsePartitions(text: string): SlurmClusterFacts['partitions'] {
  return text.split('\n').flatMap((line) => {
    const name = /^\s*PartitionName=(\S+)/.exec(line)?.[1];
    if (name === undefined) return [];
    const state = /\sState=(\S+)/.exec(line)?.[1] ?? 'unknown';
    return [{name, state, nodes: Number(/\sTotalNodes=(\d+)/.exec(line)?.[1] ?? '0')}];
  });
}

/**
 * Parses sdiag's `Jobs pending:`, `Jobs running:` and `DBD Agent queue size:`. Throws if the job counts are missing.
 */
export function parseLoad(text: string, where: string): Pick<SlurmClusterFacts, 'jobsByState' | 'dbdQueue'> {
  const pending = numberAfter(text, /^[ \t]*Jobs pending:\s+(\d+)/m);
  const running = numberAfter(text, /^[ \t]*Jobs running:\s+(\d+)/m);
  if (pending === null || running === null) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('the sdiag output has no job counts: {said}', {said: text.slice(0, 120)}),
    });
  }
  return {jobsByState: {pending, running}, dbdQueue: numberAfter(text, /^[ \t]*DBD Agent queue size:\s+(\d+)/m)};
}

function numberAfter(text: string, pattern: RegExp): number | null {
  const found = pattern.exec(text)?.[1];
  return found === undefined ? null : Number(found);
}

/** Parses sacctmgr's `CLUSTER|CONTROLHOST` into the controller that is registered with slurmdbd, or null if none is. */
export function parseControlHost(text: string, clusterName: string): string | null {
  const row = text
    .split('\n')
    .map((line) => line.split('|'))
    .find(([name]) => name?.toLowerCase() === clusterName.toLowerCase());
  const host = row?.[1]?.trim();
  return host === undefined || host === '' ? null : host;
}

export const slurmClusterProbe: PerClusterProbeDefinition<'slurmCluster'> = {
  per: 'cluster',
  id: 'slurmCluster',
  service: 'slurm',
  intervalMs: 5000,
  watchedMs: 20_000,
  timeoutMs: 5000,
  observers,
  async read(reader, {config, now, before}, signal) {
    const {slurm} = config;
    const commands = [slurmNodesCommand(slurm), slurmPartitionsCommand(slurm), slurmLoadCommand(slurm)] as const;
    const known = slurm.accounting ? cachedAccounting(before, reader.host, now()) : null;
    const accounting = slurm.accounting && known === null ? [slurmAccountingCommand(slurm)] : [];
    const [[nodes, partitions, load, dbd], usage] = await Promise.all([
      reader.readAll([...commands, ...accounting], signal),
      readUsage(reader, config, before, signal),
    ]);
    if (isMissing(nodes)) return 'not-deployed';
    const summary = parseNodes(completeText(nodes, commands[0], reader.host), reader.host);
    const parts = parsePartitions(completeText(partitions, commands[1], reader.host));
    // sinfo prints no end marker. If a partition has nodes but sinfo lists none, its output was truncated.
    if (summary.unreadLines === undefined && parts.some((part) => part.nodes > 0) && summary.nodesTotal === 0)
      throw new HpchaError({
        code: 'parse',
        where: reader.host,
        what: t('the output of {command} is truncated', {command: commands[0].name}),
      });
    return {
      askedOf: reader.host,
      ...summary,
      ...usage,
      partitions: parts,
      ...parseLoad(completeText(load, commands[2], reader.host), reader.host),
      ...(known ?? parseAccounting(config, dbd, now())),
    };
  },
};

/** The active controller comes first, because its clients reach it immediately. Running standbys come next. */
function observers(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const view = slurmView({snapshot, config});
  const rank = (host: HostName): number => {
    if (view.inControl?.host === host) return 0;
    return view.running.some((each) => each.host === host) ? 1 : 2;
  };
  const names = controllersOf(config, 'slurm').map((controller) => controller.hostname);
  return [...names].sort((a, b) => rank(a) - rank(b));
}

function isMissing(result: ReadResult | undefined): boolean {
  return result?.kind === 'error' && result.error.code === 'missing';
}

function completeText(result: ReadResult | undefined, command: ReadCommand, where: string): string {
  if (result === undefined)
    throw new HpchaError({code: 'bug', where, what: t('{command} was not run', {command: command.name})});
  if (result.kind === 'error') throw result.error;
  const {stdout, truncated} = result.output;
  if (truncated || (stdout !== '' && !stdout.endsWith('\n')))
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('the output of {command} is truncated', {command: command.name}),
    });
  return result.output.stdout;
}

type Accounting = Pick<SlurmClusterFacts, 'dbdAnswers' | 'dbdControlHost' | 'dbdAnsweredAt'>;

/**
 * sacctmgr takes 180 ms however fast slurmdbd is, because each of its four exchanges hits a 40 ms delayed ACK. So a
 * successful result is reused for this long. A failure, or a result from another observer, is never reused.
 */
const accountingCacheMs = 10_000;

function cachedAccounting(before: SlurmClusterFacts | null, observer: HostName, now: Instant): Accounting | null {
  if (before?.dbdAnswers !== true || before.dbdAnsweredAt === undefined || before.askedOf !== observer) return null;
  const {dbdAnswers, dbdControlHost, dbdAnsweredAt} = before;
  return now - dbdAnsweredAt < accountingCacheMs ? {dbdAnswers, dbdControlHost, dbdAnsweredAt} : null;
}

/** An unreachable slurmdbd is recorded as a fact. The rest of the reading remains valid. */
function parseAccounting(config: ClusterConfig, result: ReadResult | undefined, now: Instant): Accounting {
  if (result === undefined) return {dbdAnswers: null, dbdControlHost: null};
  // A working slurmdbd lists the cluster, so empty output is a failure.
  if (result.kind === 'error' || result.output.exitCode !== 0 || !result.output.stdout.endsWith('\n'))
    return {dbdAnswers: false, dbdControlHost: null};
  const name = (config.slurm.cluster_name ?? config.cluster.name).toLowerCase();
  return {dbdAnswers: true, dbdControlHost: parseControlHost(result.output.stdout, name), dbdAnsweredAt: now};
}

/** squeue makes slurmctld serialise every job, so it is skipped for longer queues. */
const maxJobsForQueue = 2000;
const maxQueueRows = 15;

/** Omits any part whose command failed. */
async function readUsage(
  reader: HostReader,
  {slurm, nodes}: ClusterConfig,
  before: SlurmClusterFacts | null,
  signal: AbortSignal,
): Promise<Pick<SlurmClusterFacts, 'gpus' | 'queue'>> {
  const rows = async (command: ReadCommand) =>
    wholeText((await reader.readAll([command], signal))[0])
      ?.split('\n')
      .map((line) => line.split('|').map((word) => word.trim()));
  const jobs = Object.values(before?.jobsByState ?? {}).reduce((sum, count) => sum + count, 0);
  const [groups, queue] = await Promise.all([
    nodes.compute_nodes.some(hasGpus) ? rows(slurmGpusCommand(slurm)) : undefined,
    before !== null && jobs <= maxJobsForQueue ? rows(slurmQueueCommand(slurm)) : undefined,
  ]);
  const gpus = (column: number): number =>
    (groups ?? [])
      .flatMap((row) => parseGpus(row[column] ?? '').map(({count}) => count * Number(row[0])))
      .reduce((sum, count) => sum + count, 0);
  const inState = (state: string) => (queue ?? []).filter((row) => row[2] === state);
  return {
    ...(groups && {gpus: {total: gpus(1), used: gpus(2)}}),
    ...(queue && {
      queue: {
        waiting: inState('PENDING')
          .slice(0, maxQueueRows)
          .map(([id = '', user = '', , start = '', , reason = '']) => ({
            id,
            user,
            start: start.slice(5, 16).replace('T', ' '),
            reason,
          })),
        users: usageOf(inState('RUNNING').map(([, user = '', , , tres = '']) => ({user, tres}))).slice(0, maxQueueRows),
      },
    }),
  };
}
