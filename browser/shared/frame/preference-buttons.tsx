// The language and color scheme switches that appear on every page.

import {ActionIcon, Button, useComputedColorScheme, useMantineColorScheme} from '@mantine/core';
import {IconMoon, IconSun} from '@tabler/icons-react';
import type {ReactNode} from 'react';
import {useCallback} from 'react';
import {useTranslate, useWords} from '../words/use-words.tsx';

export function LanguageButton(): ReactNode {
  const t = useTranslate();
  const {language, choose} = useWords();
  return (
    <Button
      variant="subtle"
      color="gray"
      size="compact-sm"
      c="var(--quiet)"
      lang={language === 'en' ? 'ko' : 'en'}
      onClick={() => choose(language === 'en' ? 'ko' : 'en')}
      title={t('frame.language-label')}
    >
      {t('frame.language')}
    </Button>
  );
}

export function SchemeButton(): ReactNode {
  const t = useTranslate();
  const [dark, toggle] = useScheme();
  const label = t(dark ? 'frame.to-light' : 'frame.to-dark');
  return (
    <ActionIcon
      variant="subtle"
      color="gray"
      c="var(--quiet)"
      size="md"
      onClick={toggle}
      aria-label={label}
      title={label}
    >
      {dark ? <IconSun size={16} aria-hidden /> : <IconMoon size={16} aria-hidden />}
    </ActionIcon>
  );
}

/** Returns whether the scheme is dark, and a function that toggles it. */
export function useScheme(): readonly [boolean, () => void] {
  const {setColorScheme} = useMantineColorScheme();
  const dark = useComputedColorScheme('dark') === 'dark';
  const toggle = useCallback(() => setColorScheme(dark ? 'light' : 'dark'), [dark, setColorScheme]);
  return [dark, toggle];
}
