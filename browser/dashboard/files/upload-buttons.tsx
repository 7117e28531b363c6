// The buttons that select files or a directory to upload.

import {Button, FileButton} from '@mantine/core';
import type {ReactNode} from 'react';
import {useRef} from 'react';
import {useTranslate} from '../../shared/words/use-words.tsx';
import type {Chosen} from './chosen-files.ts';
import {chooseFolder, chosenFiles} from './chosen-files.ts';

export function UploadButtons({chosen}: {readonly chosen: (files: Chosen) => void}): ReactNode {
  const t = useTranslate();
  const reset = useRef<() => void>(null);
  const choose = (files: readonly File[]): void => {
    chosen(chosenFiles(files));
    // Without a reset, selecting the same file again would fire no change event.
    reset.current?.();
  };
  return (
    <>
      <Button variant="default" onClick={() => chooseFolder(chosen)}>
        {t('files.upload-folder')}
      </Button>
      <FileButton multiple resetRef={reset} onChange={choose}>
        {(props) => <Button {...props}>{t('files.upload')}</Button>}
      </FileButton>
    </>
  );
}
