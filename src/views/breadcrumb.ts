// The breadcrumb line below the header.

import {tablePages} from '../base/text/table-pages.ts';
import {countOpenAlerts} from '../terminal/state/alerts.ts';
import {type ConsoleState, topLayer} from '../terminal/state/console-state.ts';
import type {Layer} from '../terminal/state/layers.ts';
import {type Row, rowWidth, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';

/** A rule of exactly the screen's width, with the path of open pages, the filter and the number of open alerts. */
export function breadcrumbRow(state: ConsoleState, style: Style, width: number): Row {
  const {rule} = style.glyphs;
  const left: Row = [span(rule.repeat(2), 'dim'), ...pathSpans(state, style), ...filterSpans(state, style)];
  const alerts = countOpenAlerts(state);
  const right: Row =
    alerts === 0
      ? []
      : [span(` ${style.glyphs.level.warning} ${style.text('alerts.open', {count: alerts})} `, 'warning')];
  const between = width - rowWidth(left) - rowWidth(right) - 1;
  if (between < 0) return [...left];
  return [...left, span(rule.repeat(between), 'dim'), ...right, span(rule, 'dim')];
}

function pathSpans(state: ConsoleState, style: Style): Row {
  // The questions of one form are layers of their own, but one page to the reader.
  const isForm = (layer?: Layer): boolean => layer?.kind === 'choose' || layer?.kind === 'field';
  const names = state.layers
    .slice(1)
    .filter((layer, index, all) => !(isForm(layer) && isForm(all[index + 1])))
    .map((layer) => layerName(layer, style));
  // The overview alone needs no path: the header names the cluster.
  if (names.length === 0) return [];
  const path = [style.text('crumb.overview'), ...names];
  return [
    span(' '),
    ...path.flatMap((name, index): Row => {
      const last = index === path.length - 1;
      const next: Row = last ? [] : [span(` ${style.glyphs.cursor} `, 'dim')];
      return [span(name, last ? 'strong' : 'dim'), ...next];
    }),
    span(' '),
  ];
}

function filterSpans(state: ConsoleState, style: Style): Row {
  const {filter} = topLayer(state).cursor;
  if (filter === '' || state.prompt !== null) return [];
  return [span(` /${filter} `, 'accent'), span(`${style.text('prompt.filtered')} `, 'dim')];
}

export function layerName(layer: Layer, style: Style): string {
  switch (layer.kind) {
    case 'service':
      return layer.service;
    case 'job':
      return layer.id;
    case 'slurm-table':
      return tablePages[layer.topic].title[style.language];
    case 'controller':
      return layer.host;
    case 'run':
    case 'step':
      return style.text('run.title', {run: layer.runId});
    case 'reading':
      return `${layer.about.service} ${layer.about.host}`;
    case 'plan':
      return `${style.text('plan.title')} ${layer.request.action}`;
    case 'choose':
    case 'field':
      return layer.request.action;
    default:
      return style.text(`crumb.${layer.kind}`);
  }
}
