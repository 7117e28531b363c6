// Texts of incidents (summary line, timeline and report) and of the alerts about them.

import {defineTexts} from '../core/message-catalogue.ts';

export const incidentText = defineTexts({
  gone: {
    en: '{host} has been down or isolated since {clock}',
    ko: '{host}이(가) {clock}부터 다운 또는 단절 상태입니다',
  },
  since: {en: '{what} (since {clock})', ko: '{what} ({clock}부터)'},
  'goes-on': {en: 'All services are available', ko: '모든 서비스를 사용할 수 있습니다'},
  'fails-over': {en: 'Failing over: {services}', ko: '페일오버 중: {services}'},
  last: {en: 'Another failure would stop the cluster', ko: '한 대 더 고장 나면 클러스터가 중지됩니다'},
  again: {en: 'It has recurred {count} times', ko: '{count}번 재발했습니다'},
  'moved.keepalived': {en: 'The VIP moved to {to} within {time}', ko: 'VIP가 {time} 안에 {to}(으)로 이동했습니다'},
  moved: {
    en: '{service} moved from {from} to {to} within {time}',
    ko: '{service} 역할이 {time} 안에 {from}에서 {to}(으)로 이동했습니다',
  },
  outage: {
    en: '{service} was unavailable for {time}, starting at {clock}',
    ko: '{service}이(가) {clock}부터 {time} 동안 중단되었습니다',
  },
  'outage.open': {
    en: '{service} has been unavailable since {clock}',
    ko: '{service}이(가) {clock}부터 중단된 상태입니다',
  },
  'no-gap': {
    en: 'No other downtime was observed. Downtime shorter than the polling interval cannot be detected.',
    ko: '그 밖의 중단은 관측되지 않았습니다. 조회 간격보다 짧은 중단은 감지할 수 없습니다.',
  },
  'stage.holds': {en: 'ongoing', ko: '진행 중'},
  'stage.boots': {en: 'responding again', ko: '다시 응답함'},
  'stage.starts': {en: 'starting services', ko: '서비스 시작 중'},
  'stage.transfers': {en: 'transferring data', ko: '데이터 전송 중'},
  'stage.heals': {en: 'healing files', ko: '파일 자가 복구 중'},
  'stage.settles': {en: 'stabilising', ko: '안정화 중'},
  'stage.over': {en: 'recovered', ko: '복구 완료'},
  waits: {
    en: '{what}: {stage}. Waiting for {services}. This usually takes under 2 minutes, longer with a lot of data',
    ko: '{what}: {stage}. {services}을(를) 기다립니다. 보통 2분 안에 끝나며 데이터가 많으면 더 걸립니다',
  },
  consequences: {en: 'related findings: {count}', ko: '관련 항목 {count}건'},
  similar: {en: 'similar findings: {count}', ko: '비슷한 항목 {count}건'},
  title: {en: 'incidents', ko: '장애 이력'},
  'title.cause': {en: 'Cause', ko: '원인'},
  'title.course': {en: 'Timeline', ko: '타임라인'},
  'title.gaps': {en: 'Downtime', ko: '중단 시간'},
  'title.lost': {en: 'Possible data loss', ko: '유실 가능성'},
  'title.prevent': {en: 'Prevention', ko: '예방 방법'},
  'title.followed': {en: 'Related findings', ko: '관련 항목'},
  unwitnessed: {en: 'It began before monitoring started', ko: '감시를 시작하기 전에 발생했습니다'},
  open: {en: 'end not observed', ko: '종료 미확인'},
  ongoing: {en: 'ongoing', ko: '진행 중'},
  ordered: {en: 'planned', ko: '계획됨'},
  none: {
    en: 'No incidents recorded. The controllers and open consoles record them.',
    ko: '기록된 장애가 없습니다. 장애 이력은 컨트롤러와 실행 중인 콘솔이 기록합니다.',
  },
  'lost.redis': {
    en: 'Writes that the Redis master had not yet replicated',
    ko: 'Redis 마스터가 복제본에 아직 전달하지 못한 쓰기',
  },
  'lost.slurm': {
    en: 'Slurm commands in progress. With the lease, jobs only if status reported SlurmJobsNotSaved',
    ko: '진행 중이던 Slurm 명령. 리스를 쓰는 클러스터의 작업은 status가 SlurmJobsNotSaved를 보고한 경우에만 해당',
  },
  'lost.keepalived': {en: 'Open connections to the VIP', ko: 'VIP로 열려 있던 연결'},
  'lost.unknown': {
    en: 'Unknown: the incident was not observed from start to end',
    ko: '전 과정을 관측하지 못해 알 수 없습니다',
  },
  'lost.critical': {
    en: 'Unknown: verify the data that was written during the incident',
    ko: '알 수 없습니다. 장애 중에 기록된 데이터를 검증하십시오',
  },
  'lost.none': {en: 'No sign of data loss was observed', ko: '데이터 유실의 징후는 관측되지 않았습니다'},
  'prevent.blind': {
    en: 'A second network path to the cluster; after a total power outage, separate circuits or a UPS',
    ko: '클러스터로 가는 예비 접속 경로. 전체 정전이었다면 전원 회로 분리 또는 UPS',
  },
  'prevent.controller': {
    en: 'Redundant power and network; before planned work, run hpcha-tui maintenance on {host}',
    ko: '전원과 네트워크 이중화. 계획된 작업 전에는 hpcha-tui maintenance on {host}',
  },
  'prevent.path': {en: 'A second management path to {host}', ko: '{host}에 접속할 예비 경로'},
  'prevent.service': {
    en: 'Find out why the service stopped: hpcha-tui logs --priority warning --since 1h',
    ko: '서비스가 중지된 원인을 확인하십시오: hpcha-tui logs --priority warning --since 1h',
  },
  'prevent.finding': {
    en: 'See {code} in docs/reference/findings.md',
    ko: 'docs/ko/findings.md의 {code} 항목을 참고하십시오',
  },
  differs: {en: '{today}  (recorded: {recorded})', ko: '{today}  (기록 당시: {recorded})'},
  changes: {
    en: 'status changes: {today} (recorded: {recorded}); alerts: {alarms}',
    ko: '상태 변화 {today}회(기록 당시 {recorded}회), 알림 {alarms}건',
  },
});

/** The lines that an alert adds around the summary of its incident. */
export const alertText = defineTexts({
  over: {en: 'resolved', ko: '해소'},
  ended: {en: 'Resolved after {time}: {what}', ko: '{time} 만에 해소: {what}'},
  late: {
    en: 'This alert was delayed. The incident began at {since}.',
    ko: '이 알림은 지연되었습니다. 장애는 {since}에 시작되었습니다.',
  },
  'late-ended': {
    en: 'This alert was delayed. The incident began at {since} and ended at {until}.',
    ko: '이 알림은 지연되었습니다. 장애는 {since}에 시작되어 {until}에 끝났습니다.',
  },
  remedy: {en: 'do: {command}', ko: '조치: {command}'},
  from: {
    en: 'Sent by {host}. To mute alerts for two hours: hpcha-tui silence --hours 2',
    ko: '{host}에서 보냄. 두 시간 동안 받지 않으려면: hpcha-tui silence --hours 2',
  },
  test: {en: 'Test alert from {host}: this channel works', ko: '{host}에서 보낸 테스트 알림: 이 채널은 정상입니다'},
});
