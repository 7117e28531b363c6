// The columns of the lists of jobs and nodes. The console and the command line print the same cells.

import type {Job} from '../core/job.ts';
import type {Language} from '../core/message.ts';
import {formatBytes, formatMoment, formatSlurmTime} from '../core/quantity.ts';
import type {Instant} from '../core/reading.ts';
import type {ListedJob, Share, SlurmNode, Use} from '../core/workload.ts';
import {type UiTextId, uiText} from './console.ts';
import {waitingReason} from './job-reasons.ts';

export type Locale = {readonly language: Language; readonly now: Instant; readonly zoneOffsetMinutes: number};

export type ListColumn<Item> = {
  readonly title: UiTextId;
  readonly align?: 'right';
  /** The console shows the column from this width of the screen on. */
  readonly fromWidth?: number;
  /** The column is left out if this is false for every item. */
  hasValue?(item: Item): boolean;
  /** The console truncates longer values. */
  readonly maxWidth?: number;
  text(item: Item, locale: Locale): string;
};

export const noValue = '-';

export function formatIsoMoment(iso: string | null, {now, zoneOffsetMinutes}: Locale): string {
  return iso === null ? noValue : formatMoment(Date.parse(iso), now, zoneOffsetMinutes);
}

const timeText = (seconds: number | null): string => (seconds === null ? noValue : formatSlurmTime(seconds));

/** Why the job is pending, or its nodes and how it failed. */
export function whereText({reason, nodeList, exitCode, signal}: Job, {language}: Locale): string {
  if (reason !== null) return waitingReason(reason, language);
  const killed = signal === null ? [] : [uiText(language, 'detail.signal', {signal})];
  const failed = exitCode === null || exitCode === 0 ? [] : [uiText(language, 'detail.exit', {code: exitCode})];
  return [...(nodeList === null ? [] : [nodeList]), ...failed, ...killed].join(', ');
}

/** A narrower screen has no room for the columns of the use, and shows it in the last column. */
const useFromWidth = 100;

const useFigures = [
  ['column.cpu-use', 'cpuPercent'],
  ['column.memory-use', 'memoryPercent'],
  ['column.gpu-use', 'gpuPercent'],
] as const;

export type Measured = {readonly use?: Use | null};

const useColumns: readonly ListColumn<Measured>[] = useFigures.map(([title, figure]) => ({
  title,
  align: 'right',
  fromWidth: useFromWidth,
  hasValue: ({use}) => use?.[figure] != null,
  text: ({use}) => String(use?.[figure] ?? noValue),
}));

/** For example `CPU 93% mem 40%`. */
export function useText({use}: Measured, {language}: Locale): string {
  return useFigures
    .flatMap(([title, figure]) =>
      use?.[figure] == null ? [] : `${uiText(language, title).replace('%', '')} ${use[figure]}%`,
    )
    .join(' ');
}

/** The columns that a screen of this width shows for these items. */
export function shownColumns<Item extends Measured>(
  columns: readonly ListColumn<Item>[],
  items: readonly Item[],
  width = Number.POSITIVE_INFINITY,
): readonly ListColumn<Item>[] {
  const shown = columns.filter(
    ({fromWidth = 0, hasValue}) => width >= fromWidth && (!hasValue || items.some(hasValue)),
  );
  const last = shown.at(-1);
  if (width >= useFromWidth || last === undefined || !items.some(({use}) => use != null)) return shown;
  return shown.with(-1, {
    title: 'column.use-or-reason',
    text: (item, locale) =>
      'reason' in item && item.reason !== null
        ? last.text(item, locale)
        : useText(item, locale) || last.text(item, locale),
  });
}

export const jobColumns: readonly ListColumn<ListedJob>[] = [
  {title: 'column.job', maxWidth: 18, text: ({id}) => id},
  {title: 'column.user', maxWidth: 12, text: ({user}) => user},
  {title: 'column.account', fromWidth: 150, maxWidth: 14, text: ({account}) => account ?? noValue},
  {title: 'column.partition', fromWidth: 120, maxWidth: 14, text: ({partition}) => partition ?? noValue},
  {title: 'column.state', maxWidth: 13, text: ({state}) => state},
  {title: 'column.cpus', fromWidth: 100, align: 'right', text: ({cpus}) => String(cpus ?? noValue)},
  {title: 'column.elapsed', align: 'right', text: ({elapsedSeconds}) => timeText(elapsedSeconds)},
  {title: 'column.limit', fromWidth: 110, align: 'right', text: ({timeLimitSeconds}) => timeText(timeLimitSeconds)},
  {title: 'column.submitted', fromWidth: 140, text: ({submittedAt}, locale) => formatIsoMoment(submittedAt, locale)},
  ...useColumns,
  {
    title: 'column.waste',
    align: 'right',
    fromWidth: 130,
    hasValue: ({use}) => use != null,
    text: ({use}) => use?.wastePercent.toFixed(2) ?? noValue,
  },
  {title: 'column.name', maxWidth: 16, text: ({name}) => name},
  {title: 'column.where', text: whereText},
];

const shareText = ({used, total}: Share): string => (total === 0 ? noValue : `${used}/${total}`);

function memoryText({used, total}: Share): string {
  return `${Math.round((100 * used) / Math.max(1, total))}% ${formatBytes(total * 1024 ** 2).replace(' ', '')}`;
}

export function nodeReasonText({reason, failedCheck}: SlurmNode, {language}: Locale): string {
  return failedCheck === null ? (reason ?? '') : uiText(language, 'node.failed-check', {check: failedCheck});
}

export const nodeColumns: readonly ListColumn<SlurmNode>[] = [
  {title: 'column.node', maxWidth: 24, text: ({name}) => name},
  {title: 'column.state', text: ({state}) => state},
  {title: 'column.partition', fromWidth: 120, maxWidth: 24, text: ({partitions}) => partitions.join(',')},
  {title: 'column.cpus', align: 'right', text: ({cpus}) => shareText(cpus)},
  {title: 'column.load', fromWidth: 100, align: 'right', text: ({load}) => load?.toFixed(1) ?? noValue},
  {title: 'column.memory', align: 'right', text: ({memoryMiB}) => memoryText(memoryMiB)},
  {title: 'column.gpus', align: 'right', text: ({gpus}) => shareText(gpus)},
  ...useColumns,
  {title: 'column.reason', text: nodeReasonText},
];
