// The table of a directory's entries and their controls.

import {ActionIcon} from '@mantine/core';
import {
  IconArrowDown,
  IconArrowsMove,
  IconArrowUp,
  IconFile,
  IconFolder,
  IconLink,
  IconTrash,
} from '@tabler/icons-react';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {Entry, FolderView} from '../../shared/api/files.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {Link} from '../../shared/route/router.tsx';
import type {TextId} from '../../shared/words/catalogue.ts';
import {useSay} from '../../shared/words/use-words.tsx';
import {DeleteDialog} from './delete-dialog.tsx';
import {DownloadButton} from './download-button.tsx';
import {EntryName} from './entry-name.tsx';
import style from './entry-table.module.css';
import {folderTo} from './folder-place.ts';
import {MoveDialog} from './move-dialog.tsx';

type Refused = {readonly name: string; readonly failure: Failure};
type PendingDialog = {readonly what: 'move' | 'delete'; readonly entry: Entry};

type EntryTableProps = {
  readonly entries: readonly Entry[];
  readonly view: FolderView;
  readonly order: (sort: FolderView['sort'], descending: boolean) => void;
  readonly changed: () => void;
};

export function EntryTable({entries, view, order, changed}: EntryTableProps): ReactNode {
  const say = useSay();
  const [doing, setDoing] = useState<PendingDialog | null>(null);
  const [refused, setRefused] = useState<Refused | null>(null);
  const close = (): void => setDoing(null);
  const done = (): void => {
    close();
    changed();
  };
  return (
    <>
      {refused !== null && (
        <div className={style['refused']}>
          <p>{say('files.not-downloaded', {name: refused.name})}</p>
          <FailureNote failure={refused.failure} />
        </div>
      )}
      <table className={`plain ${style['entries']}`}>
        <thead>
          <tr>
            <SortHead sort="name" view={view} order={order} />
            <SortHead sort="size" view={view} order={order} />
            <SortHead sort="modified" view={view} order={order} />
            <th scope="col" className={style['wide']}>
              {say('files.mode')}
            </th>
            <th scope="col">
              <span className="visually-hidden">{say('actions.title')}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {entries.map((entry) => (
            <EntryRow
              key={entry.path}
              entry={entry}
              start={(what) => setDoing({what, entry})}
              refused={(failure) => setRefused(failure === null ? null : {name: entry.name, failure})}
            />
          ))}
        </tbody>
      </table>
      {doing?.what === 'move' && <MoveDialog entry={doing.entry} close={close} done={done} />}
      {doing?.what === 'delete' && <DeleteDialog entry={doing.entry} close={close} done={done} />}
    </>
  );
}

type SortHeadProps = Pick<EntryTableProps, 'view' | 'order'> & {readonly sort: FolderView['sort']};

const headStyle = {name: '', size: 'end', modified: style['wide'] ?? ''} as const;

/** Clicking the sorted column again reverses the order. */
function SortHead({sort, view, order}: SortHeadProps): ReactNode {
  const say = useSay();
  const isSorted = view.sort === sort;
  const Arrow = isSorted && view.descending ? IconArrowDown : IconArrowUp;
  const turn = (): void => order(sort, isSorted ? !view.descending : sort !== 'name');
  return (
    <th
      scope="col"
      className={headStyle[sort]}
      aria-sort={isSorted ? (view.descending ? 'descending' : 'ascending') : undefined}
    >
      <button type="button" className={style['sort']} onClick={turn}>
        {say(`files.${sort}`)}
        {isSorted && <Arrow size={13} aria-hidden />}
      </button>
    </th>
  );
}

const icons = {file: IconFile, folder: IconFolder, link: IconLink, other: IconFile} as const;

type EntryRowProps = {
  readonly entry: Entry;
  readonly start: (what: PendingDialog['what']) => void;
  readonly refused: (failure: Failure | null) => void;
};

function EntryRow({entry, start, refused}: EntryRowProps): ReactNode {
  const say = useSay();
  const {name, kind, modifiedAt, mode, leadsTo, addressable} = entry;
  const Icon = icons[kind];
  // A symlink behaves like its target.
  const there = leadsTo ?? entry;
  const isFile = there.kind === 'file';
  const folder = there.kind === 'folder' && addressable ? there.path : null;
  return (
    <tr>
      <td>
        <span className={style['name']}>
          <Icon size={16} stroke={1.6} aria-hidden />
          <span>
            {folder === null ? (
              <EntryName name={name} />
            ) : (
              <Link to={folderTo(folder)}>
                <EntryName name={name} />
              </Link>
            )}
            <LinkEnd entry={entry} />
          </span>
        </span>
      </td>
      <td className="end nowrap">
        {isFile ? formatBytes(there.size) : there.kind === 'folder' ? say('files.folder') : '–'}
      </td>
      <td className={`nowrap ${style['wide']}`}>{momentText(modifiedAt)}</td>
      <td className={`mono quiet ${style['wide']}`}>{mode}</td>
      <td className="end nowrap">
        {addressable && (
          <>
            {isFile && <DownloadButton entry={entry} refused={refused} />}
            <ActionIcon
              variant="subtle"
              color="gray"
              onClick={() => start('move')}
              aria-label={say('files.move-of', {name})}
              title={say('files.move')}
            >
              <IconArrowsMove size={16} aria-hidden />
            </ActionIcon>
            <ActionIcon
              variant="subtle"
              color="gray"
              onClick={() => start('delete')}
              aria-label={say('files.delete-of', {name})}
              title={say('files.delete')}
            >
              <IconTrash size={16} aria-hidden />
            </ActionIcon>
          </>
        )}
      </td>
    </tr>
  );
}

const reasons: Readonly<Record<string, TextId>> = {
  'path-outside': 'files.link-outside',
  'path-missing': 'files.link-missing',
  'path-denied': 'files.link-denied',
  'too-many-links': 'files.link-circle',
};

/** Shows a symlink's target and why it cannot be followed, if so. */
function LinkEnd({entry: {target, leadsTo}}: {readonly entry: Entry}): ReactNode {
  const say = useSay();
  if (target === null) return null;
  const refusal = leadsTo?.refusal ?? null;
  return (
    <span className="quiet">
      {' → '}
      <EntryName name={target} />
      {refusal !== null && <span className={style['reason']}>{say(reasons[refusal] ?? 'files.link-unfollowed')}</span>}
    </span>
  );
}
