// The columns of the lists of jobs and nodes. The console and the command line print the same cells.

import type {Job} from '../core/job.ts';
import type {Language} from '../core/message.ts';
import {formatBytes, formatMoment, formatSlurmTime} from '../core/quantity.ts';
import type {Instant} from '../core/reading.ts';
import type {Share, SlurmNode} from '../core/workload.ts';
import {type UiTextId, uiText} from './console.ts';
import {waitingReason} from './job-reasons.ts';

export type Locale = {readonly language: Language; readonly now: Instant; readonly zoneOffsetMinutes: number};

export type ListColumn<Item> = {
  readonly title: UiTextId;
  readonly align?: 'right';
  /** The console shows the column from this width of the screen on. */
  readonly fromWidth?: number;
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

export const jobColumns: readonly ListColumn<Job>[] = [
  {title: 'column.job', maxWidth: 18, text: ({id}) => id},
  {title: 'column.user', maxWidth: 12, text: ({user}) => user},
  {title: 'column.account', fromWidth: 150, maxWidth: 14, text: ({account}) => account ?? noValue},
  {title: 'column.partition', fromWidth: 120, maxWidth: 14, text: ({partition}) => partition ?? noValue},
  {title: 'column.state', maxWidth: 13, text: ({state}) => state},
  {title: 'column.cpus', fromWidth: 100, align: 'right', text: ({cpus}) => String(cpus ?? noValue)},
  {title: 'column.elapsed', align: 'right', text: ({elapsedSeconds}) => timeText(elapsedSeconds)},
  {title: 'column.limit', fromWidth: 110, align: 'right', text: ({timeLimitSeconds}) => timeText(timeLimitSeconds)},
  {title: 'column.submitted', fromWidth: 140, text: ({submittedAt}, locale) => formatIsoMoment(submittedAt, locale)},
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
  {title: 'column.reason', text: nodeReasonText},
];
