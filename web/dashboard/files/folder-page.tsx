// One folder: what is in it, and putting something into it.

import type {DragEvent, ReactNode} from 'react';
import {useEffect, useState} from 'react';
import {formatCount} from '../../../src/core/quantity.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {FolderView, Listing, Root} from '../../shared/api/files.ts';
import {pageSize} from '../../shared/api/files.ts';
import {Asked} from '../../shared/kit/asked.tsx';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Nothing, Panel} from '../../shared/kit/panel.tsx';
import {useRoute} from '../../shared/route/router.tsx';
import {useSay} from '../../shared/words/use-words.tsx';
import type {Chosen} from './chosen-files.ts';
import {droppedFiles, mostFiles} from './chosen-files.ts';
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
  /** null: not known yet. */
  readonly roots: readonly Root[] | null;
  /** The folder was answered for, well or not. */
  readonly listed: (isListed: true) => void;
};

export function FolderPage({view, roots, listed}: FolderPageProps): ReactNode {
  const say = useSay();
  const resource = useFolder(view);
  const {again, value} = resource;
  // Where links lead to: what is put here goes to the real folder.
  const path = value?.path ?? view.path;
  const isAnswered = !resource.loading;
  useEffect(() => {
    if (isAnswered) listed(true);
  }, [isAnswered, listed]);
  const [trouble, setTrouble] = useState<ReactNode>(null);
  useEffect(() => onPlaced((folder) => (folder === path || folder.startsWith(`${path}/`)) && again()), [path, again]);
  const upload = async (chosen: Chosen): Promise<void> => {
    setTrouble(
      chosen.tooMany ? <Note level="warning">{say('uploads.too-many', {limit: formatCount(mostFiles)})}</Note> : null,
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
          <Asked resource={resource} lines={8}>
            {(listing) => <Entries view={view} listing={listing} isOld={resource.loading} changed={again} />}
          </Asked>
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
    // biome-ignore lint/a11y/noStaticElementInteractions: dropping is one more way; the buttons above are for every keyboard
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
  /** Another page is on its way. */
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
  // What was on the last page is gone, or the address says more than there is.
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
          <Nothing>{say(view.filter === '' ? 'files.empty' : 'files.none-fits', {filter: view.filter})}</Nothing>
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
