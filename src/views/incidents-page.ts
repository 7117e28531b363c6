// The list of incidents, and the page of one incident with its findings and its report.

import type {Finding} from '../base/core/finding.ts';
import {currentStage, type Incident, incidentKey, isPlannedIncident} from '../base/core/incident.ts';
import {verbatim} from '../base/text/cells.ts';
import {incidentText} from '../base/text/incidents.ts';
import {distinctIncidents} from '../engine/incidents/merge-history.ts';
import {reportSections, summaryLine} from '../engine/incidents/report.ts';
import type {ReportLocale} from '../engine/incidents/summary.ts';
import {consequencesOf, incidentSummary} from '../engine/incidents/summary.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {Cursor, LayerOf} from '../terminal/state/layers.ts';
import {listedFindings} from '../terminal/state/lists.ts';
import {findingRows, findingSentence} from './kit/finding-rows.ts';
import type {ListEntry} from './kit/list.ts';
import {filteredList} from './kit/list.ts';
import type {Row, Span} from './kit/row.ts';
import {ruleRow, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {clean, wrap} from './kit/text-width.ts';
import type {Page, PageContext} from './page.ts';

function reportLocale({zoneOffsetMinutes}: ConsoleState, {language}: Style): ReportLocale {
  return {language, zoneOffsetMinutes};
}

function written(text: string, style: Style): string {
  return clean(style.read(verbatim(text)));
}

/** The line for a root cause, with the number of its consequences. Undefined for a finding that has none. */
export function rootCauseSentence(finding: Finding, state: ConsoleState, style: Style): string | undefined {
  const {judgement} = state;
  const count = judgement === null ? 0 : consequencesOf(finding.heads, judgement).length;
  if (judgement === null || count === 0) return undefined;
  return written(
    `${incidentSummary(finding, judgement, reportLocale(state, style))} (${incidentText(style.language, 'consequences', {count})})`,
    style,
  );
}

function cursorSpan(selected: boolean, style: Style): Span {
  return span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent');
}

/** A planned operation stops services on purpose, so the level of its findings would look like an outage. */
function levelSpan(incident: Incident, {glyphs}: Style): Span {
  if (isPlannedIncident(incident)) return span(`${glyphs.level.info} `, 'dim');
  return span(`${glyphs.level[incident.worst]} `, incident.worst);
}

function listPage(title: string, entries: readonly ListEntry[], cursor: Cursor, {style, size}: PageContext): Page {
  const {rows, items} = filteredList(entries, cursor, size.height - 2);
  const nothing = entries.length === 0 ? incidentText(style.language, 'none') : style.text('filter.nothing');
  const body: readonly Row[] = rows.length > 0 ? rows : [[span(`   ${nothing}`, 'dim')]];
  return {rows: [[span(` ${title}`, 'strong')], ruleRow(size.width, style), ...body], items, last: 0};
}

function listedIncidents({clusterIncidents, incidents}: ConsoleState): readonly Incident[] {
  return distinctIncidents([clusterIncidents, incidents]);
}

/** Each observer gives an incident its own ID, so the newest listed record with the key of an open one stands for it. */
function ongoingIds({judgement}: ConsoleState, listed: readonly Incident[]): ReadonlySet<string> {
  const open = (judgement?.incidents ?? []).filter((each) => each.confirmed && currentStage(each) !== 'over');
  const records = open.flatMap((live) => listed.find((each) => incidentKey(each) === incidentKey(live)) ?? []);
  return new Set([...open, ...records].map(({id}) => id));
}

export function incidentsPage(context: PageContext, layer: LayerOf<'incidents'>): Page {
  const {state, style} = context;
  const listed = listedIncidents(state);
  const ongoing = ongoingIds(state, listed);
  const entries = listed.map(
    (incident): ListEntry => ({
      key: `incident:${incident.id}`,
      rows: (selected) => [
        [
          cursorSpan(selected, style),
          levelSpan(incident, style),
          span(summaryLine(incident, reportLocale(state, style), ongoing.has(incident.id))),
        ],
        [span(`     ${findingSentence(incident.cause, style)}`, 'dim')],
      ],
    }),
  );
  return listPage(incidentText(style.language, 'title'), entries, layer.cursor, context);
}

export function incidentPage(context: PageContext, layer: LayerOf<'incident'>): Page {
  const {state, style, size} = context;
  const incident = [...(state.judgement?.incidents ?? []), ...state.incidents, ...state.clusterIncidents].find(
    ({id}) => id === layer.id,
  );
  if (incident === undefined) return listPage(layer.id, [], layer.cursor, context);
  const voice = reportLocale(state, style);
  const findings = listedFindings(state).map(
    ({key, finding}): ListEntry => ({
      key,
      rows: (selected) => findingRows(finding, {style, width: size.width, selected, maxLines: 2}),
    }),
  );
  const report = reportSections(incident, voice).flatMap(({title, lines}) =>
    lines
      .flatMap((line) => wrap(written(line, style), size.width - 6))
      .map(
        (line, index): ListEntry => ({
          key: `line:${title}:${index}`,
          rows: (selected) => [
            ...(index === 0 ? [[span(`   ${title}`, 'strong')]] : []),
            [cursorSpan(selected, style), span(`  ${line}`)],
          ],
        }),
      ),
  );
  const summary = summaryLine(incident, voice, ongoingIds(state, listedIncidents(state)).has(incident.id));
  return listPage(`${incident.id}  ${summary}`, [...findings, ...report], layer.cursor, context);
}
