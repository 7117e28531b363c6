// Lists all actions with their descriptions and their highest possible danger level.

import type {ReactNode} from 'react';
import {listActions} from '../../shared/api/actions.ts';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {DangerMark} from '../../shared/plan/danger-mark.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link} from '../../shared/route/router.tsx';
import {capitalize} from '../../shared/words/capitalize.ts';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './actions-page.module.css';

export function ActionsPage(): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const resource = useResource(listActions());
  return (
    <>
      <PageHead title={t('actions.page')} lead={t('actions.explain')} />
      <ResourceView resource={resource} lines={10}>
        {(offers) => (
          <ul className={style['offers']}>
            {offers.map((offer) => (
              <li key={offer.id}>
                <div className={style['head']}>
                  <Link to={`actions/${offer.id}`}>{capitalize(offer.title[language])}</Link>
                  <DangerMark danger={offer.danger} />
                </div>
                <p>{offer.explain[language]}</p>
                <p className={style['foot']}>
                  <code>{offer.id}</code>
                  <span>{offer.services.length === 0 ? t('actions.whole') : offer.services.join(', ')}</span>
                </p>
              </li>
            ))}
          </ul>
        )}
      </ResourceView>
    </>
  );
}
