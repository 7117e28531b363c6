// The details of one cell: its status, the result of its probe, its findings and the raw output.

import {formatAge, formatClock, formatDuration} from '../base/core/quantity.ts';
import {notAsked, type Reading} from '../base/core/reading.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {LayerOf, ReadingRef} from '../terminal/state/layers.ts';
import {findingRows} from './kit/finding-rows.ts';
import {type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';
import {type Page, type PageContext, textPage} from './page.ts';
import {exchangeRows} from './probe-output.ts';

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
