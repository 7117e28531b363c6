// Checks that the partitions name only nodes that slurm.conf defines. Otherwise slurmctld does not start.

import {concat, type Text} from '../../base/core/message.ts';
import {abbreviateList} from '../../base/core/quantity.ts';
import {sameKey, slurmEntities} from '../../base/core/slurm-conf.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmNodes} from './hosts.ts';
import type {ConfigMessage, KeyPath, Report} from './message.ts';
import {nearestWord} from './nearest.ts';
import type {ClusterConfig} from './schema.ts';

/** `discover` writes this option for nodes whose names do not resolve, and such a cluster must stay observable. */
export function isAboutNodesOption({key}: ConfigMessage): boolean {
  return /^slurm\.partitions\[\d+\]\.options\.nodes$/i.test(key);
}

export function checkPartitionNodes(config: ClusterConfig, report: Report): void {
  const {slurm} = config;
  const nodes = slurmNodes(config).map((node) => node.hostname);
  const check = (list: string, known: ReadonlySet<string>, path: KeyPath): void => {
    const name = expandHostlist(list).find((each) => !known.has(each));
    if (name !== undefined)
      report('error', path, t('unknown compute node {name}', {name: `"${name}"`}), knownNodesHint(name, nodes));
  };
  const configured = new Set(nodes);
  const lines = slurm.lines?.join('\n') ?? '';
  const defined = new Set([
    ...nodes,
    ...(['NodeName', 'NodeSet'] as const).flatMap((kind) => [...slurmEntities(lines, kind).keys()]),
  ]);
  // An included file may define more nodes. `setup` then checks the list with Slurm's own parser.
  const hasIncludes = (slurm.include ?? []).length > 0 || /^\s*Include\s/im.test(lines);
  for (const [index, partition] of slurm.partitions.entries()) {
    const path = ['slurm', 'partitions', index];
    if (partition.nodes !== 'ALL')
      for (const [position, range] of partition.nodes.entries()) check(range, configured, [...path, 'nodes', position]);
    for (const [key, list] of Object.entries(partition.options ?? {}))
      if (sameKey(key, 'Nodes') && !hasIncludes && !/^\s*(all)?\s*$/i.test(String(list)))
        check(String(list), defined, [...path, 'options', key]);
  }
}

function knownNodesHint(name: string, nodes: readonly string[]): Text {
  const near = nearestWord(name, nodes);
  const list = t('compute nodes: {names}', {names: abbreviateList(nodes, 20) || '-'});
  return near === undefined ? list : concat`${t('did you mean {word}?', {word: `"${near}"`})} (${list})`;
}
