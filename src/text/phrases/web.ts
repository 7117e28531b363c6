// The Korean for the phrases of the web services.

import {definePhrases} from '../../core/message.ts';

export const webPhrases = definePhrases(() => ({
  'it was last answered {age} s ago': '마지막 응답은 {age}초 전',
  'its web service realtime did not answer within {seconds} s': '웹 서비스 realtime이 {seconds}초 안에 응답하지 않음',
  'its web service realtime cannot be reached: {why}': '웹 서비스 realtime에 접속할 수 없음: {why}',
  'the look helper cannot be asked: {why}': '조회 헬퍼에 질의할 수 없음: {why}',
  'the look helper did not answer within {seconds} s': '조회 헬퍼가 {seconds}초 안에 응답하지 않음',
  'the question was given up': '질문을 포기함',
  'it cannot be read': '읽을 수 없음',
  'there is no web service {name}': '{name} 웹 서비스는 없습니다',
  '{host} is no controller of this cluster': '{host}은(는) 이 클러스터의 컨트롤러가 아닙니다',
  'this needs the role operator; {user} has {role}': 'operator 역할이 필요합니다. {user}의 역할은 {role}입니다',
  'ask an administrator for the role': '관리자에게 역할을 요청하세요',
  'run it with hpcha-tui at a terminal': '터미널에서 hpcha-tui로 실행하세요',
  'ask for the plan again': '계획을 다시 요청하세요',
  'look at the new plan': '새 계획을 확인하세요',
  'wait until it has ended': '끝날 때까지 기다리세요',
  '{who} is at work: {title}': '{who}이(가) 작업 중입니다: {title}',
  'run {run} does not run any more': '실행 {run}은(는) 이미 끝났습니다',
  attempts: '시도',
}));
