// The table of bricks: status, pending heals and disk usage.

import type {GlusterBrickFacts, GlusterVolumeFacts} from '../../base/core/facts/gluster.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {readingItem} from '../../terminal/state/reading-items.ts';
import type {Line} from '../kit/sections.ts';
import {type TableCell, tableLines} from '../kit/table.ts';
import {bytes, count, type SectionContext, yesNo} from './figures.ts';
import {bar} from './sparkline.ts';

export type Volume = NonNullable<GlusterVolumeFacts['volume']>;

export function brickLines(context: SectionContext, volume: Volume, stale: boolean): readonly Line[] {
  const {style} = context;
  const columns = [
    {title: style.text('gluster.on')},
    {title: style.text('gluster.state')},
    {title: style.text('gluster.heal'), align: 'right' as const},
    {title: style.text('gluster.split'), align: 'right' as const},
    {title: style.text('gluster.used'), align: 'right' as const},
    {title: style.text('gluster.free'), align: 'right' as const},
    {title: style.text('gluster.shd')},
    {title: style.text('gluster.brick'), grow: true as const},
  ];
  const rows = volume.bricks.map((brick) => ({
    key: readingItem('glusterfs', 'cluster', `brick ${brick.host}${brick.path}`),
    cells: brickCells(context, volume, brick, stale).map((one) => (stale ? {...one, tone: 'dim' as const} : one)),
  }));
  return tableLines(columns, rows, style);
}

function brickCells(
  context: SectionContext,
  volume: Volume,
  brick: GlusterBrickFacts,
  stale: boolean,
): readonly TableCell[] {
  const {style} = context;
  const {level} = style.glyphs;
  const state = brickState(context, brick, stale);
  const disk = diskOf(context, brick);
  const used = disk === null || disk.sizeBytes === 0 ? null : disk.usedBytes / disk.sizeBytes;
  const pending = count(brick.healPending, style);
  const split = count(brick.splitBrain, style);
  return [
    {text: brick.host, tone: 'strong'},
    {
      text: `${level[state.level]} ${style.text(`gluster.${state.word}`)}`,
      tone: state.level === 'ok' ? 'plain' : state.level,
    },
    {text: pending.text, tone: (brick.healPending ?? 0) > 0 ? 'warning' : pending.tone},
    {text: split.text, tone: (brick.splitBrain ?? 0) > 0 ? 'critical' : split.tone},
    used === null
      ? {text: style.glyphs.dash, tone: 'dim'}
      : {text: `${bar(used, 8, style)} ${Math.round(used * 100)} %`, tone: used >= 0.9 ? 'warning' : 'plain'},
    bytes(disk === null ? null : disk.sizeBytes - disk.usedBytes, style),
    yesNo(volume.selfHealDaemons[brick.host] ?? selfHealOf(context, brick.host), style, false),
    {text: brick.path, tone: 'dim'},
  ];
}

/** The size that the volume status reports, or else that of the file system that holds the brick. */
function diskOf(
  {state}: SectionContext,
  {host, path, sizeBytes, freeBytes}: GlusterBrickFacts,
): {readonly sizeBytes: number; readonly usedBytes: number} | null {
  if (sizeBytes !== null && freeBytes !== null) return {sizeBytes, usedBytes: sizeBytes - freeBytes};
  const reading = state.snapshot === null ? undefined : readingOf(state.snapshot, 'host', host);
  if (reading?.kind !== 'seen') return null;
  const under = reading.value.disks.filter((disk) => `${path}/`.startsWith(disk.path === '/' ? '/' : `${disk.path}/`));
  return [...under].sort((a, b) => b.path.length - a.path.length)[0] ?? null;
}

function selfHealOf({state}: SectionContext, host: HostName): boolean | undefined {
  const reading = state.snapshot === null ? undefined : readingOf(state.snapshot, 'glusterfs', host);
  return reading?.kind === 'seen' ? reading.value.selfHealProcess : undefined;
}

type BrickStatus = {
  readonly level: 'ok' | 'warning' | 'unknown';
  readonly word: 'online' | 'offline' | 'no-client' | 'untold' | 'unheard';
};

/**
 * The volume status can be one probe interval old, and is stale once that probe fails. Newer findings about the brick
 * therefore take precedence, and an online brick on an unresponsive controller is shown as unknown.
 */
function brickState({state}: SectionContext, brick: GlusterBrickFacts, stale: boolean): BrickStatus {
  const judged = state.judgement?.findings.filter(({where}) => where === brick.host) ?? [];
  const isFound = (code: string): boolean => judged.some((finding) => finding.code === code);
  if (isFound('GlusterBrickUnseen')) return {level: 'unknown', word: 'unheard'};
  if (isFound('GlusterBrickDown')) return {level: 'warning', word: 'offline'};
  if (brick.untold === true) return {level: 'unknown', word: 'untold'};
  if (!brick.online) return {level: 'warning', word: brick.clientsConnect === false ? 'no-client' : 'offline'};
  if (brick.clientsConnect === false) return {level: 'warning', word: 'no-client'};
  const own = state.snapshot === null ? undefined : readingOf(state.snapshot, 'glusterfs', brick.host);
  return stale || own?.kind !== 'seen' ? {level: 'unknown', word: 'unheard'} : {level: 'ok', word: 'online'};
}
