// The page of history charts, over an hour, a day or a week.

import type {ReactNode} from 'react';
import {useEffect, useState} from 'react';
import {ChoiceRow} from '../../shared/kit/choice-row.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {useRoute} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {charts} from './chart-table.ts';
import style from './charts-page.module.css';
import {HistoryChart} from './history-chart.tsx';

const ranges = ['hour', 'day', 'week'] as const;
const secondsOf = {hour: 3600, day: 24 * 3600, week: 7 * 24 * 3600} as const;
const services = ['all', 'cluster', 'host', 'glusterfs', 'mariadb', 'redis', 'slurm'] as const;

export function ChartsPage(): ReactNode {
  const t = useTranslate();
  const {query} = useRoute();
  const [range, setRange] = useState<(typeof ranges)[number]>('hour');
  const [service, setService] = useState(() => services.find((one) => one === query.get('service')) ?? 'all');
  const now = useMinute();
  const span = {from: now - secondsOf[range], to: now};
  return (
    <>
      <PageHead title={t('charts.title')} lead={t('charts.lead')}>
        <ChoiceRow
          label={t('matrix.service')}
          options={services}
          word={(one) => (one === 'all' ? t('frame.all') : one === 'cluster' ? t('chart.cluster') : one)}
          chosen={service}
          choose={setService}
        />
        <ChoiceRow
          label={t('charts.range')}
          options={ranges}
          word={(one) => t(`charts.${one}`)}
          chosen={range}
          choose={setRange}
        />
      </PageHead>
      <div className={style['charts']}>
        {charts
          .filter((chart) => service === 'all' || chart.service === service)
          .map((chart) => (
            <HistoryChart key={chart.title} chart={chart} span={span} />
          ))}
      </div>
    </>
  );
}

/** Returns epoch seconds in steps of 30, so that the charts do not reload every second. */
function useMinute(): number {
  const step = (): number => Math.floor(Date.now() / 30_000) * 30;
  const [now, setNow] = useState(step);
  useEffect(() => {
    const timer = setInterval(() => setNow(step()), 10_000);
    return () => clearInterval(timer);
  }, []);
  return now;
}
