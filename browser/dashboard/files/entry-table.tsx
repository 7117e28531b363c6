// The table of a directory's entries and their controls.

import {ActionIcon, Checkbox} from '@mantine/core';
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
import {type Entry, type FolderView, sortKeys} from '../../shared/api/files.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {Link} from '../../shared/route/router.tsx';
import type {TextId} from '../../shared/words/catalogue.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {DeleteDialog} from './delete-dialog.tsx';
import {DestinationDialog} from './destination-dialog.tsx';
import {DownloadButton} from './download-button.tsx';
import {EntryName} from './entry-name.tsx';
import style from './entry-table.module.css';
import {fileTo, folderTo} from './folder-place.ts';
import {type EntryAction, SelectionBar} from './selection-bar.tsx';

type PendingDialog = {readonly what: EntryAction; readonly entries: readonly Entry[]};
type Sorting = {readonly view: FolderView; readonly order: (sort: FolderView['sort'], descending: boolean) => void};

type EntryTableProps = {
  readonly entries: readonly Entry[];
  /** Null for the results of a search, which are in different directories and can be neither sorted nor selected. */
  readonly sorting: Sorting | null;
  readonly changed: () => void;
};

export function EntryTable({entries, sorting, changed}: EntryTableProps): ReactNode {
  const t = useTranslate();
  const [doing, setDoing] = useState<PendingDialog | null>(null);
  const [refused, setRefused] = useState<Failure | null>(null);
  const [paths, select] = useState<readonly string[]>([]);
  // Only what is visible counts as selected, so no action reaches an entry on another page.
  const selectable = entries.filter(({addressable}) => addressable);
  const selected = selectable.filter(({path}) => paths.includes(path));
  // A dialog that is closed after a failure may have changed some entries.
  const close = (): void => {
    setDoing(null);
    changed();
  };
  const done = (): void => {
    select([]);
    close();
  };
  return (
    <>
      <table className={`plain ${style['entries']}`}>
        <thead>
          <tr>
            {sorting !== null && (
              <th scope="col" className={style['select']}>
                <Checkbox
                  size="xs"
                  aria-label={t('files.select-all')}
                  checked={selected.length > 0 && selected.length === selectable.length}
                  indeterminate={selected.length > 0 && selected.length < selectable.length}
                  onChange={({currentTarget}) => select(currentTarget.checked ? selectable.map(({path}) => path) : [])}
                />
              </th>
            )}
            {sortKeys.map((sort) =>
              sorting === null ? (
                <th key={sort} scope="col" className={headStyle[sort]}>
                  {t(`files.${sort}`)}
                </th>
              ) : (
                <SortHead key={sort} sort={sort} {...sorting} />
              ),
            )}
            <th scope="col" className={style['wide']}>
              {t('files.mode')}
            </th>
            <th scope="col">
              <span className="visually-hidden">{t('actions.title')}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {entries.map((entry) => (
            <tr key={entry.path}>
              {sorting !== null && (
                <td className={style['select']}>
                  <Checkbox
                    size="xs"
                    aria-label={t('files.select-of', {name: entry.name})}
                    disabled={!entry.addressable}
                    checked={selected.includes(entry)}
                    onChange={({currentTarget}) =>
                      select(
                        currentTarget.checked ? [...paths, entry.path] : paths.filter((path) => path !== entry.path),
                      )
                    }
                  />
                </td>
              )}
              <EntryCells entry={entry} start={(what) => setDoing({what, entries: [entry]})} refused={setRefused} />
            </tr>
          ))}
        </tbody>
      </table>
      {(refused !== null || selected.length > 0) && (
        <div className={style['bar']}>
          {refused !== null && <FailureNote failure={refused} />}
          {selected.length > 0 && (
            <SelectionBar
              entries={selected}
              start={(what) => setDoing({what, entries: selected})}
              refused={setRefused}
            />
          )}
        </div>
      )}
      {doing?.what === 'delete' && <DeleteDialog entries={doing.entries} close={close} done={done} />}
      {doing !== null && doing.what !== 'delete' && (
        <DestinationDialog what={doing.what} entries={doing.entries} close={close} done={done} />
      )}
    </>
  );
}

type SortHeadProps = Sorting & {readonly sort: FolderView['sort']};

const headStyle = {name: '', size: 'end', modified: style['wide'] ?? ''} as const;

/** Clicking the sorted column again reverses the order. */
function SortHead({sort, view, order}: SortHeadProps): ReactNode {
  const t = useTranslate();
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
        {t(`files.${sort}`)}
        {isSorted && <Arrow size={13} aria-hidden />}
      </button>
    </th>
  );
}

const icons = {file: IconFile, folder: IconFolder, link: IconLink, other: IconFile} as const;

type EntryCellsProps = {
  readonly entry: Entry;
  readonly start: (what: EntryAction) => void;
  readonly refused: (failure: Failure | null) => void;
};

function EntryCells({entry, start, refused}: EntryCellsProps): ReactNode {
  const t = useTranslate();
  const {name, kind, modifiedAt, mode, leadsTo, addressable} = entry;
  const Icon = icons[kind];
  // A symlink behaves like its target.
  const there = leadsTo ?? entry;
  const isFile = there.kind === 'file';
  const placeOf = isFile ? fileTo : there.kind === 'folder' ? folderTo : null;
  const to = placeOf === null || !addressable || there.path === null ? null : placeOf(there.path);
  return (
    <>
      <td>
        <span className={style['name']}>
          <Icon size={16} stroke={1.6} aria-hidden />
          <span>
            {to === null ? (
              <EntryName name={name} />
            ) : (
              <Link to={to}>
                <EntryName name={name} />
              </Link>
            )}
            <LinkEnd entry={entry} />
          </span>
        </span>
      </td>
      <td className="end nowrap">
        {isFile ? formatBytes(there.size) : there.kind === 'folder' ? t('files.folder') : '–'}
      </td>
      <td className={`nowrap ${style['wide']}`}>{momentText(modifiedAt)}</td>
      <td className={`mono quiet ${style['wide']}`}>{mode}</td>
      <td className="end nowrap">
        {addressable && (
          <>
            {to !== null && <DownloadButton isIcon entries={[entry]} refused={refused} />}
            <ActionIcon
              variant="subtle"
              color="gray"
              onClick={() => start('move')}
              aria-label={t('files.move-of', {name})}
              title={t('files.move')}
            >
              <IconArrowsMove size={16} aria-hidden />
            </ActionIcon>
            <ActionIcon
              variant="subtle"
              color="gray"
              onClick={() => start('delete')}
              aria-label={t('files.delete-of', {name})}
              title={t('files.delete')}
            >
              <IconTrash size={16} aria-hidden />
            </ActionIcon>
          </>
        )}
      </td>
    </>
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
  const t = useTranslate();
  if (target === null) return null;
  const refusal = leadsTo?.refusal ?? null;
  return (
    <span className="quiet">
      {' → '}
      <EntryName name={target} />
      {refusal !== null && <span className={style['reason']}>{t(reasons[refusal] ?? 'files.link-unfollowed')}</span>}
    </span>
  );
}
