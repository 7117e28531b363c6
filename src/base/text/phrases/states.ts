// The Korean for single words that arrive as values, such as the result of a run.

import {definePhrases} from '../../core/message-catalogue.ts';

export const statesPhrases = definePhrases(() => ({
  when: '시각',
  operation: '작업',
  who: '실행자',
  why: '이유',
  result: '결과',
  took: '소요',
  run: '실행',
  done: '완료',
  cancelled: '취소됨',
  absent: '없음',
}));
