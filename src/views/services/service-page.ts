// The page of one service: its status, its findings by severity, and its sections.

import type {ServiceId} from '../../base/core/service.ts';
import type {Cell, ServiceVerdict} from '../../base/core/verdict.ts';
import {topLayer} from '../../terminal/state/console-state.ts';
import {indexOfItem} from '../../terminal/state/cursor.ts';
import {matchesFilter} from '../../terminal/state/list-order.ts';
import {listedFindings} from '../../terminal/state/lists.ts';
import {anyHost, readingItem} from '../../terminal/state/reading-items.ts';
import {findingRows} from '../kit/finding-rows.ts';
import {windowRows} from '../kit/list.ts';
import {cell, type Row, ruleRow, span, spread} from '../kit/row.ts';
import {filterSections, type Line, type Section, sectionItems, sectionRows} from '../kit/sections.ts';
import type {Style} from '../kit/style.ts';
import {widthOf} from '../kit/text-width.ts';
import {toneOfLevel} from '../kit/theme.ts';
import type {Page, PageContext} from '../page.ts';
import {definitionsOf, type FactDefinition, type FactText, factTitle, factValue} from './facts.ts';
import type {SectionContext} from './figures.ts';
import {glusterSections} from './glusterfs.ts';
import {hostSections} from './host.ts';
import {vipSections} from './keepalived.ts';
import {galeraSections} from './mariadb.ts';
import {redisSections} from './redis.ts';
import {slurmSections} from './slurm.ts';

const maxLabelWidth = 28;
const minColumnWidth = 8;

export function allFactLines({state, style, hosts}: SectionContext, service: ServiceId): readonly Line[] {
  const verdict = state.judgement?.services[service];
  if (verdict === undefined) return [];
  const cells = hosts.map((host) => verdict.controllers[host]);
  const keys = new Set(cells.flatMap((one) => Object.keys(one?.facts ?? {})));
  const own = definitionsOf(service, keys);
  const shared = definitionsOf(service, new Set(Object.keys(verdict.facts)));
  const titles = [...own, ...shared].map(({key}) => factTitle(service, key, style));
  const label = Math.min(maxLabelWidth, Math.max(10, ...titles.map(widthOf))) + 2;
  const line = (id: string, location: string, key: string, values: readonly FactText[]): Line => ({
    key: readingItem(service, location, id),
    row: (width, here) => {
      const shown = values.slice(0, Math.max(1, Math.floor((width - label) / minColumnWidth)));
      const each = Math.min(36, Math.floor((width - label) / shown.length));
      return [
        cell(factTitle(service, key, style), label - 1, style, here ? 'strong' : 'dim'),
        span(' '),
        ...shown.flatMap(({text, tone}) => [
          values.length === 1 && location === 'cluster' ? span(text, tone) : cell(text, each - 1, style, tone),
          span(' '),
        ]),
      ];
    },
  });
  const head: Line = {
    key: null,
    row: (width) => {
      const shown = hosts.slice(0, Math.max(1, Math.floor((width - label) / minColumnWidth)));
      const each = Math.min(36, Math.floor((width - label) / shown.length));
      return [span(' '.repeat(label)), ...shown.flatMap((host) => [cell(host, each - 1, style, 'strong'), span(' ')])];
    },
  };
  return [
    ...(own.length > 0 ? [head] : []),
    ...own.map((definition) =>
      line(
        `fact ${definition.key}`,
        anyHost,
        definition.key,
        cells.map((one) => shownFact(one, definition, style)),
      ),
    ),
    ...shared.map(({key, unit}) =>
      line(`fact cluster ${key}`, 'cluster', key, [factValue(verdict.facts[key], unit, style)]),
    ),
  ];
}

/** Stale values are not shown here. The sections above show them dimmed and with their age. */
function shownFact(seen: Cell | undefined, {key, unit}: FactDefinition, style: Style): FactText {
  if (seen === undefined || seen.reading === 'lost') return {text: style.glyphs.level.unknown, tone: 'dim'};
  return factValue(seen.facts[key], unit, style);
}

const builders: Readonly<Partial<Record<ServiceId, (context: SectionContext) => readonly Section[]>>> = {
  glusterfs: glusterSections,
  mariadb: galeraSections,
  redis: redisSections,
  slurm: slurmSections,
  keepalived: vipSections,

  host: hostSections,
};

/** The service's own sections, followed by the table of all values. */
export function serviceSections(context: SectionContext, service: ServiceId): readonly Section[] {
  const facts = {title: context.style.text('service.all-facts'), lines: allFactLines(context, service)};
  return [...(builders[service]?.(context) ?? []), facts];
}

export function servicePage({state, style, size, service}: PageContext & {readonly service: ServiceId}): Page {
  const verdict = state.judgement?.services[service];
  const {cursor} = topLayer(state);
  const keyed = listedFindings(state);
  const all = serviceSections({state, style, hosts: state.summary.controllers, column: cursor.column}, service);
  const sections = cursor.filter === '' ? all : filterSections(all, (text) => matchesFilter(cursor.filter, text));
  const items = [...keyed.map((one) => one.key), ...sectionItems(sections)];
  const selected = items[indexOfItem(cursor, items)] ?? null;
  const findings = keyed.map(({key, finding}) =>
    findingRows(finding, {style, width: size.width, selected: key === selected, maxLines: 2}),
  );
  const findingHeight = Math.min(findings.flat().length, Math.max(2, Math.floor(size.height / 3)));
  const at = Math.max(
    0,
    keyed.findIndex((one) => one.key === selected),
  );
  const above = [
    titleRow(service, verdict, style, size.width),
    ...(findings.length > 0 ? [ruleRow(size.width, style), ...windowRows(findings, findingHeight, at)] : []),
    // Say so when the filter hides everything. An empty page would look like missing data.
    ...(items.length === 0 && cursor.filter !== '' ? [[span(`   ${style.text('filter.nothing')}`, 'dim')]] : []),
  ];
  const room = {width: size.width, height: Math.max(0, size.height - above.length)};
  return {rows: [...above, ...sectionRows(sections, room, selected, style)], items, last: 0};
}

function titleRow(service: ServiceId, verdict: ServiceVerdict | undefined, style: Style, width: number): Row {
  const name = span(` ${service}  `, 'strong');
  if (verdict === undefined) return spread([name, span(style.text('service.not-judged'), 'dim')], [], width, style);
  const tone = toneOfLevel(verdict.level);
  const tolerance: Row =
    verdict.tolerance === null
      ? []
      : [
          span(
            style.text('service.may-lose', {count: verdict.tolerance}),
            verdict.tolerance === 0 ? 'warning' : 'plain',
          ),
        ];
  const level = span(
    `${style.glyphs.level[verdict.level]} ${style.text(`level.${verdict.level}`)}  `,
    verdict.level === 'ok' ? 'ok' : tone,
  );
  return spread([name, level, span(style.read(verdict.line))], [...tolerance, span(' ')], width, style);
}
