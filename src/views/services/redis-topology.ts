// The Redis topology as each Sentinel or cluster node reports it, and the slot map.

import type {RedisClusterNodeFacts, RedisFacts, SentinelFacts} from '../../base/core/facts/redis.ts';
import {formatCount} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {confirmsQuorum} from '../../engine/cluster/redis-sentinel.ts';
import {readingItem} from '../../terminal/state/reading-items.ts';
import type {Line} from '../kit/sections.ts';
import type {Style} from '../kit/style.ts';
import {type TableCell, tableLines} from '../kit/table.ts';
import {factTitle} from './facts.ts';
import {nameOfAddress, orDash, type SectionContext, yesNo} from './figures.ts';

/** A controller's Redis facts. `stale` marks the last known ones of a controller whose probe failed. */
export type RedisHost = {readonly host: HostName; readonly facts: RedisFacts; readonly stale: boolean};

export function sentinelLines(context: SectionContext, received: readonly RedisHost[]): readonly Line[] {
  const {style} = context;
  const columns = [
    {title: style.text('redis.from')},
    {title: style.text('redis.says-master')},
    {title: style.text('redis.says-state')},
    {title: style.text('redis.check')},
    {title: style.text('redis.quorum'), align: 'right' as const},
    {title: style.text('redis.others'), align: 'right' as const},
    {title: style.text('redis.replicas'), align: 'right' as const},
    {title: style.text('redis.epoch'), align: 'right' as const},
  ];
  return tableLines(
    columns,
    received.map(({host, facts, stale}) => ({
      key: readingItem('redis', host, 'sentinel'),
      cells: markIfStale([{text: host, tone: 'strong'}, ...sentinelCells(context, facts.sentinel)], stale, style),
    })),
    style,
  );
}

/** Dims and marks stale values. */
function markIfStale(cells: readonly TableCell[], stale: boolean, style: Style): readonly TableCell[] {
  if (!stale) return cells;
  const {unknown} = style.glyphs.level;
  return cells.map((one, index) => ({text: index === 0 ? `${unknown} ${one.text}` : one.text, tone: 'dim'}));
}

function sentinelCells(context: SectionContext, sentinel: SentinelFacts | null): readonly TableCell[] {
  const {style} = context;
  const dash: TableCell = {text: style.glyphs.dash, tone: 'dim'};
  if (sentinel === null) return [dash];
  const {master, replicas, tilt, quorumCheck, unit: facts, error} = sentinel;
  if (master === null) {
    const word = isRunning(facts) ? style.read(error ?? style.text('redis.unknown-master')) : facts.active;
    return [{text: word, tone: 'warning'}];
  }
  const flags = (master['flags'] ?? '').split(',').filter((flag) => flag !== 'master' && flag !== '');
  const others = Number(master['num-other-sentinels']);
  const able = quorumCheck === null ? null : confirmsQuorum(quorumCheck);
  return [
    {text: nameOfAddress(context, master['ip'] ?? '?')},
    flags.length === 0 ? {text: style.text('redis.says-up')} : {text: flags.join(' '), tone: 'warning'},
    tilt === true ? {text: style.text('redis.tilt'), tone: 'warning'} : yesNo(able, style, false),
    orDash(master['quorum'], style),
    Number.isFinite(others) ? {text: String(others + 1)} : dash,
    replicas === null ? dash : {text: String(replicas.length)},
    orDash(master['config-epoch'], style),
  ];
}

/** The slot map according to the first node that responds. The next section shows whether the others agree. */
export function slotLines(context: SectionContext, received: readonly RedisHost[]): readonly Line[] {
  const {style} = context;
  const source =
    received.find(({stale, facts}) => !stale && facts.instances.some((one) => one.clusterNodes !== null)) ??
    received[0];
  const nodes = source?.facts.instances.find((one) => one.clusterNodes !== null)?.clusterNodes ?? [];
  if (source === undefined || nodes.length === 0) return [];
  const columns = [
    {title: style.text('redis.node')},
    {title: style.text('redis.count'), align: 'right' as const},
    {title: style.text('redis.ranges'), grow: true as const},
    {title: style.text('redis.flags')},
    {title: style.text('redis.role')},
  ];
  const name = (node: RedisClusterNodeFacts): string => `${nameOfAddress(context, node.ip)}:${node.port}`;
  const sorted = [...nodes].sort((a, b) => b.slots - a.slots || name(a).localeCompare(name(b)));
  return tableLines(
    columns,
    sorted.map((node) => {
      const master = nodes.find((one) => one.id === node.masterId);
      const role =
        master === undefined ? style.text('fact-value.master') : style.text('redis.of', {node: name(master)});
      const flags = node.flags.filter((flag) => !['myself', 'master', 'slave'].includes(flag));
      const bad = flags.length > 0 || node.linkState !== 'connected';
      const cells: readonly TableCell[] = [
        {text: name(node), tone: 'strong'},
        node.slots > 0 ? {text: formatCount(node.slots)} : {text: style.glyphs.dash, tone: 'dim'},
        orDash(node.slotRanges, style),
        {text: [...flags, node.linkState].join(' '), tone: bad ? 'warning' : 'plain'},
        {text: role},
      ];
      return {
        key: readingItem('redis', source.host, `slots ${name(node)}`),
        cells: markIfStale(cells, source.stale, style),
      };
    }),
    style,
  );
}

export function viewLines(context: SectionContext, received: readonly RedisHost[]): readonly Line[] {
  const {style} = context;
  const columns = [
    {title: style.text('redis.node')},
    {title: factTitle('redis', 'clusterState', style)},
    {title: style.text('redis.slots-ok'), align: 'right' as const},
    {title: style.text('redis.known'), align: 'right' as const},
    {title: style.text('redis.epoch'), align: 'right' as const},
  ];
  const rows = received.flatMap(({host, facts, stale}) =>
    facts.instances.map((instance) => {
      const info = instance.clusterInfo;
      const state = info?.['cluster_state'];
      const cells: readonly TableCell[] = [
        {text: `${host}:${instance.port}`, tone: 'strong'},
        info === null
          ? {text: style.read(instance.error ?? style.glyphs.level.unknown), tone: 'unknown'}
          : orDash(state, style, state === 'ok' ? 'plain' : 'critical'),
        orDash(info?.['cluster_slots_ok'], style),
        orDash(info?.['cluster_known_nodes'], style),
        orDash(info?.['cluster_current_epoch'], style),
      ];
      return {key: readingItem('redis', host, `view ${instance.port}`), cells: markIfStale(cells, stale, style)};
    }),
  );
  return tableLines(columns, rows, style);
}
