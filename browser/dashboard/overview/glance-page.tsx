// The cluster overview, with key figures, services and findings.

import type {ReactNode} from 'react';
import {FindingList} from '../../shared/findings/finding-list.tsx';
import {LiveBody} from '../../shared/frame/live-body.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {Figures} from './figures.tsx';
import style from './glance-page.module.css';
import {ServiceLines} from './service-lines.tsx';

export function GlancePage(): ReactNode {
  const t = useTranslate();
  return (
    <>
      <PageHead title={t('glance.title')} />
      <LiveBody>
        {(status) => (
          <div className="stack">
            <Figures status={status} />
            <div className={style['columns']}>
              <Panel title={t('glance.services')} flush aside={<a href="/monitoring">{t('glance.monitoring')}</a>}>
                <ServiceLines status={status} />
              </Panel>
              <Panel title={t('glance.findings')} flush>
                <FindingList findings={status.findings} limit={6} />
              </Panel>
            </div>
          </div>
        )}
      </LiveBody>
    </>
  );
}
