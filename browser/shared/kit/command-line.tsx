// Shows a shell command with a copy button.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {useTranslate} from '../words/use-words.tsx';
import style from './command-line.module.css';

export function CommandLine({title, command}: {readonly title?: string; readonly command: string}): ReactNode {
  const t = useTranslate();
  const [copied, setCopied] = useState(false);
  const copy = (): void => {
    void navigator.clipboard.writeText(command).then(
      () => setCopied(true),
      // If the browser denies clipboard access, the user can still select the text.
      () => setCopied(false),
    );
  };
  return (
    <div className={style['place']}>
      {title !== undefined && <span className="quiet">{title}</span>}
      <span className={style['line']}>
        <code>{command}</code>
        <Button variant="subtle" size="compact-xs" onClick={copy}>
          {t(copied ? 'frame.copied' : 'frame.copy')}
        </Button>
      </span>
    </div>
  );
}
