// Changes to the text of the configuration that keep its comments: machines that come and go, settings found on them.

import {type Document, isMap, isSeq, parseDocument, type YAMLMap} from 'yaml';
import type {HostName} from '../core/service.ts';
import {expandHosts} from '../core/slurm-conf.ts';
import {reviewConfig} from './load.ts';
import type {KeyPath} from './message.ts';
import {controllerNamed, hostOf, rangesWithout, withoutHosts} from './order.ts';
import type {ClusterConfig} from './schema.ts';
import type {Variables} from './substitute.ts';

type Machine = {readonly hostname: HostName; readonly ip_address: string};

/** A copy of the entry of `like`; a controller comes last in priority. */
export function textWith(text: string, config: ClusterConfig, machine: Machine, like: HostName): string {
  const document = parseDocument(text);
  const list = controllerNamed(config, like) === undefined ? 'compute_nodes' : 'controllers';
  const model = entries(document, list).find((each) => namesIn(each).includes(like));
  const {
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
      ...machine,
      ...(list === 'controllers' && {priority: lowest - (lowest > 10 ? 10 : 1)}),
    }),
  );
  return document.toString({lineWidth: 0});
}

export function textWithSuccessor(text: string, old: HostName, {hostname, ip_address}: Machine): string {
  const document = parseDocument(text);
  for (const entry of [
    ...entries(document, 'controllers'),
    ...entries(document, 'compute_nodes'),
    document.getIn(['nodes', 'witness']),
  ]) {
    if (!isMap(entry) || entry.get('hostname') !== old) continue;
    entry.set('hostname', hostname);
    entry.set('ip_address', ip_address);
    entry.delete('aliases');
  }
  return document.toString({lineWidth: 0});
}

/** Those that stay keep their priorities and addresses, also where these followed from their places. */
export function textWithout(text: string, config: ClusterConfig, hosts: readonly HostName[]): string {
  const document = parseDocument(text);
  const gone = new Set(hosts);
  for (const list of ['controllers', 'compute_nodes'] as const) {
    const items = document.getIn(['nodes', list]);
    if (!isSeq(items) || !config.nodes[list].some(({hostname}) => gone.has(hostname))) continue;
    items.items = entries(document, list).flatMap((entry) => {
      const written = String(entry.get('hostname'));
      if (list === 'controllers' && !entry.has('priority'))
        entry.set('priority', controllerNamed(config, written)?.priority);
      return rangesWithout([written], gone).map((hostname) =>
        hostname === written
          ? entry
          : document.createNode({
              ...entry.toJS(document),
              hostname,
              ip_address: hostOf(config, expandHosts(hostname)[0] ?? '')?.ip_address,
            }),
      );
    });
  }
  for (const [index, {nodes}] of withoutHosts(config, hosts).slurm.partitions.entries())
    if (String(nodes) !== String(config.slurm.partitions[index]?.nodes))
      document.setIn(['slurm', 'partitions', index, 'nodes'], nodes);
  return document.toString({lineWidth: 0});
}

function entries(document: Document, list: string): readonly YAMLMap[] {
  const items = document.getIn(['nodes', list]);
  return isSeq(items) ? items.items.filter(isMap) : [];
}

function namesIn(entry: YAMLMap): readonly HostName[] {
  return expandHosts(String(entry.get('hostname')));
}

// Writes settings that were found on the machines into the text of the configuration, with its comments kept. Pure.

/** `key`: below `compute_nodes` and `partitions` a name stands for the place in the list. */
type Found = {readonly key?: readonly string[]; readonly value?: string};

/** `left`: those for which the file has no key, that it would refuse, or on which the machines disagree. */
export function absorb<T extends Found>(
  text: string,
  found: readonly T[],
  env: Variables,
): {readonly text: string; readonly left: readonly T[]} {
  const written = (some: readonly T[]): string | undefined => {
    const document = parseDocument(text);
    if (!some.every((each) => put(document, each))) return undefined;
    const next = document.toString({lineWidth: 0});
    return reviewConfig('', next, env).messages.some(({level}) => level === 'error') ? undefined : next;
  };
  const byKey = Map.groupBy(found, ({key}) => key?.join());
  const agreed = found.filter(({key}) => key?.[1] === 'lines' || byKey.get(key?.join())?.length === 1);
  const usable = (some: readonly T[]): readonly T[] => {
    if (written(some) !== undefined) return some;
    return some.length <= 1
      ? []
      : [...usable(some.slice(0, some.length >> 1)), ...usable(some.slice(some.length >> 1))];
  };
  const taken = usable(agreed);
  const next = taken.length === 0 ? undefined : written(taken);
  return next === undefined ? {text, left: found} : {text: next, left: found.filter((each) => !taken.includes(each))};
}

function put(document: Document, {key, value: given = ''}: Found): boolean {
  const [section = '', list = '', name, ...rest] = key ?? [];
  if (key === undefined) return false;
  const value = given.replaceAll('$', '$$$$');
  const path = [section, list];
  if (!isMap(document.get(section))) document.set(section, document.createNode({}));
  if (!['lines', 'partitions', 'compute_nodes'].includes(list)) return set(document, key, value);
  if (!isSeq(document.getIn(path)))
    document.setIn(path, document.createNode(list === 'partitions' ? [{name: 'normal', default: true}] : []));
  const items = document.getIn(path);
  if (!isSeq(items)) return false;
  if (list === 'lines') return items.items.push(document.createNode(value)) > 0;
  const index = items.items.findIndex((item) => isMap(item) && (item.get('name') ?? item.get('hostname')) === name);
  if (index >= 0) return set(document, [...path, index, ...rest], value);
  return (
    list === 'partitions' && set(document, [...path, items.items.push(document.createNode({name})) - 1, ...rest], value)
  );
}

/** Not into an alias: that would change it for all who share it. */
function set(document: Document, path: KeyPath, value: string): boolean {
  const parent = document.getIn(path.slice(0, -1));
  if (parent !== undefined && !isMap(parent)) return false;
  document.setIn(path, value);
  return true;
}
