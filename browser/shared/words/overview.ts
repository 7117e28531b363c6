// The texts of the cluster overview.

import type {Messages} from '../../../src/base/core/message.ts';

export const glanceTexts = {
  'glance.title': {en: 'Cluster', ko: '클러스터'},
  'glance.may-lose': {en: 'Fault tolerance', ko: '장애 허용'},
  'glance.controllers': {en: 'Controllers', ko: '컨트롤러'},
  'glance.answer': {en: '{seen} of {count} reachable', ko: '{count}대 중 {seen}대 응답'},
  'glance.vip': {en: 'VIP owner', ko: 'VIP 보유 서버'},
  'glance.compute': {en: 'Compute nodes', ko: '계산 노드'},
  'glance.nodes-of': {en: '{up} of {total} available', ko: '{total}대 중 {up}대 사용 가능'},
  'glance.jobs': {en: 'Jobs in the cluster', ko: '클러스터 작업'},
  'glance.running': {en: '{count} running', ko: '실행 {count}'},
  'glance.pending': {en: '{count} pending', ko: '대기 {count}'},
  'glance.services': {en: 'Services', ko: '서비스'},
  'glance.my-jobs': {en: 'My jobs', ko: '내 작업'},
  'glance.all-my-jobs': {en: 'All my jobs', ko: '내 작업 모두'},
  'glance.events': {en: 'Events', ko: '이벤트'},
  'glance.no-events': {en: 'No events since this page was opened.', ko: '이 페이지를 연 뒤로 이벤트가 없습니다.'},
  'glance.findings': {en: 'Findings', ko: '진단 결과'},
  'glance.monitoring': {en: 'Details in Monitoring', ko: '모니터링에서 자세히'},
  'glance.confirmed-lost': {en: 'down, confirmed by its peers', ko: '다운됨, 다른 컨트롤러가 확인'},
  'glance.no-answer': {en: 'unreachable', ko: '접속 불가'},
  'glance.gpus': {en: '{used} of {total} GPUs in use', ko: 'GPU {total}개 중 {used}개 사용 중'},
} as const satisfies Messages;
