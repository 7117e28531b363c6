// The Korean for the phrases of the console.

import {definePhrases} from '../../core/message-catalogue.ts';

export const consolePhrases = definePhrases(() => ({
  failed: '실패',
  'outcome unknown': '결과 확인 불가',
  'do: {hint}': '조치: {hint}',
}));
