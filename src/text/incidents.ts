// Words of incidents: their one line, their course and their report.

import {defineTexts} from '../core/message.ts';

export const incidentText = defineTexts({
  gone: {
    en: '{host} is gone (no power, or cut off) since {clock}',
    ko: '{host}이(가) {clock}부터 응답하지 않습니다(전원 꺼짐 또는 단절)',
  },
  since: {en: '{what}, since {clock}', ko: '{what} ({clock}부터)'},
  'goes-on': {en: 'All services go on', ko: '모든 서비스는 계속 동작합니다'},
  'fails-over': {en: 'Failing over: {services}', ko: '페일오버 중: {services}'},
  last: {en: 'The next loss stops the cluster', ko: '한 대 더 고장 나면 클러스터가 멈춥니다'},
  again: {en: 'It came back {count} times', ko: '{count}번 재발했습니다'},
  'moved.keepalived': {en: 'The address moved to {to} within {time}', ko: 'VIP가 {time} 안에 {to}(으)로 넘어갔습니다'},
  moved: {
    en: '{service} went from {from} to {to} within {time}',
    ko: '{service} 역할이 {time} 안에 {from}에서 {to}(으)로 넘어갔습니다',
  },
  outage: {
    en: '{service} served nobody for {time} from {clock}',
    ko: '{service}이(가) {clock}부터 {time} 동안 중단됐습니다',
  },
  'outage.open': {en: '{service} serves nobody since {clock}', ko: '{service}이(가) {clock}부터 중단된 상태입니다'},
  'no-gap': {
    en: 'No other interruption was seen; one shorter than the time between two readings cannot be',
    ko: '그 밖의 중단은 관측되지 않았습니다. 조회 간격보다 짧은 중단은 알 수 없습니다',
  },
  'stage.holds': {en: 'the cause holds', ko: '원인 지속'},
  'stage.boots': {en: 'it answers again', ko: '다시 응답함'},
  'stage.starts': {en: 'services start', ko: '서비스 시작 중'},
  'stage.transfers': {en: 'data is transferred', ko: '데이터 전송 중'},
  'stage.heals': {en: 'files heal', ko: '파일 복구(heal) 중'},
  'stage.settles': {en: 'it settles', ko: '안정화 중'},
  'stage.over': {en: 'well again', ko: '정상 복귀'},
  waits: {
    en: '{what}: {stage}. Waiting for {services}; usually all is back within 2 minutes, later with much data',
    ko: '{what}: {stage}. {services}을(를) 기다립니다. 보통 2분 안에 끝나며 데이터가 많으면 더 걸립니다',
  },
  consequences: {en: 'consequences: {count}', ko: '파생 항목 {count}건'},
  title: {en: 'incidents', ko: '장애 이력'},
  'title.cause': {en: 'Cause', ko: '원인'},
  'title.course': {en: 'Course', ko: '경과'},
  'title.gaps': {en: 'Gaps', ko: '중단'},
  'title.lost': {en: 'What may have been lost', ko: '유실 가능성'},
  'title.prevent': {en: 'What would have prevented it', ko: '예방 방법'},
  'title.followed': {en: 'What followed', ko: '파생 항목'},
  unwitnessed: {en: 'It was there already when the watching began', ko: '감시를 시작했을 때 이미 발생해 있었습니다'},
  open: {en: 'no end seen', ko: '종료 미확인'},
  ordered: {en: 'ordered', ko: '계획됨'},
  none: {
    en: 'no incidents (they are kept on the machine whose console saw them)',
    ko: '장애 이력이 없습니다(콘솔로 감시하던 컴퓨터에 저장됩니다)',
  },
  'lost.redis': {
    en: 'Writes that the Redis master had not yet passed on to a replica',
    ko: 'Redis 마스터가 레플리카에 아직 전달하지 못한 쓰기',
  },
  'lost.slurm': {en: 'Jobs submitted in about the last five seconds before it', ko: '직전 약 5초 동안 제출된 작업'},
  'lost.keepalived': {en: 'Connections that were open to the virtual address', ko: 'VIP로 열려 있던 연결'},
  'lost.unknown': {en: 'Not known: it was not seen whole', ko: '전 과정을 보지 못해 알 수 없습니다'},
  'lost.critical': {
    en: 'Not known: compare what was written meanwhile',
    ko: '알 수 없습니다. 그동안 기록된 내용을 대조하십시오',
  },
  'lost.none': {en: 'Nothing that was seen points to a loss', ko: '유실을 의심할 만한 것은 관측되지 않았습니다'},
  'prevent.blind': {
    en: 'A second way to the cluster; where all lost their power, separate circuits or a UPS',
    ko: '클러스터로 가는 예비 접속 경로. 전체 정전이었다면 전원 회로 분리 또는 UPS',
  },
  'prevent.controller': {
    en: 'A second power supply and network path; before planned work: hpcha-tui maintenance on {host}',
    ko: '전원과 네트워크 이중화. 계획된 작업 전에는 hpcha-tui maintenance on {host}',
  },
  'prevent.path': {en: 'A second way to log in to {host}', ko: '{host}에 접속할 예비 경로'},
  'prevent.service': {
    en: 'Its log says why it ended: hpcha-tui logs --priority warning --since 1h',
    ko: '종료 원인은 로그에 있습니다: hpcha-tui logs --priority warning --since 1h',
  },
  'prevent.finding': {en: 'See {code} in docs/findings.md', ko: 'docs/findings.md의 {code} 항목을 보십시오'},
  differs: {en: '{today}  (then: {recorded})', ko: '{today}  (당시: {recorded})'},
  changes: {
    en: 'changes of the verdict: {today} (then: {recorded}); alarms: {alarms}',
    ko: '판정 변화 {today}회(당시 {recorded}회), 알림 {alarms}건',
  },
});

// The frame of an alert; its story is the incident's own.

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
