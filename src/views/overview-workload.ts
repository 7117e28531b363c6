// The workload on a large overview: the queue, the nodes, their use over time, and the fullest file systems. It is drawn
// from the probes' summaries, so the overview never queries Slurm for jobs.

import type {SlurmClusterFacts} from '../base/core/facts/slurm.ts';
import {formatBytes, formatCount} from '../base/core/quantity.ts';
import {readingValue} from '../base/core/reading.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import {conditionOf, type NodeCondition, nodeConditions} from '../base/core/workload.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {newestOf, points, seriesOf} from '../terminal/state/series.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {bar, sparkline} from './services/sparkline.ts';
import {joinSpans, legendSpans, nodeSymbol} from './workload/node-symbols.ts';

const indent = 14;
const textWidth = 36;
const maxGridRows = 4;
const maxStorageRows = 2;

/** A part that was not read is left out. The matrix already shows the failed probe. */
export function workloadRows(state: ConsoleState, style: Style, width: number): readonly Row[] {
  if (state.calm === null) return [];
  const cluster = readingValue(state.calm.shared.slurmCluster);
  const titled = (title: string, rows: readonly Row[]): readonly Row[] =>
    rows.map((row, index) => [span('   '), cell(index === 0 ? title : '', indent - 3, style, 'dim'), ...row]);
  const room = width - indent - 1;
  return [
    ...(cluster === undefined
      ? []
      : [
          ...titled(style.text('overview.queue'), [queueRow(state, cluster, style, room)]),
          ...titled(style.text('overview.busy'), [busyRow(state, cluster, style, room)]),
          ...titled(style.text('tab.nodes'), nodeRows(cluster, style, room)),
        ]),
    ...titled(style.text('overview.storage'), storageRows(state.calm, style)),
  ];
}

/** An idle cluster has no sparkline, so that its screen does not change. */
function historyRow(
  text: string,
  values: readonly (number | null)[],
  style: Style,
  room: number,
  maximum?: number,
): Row {
  const width = Math.min(points, room - textWidth);
  const line = values.some((value) => value) ? sparkline(values, width, style, maximum).trimStart() : '';
  return [cell(text, textWidth, style), span(line, 'accent')];
}

function queueRow({series}: ConsoleState, {jobsByState}: SlurmClusterFacts, style: Style, room: number): Row {
  const {running = 0, pending = 0} = jobsByState;
  const text = style.text('overview.queue-counts', {running: formatCount(running), pending: formatCount(pending)});
  return historyRow(text, seriesOf(series, 'slurm', 'jobsPending', 'cluster'), style, room);
}

function busyRow({series}: ConsoleState, {nodesTotal}: SlurmClusterFacts, style: Style, room: number): Row {
  const values = seriesOf(series, 'slurm', 'nodesBusy', 'cluster');
  const busy = newestOf(values);
  const percent = busy === null ? '?' : Math.round((100 * busy) / Math.max(1, nodesTotal));
  return historyRow(style.text('overview.busy-nodes', {percent}), values, style, room, nodesTotal);
}

/** One symbol per node, sorted by condition. On a large cluster a symbol stands for several nodes, rounded up. */
function nodeRows({nodesByState, nodesTotal}: SlurmClusterFacts, style: Style, room: number): readonly Row[] {
  const counts = new Map<NodeCondition, number>();
  for (const [state, count] of Object.entries(nodesByState))
    counts.set(conditionOf(state), (counts.get(conditionOf(state)) ?? 0) + count);
  const perSymbol = Math.max(1, Math.ceil(nodesTotal / (room * maxGridRows - nodeConditions.length)));
  const symbols = nodeConditions.flatMap((condition) =>
    Array.from({length: Math.ceil((counts.get(condition) ?? 0) / perSymbol)}, () => nodeSymbol(condition, style)),
  );
  const grid = Array.from({length: Math.ceil(symbols.length / room)}, (_, line) =>
    joinSpans(symbols.slice(line * room, (line + 1) * room)),
  );
  return [legendSpans(counts, style), ...grid];
}

function storageRows(snapshot: Snapshot, style: Style): readonly Row[] {
  const disks = Object.entries(snapshot.hosts.host).flatMap(([host, reading]) =>
    (readingValue(reading)?.disks ?? []).map((disk) => ({
      ...disk,
      host,
      share: disk.usedBytes / Math.max(1, disk.sizeBytes),
    })),
  );
  const fullestFirst = disks.toSorted((a, b) => Math.round(100 * b.share) - Math.round(100 * a.share));
  return [...Map.groupBy(fullestFirst, ({path}) => path).values()]
    .flatMap((same) => same.slice(0, 1))
    .slice(0, maxStorageRows)
    .map(({host, path, share, sizeBytes}) => [
      span(`${bar(share, 12, style)} `, 'dim'),
      span(
        style.text('overview.fullest', {
          percent: Math.round(100 * share),
          size: formatBytes(sizeBytes),
          path: `${host}:${path}`,
        }),
      ),
    ]);
}
