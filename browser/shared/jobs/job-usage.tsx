// Charts the CPUs, the memory, the GPUs and the time that a job has used against those that it requested.

import {Progress, SimpleGrid} from '@mantine/core';
import type {ReactNode} from 'react';
import type {Language} from '../../../src/base/core/message.ts';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import {getJobUsage, type Job, type JobUsage} from '../api/jobs.ts';
import {Panel} from '../kit/panel.tsx';
import {ResourceView} from '../kit/resource-view.tsx';
import {useResource} from '../resource/use-resource.ts';
import {type Translate, useTranslate, useWords} from '../words/use-words.tsx';
import {durationText} from './job-words.ts';

type Bar = {
  readonly title: string;
  readonly used: number | null;
  readonly requested: number | null;
  readonly text: 'used.of' | 'used.average' | 'used.peak';
  readonly format: (amount: number) => string;
};

function barsOf(job: Job, usage: JobUsage, t: Translate, language: Language): readonly Bar[] {
  const {cpuSeconds, memoryBytes, requestedMemoryBytes, gpuPercent} = usage;
  const count = (amount: number): string => String(Math.round(amount * 100) / 100);
  const busyCpus = cpuSeconds === null || !job.elapsedSeconds ? null : cpuSeconds / job.elapsedSeconds;
  const busyGpus = gpuPercent === null ? null : gpuPercent / 100;
  const time = (seconds: number): string => durationText(seconds, language);
  return [
    {title: t('job.cpus'), used: busyCpus, requested: job.cpus, text: 'used.average', format: count},
    {
      title: t('job.memory'),
      used: memoryBytes,
      requested: requestedMemoryBytes,
      text: 'used.peak',
      format: formatBytes,
    },
    {title: t('job.gpus'), used: busyGpus, requested: job.gpus, text: 'used.of', format: count},
    {title: t('job.time'), used: job.elapsedSeconds, requested: job.timeLimitSeconds, text: 'used.of', format: time},
  ];
}

export function JobUsagePanel({job}: {readonly job: Job}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const resource = useResource(getJobUsage(job.id), job.phase === 'running' ? 30 : undefined);
  return (
    <Panel title={t('used.title')}>
      <ResourceView resource={resource} lines={2}>
        {(usage) => (
          <>
            <SimpleGrid cols={{base: 1, sm: 2}} spacing="lg" verticalSpacing="sm" mb="sm">
              {barsOf(job, usage, t, language).map((bar) => (
                <UsageBar key={bar.title} {...bar} />
              ))}
            </SimpleGrid>
            <span className="quiet">{t('used.note')}</span>
          </>
        )}
      </ResourceView>
    </Panel>
  );
}

/** A resource that was not requested has no bar. */
function UsageBar({title, used, requested, text, format}: Bar): ReactNode {
  const t = useTranslate();
  if (!requested) return null;
  const percent = used === null ? null : Math.round((100 * used) / requested);
  return (
    <div>
      <b>{title}</b>{' '}
      <span className="quiet">
        {used === null
          ? t('used.unmeasured')
          : `${t(text, {used: format(used), requested: format(requested)})} (${percent} %)`}
      </span>
      {percent !== null && <Progress mt={4} size="lg" value={Math.min(percent, 100)} aria-label={title} />}
    </div>
  );
}
