// The Korean for the phrases of the console.

import {definePhrases} from '../../core/message.ts';

export const consolePhrases = definePhrases(() => ({
  failed: '실패',
  'it is not known how it ended': '결과를 알 수 없음',
  'do: {hint}': '조치: {hint}',
}));
