// The console as plain lines for a screen reader: the changes between two states, and pages without frames or padding.

import {findingText} from '../engine/findings/catalogue.ts';
import {type ConsoleState, topLayer} from '../terminal/state/console-state.ts';
import {findingsOnTop, keyFindings} from '../terminal/state/lists.ts';
import {bodyPage} from './body-page.ts';
import {layerName} from './breadcrumb.ts';
import {headerRows} from './header.ts';
import {feedRow} from './kit/feed-rows.ts';
import {toAscii} from './kit/glyphs.ts';
import type {Row} from './kit/row.ts';
import type {Style} from './kit/style.ts';

/** Wide enough that little is cut, and tall enough that nothing scrolls. */
const page = {width: 120, height: 300} as const;

/** The lines that announce the changes between two states. */
export function changeLines(before: ConsoleState, after: ConsoleState, style: Style): readonly string[] {
  const first = before.judgement === null && after.judgement !== null;
  return [
    ...(first
      ? overviewLines(after, style)
      : [...feedLines(before, after, style), ...findingLines(before, after, style)]),
    ...noticeLines(before, after, style),
  ].map((line) => plainText(line, style));
}

/** The header, the services and the findings, most severe first. */
export function overviewLines(state: ConsoleState, style: Style): readonly string[] {
  const findings = state.judgement?.findings ?? [];
  const services = Object.entries(state.judgement?.services ?? {}).flatMap(([name, {level, line}]) =>
    level === 'none' ? [] : [`${name}: ${style.text(`level.${level}`)}. ${line[style.language]}`],
  );
  return [
    ...headerRows(state, style, page.width).map(rowText),
    ...services,
    ...(findings.length === 0 ? [style.text('findings.none')] : findings.map((finding) => sentence(finding, style))),
  ].map((line) => plainText(line, style));
}

export type PlainPage = {
  readonly lines: readonly string[];
  /** The items that can be opened by typing their number, starting at 1. */
  readonly items: readonly string[];
};

/** The top page as text. Each item that can be opened is printed once, with its number. */
export function pageLines(state: ConsoleState, style: Style): PlainPage {
  const layer = topLayer(state);
  const {rows, items} = bodyPage({state, style, size: page});
  const named = (items ?? []).flatMap((item): readonly {readonly item: string; readonly name: string}[] => {
    const name = itemName(item, state, style);
    return name === undefined ? [] : [{item, name}];
  });
  const title = layer.kind === 'overview' ? [] : [`${layerName(layer, style)}:`];
  const text = layer.kind === 'overview' ? overviewLines(state, style) : isList(layer.kind) ? [] : rows.map(rowText);
  const numbered = named.map(({name}, index) => style.text('plain.number', {number: index + 1, what: name}));
  const lines = [...title, ...text, ...numbered].map((line) => plainText(line, style)).filter((line) => line !== '');
  return {lines, items: named.map(({item}) => item)};
}

/** Pages that consist only of items that can be opened. */
function isList(kind: string): boolean {
  return ['actions', 'choose', 'runs', 'sites', 'incidents'].includes(kind);
}

/** Describes an item in a sentence. Returns undefined if the page's text already covers it. */
function itemName(item: string, state: ConsoleState, style: Style): string | undefined {
  const name = item.slice(item.indexOf(':') + 1);
  if (item.startsWith('finding:')) {
    const found = keyFindings(findingsOnTop(state)).find(({key}) => key === item);
    return found === undefined ? undefined : sentence(found.finding, style);
  }
  if (item.startsWith('action:')) {
    const form = state.summary.actions.find(({id}) => id === name);
    return form === undefined ? name : `${name}: ${form.title[style.language]}, ${style.text(`danger.${form.danger}`)}`;
  }
  if (item.startsWith('choice:')) return name === '' ? style.text('choose.decide') : name;
  if (item.startsWith('run:')) {
    const run = state.runs?.find(({runId}) => runId === name);
    return run === undefined
      ? name
      : `${name}: ${style.read(run.title)}, ${style.text(`run.state.${run.state}`)}, ${run.actor}`;
  }
  if (item.startsWith('alert:')) {
    const alert = state.alerts.find(({id}) => id === name);
    if (alert === undefined || alert.acknowledged !== null) return undefined;
    return `${alert.subject} ${style.text(`level.${alert.level}`)}, ${style.text('alerts.key')}`;
  }
  return item.startsWith('site:') ? siteName(name, state, style) : undefined;
}

function siteName(name: string, {sites}: ConsoleState, style: Style): string {
  const site = sites.find((one) => one.name === name);
  return `${name}: ${style.text(`level.${site?.level ?? 'unknown'}`)}`;
}

function feedLines(before: ConsoleState, after: ConsoleState, style: Style): readonly string[] {
  const known = before.feed[0];
  const count = known === undefined ? after.feed.length : after.feed.indexOf(known);
  const fresh = count < 0 ? after.feed : after.feed.slice(0, count);
  return [...fresh].reverse().map((entry) => rowText(feedRow(entry, after, style)));
}

function findingLines(before: ConsoleState, after: ConsoleState, style: Style): readonly string[] {
  const were = keyFindings(before.judgement?.findings ?? []);
  const are = keyFindings(after.judgement?.findings ?? []);
  if (before.judgement === after.judgement) return [];
  const had = new Set(were.map(({key}) => key));
  const have = new Set(are.map(({key}) => key));
  return [
    ...are.filter(({key}) => !had.has(key)).map(({finding}) => sentence(finding, style)),
    ...were
      .filter(({key}) => !have.has(key))
      .map(({finding}) => style.text('plain.gone', {what: findingText(finding, style.language)})),
  ];
}

function sentence(finding: Parameters<Style['finding']>[0], style: Style): string {
  const where = finding.where === 'cluster' ? '' : `${finding.where}: `;
  return `${style.text(`level.${finding.level}`)}: ${where}${style.finding(finding)}`;
}

function noticeLines(before: ConsoleState, {notice}: ConsoleState, style: Style): readonly string[] {
  return notice === null || notice === before.notice ? [] : [style.text(notice.text, notice.params)];
}

function rowText(row: Row): string {
  return row.map(({text}) => text).join('');
}

/** Removes purely visual elements: frames, rules, bars and runs of spaces. */
function plainText(text: string, style: Style): string {
  const words = text
    .replace(/[┌┐└┘│─█░›▏●○]/g, ' ')
    .replace(/(^|\s)([-+|#.=>_])\2{2,}(?=\s|$)/g, ' ')
    .replace(/^[|+>]\s|\s[|+]$/g, ' ')
    .replace(/\s{2,}/g, '  ')
    .trim();
  return style.glyphs.name === 'ascii' ? toAscii(words).replace(/[^\x20-\x7e]/gu, '?') : words;
}
