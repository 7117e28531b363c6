// What the command `bundle` says.

import {defineTexts} from './define.ts';

export const bundleText = defineTexts({
  release: {en: 'there is no such release; known are {known}', ko: '그런 릴리스는 없습니다. 가능한 값: {known}'},
  name: {en: 'this is no name of a package', ko: '패키지 이름이 아닙니다'},
  keyring: {
    en: "the archive's signatures cannot be checked without {file}",
    ko: '{file}이(가) 없어 저장소 서명을 확인할 수 없습니다',
  },
  reading: {en: 'reading the package lists of {title} …', ko: '{title}의 패키지 목록을 읽는 중 …'},
  done: {
    en: '{count} packages of {title} ({size}) and the program are in {folder}\nCarry the folder over, check it there with sha256sum --quiet -c SHA256SUMS, and name it in the configuration:\n  packages:\n    offline: {folder}',
    ko: '{title} 패키지 {count}개({size})와 프로그램을 {folder}에 모았습니다\n폴더를 옮긴 뒤 sha256sum --quiet -c SHA256SUMS로 확인하고 설정에 적으십시오:\n  packages:\n    offline: {folder}',
  },
});
