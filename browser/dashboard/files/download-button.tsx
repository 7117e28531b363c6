// Starts a download after checking that it is readable, because a browser does not show why one was refused. A directory
// or several entries are downloaded as an archive.

import {ActionIcon, Button} from '@mantine/core';
import {IconDownload} from '@tabler/icons-react';
import type {MouseEvent, ReactNode} from 'react';
import {useState} from 'react';
import {callApi} from '../../shared/api/call-api.ts';
import {type Failure, ownFailure} from '../../shared/api/failure.ts';
import {archiveOf} from '../../shared/api/file-contents.ts';
import {checkReadable, contentHref, type Entry, nameOf, parentOf} from '../../shared/api/files.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {useSubject} from './use-each-entry.tsx';

/** nginx accepts a request line of 8 KiB. */
const maxHrefLength = 7500;

type DownloadButtonProps = {
  readonly entries: readonly Entry[];
  readonly isIcon?: boolean;
  readonly refused: (failure: Failure | null) => void;
};

export function DownloadButton({entries, isIcon = false, refused}: DownloadButtonProps): ReactNode {
  const t = useTranslate();
  const name = useSubject(entries);
  const [busy, setBusy] = useState(false);
  const {href, check} = downloadOf(entries);
  const download = async (event: MouseEvent<HTMLAnchorElement>): Promise<void> => {
    // The synthetic click below and clicks that open a new window are left to the browser.
    if (!event.isTrusted || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (href.length > maxHrefLength) return refused(ownFailure('names-too-long', t('files.too-many-names')));
    const link = event.currentTarget;
    setBusy(true);
    const response = await callApi(check);
    setBusy(false);
    refused(response.kind === 'ok' ? null : response.failure);
    if (response.kind === 'ok') link.click();
  };
  const link = {
    href,
    download: '',
    'data-loading': busy || undefined,
    onClick: (event: MouseEvent<HTMLAnchorElement>) => void download(event),
  };
  const label = t('files.download');
  return isIcon ? (
    <ActionIcon
      component="a"
      {...link}
      variant="subtle"
      color="gray"
      aria-label={t('files.download-of', {name})}
      title={label}
    >
      <IconDownload size={16} aria-hidden />
    </ActionIcon>
  ) : (
    <Button component="a" {...link} variant="default" size="xs">
      {label}
    </Button>
  );
}

function downloadOf(entries: readonly Entry[]): ReturnType<typeof archiveOf> {
  const only = entries.length === 1 ? entries[0] : undefined;
  if (only !== undefined && (only.leadsTo ?? only).kind === 'file')
    return {href: contentHref(only.path), check: checkReadable(only.path)};
  const paths = entries.map(({path}) => only?.leadsTo?.path ?? path);
  return archiveOf(parentOf(paths[0] ?? ''), paths.map(nameOf));
}
