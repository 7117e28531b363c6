// A section of a page, with a heading and optional controls beside it.

import type {ReactNode} from 'react';
import {useId} from 'react';
import style from './panel.module.css';

type PanelProps = {
  readonly title: string;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
  /** Removes the padding, for tables and lists. */
  readonly flush?: boolean;
  readonly tone?: 'critical' | 'warning' | 'unknown' | undefined;
};

export function Panel({title, aside, children, flush, tone}: PanelProps): ReactNode {
  const id = useId();
  return (
    <section className={style['panel']} aria-labelledby={id} data-tone={tone}>
      <header className={style['head']}>
        <h2 id={id} className={style['title']}>
          {title}
        </h2>
        {aside !== undefined && <div className={style['aside']}>{aside}</div>}
      </header>
      <div className={flush === true ? style['flush'] : style['body']}>{children}</div>
    </section>
  );
}

/** The placeholder for an empty list. */
export function EmptyState({children}: {readonly children: ReactNode}): ReactNode {
  return <p className={style['nothing']}>{children}</p>;
}
