// Lists the user's partial uploads from any browser, with their progress, expiry time and a cancel button.

import {Button, Progress} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useState} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {listUnfinishedUploads, removeUnfinished, type UnfinishedUpload} from '../../shared/api/files.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {onPlaced, useUploads} from './upload-list.ts';
import style from './upload-panel.module.css';

/**
 * This window's uploads have their own panel. If the request fails, nothing is shown until the next upload retries it.
 */
export function UnfinishedPanel(): ReactNode {
  const t = useTranslate();
  const own = new Set(useUploads().map(({path}) => path));
  const {value, again} = useResource(listUnfinishedUploads());
  useEffect(() => onPlaced(() => again()), [again]);
  const others = (value ?? []).filter(({path, placed}) => !placed && !own.has(path));
  if (others.length === 0) return null;
  return (
    <Panel title={t('uploads.unfinished-title')} flush>
      <p className={style['hint']}>{t('uploads.unfinished')}</p>
      <ul className={style['list']}>
        {others.map((upload) => (
          <OneUnfinished key={upload.id} upload={upload} gone={again} />
        ))}
      </ul>
    </Panel>
  );
}

function OneUnfinished({upload, gone}: {readonly upload: UnfinishedUpload; readonly gone: () => void}): ReactNode {
  const t = useTranslate();
  const [busy, setBusy] = useState(false);
  const [fault, setFault] = useState<Failure | null>(null);
  const {id, path, size, offset, expiresAt} = upload;
  const name = path.split('/').at(-1) ?? path;
  const giveUp = async (): Promise<void> => {
    setBusy(true);
    const response = await callApi(removeUnfinished(id));
    setBusy(false);
    // An upload that was cancelled elsewhere or has completed is gone too.
    const isGone =
      response.kind === 'ok' || (response.failure.kind === 'told' && response.failure.code === 'upload-unknown');
    if (isGone) gone();
    else setFault(response.failure);
  };
  return (
    <li>
      <div className={style['what']}>
        <b>{name}</b>
        <span className="quiet mono">{path}</span>
      </div>
      <div className={style['doings']}>
        <Button
          variant="subtle"
          color="gray"
          size="compact-xs"
          loading={busy}
          onClick={() => void giveUp()}
          aria-label={t('uploads.give-up-of', {name})}
        >
          {t('uploads.give-up')}
        </Button>
      </div>
      <Progress
        value={size === 0 ? 100 : (100 * offset) / size}
        aria-label={t('uploads.progress', {name})}
        size="sm"
        className={style['bar'] ?? ''}
      />
      <span className="quiet">
        {t('uploads.of', {sent: formatBytes(offset), size: formatBytes(size)})}
        {expiresAt !== null && ` · ${t('uploads.kept-until', {until: momentText(expiresAt)})}`}
      </span>
      {fault !== null && <FailureNote failure={fault} />}
    </li>
  );
}
