// What `config absorb` says.

import {defineTexts} from './define.ts';

export const absorbText = defineTexts({
  old: {en: 'a file of the old scripts is not changed', ko: '이전 스크립트의 설정 파일은 수정하지 않습니다'},
  none: {en: 'nothing was added by hand on the machines', ko: '머신에서 손으로 추가한 설정이 없습니다'},
  left: {en: 'not taken: {text} ({path} on {hosts})', ko: '가져오지 않음: {text} ({hosts}의 {path})'},
  why: {
    en: 'Those follow from other keys, differ between machines, or are lines for the file of web.nginx_include. Settle them by hand, or drop them with --override SettingsByHand.',
    ko: '다른 키로 정해지는 값이거나, 머신마다 다르거나, web.nginx_include 파일에 넣을 줄입니다. 직접 정리하거나 --override SettingsByHand로 버리십시오.',
  },
  written: {
    en: '{count} settings were taken into {file}; what it was is in {before}. Next: hpcha-tui setup --dry-run',
    ko: '설정 {count}개를 {file}에 넣었습니다. 이전 내용은 {before}에 있습니다. 다음: hpcha-tui setup --dry-run',
  },
});
