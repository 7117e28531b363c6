// Shows one directory and accepts uploads into it.

import type {DragEvent, ReactNode} from 'react';
import {useEffect, useState} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {FolderView, Listing, Root} from '../../shared/api/files.ts';
import {pageSize} from '../../shared/api/files.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useRoute} from '../../shared/route/router.tsx';
import {useSay} from '../../shared/words/use-words.tsx';
import type {Chosen} from './chosen-files.ts';
import {droppedFiles, maxFiles} from './chosen-files.ts';
import {EntryTable} from './entry-table.tsx';
import {FilterField} from './filter-field.tsx';
import style from './folder-page.module.css';
import {viewTo} from './folder-place.ts';
import {NewFolder} from './new-folder.tsx';
import {PageButtons} from './page-buttons.tsx';
import {PathTrail} from './path-trail.tsx';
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
  const say = useSay();
  const resource = useFolder(view);
  const {again, value} = resource;
  // Uploads go to the resolved path, without symlinks.
  const path = value?.path ?? view.path;
  const isAnswered = !resource.loading;
  useEffect(() => {
    if (isAnswered) listed(true);
  }, [isAnswered, listed]);
  const [trouble, setTrouble] = useState<ReactNode>(null);
  useEffect(() => onPlaced((folder) => (folder === path || folder.startsWith(`${path}/`)) && again()), [path, again]);
  const upload = async (chosen: Chosen): Promise<void> => {
    setTrouble(
      chosen.tooMany ? <Note level="warning">{say('uploads.too-many', {limit: formatCount(maxFiles)})}</Note> : null,
    );
    if (chosen.tooMany) return;
    const failure: Failure | null = await addUploads(path, chosen);
    if (failure !== null) setTrouble(<FailureNote failure={failure} />);
  };
  const unreadable = (): void => setTrouble(<Note level="warning">{say('uploads.unreadable')}</Note>);
  return (
    <>
      <PageHead title={say('files.title')} lead={<PathTrail path={path} roots={roots} />}>
        <NewFolder folder={path} made={again} />
        <UploadButtons chosen={(files) => void upload(files)} />
      </PageHead>
      <div className="stack">
        {trouble}
        <UploadPanel />
        <UnfinishedPanel />
        <DropPlace dropped={(data) => void droppedFiles(data).then(upload, unreadable)}>
          <ResourceView resource={resource} lines={8}>
            {(listing) => <Entries view={view} listing={listing} isOld={resource.loading} changed={again} />}
          </ResourceView>
        </DropPlace>
      </div>
    </>
  );
}

type DropPlaceProps = {readonly dropped: (data: DataTransfer) => void; readonly children: ReactNode};

function DropPlace({dropped, children}: DropPlaceProps): ReactNode {
  const say = useSay();
  const [over, setOver] = useState(false);
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    setOver(false);
    dropped(event.dataTransfer);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the buttons above offer the same by keyboard
    <div
      className={style['drop']}
      data-over={over}
      data-say={say('files.drop')}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={drop}
    >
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
  const say = useSay();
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
  return (
    <Panel
      title={path.split('/').at(-1) || path}
      flush
      aside={
        (!isEmpty || view.filter !== '') && (
          <>
            {total > pageSize && <span>{say('files.count', {total: formatCount(total)})}</span>}
            <FilterField value={view.filter} change={(filter) => show({filter}, true)} />
          </>
        )
      }
    >
      <div className={style['entries']} aria-busy={isOld}>
        {isEmpty ? (
          <EmptyState>{say(view.filter === '' ? 'files.empty' : 'files.none-fits', {filter: view.filter})}</EmptyState>
        ) : (
          <EntryTable
            entries={entries}
            view={view}
            order={(sort, descending) => show({sort, descending})}
            changed={changed}
          />
        )}
      </div>
      {reachable < total && (
        <p className={style['limit']}>
          {say('files.beyond', {reachable: formatCount(reachable), total: formatCount(total)})}
        </p>
      )}
      {reachable > pageSize && <PageButtons page={view.page} reachable={reachable} go={(page) => show({page})} />}
    </Panel>
  );
}
