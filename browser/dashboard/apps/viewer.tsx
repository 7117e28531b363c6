// Shows a session in the full window, with its name, remaining time and connection state.

import {Button, Group} from '@mantine/core';
import {lazy, type ReactNode, Suspense, useEffect, useState} from 'react';
import {isSessionOver} from '../../../src/base/core/web/apps.ts';
import {listSessions} from '../../shared/api/apps.ts';
import {Note} from '../../shared/kit/failure-note.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './apps.module.css';
import type {LinkState} from './session-link.ts';
import {keepSignedIn, SessionFacts} from './session-list.tsx';

const Desktop = lazy(async () => ({default: (await import('./desktop-screen.tsx')).DesktopScreen}));
const Shell = lazy(async () => ({default: (await import('./terminal-screen.tsx')).TerminalScreen}));

export function Viewer({id}: {readonly id: string}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const [link, setLink] = useState<LinkState>('connecting');
  // This polls rarely while connected, because each request keeps a helper running on the controller.
  const resource = useResource(listSessions(), link === 'refused' ? 3 : 600);
  const session = resource.value?.find((each) => each.id === id);
  const goesOn = session !== undefined && !isSessionOver(session);
  const Screen = session?.serve === 'vnc' ? Desktop : Shell;
  const title = session?.title[language] ?? '';
  if (!goesOn && link !== 'connecting') setLink('connecting');
  useEffect(keepSignedIn, []);
  useEffect(() => {
    document.title = `${title} · hpcha`;
  }, [title]);
  return (
    <div className={style['viewer']} role="dialog" aria-modal aria-label={title}>
      <Group gap="sm" className={style['bar'] ?? ''}>
        <a href="/apps">‹ {t('apps.title')}</a>
        <strong>{title}</strong>
        {goesOn && (
          <span role="status">
            <LevelMark
              level={link === 'connected' ? 'ok' : 'warning'}
              word={t(link === 'connected' ? 'viewer.connected' : 'viewer.connecting')}
            />
          </span>
        )}
        {goesOn && <SessionFacts session={session} at={resource.at} />}
        {document.fullscreenEnabled && (
          <Button
            variant="default"
            size="compact-xs"
            ml="auto"
            onClick={() =>
              void (document.fullscreenElement === null
                ? document.documentElement.requestFullscreen()
                : document.exitFullscreen())
            }
          >
            {t('viewer.full')}
          </Button>
        )}
      </Group>
      {goesOn ? (
        <Suspense>
          <Screen id={id} tell={setLink} />
        </Suspense>
      ) : (
        <ResourceView resource={resource}>
          {() => <Note level="info">{t(`apps.state.${session?.state ?? 'ended'}`)}</Note>}
        </ResourceView>
      )}
    </div>
  );
}
