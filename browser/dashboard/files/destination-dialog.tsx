// The dialog that asks where entries are moved, copied, packed or unpacked to.

import {Button, Group, TextInput} from '@mantine/core';
import type {FocusEvent, FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import {archiveStemOf} from '../../../src/base/core/web/file-types.ts';
import {findFreePath, inFolder, moveEntry, nameOf, parentOf} from '../../shared/api/files.ts';
import {Dialog} from '../../shared/kit/dialog.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {FileChooser} from './file-chooser.tsx';
import {addTask} from './task-list.ts';
import {type EntriesDialogProps, useEachEntry, useSubject} from './use-each-entry.tsx';

type DestinationProps = EntriesDialogProps & {readonly what: 'move' | 'copy' | 'pack' | 'unpack'};

export function DestinationDialog(props: DestinationProps): ReactNode {
  const {what, entries, close} = props;
  const t = useTranslate();
  const subject = useSubject(entries);
  const {busy, failureNote, forEach} = useEachEntry(props);
  const paths = entries.map(({path}) => path);
  const [first = ''] = paths;
  const folder = parentOf(first);
  const needsFolder = paths.length > 1 && what !== 'pack';
  const suggested = needsFolder ? '' : suggestedName(what, paths);
  const free = useResource(needsFolder || what === 'move' ? null : findFreePath(inFolder(folder, suggested))).value;
  const [typed, setTyped] = useState<string | null>(null);
  const shown = typed ?? (free === null ? suggested : nameOf(free.path));
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const to = destinationOf(shown.trim(), needsFolder, what === 'move' || what === 'copy' ? '' : suggested);
    if (what === 'move') return void forEach(({path}) => moveEntry(path, to));
    if (what === 'pack') addTask({task: what, path: folder, names: paths.map(nameOf), to: withEnding(to)}, subject);
    else for (const path of paths) addTask({task: what, path, to}, nameOf(path));
    props.done();
  };
  const isUnchanged = what === 'move' && [nameOf(first), first].includes(shown.trim());
  return (
    <Dialog title={t(`files.${what}-of`, {name: subject})} size="lg" close={close}>
      <form onSubmit={submit}>
        <TextInput
          label={t(needsFolder ? 'files.to-folder' : 'files.move-to')}
          description={t('files.move-rule')}
          value={shown}
          onChange={(event) => setTyped(event.currentTarget.value)}
          onFocus={selectStem}
          spellCheck={false}
          rightSection={<FileChooser kind="folder" start={folder} choose={(path) => setTyped(`${path}/`)} />}
          data-autofocus
        />
        {failureNote}
        <Group justify="flex-end" mt="lg">
          <Button variant="default" onClick={close}>
            {t('frame.cancel')}
          </Button>
          <Button type="submit" loading={busy} disabled={shown.trim() === '' || isUnchanged}>
            {t(`files.${what}`)}
          </Button>
        </Group>
      </form>
    </Dialog>
  );
}

function suggestedName(what: DestinationProps['what'], [first = '', ...others]: readonly string[]): string {
  const name = nameOf(others.length === 0 ? first : parentOf(first)).normalize('NFC');
  return what === 'pack' ? `${name}.tar.gz` : what === 'unpack' ? (archiveStemOf(name) ?? name) : name;
}

/** In a directory, the result is called `name`. If that is empty, each entry keeps its own name. */
function destinationOf(typed: string, needsFolder: boolean, name: string): string {
  const isFolder = needsFolder || /(^|\/)\.{0,2}$|^~$/.test(typed);
  return isFolder ? `${typed.replace(/\/$/, '')}/${name}` : typed;
}

/** The archive is always a compressed tar, and its name must say so. */
function withEnding(to: string): string {
  return /\.(tar\.gz|tgz)$/i.test(to) ? to : `${to.replace(/\.tar$/i, '')}.tar.gz`;
}

/** Selects the name without its extension, as file managers do. */
function selectStem({currentTarget}: FocusEvent<HTMLInputElement>): void {
  const end = currentTarget.value.search(/(?<=.)(\.tar)?\.[^./]*$/);
  currentTarget.setSelectionRange(0, end > 0 ? end : currentTarget.value.length);
}
