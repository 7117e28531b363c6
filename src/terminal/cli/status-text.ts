// Renders `status` as text: the overall status, a table of services and controllers, and the findings with their
// remedies, worst first.

import stringWidth from 'string-width';
import type {Finding} from '../../base/core/finding.ts';
import type {CellLevel, FindingLevel} from '../../base/core/level.ts';
import type {Language} from '../../base/core/message.ts';
import {formatDateTime} from '../../base/core/quantity.ts';
import type {ServiceId} from '../../base/core/service.ts';
import {services as allServices} from '../../base/core/service.ts';
import {activityEntries, type UserActivityLevels} from '../../base/core/user-checks.ts';
import type {Judgement, ServiceVerdict} from '../../base/core/verdict.ts';
import {locateVip} from '../../base/core/vip-location.ts';
import {levelText, verdictText} from '../../base/text/commands.ts';
import {uiText} from '../../base/text/console.ts';
import {incidentText} from '../../base/text/incidents.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {consequencesOf, headlines, incidentSummary} from '../../engine/incidents/summary.ts';
import {factLines} from './fact-table.ts';
import {nextStepLines} from './next-step-lines.ts';
import type {Paint} from './paint.ts';

/** Null means unknown, which must not read like a number. */
function toleranceText(language: Language, count: number | null): string {
  if (count === null || count === 0 || count === 1) return verdictText(language, `mayLose.${count ?? 'unknown'}`);
  return verdictText(language, 'mayLose.several', {count});
}

/** Each glyph is one column wide, so that the table stays aligned. */
export const glyphs: Readonly<Record<FindingLevel | CellLevel, string>> = {
  ok: '✔',
  warning: '▲',
  critical: '✘',
  unknown: '?',
  info: 'i',
  none: '·',
};

export type StatusTextOptions = {
  readonly language: Language;
  readonly paint: Paint;
  /** Also show the facts of each controller and the evidence of each finding. */
  readonly all: boolean;
  readonly only?: ServiceId;
};

export function statusText(judgement: Judgement, options: StatusTextOptions): string {
  const shown = allServices.filter((id) => options.only === undefined || options.only === id);
  const lines = [
    ...headLines(judgement, options),
    '',
    ...tableLines(judgement, shown, options),
    ...(options.all ? shown.flatMap((id) => factLines(id, judgement.services[id], options.paint)) : []),
    ...findingLines(judgement, options),
  ];
  return `${lines.join('\n')}\n`;
}

function headLines(judgement: Judgement, {language, paint, only}: StatusTextOptions): readonly string[] {
  const verdict = paint.level(judgement.level, `${glyphs[judgement.level]} ${levelText(language, judgement.level)}`);
  const time = formatDateTime(judgement.at);
  return [
    [`${paint.bold(judgement.cluster)}  ${verdict}`, ...toleranceParts(judgement, language, only)].join(' · '),
    ...(only === undefined || only === 'keepalived'
      ? [`${vipText(judgement, language)} · ${time} UTC`]
      : [`${time} UTC`]),
    ...(judgement.users === undefined ? [] : [usersLine(judgement.users, language, paint)]),
  ];
}

/** The probes of one service show nothing about the others, on which its fault tolerance may depend. */
function toleranceParts(judgement: Judgement, language: Language, only: ServiceId | undefined): readonly string[] {
  if (only !== undefined && judgement.tolerance === null) return [];
  return [isUndeployed(judgement) ? verdictText(language, 'bare') : toleranceText(language, judgement.tolerance)];
}

function usersLine(users: UserActivityLevels, language: Language, paint: Paint): string {
  const activities = activityEntries(users).map(
    ([activity, level]) => `${paint.level(level, glyphs[level])} ${uiText(language, `activity.${activity}`)}`,
  );
  return [uiText(language, 'activity.title'), ...activities].join('  ');
}

/** As in the console's header, "no owner" is reported only if every controller was queried. */
function vipText(judgement: Judgement, language: Language): string {
  const location = locateVip(judgement);
  const vip = judgement.vip.address;
  return typeof location === 'string'
    ? uiText(language, `header.vip-${location}`, {vip})
    : uiText(language, 'header.vip-on', {vip, owners: location.join(' + ')});
}

/** Whether no service is deployed. Fault tolerance has no meaning then. */
function isUndeployed(judgement: Judgement): boolean {
  return allServices.every((id) => id === 'host' || judgement.services[id].level === 'none');
}

type Cell = {readonly plain: string; readonly painted: string};

function tableLines(judgement: Judgement, shown: readonly ServiceId[], options: StatusTextOptions): readonly string[] {
  const {paint, language} = options;
  const hosts = Object.keys(judgement.controllers);
  const head = ['', ...hosts, verdictText(language, 'tolerance'), ''].map(
    (text): Cell => ({plain: text, painted: paint.dim(text)}),
  );
  const rows = shown.map((id) => serviceRow(id, judgement.services[id], hosts, options));
  const widths = head.map((_each, column) =>
    Math.max(...[head, ...rows].map((row) => stringWidth(row[column]?.plain ?? ''))),
  );
  return [head, ...rows].map((row) =>
    row
      .map((cell, column) => padded(cell, widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

function serviceRow(
  id: ServiceId,
  verdict: ServiceVerdict,
  hosts: readonly string[],
  {paint, language}: StatusTextOptions,
): readonly Cell[] {
  const cells = hosts.map((host): Cell => {
    const cell = verdict.controllers[host];
    const level = cell?.level ?? 'none';
    const word = cell?.word[language] ?? '';
    return {plain: `${glyphs[level]} ${word}`, painted: `${paint.level(level, glyphs[level])} ${word}`};
  });
  const tolerance = verdict.tolerance === null ? '–' : String(verdict.tolerance);
  return [
    {plain: id, painted: id},
    ...cells,
    {plain: tolerance, painted: tolerance},
    {plain: verdict.line[language], painted: paint.level(verdict.level, verdict.line[language])},
  ];
}

function padded(text: Cell, width: number): string {
  return text.painted + ' '.repeat(Math.max(0, width - stringWidth(text.plain)));
}

function findingLines(judgement: Judgement, options: StatusTextOptions): readonly string[] {
  const {findings} = judgement;
  if (findings.length === 0) return [];
  const voice = {language: options.language, zoneOffsetMinutes: 0};
  const heads = headlines(judgement);
  const omitted = options.all ? [] : repeatedNotes(heads);
  const blocks = heads.flatMap((head) => {
    if (omitted.includes(head)) return [];
    const effects = consequencesOf(head.heads, judgement);
    // Critical consequences are always shown, even without --all.
    const shown = effects.filter(({level}) => options.all || level === 'critical');
    const rest = [...new Set(effects.filter((each) => !shown.includes(each)).map(({code}) => code))];
    const count = incidentText(options.language, 'consequences', {count: effects.length});
    return [
      ...findingBlock(head, options, shown.length > 0 ? undefined : incidentSummary(head, judgement, voice)),
      ...consequenceLines(shown, options).map((line) => `    ${line}`),
      ...(rest.length === 0 ? [] : [options.paint.dim(`    ${count} (--all): ${rest.join(' ')}`)]),
    ];
  });
  const omittedLines = [...Map.groupBy(omitted, ({code}) => code)].map(([code, {length: count}]) =>
    options.paint.dim(`${incidentText(options.language, 'similar', {count})} (--all): ${code}`),
  );
  return ['', ...blocks, ...omittedLines];
}

/** Consecutive findings with the same code and next step share one line for that step, below the last of them. */
function consequenceLines(findings: readonly Finding[], options: StatusTextOptions): readonly string[] {
  return findings.flatMap((finding, index) => {
    const next = findings[index + 1];
    const repeated = next?.code === finding.code ? nextStepLines(next, options.language) : [];
    return findingBlock(finding, options).filter((line) => !repeated.includes(line));
  });
}

const maxNotesOfOneCode = 3;

/** Each failover can add a note about lost jobs. Many of them would scroll the verdict off the terminal. */
function repeatedNotes(heads: readonly Finding[]): readonly Finding[] {
  const notes = heads.filter(({level}) => level === 'info');
  return [...Map.groupBy(notes, ({code}) => code).values()].flatMap((same) => same.slice(maxNotesOfOneCode));
}

function findingBlock(
  finding: Finding,
  {paint, language, all}: StatusTextOptions,
  sentence = findingText(finding, language),
): readonly string[] {
  const level = `${glyphs[finding.level]} ${levelText(language, finding.level)}`;
  const head = `${paint.level(finding.level, level)}  ${finding.where}  ${sentence}  ${paint.dim(finding.code)}`;
  const evidence =
    !all || finding.evidence === undefined ? [] : [finding.evidence.command, ...finding.evidence.raw.split('\n')];
  return [head, ...nextStepLines(finding, language), ...evidence.map((line) => paint.dim(`    | ${line}`))];
}
