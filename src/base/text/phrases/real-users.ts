// Korean translations of the phrases about real users, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const realUserPhrases = definePhrases(() => ({
  'Some users cannot work': '일부 사용자가 작업할 수 없습니다',
  'several hosts': '여러 호스트',
  'the user is unknown there': '해당 호스트가 사용자를 알지 못합니다',
  'the lookup of users hangs or fails': '사용자 조회가 멈추거나 실패합니다',
  'its UID or GID differs from that on the other hosts ({detail})': 'UID나 GID가 다른 호스트와 다릅니다({detail})',
  'it has expired': '계정이 만료되었습니다',
  'the shell {detail} is missing or refuses logins': '셸 {detail}이(가) 없거나 로그인을 거부합니다',
  'the home directory is missing or not writable ({detail})': '홈 디렉터리가 없거나 쓸 수 없습니다({detail})',
}));
