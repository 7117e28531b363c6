// Korean translations of the phrases used by the web services.

import {definePhrases} from '../../core/message-catalogue.ts';

export const webPhrases = definePhrases(() => ({
  'last response {age} s ago': '마지막 응답은 {age}초 전',
  'its realtime service did not respond within {seconds} s': 'realtime 서비스가 {seconds}초 안에 응답하지 않음',
  'its realtime service is unreachable: {why}': 'realtime 서비스에 접속할 수 없음: {why}',
  'cannot reach the look helper: {why}': '조회 헬퍼에 질의할 수 없음: {why}',
  'the look helper did not respond within {seconds} s': '조회 헬퍼가 {seconds}초 안에 응답하지 않음',
  'the request was cancelled': '요청이 취소됨',
  'cannot read the file': '파일을 읽을 수 없음',
  'this requires the operator role; {user} has the role {role}':
    'operator 역할이 필요합니다. {user}의 역할은 {role}입니다',
  'ask an administrator for the role': '관리자에게 역할을 요청하세요',
  'a drill must be observed from outside the controllers': '훈련은 컨트롤러 외부에서 관찰해야 합니다',
  'destructive operations must be run from a terminal': '고위험 작업은 터미널에서 실행해야 합니다',
  'the generated password can be shown only in a terminal': '생성된 비밀번호는 터미널에서만 표시할 수 있습니다',
  'requires secrets that are only in the configuration file: {names}':
    '설정 파일에만 있는 비밀 값이 필요합니다: {names}',
  'this operation is disruptive: type {target} to confirm':
    '서비스에 영향을 주는 작업입니다. 확인하려면 {target}을(를) 입력하세요',
  'this operation is disruptive: a reason is required': '서비스에 영향을 주는 작업입니다. 사유를 입력하세요',
  'run it with hpcha-tui in a terminal': '터미널에서 hpcha-tui로 실행하세요',
  'request the plan again': '계획을 다시 요청하세요',
  'review the new plan': '새 계획을 확인하세요',
  'wait until it finishes': '끝날 때까지 기다리세요',
  '{who} is running an operation: {title}': '{who}이(가) 작업 중입니다: {title}',
  'run {run} is no longer running': '실행 {run}은(는) 이미 끝났습니다',
  'the cluster has changed since the plan was shown; nothing was started':
    '계획을 표시한 뒤 클러스터 상태가 바뀌어 아무 작업도 시작하지 않았습니다',
  attempts: '시도',
  'the search took too long; choose a shorter period': '검색이 너무 오래 걸립니다. 기간을 줄이십시오',
  'finished or unknown': '끝났거나 없는 작업',
  'job {job}: {state}': '작업 {job}: {state}',
}));
