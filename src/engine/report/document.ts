// Turns a report into titled tables in one language.

import {type Incident, incidentEndTime, isPlannedIncident} from '../../base/core/incident.ts';
import {type Language, translate} from '../../base/core/message.ts';
import {formatClock, formatDateTime} from '../../base/core/quantity.ts';
import type {Instant} from '../../base/core/reading.ts';
import {uiText} from '../../base/text/console.ts';
import {incidentText} from '../../base/text/incidents.ts';
import {reportText} from '../../base/text/report.ts';
import {findingText} from '../findings/catalogue.ts';
import {diskSections} from './disk-section.ts';
import type {Report, Usage} from './report.ts';
import type {Cell, Column, ReportDocument, Section} from './tables.ts';
import type {NamedFigures, UsageFigures} from './usage.ts';

export function documentOf(report: Report, language: Language): ReportDocument {
  const shorten = (time: string): string => time.slice(0, 16).replace('T', ' ');
  const offset = report.zoneOffsetMinutes;
  const zone = `UTC${offset < 0 ? '-' : '+'}${formatClock(0, Math.abs(offset)).slice(0, 5)}`;
  const period = reportText(language, 'period', {from: shorten(report.from), to: shorten(report.to), zone});
  const {cluster, selection} = report;
  return {
    language,
    title: reportText(language, 'title', {cluster}),
    subtitle: selection === '' ? period : `${period}. ${reportText(language, 'selection', {selection})}`,
    warnings: report.problems.map((what) => reportText(language, 'incomplete', {what})),
    sections: [
      ...(report.usage === null ? [] : usageSections(report.usage, language)),
      ...diskSections(report.disks, language),
      ...availabilitySections(report, language),
      ...eventSections(report, language),
    ],
  };
}

type FigureColumn = Column & {read(figures: UsageFigures): Cell};

/** The hours of each licence that was used, and the cost if there are prices, follow the hours of the GPUs. */
function figureColumnsOf({total, currency}: Usage, language: Language): readonly FigureColumn[] {
  const plain = (name: Exclude<keyof UsageFigures, 'licenseHours' | 'cost'>): FigureColumn => ({
    title: reportText(language, name),
    decimals: name === 'jobs' || name.endsWith('Percent') ? 0 : 1,
    isCharted: (name === 'cpuHours' || name === 'gpuHours') && total[name] > 0,
    read: (figures) => figures[name],
  });
  const license = (name: string): FigureColumn => ({
    title: reportText(language, 'licenseHours', {name}),
    decimals: 1,
    read: ({licenseHours}) => (Object.hasOwn(licenseHours, name) ? (licenseHours[name] ?? 0) : 0),
  });
  const cost: FigureColumn = {
    title: currency === null ? reportText(language, 'cost') : reportText(language, 'costIn', {currency}),
    decimals: 2,
    isCharted: (total.cost ?? 0) > 0,
    read: (figures) => figures.cost,
  };
  return [
    ...(['jobs', 'cpuHours', 'gpuHours'] as const).map(plain),
    ...Object.keys(total.licenseHours).sort().map(license),
    ...(total.cost === null ? [] : [cost]),
    ...(['meanWaitMinutes', 'longestWaitMinutes', 'cpuEfficiencyPercent', 'timeLimitUsedPercent'] as const).map(plain),
  ];
}

function usageSections(usage: Usage, language: Language): readonly Section[] {
  const {total, months, accounts, users, details} = usage;
  const columns = figureColumnsOf(usage, language);
  const figureColumns = columns.map(({read: _, ...column}): Column => column);
  const cells = (figures: UsageFigures): readonly Cell[] => columns.map(({read}) => read(figures));
  const orNone = (name: string): string => name || reportText(language, 'noAccount');
  const section = (key: 'month' | 'account' | 'user', groups: readonly NamedFigures[]): Section => ({
    title: reportText(language, `${key}s`),
    columns: [{title: reportText(language, key)}, ...figureColumns],
    rows: groups.map((group) => [orNone(group.name), ...cells(group)]),
  });
  return [
    {
      ...section('month', months),
      note: reportText(language, 'usageNote'),
      total: [reportText(language, 'total'), ...cells(total)],
    },
    section('account', accounts),
    section('user', users),
    {
      title: reportText(language, 'details'),
      columns: [
        ...(['month', 'account', 'user'] as const).map((key) => ({title: reportText(language, key)})),
        ...figureColumns,
      ],
      rows: details.map((row) => [row.month, orNone(row.account), row.user, ...cells(row)]),
      isCsvOnly: true,
    },
  ];
}

function availabilitySections({availability}: Report, language: Language): readonly Section[] {
  if (availability === null) return [];
  const rows = availability.map(({month, upMs, downMs, unobservedMs}): readonly Cell[] => {
    const coveredMs = upMs + downMs + unobservedMs;
    if (coveredMs === 0) return [month, null, 0, null, null];
    // Rounding down keeps a month with downtime from showing 100 %.
    const percent = Math.floor((100_000 * upMs) / coveredMs) / 1000;
    return [month, percent, coveredMs / 3_600_000, downMs / 60_000, unobservedMs / 60_000];
  });
  const columns = [
    {title: reportText(language, 'month')},
    {title: reportText(language, 'availablePercent'), decimals: 3},
    ...(['coveredHours', 'downMinutes', 'unobservedMinutes'] as const).map((id) => ({
      title: reportText(language, id),
      decimals: 1,
    })),
  ];
  return [{title: reportText(language, 'availability'), note: reportText(language, 'availabilityNote'), columns, rows}];
}

function eventSections(
  {incidents, drills, verifications, zoneOffsetMinutes}: Report,
  language: Language,
): readonly Section[] {
  const time = (at: Instant): string => formatDateTime(at + zoneOffsetMinutes * 60_000);
  const result = (passed: boolean): string => reportText(language, passed ? 'passed' : 'failed');
  const section = (
    title: 'incidents' | 'drills' | 'verifications',
    columns: readonly ('time' | 'severity' | 'minutes' | 'cause' | 'result' | 'run' | 'drill' | 'host' | 'backup')[],
    rows: Section['rows'] | undefined,
  ): readonly Section[] => {
    const titled = columns.map((id) => ({title: reportText(language, id), ...(id === 'minutes' && {decimals: 1})}));
    return rows === undefined ? [] : [{title: reportText(language, title), columns: titled, rows}];
  };
  const backup = (kind: string): string => (kind === 'dump' || kind === 'snapshot' ? reportText(language, kind) : kind);
  return [
    ...section(
      'incidents',
      ['time', 'severity', 'minutes', 'cause'],
      incidents?.map((each) => [time(each.since), ...incidentCells(each, language)]),
    ),
    ...section(
      'drills',
      ['time', 'result', 'run', 'drill'],
      drills?.map(({at, passed, runId, title}) => [time(at), result(passed), runId, translate(title, language)]),
    ),
    ...section(
      'verifications',
      ['time', 'result', 'host', 'backup'],
      verifications?.map(({at, passed, host, kind}) => [time(at), result(passed), host, backup(kind)]),
    ),
  ];
}

function incidentCells(incident: Incident, language: Language): readonly Cell[] {
  const end = incidentEndTime(incident);
  return [
    isPlannedIncident(incident) ? incidentText(language, 'ordered') : uiText(language, `level.${incident.worst}`),
    end === null ? null : (end - incident.since) / 60_000,
    findingText(incident.cause, language),
  ];
}
