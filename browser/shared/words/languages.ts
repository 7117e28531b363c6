// Selects the portal's language: the user's choice, then the browser's preference, then English.

import type {Language} from '../../../src/base/core/message.ts';

const key = 'hpcha:language';

export function chosenLanguage(): Language {
  const kept = window.localStorage.getItem(key);
  if (kept === 'en' || kept === 'ko') return kept;
  return window.navigator.languages.some((one) => one.toLowerCase().startsWith('ko')) ? 'ko' : 'en';
}

export function keepLanguage(language: Language): void {
  window.localStorage.setItem(key, language);
}
