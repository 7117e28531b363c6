// The short labels in the cells of the status table, and the summary line of each service, in English and Korean.

import {fillPlaceholders, type Language, type Message} from '../core/message.ts';
import type {ParamsOf} from '../core/message-catalogue.ts';

const same = (text: string): Message => ({en: text, ko: text});

/** State names of the managed programs (Synced, Primary, MASTER) are not translated. */
export const wordTexts = {
  nothing: same(''),
  off: {en: 'off', ko: '꺼짐'},
  'not-deployed': {en: 'not deployed', ko: '미배포'},
  'not-asked': {en: 'not queried', ko: '조회 안 함'},
  'not-seen': {en: 'not read', ko: '확인 안 됨'},
  lost: {en: 'host down', ko: '호스트 다운'},
  unreachable: {en: 'unreachable', ko: '접속 불가'},
  'no-answer': {en: 'no response', ko: '응답 없음'},
  down: {en: 'down', ko: '다운'},
  starting: {en: 'starting', ko: '시작 중'},
  stopped: {en: 'stopped', ko: '중지됨'},

  'gluster.mount-hangs': {en: 'mount hangs', ko: '마운트 무응답'},
  'gluster.brick-down': {en: 'brick down', ko: '브릭 다운'},
  'gluster.glusterd-down': {en: 'glusterd down', ko: 'glusterd 다운'},
  'gluster.rejected': {en: 'rejected', ko: '피어 거부됨'},
  'gluster.brick-mount': {en: 'brick+mount', ko: '브릭+마운트'},
  'gluster.brick-no-mount': {en: 'not mounted', ko: '마운트 안 됨'},
  'gluster.mount': {en: 'mounted', ko: '마운트됨'},
  'gluster.no-mount': {en: 'not mounted', ko: '마운트 안 됨'},
  'gluster.bricks': {en: '{online} of {total} bricks', ko: '브릭 {online}/{total}'},
  'gluster.no-volume': {en: 'volume not read', ko: '볼륨 정보를 읽지 못함'},
  'gluster.bricks-blind': {
    en: '{online} of {total} bricks (volume not read)',
    ko: '브릭 {online}/{total} (볼륨 확인 안 됨)',
  },
  'gluster.volume-stopped': {en: 'volume {volume} stopped', ko: '볼륨 {volume} 중지됨'},
  'gluster.heal': {en: 'heal {count}', ko: '복구 대기 {count}'},
  'gluster.heal-unknown': {en: 'heal unknown', ko: '복구 대기 확인 불가'},

  'galera.no-wsrep': {en: 'no wsrep', ko: 'wsrep 없음'},
  'galera.unknown-state': {en: 'unknown state', ko: '상태 확인 불가'},
  'galera.transfer': {en: 'state transfer', ko: '상태 전송 중'},
  'galera.waiting': {en: 'waiting', ko: '대기 중'},
  'galera.no-primary': {en: 'no Primary component', ko: 'Primary 컴포넌트 없음'},
  'galera.silent': {en: 'SQL no response', ko: 'SQL 무응답'},
  'galera.arbitrator': {en: 'arbitrator', ko: '중재 노드'},
  'galera.arbitrator-down': {en: 'arbitrator down', ko: '중재 노드 다운'},
  'galera.stalled': {en: 'stalled', ko: '적용 멈춤'},
  'galera.differs': {en: 'differs', ko: '불일치'},
  'galera.split': {en: 'split-brain', ko: '스플릿 브레인'},
  'galera.non-primary': {
    en: 'no Primary component, {answering} of {total} respond',
    ko: 'Primary 컴포넌트 없음, {answering}/{total} 응답',
  },
  'galera.all-down': {en: 'all servers down', ko: '모든 서버 다운'},
  'galera.unobservable': {en: 'state unknown', ko: '상태 확인 불가'},
  'galera.primary': {en: '{synced} of {total} Synced, Primary', ko: '{synced}/{total} Synced, Primary'},

  'redis.loading': {en: 'loading', ko: '로드 중'},
  'redis.master': {en: 'master', ko: '마스터'},
  'redis.stale-master': {en: 'stale master', ko: '이전 마스터'},
  'redis.syncing': {en: 'syncing', ko: '동기화 중'},
  'redis.replica': {en: 'replica', ko: '복제본'},
  'redis.link-down': {en: 'link down', ko: '연결 끊김'},
  'redis.no-master': {en: 'no agreed master', ko: '합의된 마스터 없음'},
  'redis.master-is': {en: 'master {host}', ko: '마스터 {host}'},
  'redis.replicas': {en: '{good} of {total} replicas', ko: '복제본 {good}/{total}'},
  'redis.sentinels': {en: '{answering} of {total} sentinels', ko: '센티널 {answering}/{total}'},
  'redis.no-node': {en: 'no node responds', ko: '응답하는 노드 없음'},
  'redis.cluster': {en: 'cluster {state}', ko: '클러스터 {state}'},
  'redis.masters': {en: '{alive} of {total} masters', ko: '마스터 {alive}/{total}'},
  'redis.replica-count': {en: '{count} replicas', ko: '복제본 {count}'},

  'slurm.in-control': {en: 'active', ko: '활성'},
  'slurm.up': {en: 'up', ko: '동작'},
  'slurm.standby': {en: 'standby', ko: '대기'},
  'slurm.paused': {en: 'paused', ko: '일시 정지'},
  'slurm.stopping': {en: 'stopping', ko: '중지 중'},
  'slurm.nobody': {en: 'no active slurmctld found', ko: '활성 slurmctld를 찾지 못함'},
  'slurm.controls': {en: 'active on {host}', ko: '{host} 활성'},
  'slurm.standbys': {en: '{count} standby', ko: '대기 {count}'},
  'slurm.nodes': {en: '{up} of {total} nodes', ko: '노드 {up}/{total}'},
  'slurm.nodes-unread': {en: 'nodes not read', ko: '노드 확인 안 됨'},

  'vip.orphaned': {en: 'orphaned VIP', ko: '방치된 VIP'},
  'vip.maintenance': {en: 'maintenance', ko: '유지보수'},
  'vip.none': {en: 'no VIP', ko: 'VIP 없음'},
  'vip.on': {en: 'VIP on {hosts}', ko: 'VIP: {hosts}'},
  'vip.unseen': {en: 'VIP owner unknown', ko: 'VIP 위치 확인 불가'},
  'vip.nobody': {en: 'no VIP owner', ko: 'VIP 보유 호스트 없음'},
  'vip.ready': {en: '{count} ready to take over', ko: '페일오버 가능 {count}'},

  'host.load': {en: 'load {load}', ko: '부하 {load}'},
  'host.disk': {en: 'disk {percent} %', ko: '디스크 {percent}%'},
  'host.no-mount': {en: 'no mount', ko: '마운트 없음'},
  'host.mount-hangs': {en: 'mount hung', ko: '마운트 멈춤'},
  'host.read-only': {en: 'read-only', ko: '읽기 전용'},
  'web.good': {en: '{good} of {all}', ko: '{good}/{all}'},
  'web.proxy-down': {en: 'nginx down', ko: 'nginx 다운'},
  'web.line': {
    en: '{good} of {all} services respond on {seen} of {asked} controllers',
    ko: '서비스 {good}/{all} 응답 (컨트롤러 {seen}/{asked})',
  },

  'host.inodes': {en: 'inodes low', ko: 'inode 부족'},
  'host.memory': {en: 'memory low', ko: '메모리 부족'},
  'host.clock': {en: 'clock skew', ko: '시계 어긋남'},
  'host.no-sync': {en: 'no time sync', ko: '시간 동기화 안 됨'},
  'host.unit-failed': {en: 'unit failed', ko: '유닛 실패'},
  'host.unit-masked': {en: 'unit masked', ko: '유닛 mask됨'},
  'host.restart-due': {en: 'needs restart', ko: '재시작 필요'},
  'host.drill': {en: 'drill leftover', ko: '훈련 잔여 항목'},
  'host.name': {en: 'wrong hostname', ko: '호스트명 불일치'},
  'host.answering': {en: '{seen} of {total} controllers respond', ko: '컨트롤러 {seen}/{total} 응답'},
  'phase.web': {en: 'Web services', ko: '웹 서비스'},
  'phase.verify': {en: 'Verify', ko: '검증'},
  'phase.prepare': {en: 'Preparation', ko: '준비'},
} as const satisfies Readonly<Record<string, Message>>;

export type WordId = keyof typeof wordTexts;

/** The label in both languages, with its placeholders filled. */
export function word<Id extends WordId>(id: Id, ...[params]: ParamsOf<(typeof wordTexts)[Id]['en']>): Message {
  return {en: fillPlaceholders(wordTexts[id], 'en', params), ko: fillPlaceholders(wordTexts[id], 'ko', params)};
}

/** Wraps a program's own output, which is the same in every language. */
export function verbatim(text: string): Message {
  return same(text);
}

/** Joins several labels in each language. */
export function joined(parts: readonly Message[], separator = ', '): Message {
  const all = (language: Language): string => parts.map((part) => part[language]).join(separator);
  return {en: all('en'), ko: all('ko')};
}
