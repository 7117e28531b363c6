// Shows this window's uploads with their progress, controls and name conflicts.

import {Button, Progress} from '@mantine/core';
import type {ReactNode} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {failureText} from '../../shared/api/failure.ts';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useTimeWords, useTranslate} from '../../shared/words/use-words.tsx';
import type {Upload} from './upload-list.ts';
import {
  cancelUpload,
  clearDone,
  isTaken,
  keepBoth,
  pauseUpload,
  replaceTaken,
  resumeUpload,
  useUploads,
} from './upload-list.ts';
import style from './upload-panel.module.css';

const levels = {
  waiting: 'none',
  sending: 'info',
  retrying: 'warning',
  paused: 'none',
  done: 'ok',
  failed: 'critical',
  taken: 'warning',
} as const;

/** Only the most relevant uploads are listed, so that the directory below stays visible. */
const maxRows = 8;
const rank = {taken: 0, failed: 1, sending: 2, retrying: 2, paused: 3, waiting: 4, done: 5} as const;

/** Retrying cannot fix these errors. */
const final = new Set(['upload-too-large', 'name-unfit', 'name-too-long', 'path-malformed', 'path-reserved']);

export function UploadPanel(): ReactNode {
  const t = useTranslate();
  const uploads = useUploads();
  if (uploads.length === 0) return null;
  const count = (wanted: Upload['state']): number => uploads.filter(({state}) => state === wanted).length;
  const done = count('done');
  const rows =
    uploads.length > maxRows ? uploads.toSorted((a, b) => rank[a.state] - rank[b.state]).slice(0, maxRows) : uploads;
  const aside = (
    <>
      {uploads.length > 1 && <span>{t('uploads.count', {done, total: uploads.length})}</span>}
      {done > 0 && (
        <Button variant="subtle" size="compact-xs" onClick={clearDone}>
          {t('uploads.dismiss')}
        </Button>
      )}
    </>
  );
  return (
    <Panel title={t('uploads.title')} aside={aside} flush>
      <AllTaken ids={uploads.filter(({state}) => state === 'taken').map(({id}) => id)} />
      <ul className={style['list']}>
        {rows.map((upload) => (
          <OneUpload key={upload.id} upload={upload} />
        ))}
      </ul>
      {rows.length < uploads.length && (
        <p className={style['hint']}>{t('uploads.more', {count: uploads.length - rows.length})}</p>
      )}
    </Panel>
  );
}

/** Resolves all name conflicts with one choice. */
function AllTaken({ids}: {readonly ids: readonly number[]}): ReactNode {
  const t = useTranslate();
  if (ids.length < 2) return null;
  return (
    <div className={style['all']} role="alert">
      <p>{t('uploads.taken-count', {count: ids.length})}</p>
      <div className={style['doings']}>
        <Button size="compact-xs" onClick={() => replaceTaken(ids)}>
          {t('uploads.replace-all')}
        </Button>
        <Button variant="default" size="compact-xs" onClick={() => void keepBoth(ids)}>
          {t('uploads.keep-both-all')}
        </Button>
        <Button variant="subtle" color="gray" size="compact-xs" onClick={() => ids.forEach(cancelUpload)}>
          {t('uploads.skip-all')}
        </Button>
      </div>
    </div>
  );
}

function OneUpload({upload}: {readonly upload: Upload}): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const {name, path, size, sent, state, speed, failure} = upload;
  const share = size === 0 ? 100 : (100 * sent) / size;
  const left = speed === null || speed === 0 ? null : ((size - sent) / speed) * 1000;
  return (
    <li>
      <div className={style['what']}>
        <b>{name}</b>
        <span className="quiet mono">{path}</span>
      </div>
      <LevelMark level={levels[state]} word={t(`uploads.${state}`)} />
      {state !== 'done' && state !== 'taken' && (
        <Progress value={share} aria-label={t('uploads.progress', {name})} size="sm" className={style['bar'] ?? ''} />
      )}
      <span className="quiet">
        {state === 'done' ? formatBytes(size) : t('uploads.of', {sent: formatBytes(sent), size: formatBytes(size)})}
        {speed !== null &&
          left !== null &&
          ` · ${t('uploads.speed', {speed: formatBytes(speed), left: time.duration(left)})}`}
      </span>
      {failure !== null && <Reason failure={failure} />}
      {state !== 'done' && <UploadControls upload={upload} />}
    </li>
  );
}

function Reason({failure}: {readonly failure: Failure}): ReactNode {
  const t = useTranslate();
  const {what, hint} = failureText(failure, t);
  const canChoose = isTaken(failure);
  return (
    <p className={style['fault']} role="alert" data-taken={canChoose}>
      {what}
      {/* For a name conflict, the buttons replace the hint. */}
      {hint !== null && !canChoose && <span className="quiet"> {t('frame.hint', {hint})}</span>}
    </p>
  );
}

function UploadControls({upload: {id, name, state, failure}}: {readonly upload: Upload}): ReactNode {
  const t = useTranslate();
  const isFinal = failure?.kind === 'told' && final.has(failure.code);
  const isFolder = failure?.kind === 'told' && failure.code === 'path-is-folder';
  // Nothing is in progress, so the button skips the file instead of cancelling it.
  const isOver = isFinal || state === 'taken';
  return (
    <div className={style['doings']}>
      {(state === 'sending' || state === 'retrying' || state === 'waiting') && (
        <Button
          variant="default"
          size="compact-xs"
          onClick={() => pauseUpload(id)}
          aria-label={t('uploads.pause-of', {name})}
        >
          {t('uploads.pause')}
        </Button>
      )}
      {(state === 'paused' || (state === 'failed' && !isFinal)) && (
        <Button size="compact-xs" onClick={() => resumeUpload(id)} aria-label={t('uploads.resume-of', {name})}>
          {t('uploads.resume')}
        </Button>
      )}
      {state === 'taken' && (
        <>
          {!isFolder && (
            <Button size="compact-xs" onClick={() => replaceTaken([id])} aria-label={t('uploads.replace-of', {name})}>
              {t('uploads.replace')}
            </Button>
          )}
          <Button
            variant="default"
            size="compact-xs"
            onClick={() => void keepBoth([id])}
            aria-label={t('uploads.keep-both-of', {name})}
          >
            {t('uploads.keep-both')}
          </Button>
        </>
      )}
      <Button
        variant="subtle"
        color="gray"
        size="compact-xs"
        onClick={() => cancelUpload(id)}
        aria-label={t(isOver ? 'uploads.skip-of' : 'uploads.give-up-of', {name})}
      >
        {t(isOver ? 'uploads.skip' : 'uploads.give-up')}
      </Button>
    </div>
  );
}
