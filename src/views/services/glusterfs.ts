// The GlusterFS page: mounts, bricks, heal progress, peer connections and volume options.

import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import {formatAge, formatCount, formatDuration} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {findPeerEntry} from '../../engine/cluster/gluster-peers.ts';
import {readingItem} from '../../terminal/state/reading-items.ts';
import {trendOf} from '../../terminal/state/trend.ts';
import {cell, span} from '../kit/row.ts';
import type {Line, Section} from '../kit/sections.ts';
import {type TableCell, tableLines} from '../kit/table.ts';
import {type FactText, factTitle} from './facts.ts';
import {count, measurementHistory, orDash, type SectionContext, sharedValue, text, unit, yesNo} from './figures.ts';
import {brickLines, type Volume} from './gluster-bricks.ts';
import {type HostRow, hostTableLines} from './host-table.ts';
import {sparkline} from './sparkline.ts';

export function glusterSections(context: SectionContext): readonly Section[] {
  const {style, state} = context;
  const shared = sharedValue(state.snapshot?.shared.glusterVolume, context);
  const volume = shared?.value.volume ?? null;
  const note = shared?.note ?? '';
  const table = {...context, service: 'glusterfs', probe: 'glusterfs'} as const;
  const stale = shared?.stale === true;
  return [
    {title: style.text('gluster.mounts'), lines: hostTableLines(table, mountRows(context))},
    ...(volume === null
      ? []
      : [
          {
            title: `${style.text('gluster.bricks-title')} ${style.glyphs.dot} ${volume.name}`,
            note,
            lines: brickLines(context, volume, stale),
          },
          {title: style.text('gluster.heals'), note: style.text('service.quarter'), lines: healLines(context)},
        ]),
    {title: style.text('gluster.peers'), lines: peerLines(context)},
    ...(volume === null ? [] : [{title: style.text('gluster.options'), note, lines: optionLines(context, volume)}]),
  ];
}

function mountRows({style}: SectionContext): readonly HostRow<'glusterfs'>[] {
  const title = (key: string): string => factTitle('glusterfs', key, style);
  const row = (id: string, name: string, show: (facts: GlusterFacts) => FactText | null): HostRow<'glusterfs'> => ({
    id,
    title: name,
    show,
  });
  return [
    row('answers', style.text('gluster.answers'), ({mount, mountAnswers, mountError}) => {
      if (mount === null) return text(style.text('gluster.no-mount'), 'warning');
      if (mountAnswers === false) return text(style.read(mountError ?? style.text('gluster.hangs')), 'critical');
      return yesNo(mountAnswers, style, false);
    }),
    row('write-check', title('write_check_age_seconds'), ({writeCheckAgeSeconds: age}) =>
      age === null ? null : text(formatAge(age * 1000)),
    ),
    row('glusterd', title('glusterd'), (facts) => unit(facts.unit, style)),
    row('bricks', style.text('gluster.brick-process'), ({brickProcesses}) => count(brickProcesses.length, style)),
    row('self-heal', title('self_heal'), ({selfHealProcess, brickProcesses}) =>
      brickProcesses.length === 0 && !selfHealProcess ? null : yesNo(selfHealProcess, style, false),
    ),
    row('peers', title('peers_connected'), ({peers}) => {
      const connected = peers.filter((peer) => peer.connected).length;
      return text(`${connected}/${peers.length}`, connected < peers.length ? 'warning' : 'plain');
    }),
    row('fstab', style.text('gluster.fstab'), ({mountInFstab}) => yesNo(mountInFstab, style, false)),
    row('source', title('mount_source'), ({mount}) => orDash(mount?.source, style)),
    row('version', title('op_version'), ({version}) => orDash(version, style)),
  ];
}

/**
 * An N×N table in which each row shows the peers as that controller sees them. An asymmetry indicates a one-way network
 * fault.
 */
function peerLines(context: SectionContext): readonly Line[] {
  const {style, hosts} = context;
  if (context.state.snapshot === null) return [];
  const columns = [{title: ''}, ...hosts.map((host) => ({title: host}))];
  return tableLines(
    columns,
    hosts.map((from) => ({
      key: readingItem('glusterfs', from, 'peers'),
      cells: [{text: from, tone: 'strong' as const}, ...hosts.map((to) => peerCell(context, from, to))],
    })),
    style,
  );
}

function peerCell(context: SectionContext, from: HostName, to: HostName): TableCell {
  const {state, style} = context;
  const {level} = style.glyphs;
  if (from === to) return {text: style.text('gluster.self'), tone: 'dim'};
  const reading = state.snapshot === null ? undefined : readingOf(state.snapshot, 'glusterfs', from);
  if (reading === undefined || reading.kind === 'none') return {text: style.glyphs.dash, tone: 'dim'};
  const value = reading.kind === 'seen' ? reading.value : reading.last?.value;
  if (value === undefined) return {text: `${level.unknown} ${style.text('gluster.unheard')}`, tone: 'unknown'};
  const seen = peerStatus(context, value, to);
  // The view from before the probe failed may no longer be true.
  if (reading.kind === 'lost') return {text: `${level.unknown} ${seen.word}`, tone: 'dim'};
  if (!isRunning(value.unit)) return {text: `${level.unknown} ${style.text('gluster.unheard')}`, tone: 'unknown'};
  return {text: `${level[seen.level]} ${seen.word}`, tone: seen.level === 'ok' ? 'plain' : seen.level};
}

function peerStatus(
  {state, style}: SectionContext,
  {peers}: GlusterFacts,
  to: HostName,
): {readonly level: 'ok' | 'warning' | 'critical'; readonly word: string} {
  const other = state.snapshot === null ? undefined : readingOf(state.snapshot, 'glusterfs', to);
  const uuid = other?.kind === 'seen' ? other.value.uuid : null;
  const target = {hostname: to, ip_address: state.judgement?.controllers[to]?.address ?? to};
  const entry = findPeerEntry(peers, target, uuid);
  if (entry === undefined) return {level: 'critical', word: style.text('gluster.stranger')};
  if (!/in cluster/i.test(entry.state)) return {level: 'critical', word: entry.state};
  return entry.connected
    ? {level: 'ok', word: style.text('gluster.seen')}
    : {level: 'warning', word: style.text('gluster.away')};
}

function healLines(context: SectionContext): readonly Line[] {
  const {style, state} = context;
  const {values} = measurementHistory(context, 'glusterfs', 'heal_pending', 'cluster');
  const fact = state.judgement?.services.glusterfs.facts['heal_pending'];
  const pending = typeof fact === 'number' ? fact : null;
  const line = (id: string, title: string, show: (width: number) => FactText): Line => ({
    key: readingItem('glusterfs', 'cluster', id),
    row: (width, here) => {
      const {text, tone} = show(width - 22);
      return [cell(title, 22, style, here ? 'strong' : 'dim'), span(text, tone)];
    },
  });
  return [
    line('pending', style.text('gluster.pending'), (width) => {
      const shown = pending === null ? text(style.glyphs.level.unknown, 'unknown') : count(pending, style);
      const room = Math.min(60, values.length, width - shown.text.length - 2);
      return text(
        `${shown.text}  ${room > 1 ? sparkline(values, room, style) : ''}`,
        (pending ?? 0) > 0 ? 'warning' : shown.tone,
      );
    }),
    line('trend', style.text('gluster.trend'), () => trendText(context, pending)),
  ];
}

/** An end time is estimated only while the number of pending entries is falling. */
function trendText(context: SectionContext, pending: number | null): FactText {
  const {style} = context;
  if (pending === 0) return text(style.text('gluster.trend-none'), 'dim');
  const trend = trendOf(measurementHistory(context, 'glusterfs', 'heal_pending', 'cluster').values);
  switch (trend.kind) {
    case 'unknown':
      return text(style.text('gluster.trend-unknown'), 'dim');
    case 'level':
      return text(style.text('gluster.trend-level'), 'warning');
    case 'rising':
      return text(style.text('gluster.trend-rising', {rate: tenth(trend.perSecond)}), 'warning');
    case 'falling': {
      const eta = formatDuration(trend.etaSeconds * 1000);
      return text(style.text('gluster.trend-falling', {rate: tenth(trend.perSecond), eta}));
    }
  }
}

function tenth(value: number): string {
  return formatCount(Math.round(value * 10) / 10);
}

/** The options that affect writes, healing and timeouts. Any other option that is set is listed after them. */
const shownOptions = [
  'cluster.quorum-type',
  'cluster.quorum-count',
  'cluster.server-quorum-type',
  'cluster.server-quorum-ratio',
  'network.ping-timeout',
  'cluster.self-heal-daemon',
  'cluster.favorite-child-policy',
  'cluster.heal-timeout',
] as const;

function optionLines(context: SectionContext, volume: Volume): readonly Line[] {
  const {style} = context;
  const others = Object.keys(volume.options).filter((key) => !shownOptions.some((one) => one === key));
  const keys: readonly string[] = [...shownOptions, ...others.sort()];
  return keys.map(
    (key): Line => ({
      key: readingItem('glusterfs', 'cluster', key),
      row: (_width, here) => {
        const value = volume.options[key];
        return [
          cell(key, 34, style, here ? 'strong' : 'dim'),
          span(value ?? style.text('gluster.unset'), value === undefined ? 'dim' : 'plain'),
        ];
      },
    }),
  );
}
