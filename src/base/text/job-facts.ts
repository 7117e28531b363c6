// The facts at the top of a job's details: why it is pending, its dates, and what it used of what it requested.

import type {Job} from '../core/job.ts';
import {translate} from '../core/message.ts';
import {formatBytes, formatSlurmTime} from '../core/quantity.ts';
import type {JobDetail} from '../core/workload.ts';
import {type UiTextId, uiText} from './console.ts';
import {formatIsoMoment, type Locale, noValue, whereText} from './workload-columns.ts';

/** `share` is the used part of the request, from 0 to 1. */
export type JobFact = {readonly title: UiTextId; readonly text: string; readonly share?: number};

export function jobFacts(detail: JobDetail, locale: Locale): readonly JobFact[] {
  const {job} = detail;
  const owner = {
    user: job.user,
    account: job.account ?? noValue,
    partition: job.partition ?? noValue,
    qos: job.qos ?? noValue,
  };
  return [
    {title: 'column.state', text: `${job.state}  ${whereText(job, locale)}`.trimEnd()},
    {title: 'detail.owner', text: uiText(locale.language, 'detail.owner-line', owner)},
    {title: 'detail.dates', text: datesText(job, locale)},
    ...usageFacts(detail, locale),
  ];
}

function datesText({phase, submittedAt, startedAt, endedAt}: Job, locale: Locale): string {
  const date = (id: UiTextId, iso: string | null): readonly string[] =>
    iso === null ? [] : [uiText(locale.language, id, {at: formatIsoMoment(iso, locale)})];
  const isPending = phase === 'waiting';
  return [
    ...date('detail.submitted', submittedAt),
    ...date(isPending ? 'detail.expected' : 'detail.started', startedAt),
    ...(isPending && startedAt === null ? [uiText(locale.language, 'detail.no-estimate')] : []),
    ...date('detail.ended', endedAt),
  ].join(', ');
}

function usageFacts({job, usage}: JobDetail, {language}: Locale): readonly JobFact[] {
  const measured = usage.isRead ? usage : null;
  const hasStarted = job.phase !== 'waiting';
  const whyUnknown = usage.isRead ? uiText(language, 'detail.unmeasured') : translate(usage.why, language);
  const compare = (
    title: UiTextId,
    used: number | null,
    requested: number | null,
    format: (amount: number) => string,
    requestText = requested === null ? noValue : format(requested),
  ): JobFact => {
    if (used === null) {
      const request = uiText(language, 'detail.requested', {requested: requestText});
      return {title, text: hasStarted ? `${request}; ${whyUnknown}` : request};
    }
    if (requested === null || requested === 0) return {title, text: format(used)};
    const share = used / requested;
    const params = {used: format(used), requested: requestText, percent: Math.round(100 * share)};
    return {title, text: uiText(language, 'detail.used', params), share};
  };
  const elapsed = hasStarted ? job.elapsedSeconds : null;
  const busyCpus = measured?.cpuSeconds == null || !elapsed ? null : measured.cpuSeconds / elapsed;
  const memory = measured?.requestedMemoryBytes ?? null;
  const memoryText = memory === null ? (job.memory ?? noValue) : formatBytes(memory);
  return [
    compare('detail.time', elapsed, job.timeLimitSeconds, formatSlurmTime),
    compare('column.cpus', busyCpus, job.cpus, (count) => String(Number(count.toFixed(1)))),
    compare('column.memory', measured?.memoryBytes ?? null, memory, formatBytes, memoryText),
    ...(measured?.gpus ? [{title: 'column.gpus', text: String(measured.gpus)} as const] : []),
  ];
}
