// Edits a text file with CodeMirror. Unsaved changes are kept while the user visits other pages or signs in again.

import {defaultKeymap, history, historyKeymap} from '@codemirror/commands';
import {searchKeymap} from '@codemirror/search';
import {EditorState} from '@codemirror/state';
import {EditorView, keymap, lineNumbers} from '@codemirror/view';
import {Button, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useEffectEvent, useRef, useState} from 'react';
import {saveText} from '../../shared/api/file-contents.ts';
import {styleNonce} from '../../shared/frame/style-nonce.ts';
import {ConfirmButton} from '../../shared/kit/confirm-button.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {useMutation} from '../../shared/resource/use-mutation.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './file-page.module.css';

/** `tag` is the version of the file that the text is based on. */
type Version = {readonly text: string; readonly tag: string};

const drafts = new Map<string, Version>();

window.addEventListener('beforeunload', (event) => {
  if (drafts.size > 0) event.preventDefault();
});

type TextEditorProps = Version & {
  readonly path: string;
  readonly isReadOnly: boolean;
  readonly saved: () => void;
  readonly reload: () => void;
};

export function TextEditor({path, text, tag, isReadOnly, saved, reload}: TextEditorProps): ReactNode {
  const t = useTranslate();
  const place = useRef<HTMLDivElement>(null);
  const current = useRef<Version>(drafts.get(path) ?? {text, tag});
  const [state, setState] = useState<'changed' | 'saved' | null>(drafts.has(path) ? 'changed' : null);
  const {busy, failure, order} = useMutation();
  const keep = (version: Version, isSaved: boolean): void => {
    current.current = version;
    if (isSaved) drafts.delete(path);
    else drafts.set(path, version);
    setState(isSaved ? 'saved' : 'changed');
  };
  const save = (): void => {
    const sent = current.current;
    if (busy || state !== 'changed') return;
    void order(saveText(path, sent.tag, sent.text), (stored) => {
      // The user may have typed on while the request was under way.
      keep({...current.current, tag: stored.tag}, current.current === sent);
      saved();
    });
  };
  const discard = (): void => {
    drafts.delete(path);
    reload();
  };
  const onSave = useEffectEvent(save);
  const onEdit = useEffectEvent((edited: string) => keep({...current.current, text: edited}, false));
  useEffect(() => {
    if (place.current === null) return;
    const doc = current.current.text;
    const view = new EditorView({
      doc,
      parent: place.current,
      extensions: [
        ...commonExtensions,
        // By default, CodeMirror would convert every line ending to a line feed.
        EditorState.lineSeparator.of(doc.includes('\r\n') && !/(?<!\r)\n/.test(doc) ? '\r\n' : '\n'),
        EditorState.readOnly.of(isReadOnly),
        EditorView.contentAttributes.of({'aria-label': path}),
        EditorView.updateListener.of((update) => update.docChanged && onEdit(update.state.sliceDoc())),
        keymap.of([{key: 'Mod-s', preventDefault: true, run: () => onSave() === undefined}]),
      ],
    });
    return () => view.destroy();
  }, [path, isReadOnly]);
  return (
    <>
      {(!isReadOnly || state === 'changed') && (
        <Group gap="xs">
          <Button size="xs" loading={busy} disabled={state !== 'changed'} onClick={save}>
            {t('frame.save')}
          </Button>
          {state === 'changed' && (
            <ConfirmButton label={t('file.discard')} question={t('file.discard-ask')} confirmed={discard} />
          )}
          <span className="quiet" role="status">
            {state !== null && t(`file.${state}`)}
          </span>
        </Group>
      )}
      {failure !== null && <FailureNote failure={failure} />}
      <div ref={place} className={style['editor']} />
    </>
  );
}

const commonExtensions = [
  lineNumbers(),
  history(),
  keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
  // A pasted text has the line endings of its source.
  EditorView.clipboardInputFilter.of((pasted, {lineBreak}) => pasted.replace(/\r?\n/g, lineBreak)),
  EditorView.cspNonce.of(styleNonce()),
  EditorView.theme({
    '&': {height: '100%'},
    '.cm-scroller': {fontFamily: 'var(--mono)'},
    '.cm-content': {caretColor: 'var(--strong)'},
    '.cm-gutters, .cm-panels': {background: 'var(--sunken)', color: 'var(--quiet)', border: 'none'},
    '.cm-textfield, .cm-button': {background: 'var(--surface)', color: 'var(--ink)'},
  }),
];
