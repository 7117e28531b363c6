// Lists the user's sessions with their pending reason, remaining time and controls.

import {Button, Group} from '@mantine/core';
import {type ReactNode, useEffect, useState} from 'react';
import {formatMoment} from '../../../src/base/core/quantity.ts';
import {isSessionOver} from '../../../src/base/core/web/apps.ts';
import {waitingReason} from '../../../src/base/text/job-reasons.ts';
import {type App, type AppSession, endSession, extendSession, launchApp, listSessions} from '../../shared/api/apps.ts';
import {type ApiRequest, renewSession} from '../../shared/api/call-api.ts';
import {contentHref} from '../../shared/api/files.ts';
import {hasRole} from '../../shared/api/session.ts';
import {localOffset} from '../../shared/events/local-time.ts';
import {ConfirmButton} from '../../shared/kit/confirm-button.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useSecond} from '../../shared/live/use-live.tsx';
import {useMutation} from '../../shared/resource/use-mutation.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useSession} from '../../shared/session/use-session.tsx';
import type {TextId} from '../../shared/words/catalogue.ts';
import {useTimeWords, useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './apps.module.css';

const levels = {
  waiting: 'info',
  starting: 'info',
  running: 'ok',
  unknown: 'unknown',
  ended: 'info',
  idle: 'warning',
  failed: 'critical',
} as const;

let renewal: number | undefined;

/** Renews the access token periodically, because an app's own pages cannot and a hidden tab sends no requests. */
export function keepSignedIn(): void {
  if (renewal !== undefined) return;
  void renewSession();
  renewal = window.setInterval(() => void renewSession(), 4 * 60_000);
}

export function SessionList({apps}: {readonly apps: readonly App[]}): ReactNode {
  const t = useTranslate();
  const [seconds, setSeconds] = useState(2);
  const resource = useResource(listSessions(), seconds);
  const states = resource.value?.map(({state}) => state) ?? [];
  const wanted = states.includes('starting') ? 1 : states.includes('waiting') ? 3 : 15;
  if (wanted !== seconds) setSeconds(wanted);
  return (
    <Panel title={t('apps.sessions')} flush>
      <ResourceView resource={resource} lines={2}>
        {(sessions) =>
          sessions.length === 0 ? (
            <EmptyState>{t('apps.no-sessions')}</EmptyState>
          ) : (
            sessions.map((session) => (
              <SessionRow
                key={session.id}
                session={session}
                app={apps.find(({id}) => id === session.app)}
                at={resource.at}
                done={resource.again}
              />
            ))
          )
        }
      </ResourceView>
    </Panel>
  );
}

/** `at` is when the session was fetched, on the page's clock. */
type Seen = {readonly session: AppSession; readonly at: number | null};

export function SessionFacts({session, at}: Seen): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const {language} = useWords();
  const now = useSecond();
  const {job, host, state} = session;
  const leftMs = ((job?.timeLimitSeconds ?? 0) - (job?.elapsedSeconds ?? 0)) * 1000 - (now - (at ?? now));
  const facts =
    state === 'waiting'
      ? [
          job?.reason && waitingReason(job.reason, language),
          job?.startedAt &&
            t('apps.expected', {time: formatMoment(job.startedAt, Date.now(), localOffset(job.startedAt))}),
        ]
      : [host, job?.timeLimitSeconds && t('apps.left', {time: time.duration(Math.max(0, leftMs))})];
  return !isSessionOver(session) && <span className="quiet">{facts.filter(Boolean).join(' · ')}</span>;
}

function SessionRow({
  session,
  app,
  at,
  done,
}: Seen & {readonly app: App | undefined; readonly done: () => void}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const {busy, failure, order} = useMutation();
  const {id, state, serve, job} = session;
  const {account} = useSession();
  // Slurm lets only its operators raise a time limit.
  const canExtend = state === 'running' && Boolean(job?.timeLimitSeconds) && hasRole(account.role, 'operator');
  const [wasStopped, setStopped] = useState(false);
  const isStopping = wasStopped && failure === null && !isSessionOver(session);
  const stop = (): void => {
    setStopped(true);
    void order(endSession(id), done);
  };
  const hasPages = state === 'running' && serve === 'http';
  useEffect(() => {
    if (hasPages) keepSignedIn();
  }, [hasPages]);
  const button = (text: TextId, request: ApiRequest<unknown>) => (
    <Button variant="default" size="xs" disabled={busy} onClick={() => void order(request, done)}>
      {t(text)}
    </Button>
  );
  // The viewer needs a full page load, because it has a different Content Security Policy.
  const link =
    session.open === null ? {href: `/apps/session/${id}`} : {href: session.open, target: '_blank', rel: 'noopener'};
  return (
    <article className={style['session']} aria-label={session.title[language]}>
      <Group gap="sm">
        <strong>{session.title[language]}</strong>
        <LevelMark
          level={isStopping ? 'info' : levels[state]}
          word={t(isStopping ? 'session.stopping' : `apps.state.${state}`)}
        />
        <SessionFacts session={session} at={at} />
        {state === 'failed' && <a href={contentHref(session.log)}>{t('apps.log')}</a>}
        <Group gap="xs" ml="auto">
          {state === 'running' && !isStopping && (
            <Button component="a" size="xs" {...link}>
              {t('apps.open')}
            </Button>
          )}
          {canExtend && button('apps.extend', extendSession(id, 60))}
          {isSessionOver(session) && app !== undefined && button('apps.again', launchApp(app, session))}
          {isSessionOver(session) ? (
            button('apps.forget', endSession(id))
          ) : (
            <ConfirmButton label={t('apps.end')} question={t('apps.end-ask')} confirmed={stop} />
          )}
        </Group>
      </Group>
      {hasPages && <span className="quiet">{t('apps.keep-open')}</span>}
      {failure !== null && <FailureNote failure={failure} />}
    </article>
  );
}
