// Shows one directory and accepts uploads into it.

import {Checkbox} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useEffectEvent, useState} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {listTrash, searchBelow} from '../../shared/api/file-contents.ts';
import type {FolderView, Listing, Root} from '../../shared/api/files.ts';
import {pageSize} from '../../shared/api/files.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {FilterField} from '../../shared/kit/filter-field.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link, useRoute} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import type {Chosen} from './chosen-files.ts';
import {droppedFiles, maxFiles} from './chosen-files.ts';
import {EntryTable} from './entry-table.tsx';
import style from './folder-page.module.css';
import {viewTo} from './folder-place.ts';
import {NewFolder} from './new-folder.tsx';
import {PageButtons} from './page-buttons.tsx';
import {PathTrail} from './path-trail.tsx';
import {TaskPanel} from './task-panel.tsx';
import {UnfinishedPanel} from './unfinished-panel.tsx';
import {UploadButtons} from './upload-buttons.tsx';
import {addUploads, onPlaced} from './upload-list.ts';
import {UploadPanel} from './upload-panel.tsx';
import {useFolder} from './use-folder.ts';

type FolderPageProps = {
  readonly view: FolderView;
  /** Null until the roots have loaded. */
  readonly roots: readonly Root[] | null;
  /** Called when the listing request has finished, successfully or not. */
  readonly listed: (isListed: true) => void;
};

export function FolderPage({view, roots, listed}: FolderPageProps): ReactNode {
  const t = useTranslate();
  const resource = useFolder(view);
  const {again, value} = resource;
  // Uploads go to the resolved path, without symlinks.
  const path = value?.path ?? view.path;
  const isAnswered = !resource.loading;
  useEffect(() => {
    if (isAnswered) listed(true);
  }, [isAnswered, listed]);
  const trash = useResource(value === null ? null : listTrash(0, 0));
  const changed = (): void => {
    again();
    trash.again();
  };
  const [trouble, setTrouble] = useState<ReactNode>(null);
  useEffect(() => onPlaced((folder) => (folder === path || folder.startsWith(`${path}/`)) && again()), [path, again]);
  const upload = async (chosen: Chosen): Promise<void> => {
    setTrouble(
      chosen.tooMany ? <Note level="warning">{t('uploads.too-many', {limit: formatCount(maxFiles)})}</Note> : null,
    );
    if (chosen.tooMany) return;
    if (chosen.emptyFolders === null) setTrouble(<Note level="info">{t('uploads.no-empty-folders')}</Note>);
    const failure: Failure | null = await addUploads(path, chosen);
    if (failure !== null) setTrouble(<FailureNote failure={failure} />);
  };
  const unreadable = (): void => setTrouble(<Note level="warning">{t('uploads.unreadable')}</Note>);
  return (
    <>
      <PageHead title={t('files.title')} lead={<PathTrail path={path} roots={roots} />}>
        <Link to="files/trash">
          {t('trash.title')}
          {(trash.value?.total ?? 0) > 0 && ` (${trash.value?.total})`}
        </Link>
        <NewFolder folder={path} made={again} />
        <UploadButtons chosen={(files) => void upload(files)} />
      </PageHead>
      <div className="stack">
        {trouble}
        <TaskPanel />
        <UploadPanel />
        <UnfinishedPanel />
        <DropPlace dropped={(data) => void droppedFiles(data).then(upload, unreadable)}>
          <ResourceView resource={resource} lines={8}>
            {(listing) => <Entries view={view} listing={listing} isOld={resource.loading} changed={changed} />}
          </ResourceView>
        </DropPlace>
      </div>
    </>
  );
}

type DropPlaceProps = {readonly dropped: (data: DataTransfer) => void; readonly children: ReactNode};

/** Accepts files anywhere in the window, where the browser would otherwise open them. */
function DropPlace({dropped, children}: DropPlaceProps): ReactNode {
  const t = useTranslate();
  const [over, setOver] = useState(false);
  const drag = useEffectEvent((event: DragEvent) => {
    if (event.dataTransfer?.types.includes('Files') !== true) return;
    event.preventDefault();
    setOver(event.type === 'dragover');
    if (event.type === 'drop') dropped(event.dataTransfer);
  });
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      window.addEventListener(type, (event) => drag(event), {signal: listening.signal});
    return () => listening.abort();
  }, []);
  return (
    <div className={style['drop']} data-over={over} data-say={t('files.drop')}>
      {children}
    </div>
  );
}

type EntriesProps = {
  readonly view: FolderView;
  readonly listing: Listing;
  /** True while another page is loading. */
  readonly isOld: boolean;
  readonly changed: () => void;
};

function Entries({view, listing, isOld, changed}: EntriesProps): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const {path, entries, total} = listing;
  const reachable = listing.reachable ?? total;
  const show = (change: Partial<FolderView>, replace = false): void =>
    go(viewTo({...view, page: 1, ...change}), {replace});
  const isEmpty = total === 0;
  const last = Math.max(1, Math.ceil(reachable / pageSize));
  const isBeyond = !isOld && view.page > last;
  // The page no longer exists, because entries were deleted or the URL is out of range.
  const lastView = viewTo({...view, page: last});
  useEffect(() => {
    if (isBeyond) go(lastView, {replace: true});
  }, [isBeyond, lastView, go]);
  const title = path.split('/').at(-1) || path;
  const aside = (!isEmpty || view.filter !== '') && (
    <>
      {total > pageSize && !view.below && <span>{t('files.count', {total: formatCount(total)})}</span>}
      <Checkbox
        size="xs"
        label={t('files.below')}
        checked={view.below}
        onChange={(event) => show({below: event.currentTarget.checked}, true)}
      />
      <FilterField label={t('files.filter')} value={view.filter} change={(filter) => show({filter}, true)} />
    </>
  );
  if (view.below && view.filter !== '')
    return (
      <Panel title={title} flush aside={aside}>
        <SearchResults path={path} text={view.filter} changed={changed} />
      </Panel>
    );
  return (
    <Panel title={title} flush aside={aside}>
      <div className={style['entries']} aria-busy={isOld}>
        {isEmpty ? (
          <EmptyState>{t(view.filter === '' ? 'files.empty' : 'files.none-fits', {filter: view.filter})}</EmptyState>
        ) : (
          <EntryTable
            entries={entries}
            sorting={{view, order: (sort, descending) => show({sort, descending})}}
            changed={changed}
          />
        )}
      </div>
      {reachable < total && (
        <p className={style['limit']}>
          {t('files.beyond', {reachable: formatCount(reachable), total: formatCount(total)})}
        </p>
      )}
      <PageButtons page={view.page} reachable={reachable} go={(page) => show({page})} />
    </Panel>
  );
}

type SearchResultsProps = {readonly path: string; readonly text: string; readonly changed: () => void};

function SearchResults({path, text, changed}: SearchResultsProps): ReactNode {
  const t = useTranslate();
  const resource = useResource(searchBelow(path, text));
  const reload = (): void => {
    resource.again();
    changed();
  };
  return (
    <ResourceView resource={resource}>
      {({entries, isComplete}) => (
        <>
          {!isComplete && <p className={style['limit']}>{t('files.search-incomplete')}</p>}
          {isComplete && entries.length === 0 && <EmptyState>{t('files.none-fits', {filter: text})}</EmptyState>}
          {entries.length > 0 && <EntryTable entries={entries} sorting={null} changed={reload} />}
        </>
      )}
    </ResourceView>
  );
}
