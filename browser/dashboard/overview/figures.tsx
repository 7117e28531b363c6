// The key figures of the overview: fault tolerance, reachable controllers, the VIP owner and Slurm's load.

import type {ReactNode} from 'react';
import {listNodes} from '../../shared/api/jobs.ts';
import type {Status} from '../../shared/api/status.ts';
import {LevelSign} from '../../shared/kit/level-mark.tsx';
import {bestTolerance, Pips} from '../../shared/kit/pips.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './figures.module.css';

export function Figures({status}: {readonly status: Status}): ReactNode {
  const t = useTranslate();
  const hosts = Object.entries(status.controllers);
  const seen = hosts.filter(([, {reach}]) => reach === 'seen').length;
  return (
    <dl className={style['figures']}>
      <Figure title={t('glance.may-lose')}>
        <Pips left={status.tolerance['cluster'] ?? null} best={bestTolerance('', hosts.length)} />
      </Figure>
      <Figure title={t('glance.controllers')} note={t('glance.answer', {seen, count: hosts.length})}>
        {hosts.map(([host, {reach, confirmed_lost}]) => (
          <span key={host} className={style['host']}>
            <LevelSign
              level={reach === 'seen' ? 'ok' : reach === 'none' ? 'none' : confirmed_lost ? 'critical' : 'unknown'}
            />
            {host}
            {reach === 'lost' && (
              <span className="quiet">{t(confirmed_lost ? 'glance.confirmed-lost' : 'glance.no-answer')}</span>
            )}
          </span>
        ))}
      </Figure>
      <Figure title={t('glance.vip')} note={status.vip.address}>
        {status.vip.owners.length === 0 ? '–' : status.vip.owners.join(' + ')}
      </Figure>
      <SlurmFigures status={status} />
    </dl>
  );
}

function SlurmFigures({status}: {readonly status: Status}): ReactNode {
  const t = useTranslate();
  const {jobsRunning, jobsPending, gpusUsed, gpusTotal} = status.services['slurm']?.facts ?? noFacts;
  const {value, failure} = useResource(listNodes('', 0, 0), 10);
  const nodes = failure === null ? value : null;
  return (
    <>
      <Figure
        title={t('glance.compute')}
        note={
          typeof gpusUsed === 'number' && typeof gpusTotal === 'number'
            ? t('glance.gpus', {used: gpusUsed, total: gpusTotal})
            : undefined
        }
      >
        {nodes === null ? t('frame.not-known') : t('glance.nodes-of', {up: nodes.available, total: nodes.total})}
      </Figure>
      <Figure
        title={t('glance.jobs')}
        note={typeof jobsPending === 'number' ? t('glance.pending', {count: jobsPending}) : undefined}
      >
        {typeof jobsRunning === 'number' ? t('glance.running', {count: jobsRunning}) : t('frame.not-known')}
      </Figure>
    </>
  );
}

const noFacts: Readonly<Record<string, unknown>> = {};

type FigureProps = {readonly title: string; readonly children: ReactNode; readonly note?: string | undefined};

function Figure({title, children, note}: FigureProps): ReactNode {
  return (
    <div className={style['figure']}>
      <dt>{title}</dt>
      <dd>{children}</dd>
      {note !== undefined && <dd className={style['note']}>{note}</dd>}
    </div>
  );
}
