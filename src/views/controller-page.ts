// The page of one controller: its findings, a summary of each service, and the service tables for this host alone.

import {type HostName, type ServiceId, services} from '../base/core/service.ts';
import {readingOf} from '../base/core/snapshot.ts';
import type {ServiceVerdict} from '../base/core/verdict.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {indexOfItem} from '../terminal/state/cursor.ts';
import {cellKey, displayedAge} from '../terminal/state/last-seen.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {matchesFilter} from '../terminal/state/list-order.ts';
import {listedFindings} from '../terminal/state/lists.ts';
import {readingItem} from '../terminal/state/reading-items.ts';
import {findingRows} from './kit/finding-rows.ts';
import {windowRows} from './kit/list.ts';
import {cell, fitRow, type Row, ruleRow, span, spread} from './kit/row.ts';
import {filterSections, type Line, type Section, sectionItems, sectionRows} from './kit/sections.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import {cellSpans} from './matrix-cell.ts';
import type {Page, PageContext} from './page.ts';
import {definitionsOf, factTitle, factValue} from './services/facts.ts';
import type {SectionContext} from './services/figures.ts';
import {glusterSections} from './services/glusterfs.ts';
import {hostSections} from './services/host.ts';
import {vipSections} from './services/keepalived.ts';
import {galeraSections} from './services/mariadb.ts';
import {redisSections} from './services/redis.ts';
import {slurmSections} from './services/slurm.ts';

export function controllerPage({state, style, size}: PageContext, {host, cursor}: LayerOf<'controller'>): Page {
  const keyed = listedFindings(state);
  const all = controllerSections(state, style, host);
  const sections = cursor.filter === '' ? all : filterSections(all, (text) => matchesFilter(cursor.filter, text));
  const items = [...keyed.map(({key}) => key), ...sectionItems(sections)];
  const selected = items[indexOfItem(cursor, items)] ?? null;
  const findings = keyed.map(({key, finding}) =>
    findingRows(finding, {style, width: size.width, selected: key === selected, maxLines: 2}),
  );
  const findingHeight = Math.min(findings.flat().length, Math.max(2, Math.floor(size.height / 3)));
  const at = Math.max(
    0,
    keyed.findIndex(({key}) => key === selected),
  );
  const above = [
    titleRow(state, style, host, size.width),
    ...(findings.length > 0 ? [ruleRow(size.width, style), ...windowRows(findings, findingHeight, at)] : []),
    // Say so when the filter hides everything. An empty page would look like missing data.
    ...(items.length === 0 && cursor.filter !== '' ? [[span(`   ${style.text('filter.nothing')}`, 'dim')]] : []),
  ];
  const room = {width: size.width, height: Math.max(0, size.height - above.length)};
  return {rows: [...above, ...sectionRows(sections, room, selected, style)], items, last: 0};
}

/** The name, address and reachability, with a VIP marker on the right. */
function titleRow(state: ConsoleState, style: Style, host: HostName, width: number): Row {
  const controller = state.judgement?.controllers[host];
  const reach = state.snapshot === null ? undefined : readingOf(state.snapshot, 'reach', host);
  const head: Row = [span(` ${host}  `, 'strong'), span(`${controller?.address ?? ''}  `, 'dim')];
  const vipMarker: Row = state.judgement?.vip.owners.includes(host) === true ? [span('VIP ', 'accent')] : [];
  if (controller?.reach === 'lost') {
    const level = controller.confirmedLost ? 'critical' : 'unknown';
    const id = controller.confirmedLost ? 'controller.gone' : 'controller.silent';
    return spread([...head, span(`${style.glyphs.level[level]} ${style.text(id)}`, level)], vipMarker, width, style);
  }
  const user = reach?.kind === 'seen' ? reach.value.user : '';
  const connection: Row = user === '' ? [] : [span(style.text('controller.as', {user}), 'dim')];
  return spread([...head, ...connection], vipMarker, width, style);
}

/** One summary line per service, followed by the tables of the service pages, restricted to this controller. */
function controllerSections(state: ConsoleState, style: Style, host: HostName): readonly Section[] {
  const context: SectionContext = {state, style, hosts: [host], column: 0};
  const tables: readonly (readonly [ServiceId, readonly Section[]])[] = [
    ['host', hostSections(context)],
    ['mariadb', galeraSections(context)],
    ['glusterfs', glusterSections(context).slice(0, 1)],
    ['redis', redisSections(context)],
    ['slurm', slurmSections(context).slice(0, 1)],
    ['keepalived', vipSections(context)],
  ];
  const first: Section = {
    title: style.text('controller.services'),
    lines: services.map((service) => serviceLine(state, style, service, host)),
  };
  return [
    first,
    ...tables.flatMap(([service, sections]) =>
      sections.map((section) => ({
        ...section,
        title: titled(service, section.title, style),
        lines: restrictToHost(section.lines, host),
      })),
    ),
  ];
}

function titled(service: ServiceId, title: string, style: Style): string {
  const name = service;
  return title === name ? name : `${name} ${style.glyphs.dot} ${title}`;
}

/** Binds the rows of a per-controller table to this host, and drops the header, which would repeat the page title. */
function restrictToHost(lines: readonly Line[], host: HostName): readonly Line[] {
  return lines
    .filter((line, index) => !(index === 0 && line.key === null && lines[1]?.key?.includes('@*#') === true))
    .map((line) => (line.key === null ? line : {...line, key: line.key.replace('@*#', `@${host}#`)}));
}

function serviceLine(state: ConsoleState, style: Style, service: ServiceId, host: HostName): Line {
  const seen = state.judgement?.services[service].controllers[host];
  return {
    key: readingItem(service, host, 'summary'),
    row: (width, here) => {
      const lastLabel = state.lastLabels[cellKey(service, host)];
      const wide = Math.min(30, Math.floor(width * 0.4));
      const facts: Row = factSpans(service, state.judgement?.services[service], host, style, width - 11 - wide);
      const age = seen === undefined ? null : displayedAge(seen, state.now);
      return [
        cell(service, 11, style, here ? 'strong' : 'plain'),
        ...cellSpans(seen, {now: state.now, style, width: wide, lastLabel}),
        ...(age === null || seen?.reading === 'lost' ? facts : [span(age, 'dim'), span('  '), ...facts]),
      ];
    },
  };
}

/** As many of a cell's first facts as fit without being cut. */
function factSpans(
  service: ServiceId,
  verdict: ServiceVerdict | undefined,
  host: HostName,
  style: Style,
  width: number,
): Row {
  const seen = verdict?.controllers[host];
  if (verdict === undefined || seen?.reading !== 'seen') return [];
  const keys = new Set(Object.keys(seen.facts).filter((key) => seen.facts[key] !== null && seen.facts[key] !== ''));
  const shown: string[] = [];
  let left = width;
  for (const {key, unit} of definitionsOf(service, keys).slice(1, 8)) {
    const piece = `${factTitle(service, key, style)} ${factValue(seen.facts[key], unit, style).text}`;
    left -= widthOf(piece) + 2;
    if (left < 0) break;
    shown.push(piece);
  }
  return fitRow([span(shown.join('  '), 'dim')], width, style);
}
