// The texts of a user's own overview.

import type {Messages} from '../../../src/base/core/message.ts';

export const myOverviewTexts = {
  'mine.title': {en: 'My overview', ko: '내 현황'},
  'mine.health.ok': {en: 'The cluster is working normally.', ko: '클러스터가 정상적으로 동작하고 있습니다.'},
  'mine.health.warning': {
    en: 'The cluster is running, with a warning for its administrators.',
    ko: '클러스터가 동작 중이며, 관리자가 확인할 경고가 있습니다.',
  },
  'mine.health.critical': {
    en: 'The cluster has a serious problem. Jobs and files may be affected.',
    ko: '클러스터에 심각한 문제가 있습니다. 작업과 파일에 영향이 있을 수 있습니다.',
  },
  'mine.health.unknown': {
    en: 'The state of the cluster is not known at the moment.',
    ko: '현재 클러스터 상태를 알 수 없습니다.',
  },
  'mine.jobs': {en: 'Running and pending jobs', ko: '실행 중이거나 대기 중인 작업'},
  'mine.no-jobs': {en: 'You have no running or pending jobs.', ko: '실행 중이거나 대기 중인 작업이 없습니다.'},
  'mine.show-all': {en: 'Show all {count}', ko: '{count}개 모두 보기'},
  'mine.no-start': {en: 'no start time yet', ko: '예상 시작 시각 없음'},
  'mine.no-sessions': {en: 'You have no running app sessions.', ko: '실행 중인 앱 세션이 없습니다.'},
  'mine.resources': {en: 'Free resources', ko: '사용 가능한 자원'},
  'mine.no-partitions': {en: 'No partition is available to you.', ko: '사용할 수 있는 파티션이 없습니다.'},
  'mine.default': {en: 'default', ko: '기본'},
  'mine.free-cpus': {en: 'Free CPUs', ko: '여유 CPU'},
  'mine.free-gpus': {en: 'Free GPUs', ko: '여유 GPU'},
  'mine.free-of': {en: '{free} of {total}', ko: '{total}개 중 {free}개'},
  'mine.jobs-ahead': {en: 'Jobs ahead', ko: '앞선 대기 작업'},
  'mine.wait': {en: 'Expected wait', ko: '예상 대기 시간'},
  'mine.wait.closed': {en: 'partition unavailable', ko: '파티션 사용 불가'},
  'mine.wait.none': {en: 'none', ko: '없음'},
  'mine.wait.about': {en: 'about {time}', ko: '약 {time}'},
  'mine.wait.partial': {en: 'about {time} or more', ko: '약 {time} 이상'},
  'mine.wait.unknown': {en: 'no estimate', ko: '예측 불가'},
  'mine.minutes': {en: '{count} min', ko: '{count}분'},
  'mine.hours': {en: '{count} h', ko: '{count}시간'},
  'mine.days': {en: '{count} days', ko: '{count}일'},
  'mine.wait-note': {
    en: 'The wait is estimated from the time limits of other jobs. Your job can start sooner or later, depending on its size, GPUs and priority.',
    ko: '대기 시간은 다른 작업의 시간 제한으로 추정한 값입니다. 작업의 크기, GPU, 우선순위에 따라 더 일찍 또는 늦게 시작될 수 있습니다.',
  },
  'mine.disk': {en: 'Disk usage', ko: '디스크 사용량'},
  'mine.at-least': {en: 'at least {amount}', ko: '최소 {amount}'},
  'mine.entries': {en: 'Files and directories: {count}', ko: '파일과 디렉터리 수: {count}'},
  'mine.too-large': {
    en: 'This directory is too large to measure here. Run du -sh on it for the total.',
    ko: '디렉터리가 너무 커서 여기서는 일부만 측정했습니다. 전체 크기는 du -sh로 확인하세요.',
  },
  'mine.unreadable': {
    en: 'Some of its contents could not be read, and are not counted.',
    ko: '읽을 수 없는 항목은 합계에서 제외했습니다.',
  },
  'mine.quota': {en: '{percent} % of your quota of {quota}', ko: '할당량 {quota} 중 {percent}% 사용'},
  'mine.quota-filling': {
    en: 'Your quota is almost used. Delete files and empty the trash before your jobs fail to write.',
    ko: '할당량이 거의 찼습니다. 작업의 쓰기가 실패하기 전에 파일을 삭제하고 휴지통을 비우세요.',
  },
  'mine.quota-full': {
    en: 'Your quota is used up. Delete files and empty the trash, or ask an administrator for more.',
    ko: '할당량을 모두 사용했습니다. 파일을 삭제하고 휴지통을 비우거나 관리자에게 증설을 요청하세요.',
  },
  'mine.volume': {en: 'Shared volume: {free} of {total} free', ko: '공유 볼륨: {total} 중 {free} 남음'},
  'mine.measured': {en: 'measured at {time}', ko: '{time}에 측정'},
} as const satisfies Messages;
