// One job: its facts, and below them its output, its errors or its script.

import {type JobDetail, jobFiles} from '../../base/core/workload.ts';
import {jobFacts} from '../../base/text/job-facts.ts';
import type {JobLayer} from '../../terminal/state/layers.ts';
import {readingFor} from '../../terminal/state/workload.ts';
import {cell, type Row, span} from '../kit/row.ts';
import {wrap} from '../kit/text-width.ts';
import {type Page, type PageContext, textPage} from '../page.ts';
import {bar} from '../services/sparkline.ts';
import {localeOf, tabSpans, troubleRows} from './frame.ts';
import {jobTone} from './jobs-page.ts';

const titleWidth = 9;
const barWidth = 12;

export function jobPage(context: PageContext, layer: JobLayer): Page {
  const {state, style, size} = context;
  const data = readingFor(state, layer).last?.data;
  const trouble = troubleRows(context, layer);
  if (data?.kind !== 'job') return {rows: trouble, items: null, last: 0};
  const {detail} = data;
  const titles = jobFiles.map((file) => style.text(`detail.${file}`));
  const file = detail[layer.file];
  const path = layer.file === 'script' || !file.isRead ? '' : ` ${file.host}:${detail.job[layer.file]}`;
  const head = [
    ...trouble,
    [span(` ${detail.job.id}  ${detail.job.name}`, 'strong')],
    ...factRows(context, detail),
    [...tabSpans(titles, jobFiles.indexOf(layer.file)), span(path, 'dim')],
  ];
  const line = layer.follow ? Number.POSITIVE_INFINITY : layer.cursor.line;
  const page = textPage(fileRows(context, detail, layer), line, Math.max(1, size.height - head.length));
  return {...page, rows: [...head, ...page.rows]};
}

function factRows(context: PageContext, detail: JobDetail): readonly Row[] {
  const {style, size} = context;
  return jobFacts(detail, localeOf(context)).flatMap(({title, text, share}) => {
    const meter = share === undefined ? '' : `${bar(share, barWidth, style)} `;
    const tone = title === 'column.state' ? jobTone(detail.job) : 'plain';
    return wrap(text, size.width - titleWidth - meter.length - 4)
      .slice(0, 2)
      .map(
        (line, index): Row => [
          span('   '),
          cell(index === 0 ? style.text(title) : '', titleWidth, style, 'dim'),
          span(meter, 'dim'),
          span(line, tone),
        ],
      );
  });
}

function fileRows({style, size}: PageContext, detail: JobDetail, {file: name}: JobLayer): readonly Row[] {
  const file = detail[name];
  const note = (text: string): readonly Row[] => wrap(text, size.width - 2).map((line) => [span(` ${line}`, 'dim')]);
  if (!file.isRead) return note(style.read(file.why));
  if (file.text === '') return note(style.text('detail.empty'));
  const lines = file.text
    .replace(/\n$/, '')
    .replaceAll('\t', '    ')
    .split('\n')
    .flatMap((line) => wrapIndented(line, size.width - 2))
    .map((line): Row => [span(` ${line}`)]);
  if (!file.isCut) return lines;
  return name === 'script'
    ? [...lines, ...note(style.text('detail.cut'))]
    : [...note(style.text('detail.cut')), ...lines];
}

/** `wrap` drops leading spaces, which matter in scripts and tracebacks. */
function wrapIndented(line: string, width: number): readonly string[] {
  const text = line.trimStart();
  const indent = ' '.repeat(Math.min(line.length - text.length, Math.floor(width / 2)));
  return wrap(text, width - indent.length).map((piece) => indent + piece);
}
