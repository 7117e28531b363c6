// Writes the subject and the text of a job mail.

import type {JobMailSettings} from '../../../base/core/job-mail.ts';
import {joinTexts, type Text, translate} from '../../../base/core/message.ts';
import {formatBytes, formatSlurmTime} from '../../../base/core/quantity.ts';
import {t} from '../../../base/text/phrases.ts';
import type {Efficiency} from './efficiency.ts';
import type {QueuedMail} from './queued-mail.ts';

/** A combined mail lists this many of its events. */
export const maxListed = 100;

export function composeJobMail(
  events: readonly QueuedMail[],
  efficiencies: ReadonlyMap<string, Efficiency>,
  {cluster, language}: Pick<JobMailSettings, 'cluster' | 'language'>,
): {readonly subject: string; readonly text: string} {
  const [first] = events;
  const title =
    events.length === 1 ? (first?.subject ?? '') : t('{count} events of Slurm jobs', {count: events.length});
  const paragraphs = events
    .slice(0, maxListed)
    .map(({subject, finishedJob}) => joinTexts([subject, ...useLines(efficiencies.get(finishedJob ?? ''))], '\n  '));
  const unlisted = events.length - paragraphs.length;
  const ending = [
    ...(unlisted > 0 ? [t('{count} more events are not listed. sacct shows all jobs.', {count: unlisted})] : []),
    ...(first?.user
      ? [t('The user {user} requested this mail on the cluster {cluster}.', {user: first.user, cluster})]
      : []),
  ];
  return {
    subject: `[${cluster}] ${translate(title, language)}`,
    text: `${translate(joinTexts([...paragraphs, ...ending], '\n\n'), language)}\n`,
  };
}

function useLines(efficiency: Efficiency | undefined): readonly Text[] {
  if (efficiency === undefined || efficiency.allocatedCpuSeconds === 0) return [];
  const {cpuSeconds, allocatedCpuSeconds, memory} = efficiency;
  const compare = (used: number, requested: number, format: (amount: number) => string) => ({
    percent: Math.round((100 * used) / requested),
    used: format(Math.round(used)),
    requested: format(requested),
  });
  return [
    t('CPU efficiency: {percent}% ({used} of {requested})', compare(cpuSeconds, allocatedCpuSeconds, formatSlurmTime)),
    memory === null
      ? t('Memory efficiency: not measured')
      : t(
          'Memory efficiency: {percent}% ({used} of {requested})',
          compare(memory.peakBytes, memory.requestedBytes, formatBytes),
        ),
  ];
}
