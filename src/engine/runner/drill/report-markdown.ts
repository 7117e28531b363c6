// A drill's report as Markdown.

import type {DrillMoments} from '../../../base/core/drill/measure.ts';
import type {DrillReport, ServiceReport} from '../../../base/core/drill/report.ts';
import type {SliceKind, Timeline} from '../../../base/core/drill/timeline.ts';
import {type Language, translate} from '../../../base/core/message.ts';
import {levelText, runText} from '../../../base/text/commands.ts';
import {conditionLabels, drillName, drillText} from '../../../base/text/drills.ts';
import {findingText} from '../../findings/catalogue.ts';

/** The complete report as Markdown, ending in a newline. */
export function reportMarkdown(report: DrillReport, language: Language = 'en'): string {
  const parts = [head(report, language), table(report, language), picture(report, language)];
  return `${[...parts.flatMap((part) => [...part, '']), ...details(report, language)].join('\n')}\n`;
}

function head(report: DrillReport, language: Language): readonly string[] {
  const {drill, title, cluster, target, result, startedAt, by, reason, runId, vantage, vantageWhy} = report;
  const why = vantageWhy === null ? drillText(language, 'notPossible') : translate(vantageWhy, language);
  return [
    `# ${drill} ${translate(title, language)}: ${drillText(language, `result.${result}`)}`,
    '',
    `- ${drillText(language, 'cluster', {cluster, target, kind: report.class})}`,
    `- ${drillText(language, 'started', {at: startedAt, by, because: reason == null ? '' : runText(language, 'because', {reason}), run: runId})}`,
    `- ${vantage === null ? drillText(language, 'watchedAlone', {why}) : drillText(language, 'watched', {observer: vantage})}`,
    `- ${healed(report, language)}`,
  ];
}

function healed({healMs, outageMs}: DrillReport, language: Language): string {
  return healMs === null || outageMs === null
    ? drillText(language, 'notGreen')
    : drillText(language, 'green', {afterRestore: seconds(healMs), afterFault: seconds(outageMs)});
}

function table({services}: DrillReport, language: Language): readonly string[] {
  return [
    `| ${drillText(language, 'columns').split('|').join(' | ')} |`,
    `|${'---|'.repeat(drillText(language, 'columns').split('|').length)}`,
    ...services.map((service) => row(service, language)),
  ];
}

function row({service, predictedMs, rtoMs, aimMs, loss, failbacks}: ServiceReport, language: Language): string {
  const cells = [
    ...[service, seconds(predictedMs), rto(rtoMs.console, language), rto(rtoMs.controller, language), seconds(aimMs)],
    ...(loss === null ? ['–', '–', '–', '–'] : [loss.acked, loss.lost, loss.unexpected, loss.recovered].map(String)),
    String(failbacks),
  ];
  return `| ${cells.join(' | ')} |`;
}

function rto(value: number | null | undefined, language: Language): string {
  if (value === undefined) return '–';
  if (value === null) return drillText(language, 'notBack');
  return value === 0 ? drillText(language, 'notInterrupted') : seconds(value);
}

function seconds(ms: number | null): string {
  return ms === null ? '–' : `${(ms / 1000).toFixed(2)} s`;
}

function picture(report: DrillReport, language: Language): readonly string[] {
  return ['```', ...drawTimeline(report.timeline, report.moments, language), '```'];
}

function details(
  {findings, seen, conditions, states, causes = []}: DrillReport,
  language: Language,
): readonly string[] {
  const list = findings.map((finding) => `- ${levelText(language, finding.level)}: ${findingText(finding, language)}`);
  const codes = seen.map(({code, where, at}) => `${code} (${where}, ${seconds(at)})`);
  const passed = states.map(({state, at}) => `${drillName(language, state)} ${seconds(at)}`);
  const held = Object.entries(conditions).map(
    ([name, value]) =>
      `${translate(conditionLabels[name] ?? name, language)} ${typeof value === 'number' ? value : translate(value, language)}`,
  );
  return [
    ...(list.length === 0 ? [drillText(language, 'agrees')] : list),
    '',
    ...causes.flatMap((cause) => [`> ${findingText(cause, language)}`, '']),
    drillText(language, 'seen', {codes: codes.length === 0 ? drillText(language, 'nothing') : codes.join(', ')}),
    '',
    drillText(language, 'states', {states: passed.join(', ')}),
    '',
    drillText(language, 'conditions', {conditions: held.join(', ')}),
  ];
}

/**
 * Draws one line per stream with one column per slice, followed by the marks (F fault, R fault undone, G healthy) and a
 * legend.
 */
export function drawTimeline(timeline: Timeline, moments: DrillMoments, language: Language = 'en'): readonly string[] {
  const width = Math.max(...timeline.rows.map(({stream}) => stream.length), 6);
  const columns = timeline.rows[0]?.slices.length ?? 0;
  const marks = Array.from({length: columns}, () => ' ');
  const mark = (at: number | null, glyph: string): void => {
    const slice = at === null ? -1 : Math.floor((at - timeline.from) / timeline.sliceMs);
    if (slice >= 0 && slice < columns) marks[slice] = glyph;
  };
  mark(moments.greenAt, 'G');
  mark(moments.restoreAt, 'R');
  mark(moments.injectAt, 'F');
  return [
    ...timeline.rows.map(
      ({stream, slices}) => `${stream.padEnd(width)} ${slices.map((kind) => glyphs[kind]).join('')}`,
    ),
    `${''.padEnd(width)} ${marks.join('').trimEnd()}`,
    `${''.padEnd(width)} ${drillText(language, 'legend', {seconds: timeline.sliceMs / 1000})}`,
  ];
}
const glyphs: Readonly<Record<SliceKind, string>> = {ok: '█', some: '▓', none: '·', idle: ' '};
