// The details of a finding or a cell, with the probe commands and raw output, so that the operator can verify it.

import type {Exchange} from '../core/argv.ts';
import type {Finding} from '../core/finding.ts';
import {formatAge, formatClock, formatDuration} from '../core/quantity.ts';
import {notAsked, type Reading} from '../core/reading.ts';
import type {ConsoleState} from '../state/console-state.ts';
import type {LayerOf, ReadingRef} from '../state/layers.ts';
import {findSameFinding} from '../state/lists.ts';
import {readingOfFinding} from '../state/reduce-pages.ts';
import {catalogue} from '../text/findings.ts';
import {rulesPage, ruleText} from '../text/rules.ts';
import {findingRows, findingSentence, remedyText} from './kit/finding-rows.ts';
import {cell, type Row, rowWidth, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';
import {type Page, type PageContext, textPage} from './page.ts';

export function exchangeRows(
  exchanges: readonly Exchange[],
  state: ConsoleState,
  style: Style,
  width: number,
): readonly Row[] {
  return exchanges.flatMap((exchange) => [
    ...commandRows(exchange, state, style, width),
    ...outputRows(exchange, style, width),
    [],
  ]);
}

/** `$ gluster peer status`, with its time and duration on the right. */
function commandRows(exchange: Exchange, state: ConsoleState, style: Style, width: number): readonly Row[] {
  const when = style.text('evidence.sent', {
    clock: formatClock(exchange.at, state.zoneOffsetMinutes),
    age: formatAge(Math.max(0, state.now - exchange.at)),
    took: formatDuration(exchange.tookMs),
  });
  const sign = span(' $ ', 'accent');
  const [first = '', ...others] = wrap(exchange.command, width - 5);
  const head: Row = [sign, span(first, 'strong')];
  const time: Row = [span(when, 'dim')];
  const room = width - rowWidth(head) - rowWidth(time) - 3;
  const rest = others.map((line): Row => [span('   '), span(line, 'strong')]);
  if (room >= 0 && rest.length === 0) return [[...head, span(' '.repeat(room + 2)), ...time]];
  return [head, ...rest, [span('   '), ...time]];
}

/** Long lines are wrapped and never cut, because the end of a line may be what matters. */
export function rawRows(raw: string, style: Style, width: number): readonly Row[] {
  if (raw.trim() === '') return [[span(`     ${style.text('evidence.empty')}`, 'dim')]];
  return raw
    .replace(/\s+$/, '')
    .split('\n')
    .flatMap((line) => wrap(line.replaceAll('\t', '  '), width - 6))
    .map((line): Row => [span('     '), span(line)]);
}

function outputRows(exchange: Exchange, style: Style, width: number): readonly Row[] {
  if (exchange.kind === 'failed') {
    const sign = style.glyphs.level.unknown;
    return wrap(exchange.answer, width - 8).map(
      (line, index): Row => [span(index === 0 ? `   ${sign} ` : '     ', 'unknown'), span(line, 'unknown')],
    );
  }
  const cut: readonly Row[] =
    exchange.cut > 0 ? [[span(`     ${style.text('evidence.cut', {count: exchange.cut})}`, 'dim')]] : [];
  return [...rawRows(exchange.answer, style, width), ...cut];
}

const labelWidth = 12;

export function evidencePage({state, style, size}: PageContext, layer: LayerOf<'evidence'>): Page {
  const known = [...(state.judgement?.findings ?? []), ...(state.run?.notes ?? [])];
  const now = findSameFinding(known, layer.finding);
  const planned = state.layers.some((one) => one.kind === 'plan');
  const gone: readonly Row[] =
    now === undefined && !planned && state.judgement !== null
      ? [[span(`   ${style.text('evidence.gone')}`, 'dim')], []]
      : [];
  const lines = [...gone, ...evidenceRows(now ?? layer.finding, state, style, size.width)];
  return textPage(lines, layer.cursor.line, size.height);
}

function evidenceRows(finding: Finding, state: ConsoleState, style: Style, width: number): readonly Row[] {
  const {evidence, level} = finding;
  const sentence = wrap(findingSentence(finding, style), width - 6);
  const head: readonly Row[] = sentence.map((line, index) => [
    span(index === 0 ? ` ${style.glyphs.level[level]} ` : '   ', toneOfLevel(level)),
    span(line, index === 0 && level === 'critical' ? 'critical' : 'strong'),
  ]);
  const rule = ruleText(finding, style.language);
  const where = finding.where === 'cluster' ? style.text('feed.cluster') : finding.where;
  const field = (label: string, text: string): readonly Row[] =>
    wrap(text, width - labelWidth - 4).map((line, index) => [
      span('   '),
      cell(index === 0 ? label : '', labelWidth, style, 'dim'),
      span(line),
    ]);
  return [
    ...head,
    [],
    ...field(style.text('evidence.where'), `${where}  ${finding.code}`),
    ...(rule === undefined ? [] : field(style.text('evidence.rule'), rule)),
    ...(catalogue[finding.code] === undefined
      ? []
      : field(style.text('evidence.docs'), `${rulesPage} ${finding.code}`)),
    ...(finding.remedy === undefined
      ? []
      : field(style.text('evidence.remedy'), remedyText(finding.remedy, state, style))),
    ...(evidence?.at === undefined
      ? []
      : field(style.text('evidence.age'), style.text('evidence.ago', {age: formatAge(state.now - evidence.at)}))),
    ...(evidence === undefined
      ? [[], [span(`   ${style.text('evidence.none')}`, 'dim')] satisfies Row]
      : [
          ...field(style.text('evidence.command'), evidence.command),
          [],
          [span(`   ${style.text('evidence.raw')}`, 'dim')] satisfies Row,
          ...rawRows(evidence.raw, style, width),
        ]),
    ...findingOutputRows(finding, state, style, width),
  ];
}

/** All commands of the reading behind the finding, with their output and duration. */
function findingOutputRows(finding: Finding, state: ConsoleState, style: Style, width: number): readonly Row[] {
  const about = readingOfFinding(finding);
  const {recalled} = state;
  if (about === undefined || recalled?.about.probe !== about.probe || recalled.about.host !== about.host) return [];
  if (recalled.exchanges.length === 0) return [];
  const title = style.text('evidence.asked', {count: recalled.exchanges.length});
  return [[], [span(`   ${title}`, 'dim')], [], ...exchangeRows(recalled.exchanges, state, style, width)];
}

export function readingPage({state, style, size}: PageContext, {about, cursor}: LayerOf<'reading'>): Page {
  const lines = [
    titleRow(about, state, style),
    ...probeStatusRows(about, state, style, size.width),
    ...relatedFindingRows(about, state, style, size.width),
    [],
    ...probeOutputRows(about, state, style, size.width),
  ];
  return textPage(lines, cursor.line, size.height);
}

function titleRow({service, host}: ReadingRef, {judgement}: ConsoleState, style: Style): Row {
  const verdict = judgement?.services[service];
  const cell = host === 'cluster' ? undefined : verdict?.controllers[host];
  const level = cell?.level ?? verdict?.level ?? 'unknown';
  const text = cell?.word ?? verdict?.line;
  const subject = host === 'cluster' ? style.text('feed.cluster') : host;
  return [
    span(` ${service} ${style.glyphs.dot} ${subject}  `, 'strong'),
    span(`${style.glyphs.level[level]} `, level === 'ok' ? 'ok' : toneOfLevel(level)),
    span(text === undefined ? '' : style.read(text), toneOfLevel(level)),
  ];
}

/** The time and duration of the probe. For a failed probe, the reason and the age of the last successful one. */
function probeStatusRows(about: ReadingRef, state: ConsoleState, style: Style, width: number): readonly Row[] {
  const reading = readingAt(about, state);
  const clock = (at: number): string => formatClock(at, state.zoneOffsetMinutes);
  const age = (at: number): string => formatAge(Math.max(0, state.now - at));
  switch (reading.kind) {
    case 'none':
      return [[span(`   ${style.text(`reading.${reading.why}`)}`, 'dim')]];
    case 'seen': {
      const params = {clock: clock(reading.at), age: age(reading.at), took: formatDuration(reading.tookMs)};
      return [[span(`   ${style.text('reading.seen', params)}`, 'dim')]];
    }
    case 'lost': {
      const {error, last} = reading;
      const lost = style.text('reading.lost', {what: style.read(error.what), clock: clock(reading.at)});
      const was =
        last === undefined
          ? style.text('reading.never')
          : style.text('reading.last', {clock: clock(last.at), age: age(last.at)});
      const hint: readonly string[] = error.hint === undefined ? [] : [style.read(error.hint)];
      return [...wrap(lost, width - 6), ...wrap(was, width - 6), ...hint.flatMap((line) => wrap(line, width - 6))].map(
        (line, index): Row => [
          span(index === 0 ? `   ${style.glyphs.level.unknown} ` : '     ', 'unknown'),
          span(line),
        ],
      );
    }
  }
}

function readingAt({probe, host}: ReadingRef, {snapshot}: ConsoleState): Reading<unknown> {
  if (snapshot === null) return notAsked;
  if (probe === 'glusterVolume' || probe === 'slurmCluster') return snapshot.shared[probe];
  return snapshot.hosts[probe][host] ?? notAsked;
}

function relatedFindingRows(
  {service, host}: ReadingRef,
  {judgement}: ConsoleState,
  style: Style,
  width: number,
): readonly Row[] {
  const findings = (judgement?.findings ?? []).filter((one) => one.service === service && one.where === host);
  if (findings.length === 0) return [];
  return [[], ...findings.flatMap((one) => findingRows(one, {style, width, selected: false, maxLines: 3}))];
}

function probeOutputRows(about: ReadingRef, state: ConsoleState, style: Style, width: number): readonly Row[] {
  const {recalled} = state;
  if (recalled === null || recalled.about.probe !== about.probe || recalled.about.host !== about.host) {
    return [[span(`   ${style.text('evidence.not-kept')}`, 'dim')]];
  }
  if (recalled.exchanges.length === 0) return [[span(`   ${style.text('evidence.not-kept')}`, 'dim')]];
  return [
    [span(`   ${style.text('evidence.asked', {count: recalled.exchanges.length})}`, 'dim')],
    [],
    ...exchangeRows(recalled.exchanges, state, style, width),
  ];
}
