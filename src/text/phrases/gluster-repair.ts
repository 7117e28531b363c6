// Korean for the repair of the volume and of mounts.

import {definePhrases} from '../../core/message.ts';

export const glusterRepairTexts = definePhrases(() => ({
  'start the automatic repair of the volume': '볼륨 자동 복구 시작',
  'restart the automatic repair of the volume if it changed': '변경된 경우 볼륨 자동 복구 재시작',
  "make changes to the brick's directories synchronous": '브릭 디렉터리 변경을 동기식으로 설정',
  'confirm that nothing is left to heal': '복구할 항목이 남지 않았는지 확인',
  'Nothing. A version of a file that a repair replaces is kept in {path}.':
    '없음. 복구 중 교체되는 파일 버전은 {path}에 보관됩니다.',
  'The other versions of {path} are replaced. They are kept in {kept}.':
    '{path}의 다른 버전은 교체되며 {kept}에 보관됩니다.',
}));
