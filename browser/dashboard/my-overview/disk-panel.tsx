// The disk usage of the user's directory, and the free space of the shared volume.

import type {ReactNode} from 'react';
import {formatBytes, formatCount} from '../../../src/base/core/quantity.ts';
import {quotaWarningPercent} from '../../../src/base/core/quotas.ts';
import {type DiskUsage, getDiskUsage} from '../../shared/api/capacity.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {Note} from '../../shared/kit/failure-note.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './my-overview.module.css';

export function DiskPanel(): ReactNode {
  const t = useTranslate();
  // This is not refreshed periodically, or every open tab would keep loading the shared volume.
  const resource = useResource(getDiskUsage());
  const measured = resource.value && t('mine.measured', {time: momentText(resource.value.measuredAt)});
  return (
    <Panel title={t('mine.disk')} aside={measured ?? undefined}>
      <ResourceView resource={resource} lines={3}>
        {(usage) => <Usage usage={usage} />}
      </ResourceView>
    </Panel>
  );
}

function Quota({bytes, quotaBytes}: {readonly bytes: number; readonly quotaBytes: number}): ReactNode {
  const t = useTranslate();
  const percent = Math.floor((100 * bytes) / quotaBytes);
  const isFull = percent >= 100;
  return (
    <>
      <p>{t('mine.quota', {percent, quota: formatBytes(quotaBytes)})}</p>
      {percent >= quotaWarningPercent && (
        <Note level={isFull ? 'critical' : 'warning'}>{t(isFull ? 'mine.quota-full' : 'mine.quota-filling')}</Note>
      )}
    </>
  );
}

function Usage({usage}: {readonly usage: DiskUsage}): ReactNode {
  const {path, bytes, entries, incomplete, quotaBytes, volume} = usage;
  const t = useTranslate();
  const qualified = (amount: string): string => (incomplete === null ? amount : t('mine.at-least', {amount}));
  return (
    <div className={style['usage']}>
      <p className={style['amount']}>{qualified(formatBytes(bytes))}</p>
      {quotaBytes !== undefined && <Quota bytes={bytes} quotaBytes={quotaBytes} />}
      <p className="mono">{path}</p>
      {incomplete !== null && <p>{t(incomplete === 'too-large' ? 'mine.too-large' : 'mine.unreadable')}</p>}
      <p className="quiet">{t('mine.entries', {count: qualified(formatCount(entries))})}</p>
      <p className="quiet">
        {t('mine.volume', {free: formatBytes(volume.freeBytes), total: formatBytes(volume.totalBytes)})}
      </p>
    </div>
  );
}
