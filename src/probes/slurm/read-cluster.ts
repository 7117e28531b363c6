// Asks one controller about the whole Slurm cluster: summaries only, so that 10,000 nodes and 100,000 jobs cost the same few lines.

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

// Reads Slurm's summaries: nodes by state and reason, partitions, slurmctld's own counters.

const mostGroups = 50;
const longestNodeList = 200;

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

/** `STATE|COUNT|NODES|REASON` lines of sinfo. No line at all is an answer: a cluster without compute nodes. */
export function parseNodes(text: string, where: string): NodeSummary {
  const {groups, unread} = groupsOf(text, where);
  const byState: Record<string, number> = {};
  for (const group of groups) byState[group.base] = (byState[group.base] ?? 0) + group.count;
  const bad = groups.filter(isBad);
  return {
    nodesByState: byState,
    nodesTotal: sum(groups),
    nodesNotResponding: sum(groups.filter(isUnresponsive)),
    nodesDown: sum(groups.filter((group) => isUnresponsive(group) || group.base === 'down')),
    badNodes: bad.slice(0, mostGroups).map((group) => ({
      node: group.nodes.length > longestNodeList ? `${group.nodes.slice(0, longestNodeList)}…` : group.nodes,
      state: `${group.base}${group.flags}`,
      reason: group.reason,
      count: group.count,
    })),
    badNodesLeftOut: Math.max(0, bad.length - mostGroups),
    ...(unread.length === 0 ? {} : {unreadLines: unread.slice(0, 5)}),
  };
}

/** A reason may have several lines. What looks like a group and is none is kept apart; an answer of nothing else is no answer. */
function groupsOf(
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

/** `*`: slurmctld gets no answer from it. */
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

/** One partition a line, `PartitionName=normal … State=UP … TotalNodes=1 …`. */
export function parsePartitions(text: string): SlurmClusterFacts['partitions'] {
  return text.split('\n').flatMap((line) => {
    const name = /^\s*PartitionName=(\S+)/.exec(line)?.[1];
    if (name === undefined) return [];
    const state = /\sState=(\S+)/.exec(line)?.[1] ?? 'unknown';
    return [{name, state, nodes: Number(/\sTotalNodes=(\d+)/.exec(line)?.[1] ?? '0')}];
  });
}

/** sdiag's `Jobs pending:`, `Jobs running:` and `DBD Agent queue size:`. Without its job counts it is no answer. */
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

/** `CLUSTER|CONTROLHOST` of sacctmgr: whom slurmdbd believes to be in control; null: it has no such cluster, or nobody. */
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
    const known = slurm.accounting ? answeredJustNow(before, reader.host, now()) : null;
    const accounting = slurm.accounting && known === null ? [slurmAccountingCommand(slurm)] : [];
    const [[nodes, partitions, load, dbd], usage] = await Promise.all([
      reader.readAll([...commands, ...accounting], signal),
      readUsage(reader, config, before, signal),
    ]);
    if (isMissing(nodes)) return 'not-deployed';
    const summary = parseNodes(textOf(nodes, commands[0], reader.host), reader.host);
    const parts = parsePartitions(textOf(partitions, commands[1], reader.host));
    // sinfo has no mark of its end; the partitions say how many nodes there are at least.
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
      ...parseLoad(textOf(load, commands[2], reader.host), reader.host),
      ...(known ?? accountingOf(config, dbd, now())),
    };
  },
};

/** The controller in control first: its clients reach it at once. Then those whose slurmctld runs, then the rest. */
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

function textOf(result: ReadResult | undefined, command: ReadCommand, where: string): string {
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
 * sacctmgr takes 180 ms however quick slurmdbd is: each of its four exchanges meets a delayed acknowledgement of 40 ms. So a good
 * answer counts for a while; a bad one, or one of another vantage, is asked for anew each time.
 */
const accountingMs = 10_000;

function answeredJustNow(before: SlurmClusterFacts | null, observer: HostName, now: Instant): Accounting | null {
  if (before?.dbdAnswers !== true || before.dbdAnsweredAt === undefined || before.askedOf !== observer) return null;
  const {dbdAnswers, dbdControlHost, dbdAnsweredAt} = before;
  return now - dbdAnsweredAt < accountingMs ? {dbdAnswers, dbdControlHost, dbdAnsweredAt} : null;
}

/** slurmdbd that cannot be reached is an answer about slurmdbd; the rest of the reading stands without it. */
function accountingOf(config: ClusterConfig, result: ReadResult | undefined, now: Instant): Accounting {
  if (result === undefined) return {dbdAnswers: null, dbdControlHost: null};
  // A slurmdbd that serves a cluster lists it.
  if (result.kind === 'error' || result.output.exitCode !== 0 || !result.output.stdout.endsWith('\n'))
    return {dbdAnswers: false, dbdControlHost: null};
  const name = (config.slurm.cluster_name ?? config.cluster.name).toLowerCase();
  return {dbdAnswers: true, dbdControlHost: parseControlHost(result.output.stdout, name), dbdAnsweredAt: now};
}

// Who uses what and why jobs wait: shown beside Slurm's summaries, and never judged.

/** squeue makes slurmctld pack every job; and so many rows are shown. */
const mostJobs = 2000;
const shown = 15;

/** What was not answered is left out. */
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
    before !== null && jobs <= mostJobs ? rows(slurmQueueCommand(slurm)) : undefined,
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
          .slice(0, shown)
          .map(([id = '', user = '', , start = '', , reason = '']) => ({
            id,
            user,
            start: start.slice(5, 16).replace('T', ' '),
            reason,
          })),
        users: usageOf(inState('RUNNING').map(([, user = '', , , tres = '']) => ({user, tres}))).slice(0, shown),
      },
    }),
  };
}
