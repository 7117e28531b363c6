// Adds, replaces and removes hosts in the text of the configuration, and keeps its comments and layout.

import type {Document, YAMLMap} from 'yaml';
import {isMap, isSeq} from 'yaml';
import type {HostName} from '../../base/core/service.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {editText} from './edit-text.ts';
import {controllerNamed, rangesWithout, withoutHosts} from './hosts.ts';
import type {HostAddresses} from './networks.ts';
import {addressesInRange} from './node-range.ts';
import type {ClusterConfig} from './schema.ts';

type Host = HostAddresses & {readonly hostname: HostName};

/** Adds a host as a copy of the entry of `like`. A new controller gets the lowest priority. */
export function addHostToText(text: string, config: ClusterConfig, host: Host, like: HostName): string {
  return editText(text, (document) => {
    const list = controllerNamed(config, like) === undefined ? 'compute_nodes' : 'controllers';
    const model = entries(document, list).find((each) => namesIn(each).includes(like));
    const {
      storage_address: _storage,
      public_address: _public,
      aliases: _aliases,
      vip_owner: _owner,
      ssh: _ssh,
      ...shared
    }: Readonly<Record<string, unknown>> = model?.toJS(document) ?? {};
    const lowest = config.nodes.controllers.at(-1)?.priority ?? 0;
    document.addIn(
      ['nodes', list],
      document.createNode({
        ...shared,
        ...host,
        ...(list === 'controllers' && {priority: lowest - (lowest > 10 ? 10 : 1)}),
      }),
    );
  });
}

export function replaceHostInText(text: string, old: HostName, host: Host): string {
  return editText(text, (document) => {
    for (const entry of [
      ...entries(document, 'controllers'),
      ...entries(document, 'compute_nodes'),
      document.getIn(['nodes', 'witness']),
    ]) {
      if (!isMap(entry) || entry.get('hostname') !== old) continue;
      const isComputeEntry = entries(document, 'compute_nodes').includes(entry);
      const {hostname, ip_address} = host;
      for (const [key, value] of Object.entries(isComputeEntry ? {hostname, ip_address} : host)) entry.set(key, value);
      entry.delete('aliases');
    }
  });
}

/**
 * Removes hosts. The remaining ones keep their priorities and addresses, even if those were implied by their positions.
 */
export function removeHostsFromText(text: string, config: ClusterConfig, hosts: readonly HostName[]): string {
  return editText(text, (document) => {
    const removed = new Set(hosts);
    for (const list of ['controllers', 'compute_nodes'] as const) {
      const items = document.getIn(['nodes', list]);
      if (!isSeq(items) || !config.nodes[list].some(({hostname}) => removed.has(hostname))) continue;
      items.items = entries(document, list).flatMap((entry) => {
        const written = String(entry.get('hostname'));
        if (list === 'controllers' && !entry.has('priority'))
          entry.set('priority', controllerNamed(config, written)?.priority);
        const shared = entry.toJS(document);
        return rangesWithout([written], removed).map((hostname, index) => {
          if (hostname === written) return entry;
          const [firstName] = expandHostlist(hostname);
          const first = config.nodes.compute_nodes.find((node) => node.hostname === firstName);
          const own = {hostname, ...(first && addressesInRange(first, 0))};
          if (index > 0 || entry.anchor !== undefined) return document.createNode({...shared, ...own});
          // The first part stays the same YAML node, which keeps its comments.
          for (const [key, value] of Object.entries(own)) entry.set(key, value);
          return entry;
        });
      });
    }
    for (const [index, {nodes}] of withoutHosts(config, hosts).slurm.partitions.entries())
      if (String(nodes) !== String(config.slurm.partitions[index]?.nodes))
        document.setIn(['slurm', 'partitions', index, 'nodes'], nodes);
  });
}

function entries(document: Document, list: string): readonly YAMLMap[] {
  const items = document.getIn(['nodes', list]);
  return isSeq(items) ? items.items.filter(isMap) : [];
}

function namesIn(entry: YAMLMap): readonly HostName[] {
  return expandHostlist(String(entry.get('hostname')));
}
