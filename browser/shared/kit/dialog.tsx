// A dialog that is open while it is mounted. Closing it restores the previous focus.

import {Modal} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useState} from 'react';
import {useTranslate} from '../words/use-words.tsx';

type DialogProps = {
  readonly title: string;
  readonly close: () => void;
  readonly size?: string;
  readonly children: ReactNode;
};

export function Dialog({title, close, size, children}: DialogProps): ReactNode {
  const t = useTranslate();
  useReturnedFocus();
  return (
    <Modal
      opened
      onClose={close}
      title={title}
      closeButtonProps={{'aria-label': t('frame.close')}}
      {...(size === undefined ? {} : {size})}
    >
      {children}
    </Modal>
  );
}

/** Mantine restores the focus when a dialog is closed, but not when it is unmounted. */
export function useReturnedFocus(): void {
  const [before] = useState(() => document.activeElement);
  useEffect(
    () => () => {
      // This waits for the next render, because the button that opened the dialog may have been removed.
      setTimeout(() => {
        if (document.activeElement !== null && document.activeElement !== document.body) return;
        const place = before?.isConnected === true ? before : document.querySelector('main#content h1');
        if (place instanceof HTMLElement) place.focus({preventScroll: true});
      });
    },
    [before],
  );
}
