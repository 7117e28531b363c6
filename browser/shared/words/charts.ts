// The titles of the charts.

import type {Messages} from '../../../src/base/core/message.ts';

export const chartTexts = {
  'chart.load': {en: 'Load, 1 minute', ko: '부하, 1분'},
  'chart.memory': {en: 'Memory available', ko: '가용 메모리'},
  'chart.disk': {en: 'Fullest disk', ko: '사용률 최고 디스크'},
  'chart.tolerance': {en: 'Fault tolerance (controllers)', ko: '장애 허용 (컨트롤러 수)'},
  'chart.galera-queue': {en: 'Galera: receive queue', ko: 'Galera: 수신 큐'},
  'chart.galera-flow': {en: 'Galera: paused by flow control', ko: 'Galera: 흐름 제어 정지'},
  'chart.redis-ops': {en: 'Redis: commands per second', ko: 'Redis: 초당 명령'},
  'chart.redis-lag': {en: 'Redis: replication lag', ko: 'Redis: 복제 지연'},
  'chart.heal': {en: 'GlusterFS: entries to heal', ko: 'GlusterFS: 치유 대기 항목'},
  'chart.jobs': {en: 'Slurm: jobs by state', ko: 'Slurm: 상태별 작업'},
  'chart.nodes': {en: 'Slurm: nodes by state', ko: 'Slurm: 상태별 노드'},
  'chart.dbd': {en: 'Slurm: DBD agent queue', ko: 'Slurm: slurmdbd 대기열'},
  'chart.cluster': {en: 'cluster', ko: '클러스터'},
} as const satisfies Messages;
