// Korean translations of the phrases in src/actions/verify, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsVerifyPhrases = definePhrases(() => ({
  'increment the test counter on {instance}': '{instance}의 테스트 카운터 증가',
  'delete the test counter from {instance}': '{instance}의 테스트 카운터 삭제',
  'read the test counters back': '테스트 카운터 조회',
  'write a file and read it on every controller': '파일을 쓰고 모든 컨트롤러에서 읽기',
  'delete the test file': '테스트 파일 삭제',
  'write a row and read it on every controller': '행을 쓰고 모든 컨트롤러에서 읽기',
  'run a job on a compute node': '계산 노드에서 작업 실행',
}));
