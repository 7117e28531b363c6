// The Redis page: all instances, followed by the view of each Sentinel, or in cluster mode by the slot map and the view
// of each node.

import type {RedisInstanceFacts} from '../../base/core/facts/redis.ts';
import {formatBytes, formatDuration} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {Section} from '../kit/sections.ts';
import type {Style} from '../kit/style.ts';
import {type FactText, factTitle} from './facts.ts';
import {
  count,
  measurementHistory,
  orDash,
  rateText,
  type SectionContext,
  text,
  unit,
  uptimeText,
  withHistory,
  yesNo,
} from './figures.ts';
import {type HostRow, hostTableLines} from './host-table.ts';
import {type RedisHost, sentinelLines, slotLines, viewLines} from './redis-topology.ts';

export function redisSections(context: SectionContext): readonly Section[] {
  const {style} = context;
  const reporting = reportedHosts(context);
  const table = {...context, service: 'redis', probe: 'redis'} as const;
  const second = reporting.some(({facts}) => facts.instances.length > 1);
  const clustered = reporting.some(({facts}) => facts.sentinel === null);
  const instances = {
    title: style.text('redis.instances'),
    lines: hostTableLines(table, [
      ...instanceRows(context, 0, clustered),
      ...(second ? instanceRows(context, 1, clustered) : []),
    ]),
  };
  if (reporting.length === 0) return [instances];
  if (!clustered) return [instances, {title: style.text('redis.opinions'), lines: sentinelLines(context, reporting)}];
  return [
    instances,
    {title: style.text('redis.slots'), lines: slotLines(context, reporting)},
    {title: style.text('redis.views'), lines: viewLines(context, reporting)},
  ];
}

function reportedHosts({state, hosts}: SectionContext): readonly RedisHost[] {
  const {snapshot} = state;
  if (snapshot === null) return [];
  return hosts.flatMap((host): readonly RedisHost[] => {
    const reading = readingOf(snapshot, 'redis', host);
    if (reading.kind === 'seen') return [{host, facts: reading.value, stale: false}];
    const last = reading.kind === 'lost' ? reading.last : undefined;
    return last === undefined ? [] : [{host, facts: last.value, stale: true}];
  });
}

/** The rows for the first or the second instance of each controller. */
function instanceRows(context: SectionContext, index: 0 | 1, clustered: boolean): readonly HostRow<'redis'>[] {
  const {style} = context;
  const row = (
    id: string,
    title: string,
    show: (
      instance: RedisInstanceFacts,
      info: Readonly<Record<string, string>>,
      host: HostName,
      room: number,
    ) => FactText | null,
  ): HostRow<'redis'> => ({
    id: `${id}${index}`,
    title: index === 0 ? title : style.text('fact.second', {title}),
    show: ({instances}, host, room) => {
      const instance = instances[index];
      return instance === undefined ? null : show(instance, instance.info ?? {}, host, room);
    },
  });
  const title = (key: string): string => factTitle('redis', key, style);
  return [
    row('role', title('role'), ({info, error}, sentence) =>
      info === null
        ? text(style.read(error ?? style.glyphs.level.unknown), 'unknown')
        : orDash(roleText(sentence, style), style),
    ),
    row('link', style.text('redis.link'), (_instance, info) => linkText(info, style)),
    row('offset', title('offset'), (_instance, info) => numberText(info['master_repl_offset'], style)),
    ...(clustered
      ? []
      : [row('behind', style.text('redis.behind'), (_i, _info, host, room) => behindText(context, host, room))]),
    row('replicas', title('connectedReplicas'), (_instance, info) =>
      info['role'] === 'master' ? numberText(info['connected_slaves'], style) : null,
    ),
    row('ops', style.text('redis.ops'), (_instance, info, host, room) => opsText(context, info, {host, index, room})),
    row('memory', style.text('redis.memory'), (_instance, info) => memoryText(info, style)),
    row('policy', style.text('redis.policy'), ({config}) => orDash(config?.['maxmemory-policy'], style)),
    row('min', style.text('redis.min-replicas'), ({config}) => orDash(config?.['min-replicas-to-write'], style)),
    row('clients', title('clients'), (_instance, info) => numberText(info['connected_clients'], style)),
    row('aof', title('appendOnly'), (_instance, info) =>
      info['aof_enabled'] === undefined ? null : yesNo(info['aof_enabled'] === '1', style),
    ),
    row('saved', style.text('redis.saved'), (_instance, info) =>
      orDash(info['rdb_last_bgsave_status'], style, info['rdb_last_bgsave_status'] === 'ok' ? 'plain' : 'warning'),
    ),
    row('unit', title('unit'), (instance) => unit(instance.unit, style)),
    row('up', title('uptimeSeconds'), (_instance, info) =>
      info['uptime_in_seconds'] === undefined ? null : text(uptimeText(Number(info['uptime_in_seconds']))),
    ),
    row('version', title('version'), (_instance, info) =>
      orDash(info['valkey_version'] ?? info['redis_version'], style),
    ),
  ];
}

function roleText(info: Readonly<Record<string, string>>, style: Style): string {
  const role = info['role'] ?? '';
  return role === 'slave'
    ? style.text('fact-value.replica')
    : role === 'master'
      ? style.text('fact-value.master')
      : role;
}

function linkText(info: Readonly<Record<string, string>>, style: Style): FactText | null {
  if (info['role'] !== 'slave') return null;
  const status = info['master_link_status'] ?? style.glyphs.level.unknown;
  const down = info['master_link_down_since_seconds'];
  const since = down === undefined || down === '-1' ? '' : ` ${formatDuration(Number(down) * 1000)}`;
  return text(`${status}${since}`, status === 'up' ? 'plain' : 'warning');
}

function numberText(value: string | undefined, style: Style): FactText {
  return value === undefined || !Number.isFinite(Number(value)) ? orDash(value, style) : count(Number(value), style);
}

function behindText(context: SectionContext, host: HostName, room: number): FactText | null {
  const lag = context.state.judgement?.services.redis.controllers[host]?.facts['lagBytes'];
  if (typeof lag !== 'number') return null;
  const {values} = measurementHistory(context, 'redis', 'lagBytes', host);
  return withHistory(values, formatBytes(lag), context.style, room);
}

function opsText(
  context: SectionContext,
  info: Readonly<Record<string, string>>,
  {host, index, room}: {readonly host: HostName; readonly index: 0 | 1; readonly room: number},
): FactText | null {
  const now = info['instantaneous_ops_per_sec'];
  if (now === undefined) return null;
  const shown = rateText(Number(now), context.style);
  if (index === 1) return text(shown);
  return withHistory(measurementHistory(context, 'redis', 'opsPerSecond', host).values, shown, context.style, room);
}

function memoryText(info: Readonly<Record<string, string>>, style: Style): FactText | null {
  const [used, most] = [Number(info['used_memory']), Number(info['maxmemory'])];
  if (!Number.isFinite(used)) return null;
  const limit = Number.isFinite(most) && most > 0 ? formatBytes(most) : style.text('redis.no-limit');
  const full = most > 0 && used / most > 0.8;
  return text(`${formatBytes(used)} / ${limit}`, full ? 'warning' : 'plain');
}
