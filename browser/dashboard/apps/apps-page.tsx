// The apps page, with the user's sessions and the available apps. Its subpaths are the launch forms, the template
// editor and the viewer.

import {Button} from '@mantine/core';
import {IconDeviceDesktop, IconNotebook, IconTemplate, IconTerminal2} from '@tabler/icons-react';
import type {ReactNode} from 'react';
import type {App, Catalogue} from '../../shared/api/apps.ts';
import {listApps} from '../../shared/api/apps.ts';
import {Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link, useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {AppForm, lacksOf} from './app-form.tsx';
import style from './apps.module.css';
import {SessionList} from './session-list.tsx';
import {TemplateEditor} from './template-editor.tsx';
import {Viewer} from './viewer.tsx';

const icons = {vnc: IconDeviceDesktop, http: IconNotebook, terminal: IconTerminal2, job: IconTemplate};

export function AppsPage({words: [page, id]}: {readonly words: readonly string[]}): ReactNode {
  const t = useTranslate();
  const {account} = useSession();
  if (account.unix === null)
    return (
      <>
        <PageHead title={t('apps.title')} />
        <Note level="warning">{t('profile.no-unix')}</Note>
      </>
    );
  return page === 'session' ? <Viewer id={id ?? ''} /> : <WithCatalogue key={`${page} ${id}`} page={page} id={id} />;
}

function WithCatalogue({page, id}: {readonly page: string | undefined; readonly id: string | undefined}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const resource = useResource(listApps());
  const app = resource.value?.apps.find((each) => each.id === id);
  const body = (catalogue: Catalogue | null): ReactNode => {
    if (catalogue === null || (id !== undefined && app === undefined))
      return <Note level="warning">{t('apps.unknown')}</Note>;
    if (page === 'template') return <TemplateEditor catalogue={catalogue} app={app} />;
    return app === undefined ? <Overview catalogue={catalogue} /> : <AppForm catalogue={catalogue} app={app} />;
  };
  return (
    <>
      <PageHead title={app?.title[language] ?? t(page === 'template' ? 'template.new' : 'apps.title')} />
      {resource.at !== null && resource.value === null ? (
        <Note level="info">{t('apps.off')}</Note>
      ) : (
        <ResourceView resource={resource}>{body}</ResourceView>
      )}
    </>
  );
}

function Overview({catalogue: {apps, broken}}: {readonly catalogue: Catalogue}): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const templates = apps.filter(({serve}) => serve === null);
  return (
    <div className="stack">
      <SessionList apps={apps} />
      <Panel title={t('apps.offered')}>
        <Tiles apps={apps.filter(({serve}) => serve !== null)} />
      </Panel>
      <Panel
        title={t('apps.templates')}
        flush={templates.length === 0}
        aside={
          <Button variant="default" size="xs" onClick={() => go('apps/template')}>
            {t('template.new')}
          </Button>
        }
      >
        {templates.length === 0 ? <EmptyState>{t('apps.no-templates')}</EmptyState> : <Tiles apps={templates} />}
      </Panel>
      {broken.map((each) => (
        <Note key={each.file} level="warning">
          {t('apps.broken', each)}
        </Note>
      ))}
    </div>
  );
}

function Tiles({apps}: {readonly apps: readonly App[]}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  return (
    <div className={style['tiles']}>
      {apps.map((app) => {
        const [Icon, lacks] = [icons[app.serve ?? 'job'], lacksOf(app, '')];
        return (
          <Link key={app.id} to={`apps/start/${app.id}`} className={style['tile']}>
            <Icon size={30} stroke={1.4} aria-hidden />
            <strong>{app.title[language]}</strong>
            {app.owner !== null && (
              <span className="quiet">
                {t('apps.by', {owner: app.owner})}
                {app.group !== null && ` · ${app.group}`}
              </span>
            )}
            {lacks !== '' && <span className="quiet">{t('apps.lacks', {lacks})}</span>}
          </Link>
        );
      })}
    </div>
  );
}
