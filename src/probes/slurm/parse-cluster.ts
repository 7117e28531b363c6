// Parses Slurm's summaries: nodes by state and reason, partitions, and slurmctld's counters.

import {HpchaError} from '../../base/core/error.ts';
import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import {parseRecords} from '../../base/core/slurm/rows.ts';
import {numberOf} from '../../base/core/slurm/values.ts';
import {t} from '../../base/text/phrases.ts';
import {countNodes} from './obstacles.ts';

const maxNodeListLength = 200;

type NodeSummary = Pick<
  SlurmClusterFacts,
  | 'nodesByState'
  | 'nodesTotal'
  | 'nodesNotResponding'
  | 'nodesDown'
  | 'nodesReserved'
  | 'badNodes'
  | 'badNodesLeftOut'
  | 'unreadLines'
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
  const nodesReserved = countNodes(groups.filter((group) => !isBad(group) && isReserved(group)));
  return {
    nodesByState: byState,
    nodesTotal: countNodes(groups),
    nodesNotResponding: countNodes(groups.filter(isUnresponsive)),
    nodesDown: countNodes(groups.filter((group) => isUnresponsive(group) || group.base === 'down')),
    ...(nodesReserved > 0 && {nodesReserved}),
    badNodes: bad.map((group) => ({
      node: group.nodes.length > maxNodeListLength ? `${group.nodes.slice(0, maxNodeListLength)}…` : group.nodes,
      state: `${group.base}${group.flags}`,
      reason: group.reason,
      count: group.count,
    })),
    badNodesLeftOut: 0,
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

/** `*` means that the node does not respond to slurmctld. */
function isUnresponsive(group: NodeGroup): boolean {
  return group.flags.includes('*');
}

function isReserved({base, flags}: NodeGroup): boolean {
  return base === 'maint' || base === 'reserved' || flags.includes('$');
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
  return parseRecords(text, ['PartitionName', 'State', 'TotalNodes']).map((record) => ({
    name: record.PartitionName,
    state: record.State || 'unknown',
    nodes: numberOf(record.TotalNodes) ?? 0,
  }));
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
