// The workload sections of the Slurm page: nodes, jobs, usage by user and partitions.

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import {formatCount} from '../../base/core/quantity.ts';
import {waitingReason} from '../../base/text/job-reasons.ts';
import {readingItem} from '../../terminal/state/reading-items.ts';
import {cell, span} from '../kit/row.ts';
import type {Line} from '../kit/sections.ts';
import {type TableCell, tableLines} from '../kit/table.ts';
import type {FactText} from './facts.ts';
import {count, type SectionContext, text} from './figures.ts';
import {bar} from './sparkline.ts';

/** Dims the cells of a stale summary. */
export type Dim = (cells: readonly TableCell[]) => readonly TableCell[];

const goodStates: ReadonlySet<string> = new Set(['idle', 'allocated', 'mixed', 'completing', 'planned', 'reserved']);

export function nodeLines(context: SectionContext, facts: SlurmClusterFacts, dimmed: Dim): readonly Line[] {
  const {style} = context;
  const unresponsive: readonly (readonly [string, number])[] =
    facts.nodesNotResponding > 0 ? [[style.text('slurm.not-responding'), facts.nodesNotResponding]] : [];
  const states = Object.entries(facts.nodesByState).sort(([, a], [, b]) => b - a);
  return shareLines(context, [...states, ...unresponsive], facts.nodesTotal, (state) => !goodStates.has(state), dimmed);
}

export function jobLines(context: SectionContext, {jobsByState}: SlurmClusterFacts, dimmed: Dim): readonly Line[] {
  const states = Object.entries(jobsByState).sort(([, a], [, b]) => b - a);
  const total = states.reduce((sum, [, jobs]) => sum + jobs, 0);
  if (states.length === 0) {
    return [
      {key: readingItem('slurm', 'cluster', 'jobs'), row: () => [span(context.style.text('service.none'), 'dim')]},
    ];
  }
  return shareLines(context, states, total, () => false, dimmed, 'job');
}

function shareLines(
  {style}: SectionContext,
  states: readonly (readonly [string, number])[],
  total: number,
  isBad: (state: string) => boolean,
  dimmed: Dim,
  kind = 'node',
): readonly Line[] {
  const columns = [
    {title: style.text('slurm.node-state')},
    {title: style.text('slurm.count'), align: 'right' as const},
    {title: ''},
  ];
  const rows = states.map(([state, number]) => {
    const tone = isBad(state) && number > 0 ? ('warning' as const) : ('plain' as const);
    const cells: readonly TableCell[] = [
      {text: state, tone},
      {text: formatCount(number), tone},
      {text: bar(total === 0 ? 0 : number / total, 24, style), tone: tone === 'plain' ? 'dim' : tone},
    ];
    return {key: readingItem('slurm', 'cluster', `${kind} ${state}`), cells: dimmed(cells)};
  });
  return tableLines(columns, rows, style);
}

const maxNodeGroups = 50;

export function unavailableNodeLines({style}: SectionContext, facts: SlurmClusterFacts, dimmed: Dim): readonly Line[] {
  if (facts.badNodes.length === 0) return [];
  const columns = [
    {title: style.text('slurm.node')},
    {title: style.text('slurm.node-state')},
    {title: style.text('slurm.count'), align: 'right' as const},
    {title: style.text('slurm.reason'), grow: true as const},
  ];
  const rows = facts.badNodes.slice(0, maxNodeGroups).map(({node, state, reason, count: nodes}) => ({
    key: readingItem('slurm', 'cluster', `bad ${node}`),
    cells: dimmed([{text: node, tone: 'strong'}, {text: state, tone: 'warning'}, count(nodes, style), {text: reason}]),
  }));
  const more = facts.badNodes.length - rows.length + facts.badNodesLeftOut;
  const rest: readonly Line[] =
    more > 0 ? [{key: null, row: () => [span(style.text('slurm.left-out', {count: more}), 'dim')]}] : [];
  return [...tableLines(columns, rows, style), ...rest];
}

export function usageLines(context: SectionContext, {gpus, queue}: SlurmClusterFacts, dimmed: Dim): readonly Line[] {
  const {style} = context;
  const columns = [
    {title: style.text('slurm.user')},
    ...[style.text('fact.slurm.jobsRunning'), 'CPU', 'GPU'].map((title) => ({title, align: 'right' as const})),
  ];
  const rows = (queue?.users ?? []).map((each) => ({
    key: readingItem('slurm', 'cluster', `user ${each.user}`),
    cells: dimmed([
      {text: each.user, tone: 'strong'},
      ...[each.jobs, each.cpus, each.gpus].map((number) => count(number, style)),
    ]),
  }));
  const share =
    gpus === undefined
      ? []
      : [
          {
            id: 'gpus',
            title: style.text('fact.slurm.gpusUsed'),
            value: text(`${gpus.used}/${gpus.total} ${bar(gpus.used / Math.max(1, gpus.total), 24, style)}`),
          },
        ];
  return [...titledLines(context, share), ...(rows.length === 0 ? [] : tableLines(columns, rows, style))];
}

export function waitingLines({style}: SectionContext, {queue}: SlurmClusterFacts, dimmed: Dim): readonly Line[] {
  const columns = [
    {title: style.text('slurm.job')},
    {title: style.text('slurm.user')},
    {title: style.text('slurm.may-start')},
    {title: style.text('slurm.reason'), grow: true as const},
  ];
  const rows = (queue?.waiting ?? []).map(({id, user, start, reason}) => ({
    key: readingItem('slurm', 'cluster', `waits ${id}`),
    cells: dimmed([
      {text: id, tone: 'strong'},
      {text: user},
      {text: start || style.glyphs.dash},
      {text: waitingReason(reason, style.language)},
    ]),
  }));
  return rows.length === 0 ? [] : tableLines(columns, rows, style);
}

export function partitionLines({style}: SectionContext, {partitions}: SlurmClusterFacts, dimmed: Dim): readonly Line[] {
  if (partitions.length === 0) return [];
  const columns = [
    {title: style.text('slurm.partition')},
    {title: style.text('slurm.node-state')},
    {title: style.text('slurm.nodes'), align: 'right' as const},
  ];
  const rows = partitions.map(({name, state, nodes}) => ({
    key: readingItem('slurm', 'cluster', `partition ${name}`),
    cells: dimmed([
      {text: name, tone: 'strong'},
      {text: state, tone: state.toLowerCase() === 'up' ? 'plain' : 'warning'},
      count(nodes, style),
    ]),
  }));
  return tableLines(columns, rows, style);
}

export type Titled = {readonly id: string; readonly title: string; readonly value: FactText};

export function titledLines({style}: SectionContext, rows: readonly Titled[]): readonly Line[] {
  return rows.map(
    ({id, title, value}): Line => ({
      key: readingItem('slurm', 'cluster', id),
      row: (_width, here) => [cell(title, 26, style, here ? 'strong' : 'dim'), span(value.text, value.tone)],
    }),
  );
}
