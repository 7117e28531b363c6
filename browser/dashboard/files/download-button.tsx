// Starts a download after checking that the file is readable, because a browser does not show why one was refused.

import {ActionIcon} from '@mantine/core';
import {IconDownload} from '@tabler/icons-react';
import type {MouseEvent, ReactNode} from 'react';
import {useState} from 'react';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {Entry} from '../../shared/api/files.ts';
import {checkReadable, contentHref} from '../../shared/api/files.ts';
import {useSay} from '../../shared/words/use-words.tsx';

type DownloadButtonProps = {readonly entry: Entry; readonly refused: (failure: Failure | null) => void};

export function DownloadButton({entry: {path, name}, refused}: DownloadButtonProps): ReactNode {
  const say = useSay();
  const [busy, setBusy] = useState(false);
  const download = async (event: MouseEvent<HTMLAnchorElement>): Promise<void> => {
    // The synthetic click below and clicks that open a new window are left to the browser.
    if (!event.isTrusted || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const link = event.currentTarget;
    setBusy(true);
    const response = await callApi(checkReadable(path));
    setBusy(false);
    refused(response.kind === 'ok' ? null : response.failure);
    if (response.kind === 'ok') link.click();
  };
  return (
    <ActionIcon
      component="a"
      href={contentHref(path)}
      download={name}
      variant="subtle"
      color="gray"
      data-loading={busy || undefined}
      onClick={(event: MouseEvent<HTMLAnchorElement>) => void download(event)}
      aria-label={say('files.download-of', {name})}
      title={say('files.download')}
    >
      <IconDownload size={16} aria-hidden />
    </ActionIcon>
  );
}
