// The list of clusters, with the health, fault tolerance, VIP owner and data age of each.

import {compareLevels} from '../base/core/level.ts';
import {formatAge} from '../base/core/quantity.ts';
import type {SiteSummary} from '../terminal/state/console-state.ts';
import {staleMs} from '../terminal/state/last-seen.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {currentSortOrder} from '../terminal/state/list-order.ts';
import {vipText} from './kit/feed-rows.ts';
import {filteredList, type ListEntry} from './kit/list.ts';
import {cell, type Row, ruleRow, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';

export function sitesPage({state, style, size}: PageContext, layer: LayerOf<'sites'>): Page {
  const nameWidth = Math.min(32, Math.max(12, ...state.sites.map(({name}) => widthOf(name))) + 2);
  const entries = [...state.sites].sort(orderSites(layer)).map(
    (site): ListEntry => ({
      key: `site:${site.name}`,
      rows: (selected) => [siteRow(site, {selected, style, nameWidth, now: state.now, current: state.summary.cluster})],
    }),
  );
  const {rows, items} = filteredList(entries, layer.cursor, size.height - 3);
  const head: Row = [
    span('   '),
    cell(style.text('sites.cluster'), nameWidth, style, 'dim'),
    cell(style.text('sites.verdict'), 14, style, 'dim'),
    cell(style.text('matrix.may-lose'), 10, style, 'dim'),
    cell('VIP', 18, style, 'dim'),
    cell(style.text('sites.age'), 8, style, 'dim'),
  ];
  const title: Row = [span(` ${style.text('crumb.sites')}`, 'strong')];
  return {rows: [title, ruleRow(size.width, style), head, ...rows], items, last: 0};
}

function orderSites(layer: LayerOf<'sites'>): (a: SiteSummary, b: SiteSummary) => number {
  if (currentSortOrder(layer) === 'name') return (a, b) => a.name.localeCompare(b.name);
  return (a, b) => compareLevels(sortLevel(a), sortLevel(b)) || a.name.localeCompare(b.name);
}

/** A cluster without probe results is sorted as unknown, not as healthy. */
function sortLevel({level}: SiteSummary): 'ok' | 'warning' | 'critical' | 'unknown' | 'info' {
  return level === null ? 'unknown' : level === 'none' ? 'info' : level;
}

type SiteRowOptions = {
  readonly selected: boolean;
  readonly style: Style;
  readonly nameWidth: number;
  readonly now: number;
  readonly current: string;
};

function siteRow(site: SiteSummary, {selected, style, nameWidth, now, current}: SiteRowOptions): Row {
  const level = site.level ?? 'unknown';
  const age = site.at === null ? style.glyphs.dash : ageText(now - site.at);
  return [
    span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
    cell(site.name, nameWidth, style, selected ? 'strong' : 'plain'),
    cell(`${style.glyphs.level[level]} ${style.text(`level.${level}`)}`, 14, style, toneOfLevel(level)),
    cell(site.tolerance === null ? style.glyphs.dash : String(site.tolerance), 10, style, toleranceTone(site)),
    cell(site.vip === null ? style.glyphs.dash : vipText(site.vip, style), 18, style, vipTone(site.vip)),
    cell(age, 8, style, 'dim'),
    ...(site.openAlerts > 0 ? [span(` ${style.text('alerts.open', {count: site.openAlerts})}`, 'warning')] : []),
    ...(site.runId === null ? [] : [span(`  ${style.text('header.run', {run: site.runId})}`, 'accent')]),
    ...(site.operating ? [span(`  ${style.text('mode.operate')}`, 'operate')] : []),
    ...(site.name === current ? [span(`  ${style.text('sites.here')}`, 'dim')] : []),
  ];
}

/** As in the header, only a VIP with no owner or with several owners is critical. */
function vipTone(location: SiteSummary['vip']): 'plain' | 'dim' | 'critical' {
  if (location === null || location === 'unknown' || location === 'unused') return 'dim';
  return location === 'nowhere' || location.length > 1 ? 'critical' : 'plain';
}

/** Fresh results show a constant text, so that the list of quiet clusters stays still. */
function ageText(age: number): string {
  return age < staleMs ? `<${formatAge(staleMs)}` : formatAge(age);
}

function toleranceTone({tolerance}: SiteSummary): 'warning' | 'plain' {
  return tolerance !== null && tolerance <= 0 ? 'warning' : 'plain';
}
