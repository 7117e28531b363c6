// The details of a finding, with its rule and the raw probe output, so that the operator can verify it.

import type {Finding} from '../base/core/finding.ts';
import {formatAge} from '../base/core/quantity.ts';
import {adviceText} from '../engine/findings/advice.ts';
import {catalogue, findingsPage} from '../engine/findings/catalogue.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {findSameFinding} from '../terminal/state/lists.ts';
import {readingOfFinding} from '../terminal/state/reading-items.ts';
import {findingSentence, remedyText} from './kit/finding-rows.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';
import {type Page, type PageContext, textPage} from './page.ts';
import {exchangeRows, rawRows} from './probe-output.ts';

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
  const rule = catalogue[finding.code]?.rule?.[style.language];
  const whatToDo = adviceText(finding.code, style.language);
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
      : field(style.text('evidence.docs'), `${findingsPage} ${finding.code}`)),
    ...(finding.remedy === undefined
      ? []
      : field(style.text('evidence.remedy'), remedyText(finding.remedy, state, style))),
    ...(whatToDo === undefined ? [] : field(style.text('evidence.advice'), whatToDo)),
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
