// The script editor. It is a plain textarea, so that every input method and screen reader works with it.

import {Button, FileButton, Group, Textarea} from '@mantine/core';
import type {KeyboardEvent, ReactNode} from 'react';
import {useRef, useState} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import {readText} from '../../shared/api/file-contents.ts';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {useMutation} from '../../shared/resource/use-mutation.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {FileChooser} from '../files/file-chooser.tsx';

/** The default limit of slurmctld (max_script_size in slurm.conf). */
const maxScriptBytes = 4 * 1024 * 1024;

type ScriptFieldProps = {
  readonly script: string;
  readonly fault: string | null;
  readonly change: (script: string) => void;
};

export function ScriptField({script, fault, change}: ScriptFieldProps): ReactNode {
  const t = useTranslate();
  const [fileFault, setFileFault] = useState<string | null>(null);
  const {failure, order} = useMutation();
  const resetInput = useRef<() => void>(null);
  const choose = async (file: File | null): Promise<void> => {
    if (file === null) return;
    setFileFault(file.size > maxScriptBytes ? t('submit.too-large', {limit: formatBytes(maxScriptBytes)}) : null);
    if (file.size <= maxScriptBytes) change(await file.text());
    // A browser reports no change if the same file is chosen again.
    resetInput.current?.();
  };
  const load = (path: string): Promise<void> =>
    order(readText(path, 'start'), ({text, isWhole, isUtf8}) => {
      const isUsable = text !== null && isWhole && isUtf8;
      setFileFault(isUsable ? null : t('submit.not-loaded', {path}));
      if (isUsable) change(text);
    });
  const press = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    // During IME composition, Enter commits a syllable that is not yet in the script.
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) event.currentTarget.form?.requestSubmit();
  };
  return (
    <>
      <Textarea
        label={t('submit.script')}
        description={t('submit.script-rule')}
        error={fileFault ?? fault}
        value={script}
        onChange={(event) => {
          setFileFault(null);
          change(event.currentTarget.value);
        }}
        onKeyDown={press}
        rows={20}
        spellCheck={false}
        autoCapitalize="none"
        autoComplete="off"
        styles={{
          input: {
            fontFamily: 'var(--mono)',
            fontSize: '0.85rem',
            lineHeight: 1.5,
            whiteSpace: 'pre',
            overflowX: 'auto',
          },
        }}
      />
      <Group justify="space-between" mt="xs">
        <Group gap="xs">
          <FileButton resetRef={resetInput} onChange={(file) => void choose(file)}>
            {(props) => (
              <Button {...props} variant="default" size="xs">
                {t('submit.choose')}
              </Button>
            )}
          </FileButton>
          <FileChooser kind="file" choose={(path) => void load(path)} />
        </Group>
        <span className="quiet">{t('submit.keys')}</span>
      </Group>
      {failure !== null && <FailureNote failure={failure} />}
    </>
  );
}
