// Shows fault tolerance as the console does: a filled dot for each tolerated failure, and an empty one for each lost.

import type {ReactNode} from 'react';
import {useTranslate} from '../words/use-words.tsx';
import style from './pips.module.css';

/** `left` is null if unknown. `best` is the tolerance of a healthy cluster. */
export function Pips({left, best}: {readonly left: number | null; readonly best: number}): ReactNode {
  const t = useTranslate();
  if (left === null) return <span className={style['unknown']}>–</span>;
  const most = Math.max(left, best);
  return (
    <span className={style['pips']} data-none={left === 0 ? true : undefined}>
      <span className={style['count']}>{left}</span>
      {most <= 4 &&
        Array.from({length: most}, (_each, index) => (
          <span key={index} className={style['pip']} data-gone={index >= left ? true : undefined} aria-hidden="true" />
        ))}
      <span className="visually-hidden">{t('service.may-lose', {count: left})}</span>
    </span>
  );
}

/** The fault tolerance of a healthy service: all but one member with failover, or a minority with a quorum. */
export function bestTolerance(service: string, members: number): number {
  const takesOver = service === 'slurm' || service === 'keepalived' || service === 'web';
  return Math.max(0, takesOver ? members - 1 : Math.floor((members - 1) / 2));
}
