// Lists the trash, and restores or permanently deletes its items.

import {Button, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import {listTrash, purgeTrash, restoreItem, type TrashItem} from '../../shared/api/file-contents.ts';
import {pageSize, parentOf} from '../../shared/api/files.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {ConfirmButton} from '../../shared/kit/confirm-button.tsx';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useMutation} from '../../shared/resource/use-mutation.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {EntryName} from './entry-name.tsx';
import {folderTo} from './folder-place.ts';
import {PageButtons} from './page-buttons.tsx';

export function TrashPage(): ReactNode {
  const t = useTranslate();
  const [page, setPage] = useState(1);
  const resource = useResource(listTrash((page - 1) * pageSize, pageSize));
  const {busy, failure, order} = useMutation();
  const [restored, setRestored] = useState<string | null>(null);
  const restore = (id: string): void => void order(restoreItem(id), ({path}) => setRestored(path)).then(resource.again);
  const purge = (id?: string): void => void order(purgeTrash(id), () => setRestored(null)).then(resource.again);
  const columns: readonly Column<TrashItem>[] = [
    {title: t('trash.from'), cell: ({path}) => <EntryName name={path} />},
    {
      title: t('files.size'),
      nowrap: true,
      cell: ({kind, size}) => (kind === 'folder' ? t('files.folder') : formatBytes(size)),
    },
    {title: t('trash.deleted'), nowrap: true, cell: ({deletedAt}) => momentText(deletedAt)},
    {
      title: t('actions.title'),
      buttons: true,
      cell: ({id, path}) => (
        <Group gap="xs" justify="flex-end" wrap="nowrap">
          <Button variant="default" size="xs" disabled={busy} onClick={() => restore(id)}>
            {t('trash.restore')}
          </Button>
          <ConfirmButton
            label={t('trash.purge')}
            question={t('files.delete-ask', {name: path})}
            confirmed={() => purge(id)}
          />
        </Group>
      ),
    },
  ];
  return (
    <>
      <PageHead title={t('trash.title')} lead={t('trash.lead')}>
        <ConfirmButton label={t('trash.empty')} question={t('trash.empty-ask')} confirmed={() => purge()} />
      </PageHead>
      <div className="stack" aria-busy={busy}>
        {failure !== null && <FailureNote failure={failure} />}
        {failure === null && restored !== null && (
          <Note level="ok">
            <Link to={folderTo(parentOf(restored))}>{t('trash.restored', {path: restored})}</Link>
          </Note>
        )}
        <ResourceView resource={resource}>
          {({items, total}) => (
            <Panel title={t('trash.title')} flush>
              {total === 0 ? (
                <EmptyState>{t('trash.none')}</EmptyState>
              ) : (
                <DataTable columns={columns} rows={items} keyOf={({id}) => id} />
              )}
              <PageButtons page={page} reachable={total} go={setPage} />
            </Panel>
          )}
        </ResourceView>
      </div>
    </>
  );
}
