// Lists all services, each with a link to its page.

import type {ReactNode} from 'react';
import {translate} from '../../../src/base/core/message.ts';
import {services} from '../../../src/base/core/service.ts';
import {LiveBody} from '../../shared/frame/live-body.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Link} from '../../shared/route/router.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './services-page.module.css';

export function ServicesPage(): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  return (
    <>
      <PageHead title={t('services.title')} />
      <LiveBody>
        {(status) => (
          <ul className={style['doors']}>
            {services.map((name) => {
              const service = status.services[name];
              if (service === undefined) return null;
              return (
                <li key={name} data-level={service.verdict}>
                  <Link to={`services/${name}`}>{name}</Link>
                  <LevelMark level={service.verdict} />
                  <p>{translate(service.line, language)}</p>
                </li>
              );
            })}
          </ul>
        )}
      </LiveBody>
    </>
  );
}
