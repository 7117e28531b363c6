// Shows the audit log: what was done to the cluster from any console or the portal, and each change to a portal user.

import type {ReactNode} from 'react';
import {useState} from 'react';
import {listAudit} from '../../shared/api/runs.ts';
import {listUserChanges, type UserRecord} from '../../shared/api/users.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {ChoiceRow} from '../../shared/kit/choice-row.tsx';
import {useCursorPages} from '../../shared/kit/cursor-pages.tsx';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {Note} from '../../shared/kit/failure-note.tsx';
import {FilterField} from '../../shared/kit/filter-field.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {usePlanWords} from '../../shared/plan/use-plan-words.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useSession} from '../../shared/session/use-session.tsx';
import {capitalize} from '../../shared/words/capitalize.ts';
import {textIfAny} from '../../shared/words/catalogue.ts';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {RunTable} from './run-table.tsx';
import {RunState} from './run-words.tsx';

const parts = ['operations', 'users'] as const;

export function AuditPage(): ReactNode {
  const t = useTranslate();
  const {account} = useSession();
  const [part, setPart] = useState<(typeof parts)[number]>('operations');
  const [text, setText] = useState('');
  return (
    <>
      <PageHead title={t('audit.page')} lead={t('audit.lead')}>
        <FilterField size="sm" label={t('logs.filter')} value={text} change={setText} />
        {account.role === 'admin' && (
          <ChoiceRow
            label={t('audit.page')}
            options={parts}
            word={(one) => t(`audit.${one}`)}
            chosen={part}
            choose={setPart}
          />
        )}
      </PageHead>
      {part === 'users' ? <UserChanges text={text} /> : <Operations text={text} />}
    </>
  );
}

function Operations({text}: {readonly text: string}): ReactNode {
  const t = useTranslate();
  const read = usePlanWords();
  const pages = useCursorPages({text});
  const resource = useResource(listAudit({text, before: pages.cursor}));
  return (
    <ResourceView resource={resource} lines={8}>
      {({entries, next, unread}) => {
        const lines = entries.map(({runId, at, title, result, operator, target, targets, tookMs, reason}) => ({
          ...{key: runId, at, what: read(title), who: operator, tookMs, reason},
          targets: target === null ? targets : [target],
          result: <RunState state="ended" result={result} />,
        }));
        return (
          <div className="stack">
            {unread.length > 0 && <Note level="warning">{t('audit.unread', {hosts: unread.join(', ')})}</Note>}
            <Panel title={t('audit.operations')} flush aside={pages.buttons(next)}>
              {lines.length === 0 ? <EmptyState>{t('audit.empty')}</EmptyState> : <RunTable lines={lines} />}
            </Panel>
          </div>
        );
      }}
    </ResourceView>
  );
}

function UserChanges({text}: {readonly text: string}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const pages = useCursorPages({text});
  const resource = useResource(listUserChanges({text, before: pages.cursor}));
  const word = (id: string, fallback: string): string => textIfAny(language, id) ?? fallback;
  const detailOf = ([name, value]: [string, unknown]): string => {
    if (name === 'disabled') return t(value === true ? 'users.disabled' : 'users.active');
    return `${word(`input.${name}`, name)}: ${name === 'role' ? word(`role.${value}`, '') : String(value || '–')}`;
  };
  const columns: readonly Column<UserRecord & {readonly key: string}>[] = [
    {title: capitalize(t('runs.when')), nowrap: true, cell: ({at}) => momentText(at)},
    {title: t('users.name'), cell: ({user}) => user},
    {title: t('audit.change'), cell: ({event}) => word(`audit.${event}`, event)},
    {title: t('audit.values'), cell: ({details}) => Object.entries(details).map(detailOf).join(', ') || '–'},
    {title: capitalize(t('runs.who')), cell: ({by}) => by},
  ];
  return (
    <ResourceView resource={resource} lines={8}>
      {({changes, next}) => (
        <Panel title={t('audit.users')} flush aside={pages.buttons(next)}>
          {changes.length === 0 ? (
            <EmptyState>{t('audit.empty')}</EmptyState>
          ) : (
            <DataTable
              columns={columns}
              rows={changes.map((row, index) => ({...row, key: `${index}`}))}
              keyOf={({key}) => key}
            />
          )}
        </Panel>
      )}
    </ResourceView>
  );
}
