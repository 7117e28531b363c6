// Provides the selected language and the translation function to components.

import type {ReactNode} from 'react';
import {createContext, useCallback, useContext, useEffect, useMemo, useState} from 'react';
import type {Language, Params} from '../../../src/base/core/message.ts';
import {formatAge, formatDuration} from '../../../src/base/core/quantity.ts';
import type {TextId} from './catalogue.ts';
import {textOf} from './catalogue.ts';
import {chosenLanguage, keepLanguage} from './languages.ts';
import {inLocalUnits} from './local-units.ts';

type Words = {readonly language: Language; readonly choose: (language: Language) => void};

const WordsContext = createContext<Words>({language: 'en', choose: () => undefined});

export function WordsProvider({children}: {readonly children: ReactNode}): ReactNode {
  const [language, setLanguage] = useState(chosenLanguage);
  useEffect(() => {
    document.documentElement.lang = language;
  }, [language]);
  const words = useMemo(
    () => ({
      language,
      choose: (next: Language) => {
        keepLanguage(next);
        setLanguage(next);
      },
    }),
    [language],
  );
  return <WordsContext value={words}>{children}</WordsContext>;
}

export function useWords(): Words {
  return useContext(WordsContext);
}

export type Translate = (id: TextId, params?: Params) => string;

export function useTranslate(): Translate {
  const {language} = useWords();
  return useCallback((id, params) => textOf(language, id, params), [language]);
}

/** Formats milliseconds as a duration or as an age, in the user's language. */
export function useTimeWords(): Readonly<Record<'duration' | 'age', (ms: number) => string>> {
  const {language} = useWords();
  return {
    duration: (ms) => inLocalUnits(formatDuration(ms), language),
    age: (ms) => inLocalUnits(formatAge(ms), language),
  };
}
