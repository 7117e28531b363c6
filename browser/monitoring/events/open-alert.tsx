// One alert, with the form that acknowledges it.

import {Button, TextInput} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import {formatMoment} from '../../../src/base/core/quantity.ts';
import {type Acknowledged, acknowledgeAlert} from '../../shared/api/acknowledgements.ts';
import {callApi} from '../../shared/api/call-api.ts';
import {failureText} from '../../shared/api/failure.ts';
import type {LiveEvent} from '../../shared/api/live-frames.ts';
import {hasRole} from '../../shared/api/session.ts';
import {eventLevel, eventPlace, eventText} from '../../shared/events/event-words.ts';
import {localOffset} from '../../shared/events/local-time.ts';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './open-alert.module.css';

type OpenAlertProps = {readonly alert: LiveEvent; readonly seen: Acknowledged | null; readonly said: () => void};

export function OpenAlert({alert: {id, event}, seen, said}: OpenAlertProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const {account} = useSession();
  const [asking, setAsking] = useState(false);
  const [fault, setFault] = useState<string | null>(null);
  const submit = async (submitted: FormEvent<HTMLFormElement>): Promise<void> => {
    submitted.preventDefault();
    const comment = String(new FormData(submitted.currentTarget).get('comment') ?? '').trim();
    if (comment === '') return setFault(t('alerts.comment-needed'));
    const response = await callApi(acknowledgeAlert(id, comment));
    if (response.kind === 'ok') said();
    else setFault(failureText(response.failure, t).what);
  };
  return (
    <article className={style['alert']} data-seen={seen !== null}>
      <LevelMark level={eventLevel(event)} />
      <div>
        <p>{eventText(event, language, t)}</p>
        <p className="quiet">
          {eventPlace(event, t)} · {formatMoment(event.at, Date.now(), localOffset(event.at))}
        </p>
        {seen !== null && (
          <p>
            {t('alerts.acknowledged', {
              by: seen.by,
              clock: formatMoment(seen.at, Date.now(), localOffset(seen.at)),
              comment: seen.comment,
            })}
          </p>
        )}
        {asking && seen === null && (
          <form onSubmit={(submitted) => void submit(submitted)} className={style['form']}>
            <TextInput
              name="comment"
              label={t('alerts.comment')}
              error={fault}
              description={t('events.kept', {by: account.name})}
              autoFocus
            />
            <Button type="submit">{t('events.acknowledge')}</Button>
          </form>
        )}
      </div>
      {seen === null && !asking && hasRole(account.role, 'operator') && (
        <Button variant="default" size="xs" onClick={() => setAsking(true)}>
          {t('events.acknowledge')}
        </Button>
      )}
    </article>
  );
}
