// A button that opens a dialog in which the user chooses a file or a directory on the cluster.

import {ActionIcon, Button, Group} from '@mantine/core';
import {IconCornerLeftUp, IconFile, IconFolder, IconFolderOpen} from '@tabler/icons-react';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {listRoots, parentOf} from '../../shared/api/files.ts';
import {Dialog} from '../../shared/kit/dialog.tsx';
import {FilterField} from '../../shared/kit/filter-field.tsx';
import {EmptyState} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {EntryName} from './entry-name.tsx';
import style from './file-chooser.module.css';
import {PageButtons} from './page-buttons.tsx';
import {useFolder} from './use-folder.ts';

type FileChooserProps = {
  readonly kind: 'file' | 'folder';
  /** The dialog opens at this directory, or at the directory of this file. The default is the user's first root. */
  readonly start?: string | undefined;
  readonly choose: (path: string) => void;
};

export function FileChooser({kind, start, choose}: FileChooserProps): ReactNode {
  const t = useTranslate();
  const [isOpen, setOpen] = useState(false);
  const title = t(`chooser.${kind}`);
  const chosen = (path: string): void => {
    setOpen(false);
    choose(path);
  };
  return (
    <>
      <ActionIcon variant="subtle" color="gray" aria-label={title} title={title} onClick={() => setOpen(true)}>
        <IconFolderOpen size={16} aria-hidden />
      </ActionIcon>
      {isOpen && (
        <Dialog title={title} size="lg" close={() => setOpen(false)}>
          <Places kind={kind} start={start} choose={chosen} />
        </Dialog>
      )}
    </>
  );
}

function Places({kind, start = '', choose}: FileChooserProps): ReactNode {
  const resource = useResource(listRoots());
  // Undefined means that the user has not navigated yet, and null is the list of roots.
  const [opened, open] = useState<string | null>();
  return (
    <ResourceView resource={resource}>
      {(all) => {
        const roots = all.filter(({exists}) => exists).map(({path}) => path);
        const isInside = (path: string): boolean => roots.some((root) => `${path}/`.startsWith(`${root}/`));
        const wanted = kind === 'file' ? parentOf(start) : start;
        const path = opened === undefined ? (isInside(wanted) ? wanted : roots[0]) : opened;
        if (path === null || path === undefined)
          return roots.map((root) => <Row key={root} icon={IconFolder} name={root} press={() => open(root)} />);
        const up = (): void => open(isInside(parentOf(path)) ? parentOf(path) : null);
        return <Folder key={path} {...{kind, path, open, up, choose}} />;
      }}
    </ResourceView>
  );
}

type FolderProps = Pick<FileChooserProps, 'kind' | 'choose'> & {
  readonly path: string;
  readonly open: (path: string) => void;
  readonly up: () => void;
};

function Folder({kind, path, open, up, choose}: FolderProps): ReactNode {
  const t = useTranslate();
  const [{filter, page}, show] = useState({filter: '', page: 1});
  const resource = useFolder({path, filter, page, below: false, sort: 'name', descending: false});
  return (
    <>
      <Group justify="space-between" mb="xs">
        <span className="mono">{path}</span>
        <FilterField label={t('files.filter')} value={filter} change={(text) => show({filter: text, page: 1})} />
      </Group>
      <Row icon={IconCornerLeftUp} name={t('chooser.up')} press={up} />
      <ResourceView resource={resource}>
        {({entries, total, reachable}) => (
          <>
            <div className={style['rows']}>
              {entries.map((entry) => {
                const there = (entry.leadsTo ?? entry).kind;
                const use = there === 'folder' ? open : there === kind ? choose : undefined;
                const press = entry.addressable && use !== undefined ? () => use(entry.path) : undefined;
                return (
                  <Row
                    key={entry.path}
                    icon={there === 'folder' ? IconFolder : IconFile}
                    name={entry.name}
                    press={press}
                  />
                );
              })}
              {total === 0 && <EmptyState>{t('chooser.empty')}</EmptyState>}
            </div>
            <PageButtons page={page} reachable={reachable ?? total} go={(next) => show({filter, page: next})} />
            {kind === 'folder' && (
              <Group justify="flex-end" mt="md">
                <Button onClick={() => choose(path)}>{t('chooser.this-folder')}</Button>
              </Group>
            )}
          </>
        )}
      </ResourceView>
    </>
  );
}

type RowProps = {readonly icon: typeof IconFile; readonly name: string; readonly press: (() => void) | undefined};

function Row({icon: Icon, name, press}: RowProps): ReactNode {
  return (
    <button type="button" className={style['row']} disabled={press === undefined} onClick={press}>
      <Icon size={16} stroke={1.6} aria-hidden />
      <span>
        <EntryName name={name} />
      </span>
    </button>
  );
}
