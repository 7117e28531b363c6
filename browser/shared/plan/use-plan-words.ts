// Translates the texts of plans and runs to the user's language.

import {useCallback} from 'react';
import {type Text, translate} from '../../../src/base/core/message.ts';
import {useWords} from '../words/use-words.tsx';

export function usePlanWords(): (text: Text) => string {
  const {language} = useWords();
  return useCallback((text) => translate(text, language), [language]);
}
