// The frame of an alert; its story is the incident's own.

import {defineTexts} from './define.ts';

export const alertText = defineTexts({
  over: {en: 'over', ko: '해소'},
  ended: {en: 'Over after {time}: {what}', ko: '{time} 만에 해소: {what}'},
  remedy: {en: 'do: {command}', ko: '조치: {command}'},
  from: {
    en: 'Sent by {host}. No more for two hours: hpcha-tui silence --hours 2',
    ko: '{host}에서 보냄. 두 시간 동안 받지 않으려면: hpcha-tui silence --hours 2',
  },
  test: {en: 'test from {host}: alerts reach you this way', ko: '{host}의 테스트: 알림이 이 경로로 전달됩니다'},
});
