// The user's app sessions, if apps are enabled.

import type {ReactNode} from 'react';
import {isSessionOver} from '../../../src/base/core/web/apps.ts';
import {type App, listApps, listSessions} from '../../shared/api/apps.ts';
import {useOnJobEvent} from '../../shared/jobs/job-list.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {SessionList} from '../apps/session-list.tsx';

export function OpenSessions(): ReactNode {
  const {value: catalogue, failure} = useResource(listApps());
  // The catalogue only adds the button that starts a session again, so the sessions are shown without it too.
  if (catalogue === null && failure === null) return null;
  return <Sessions apps={catalogue?.apps ?? []} />;
}

/** `SessionList` polls, which keeps a helper process running. A user without open sessions must not cost one. */
function Sessions({apps}: {readonly apps: readonly App[]}): ReactNode {
  const t = useTranslate();
  const resource = useResource(listSessions());
  useOnJobEvent(resource.again);
  const needsList = resource.value?.some((session) => !isSessionOver(session) || session.state === 'failed');
  if (needsList) return <SessionList apps={apps} />;
  return (
    <Panel title={t('apps.sessions')} flush>
      <ResourceView resource={resource} lines={1}>
        {() => <EmptyState>{t('mine.no-sessions')}</EmptyState>}
      </ResourceView>
    </Panel>
  );
}
