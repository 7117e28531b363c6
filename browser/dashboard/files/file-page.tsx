// Shows one file: an image, a PDF, a text that can be edited, or the end of a growing log.

import type {ReactNode} from 'react';
import {lazy, Suspense, useEffect, useRef, useState} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import {viewableTypeOf} from '../../../src/base/core/web/file-types.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {readText, viewHref} from '../../shared/api/file-contents.ts';
import {checkReadable, type Entry, nameOf, parentOf, statEntry} from '../../shared/api/files.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {ChoiceRow} from '../../shared/kit/choice-row.tsx';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {DownloadButton} from './download-button.tsx';
import style from './file-page.module.css';
import {folderTo} from './folder-place.ts';

const TextEditor = lazy(async () => ({default: (await import('./text-editor.tsx')).TextEditor}));

const modes = ['start', 'end'] as const;
const followSeconds = 2;

export function FilePage({path}: {readonly path: string}): ReactNode {
  const t = useTranslate();
  const [mode, setMode] = useState<(typeof modes)[number]>('start');
  const [refused, setRefused] = useState<Failure | null>(null);
  const resource = useResource(statEntry(path), mode === 'end' ? followSeconds : undefined);
  const {value: entry} = resource;
  const type = viewableTypeOf(path);
  const lead = (
    <>
      <Link to={folderTo(parentOf(path))} className="mono">
        {parentOf(path)}
      </Link>
      {entry?.kind === 'file' && ` · ${formatBytes(entry.size)} · ${momentText(entry.modifiedAt)}`}
    </>
  );
  return (
    <>
      <PageHead title={nameOf(path)} lead={lead}>
        {type === undefined && (
          <ChoiceRow
            label={t('file.mode')}
            options={modes}
            word={(one) => t(`file.${one}`)}
            chosen={mode}
            choose={setMode}
          />
        )}
        {entry !== null && <DownloadButton entries={[{...entry, kind: 'file'}]} refused={setRefused} />}
      </PageHead>
      <div className="stack">
        {refused !== null && <FailureNote failure={refused} />}
        <ResourceView resource={resource}>
          {(file) => {
            if (type !== undefined) return <Embedded file={file} isPdf={type === 'application/pdf'} />;
            return mode === 'end' ? <GrowingText file={file} /> : <WholeText path={path} saved={resource.again} />;
          }}
        </ResourceView>
      </div>
    </>
  );
}

/** The check comes first, because neither element can show why a file was refused. */
function Embedded({file, isPdf}: {readonly file: Entry; readonly isPdf: boolean}): ReactNode {
  const t = useTranslate();
  const [isBroken, setBroken] = useState(false);
  const resource = useResource(checkReadable(file.path));
  if (isBroken || (isPdf && !navigator.pdfViewerEnabled)) return <Note level="info">{t('file.not-shown')}</Note>;
  return (
    <ResourceView resource={resource}>
      {() =>
        isPdf ? (
          <iframe className={style['frame']} title={file.name} src={viewHref(file.path)} />
        ) : (
          <img className={style['image']} alt={file.name} src={viewHref(file.path)} onError={() => setBroken(true)} />
        )
      }
    </ResourceView>
  );
}

function WholeText({path, saved}: {readonly path: string; readonly saved: () => void}): ReactNode {
  const t = useTranslate();
  const resource = useResource(readText(path, 'start'));
  return (
    <ResourceView resource={resource} lines={10}>
      {({text, tag, isWhole, isUtf8}) =>
        text === null ? (
          <Note level="info">{t('file.not-shown')}</Note>
        ) : (
          <Suspense>
            {!isWhole && <Note level="info">{t('file.only-start')}</Note>}
            {!isUtf8 && <Note level="info">{t('file.not-utf8')}</Note>}
            <TextEditor
              key={resource.at}
              {...{path, text, tag, saved}}
              isReadOnly={!isWhole || !isUtf8}
              reload={resource.again}
            />
          </Suspense>
        )
      }
    </ResourceView>
  );
}

/** Reads the end again whenever the file has changed. It stays at the bottom unless the user has scrolled up. */
function GrowingText({file}: {readonly file: Entry}): ReactNode {
  const t = useTranslate();
  const resource = useResource(readText(file.path, 'end'));
  const {again, value} = resource;
  const place = useRef<HTMLElement>(null);
  const isAtEnd = useRef(true);
  useEffect(again, [again, file.size, file.modifiedAt]);
  useEffect(() => {
    if (value !== null && isAtEnd.current) place.current?.scrollTo(0, place.current.scrollHeight);
  }, [value]);
  return (
    <ResourceView resource={resource} lines={10}>
      {({text, isWhole}) => (
        <>
          {(text === null || !isWhole) && (
            <Note level="info">{t(text === null ? 'file.not-shown' : 'file.only-end')}</Note>
          )}
          <section
            ref={place}
            className={style['log']}
            aria-label={file.name}
            // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
            tabIndex={0}
            onScroll={({currentTarget: {scrollTop, scrollHeight, clientHeight}}) => {
              isAtEnd.current = scrollHeight - scrollTop - clientHeight < 20;
            }}
          >
            <pre>{text}</pre>
          </section>
        </>
      )}
    </ResourceView>
  );
}
