// Common weaknesses that make a cluster less available than it appears (docs/development/services.md#posture-lints),
// with their fixes. A finding names the one that it reports as its `lint`. A practice of other tools leaves no setting
// to detect, and has no finding.

import type {Message} from '../../src/base/core/message.ts';

export type PostureLint = {
  readonly id: string;
  readonly what: Message;
} & (
  | {readonly commands: readonly string[]}
  /** If no command fixes it: what the operator must decide, or how hpcha-tui avoids it. In Markdown. */
  | {readonly explanation: Message}
);

export const postureLints: readonly PostureLint[] = [
  {
    id: 'L01',
    what: {en: 'A single node decides on a bootstrap', ko: '한 노드만 보고 부트스트랩 결정'},
    explanation: {
      en: '`bootstrap-galera` compares all nodes, and no phase bootstraps a crashed cluster',
      ko: '`bootstrap-galera`가 모든 노드를 비교하며, 비정상 종료된 클러스터를 부트스트랩하는 단계는 없음',
    },
  },
  {
    id: 'L02',
    what: {en: 'A failed probe is treated as "no node is active"', ko: '조회 실패를 "활성 노드 없음"으로 처리'},
    explanation: {
      en: 'A failed probe is reported as unknown, and no plan relies on it',
      ko: '실패한 프로브는 확인 불가로 보고하며 계획의 근거로 쓰지 않음',
    },
  },
  {
    id: 'L03',
    what: {en: 'wsrep_cluster_address is empty or incomplete', ko: 'wsrep_cluster_address가 비었거나 멤버 누락'},
    commands: ['start --phase 2'],
  },
  {
    id: 'L04',
    what: {en: 'Repeating the Redis setup destroys data', ko: 'Redis 설치를 반복하면 데이터 유실'},
    explanation: {
      en: 'Phases are idempotent: a second run changes nothing',
      ko: '단계는 멱등이므로 두 번째 실행은 아무것도 바꾸지 않음',
    },
  },
  {
    id: 'L05',
    what: {en: 'The munge keys differ', ko: 'munge 키 불일치'},
    commands: ['start --phase 4'],
  },
  {
    id: 'L06',
    what: {
      en: "Slurm's state is on a local disk, or differs between controllers",
      ko: 'Slurm 상태가 로컬 디스크에 있거나 컨트롤러마다 다름',
    },
    explanation: {
      en: 'Choose the job queue to keep, then run `start --phase 4`',
      ko: '남길 작업 큐를 선택한 뒤 `start --phase 4` 실행',
    },
  },
  {
    id: 'L07',
    what: {en: 'A failing check never moves the VIP', ko: '점검이 실패해도 VIP가 이동하지 않음'},
    commands: ['start --phase 5'],
  },
  {
    id: 'L08',
    what: {en: 'Health checks only test that a process exists', ko: '점검이 프로세스 존재만 확인'},
    commands: ['start --phase 5'],
  },
  {
    id: 'L09',
    what: {en: 'Several controllers have state MASTER', ko: '여러 컨트롤러가 state MASTER'},
    commands: ['start --phase 5'],
  },
  {
    id: 'L10',
    what: {
      en: 'A Redis Cluster master has no replica on another host',
      ko: 'Redis Cluster 마스터의 복제본이 다른 호스트에 없음',
    },
    commands: ['start --phase 3', 'switch-redis'],
  },
  {
    id: 'L11',
    what: {en: 'Fewer than three sentinels, or a quorum of one', ko: '센티널 3개 미만 또는 쿼럼 1'},
    commands: ['start --phase 3'],
  },
  {
    id: 'L12',
    what: {
      en: 'Redis may evict keys, or lose unlimited writes in a partition',
      ko: 'Redis 키 자동 삭제 또는 네트워크 단절 시 무제한 유실',
    },
    commands: ['start --phase 3'],
  },
  {
    id: 'L13',
    what: {
      en: 'Commits are acknowledged before they are on disk',
      ko: '커밋 완료 응답 시점에 디스크 기록이 보장되지 않음',
    },
    commands: ['start --phase 2'],
  },
  {
    id: 'L14',
    what: {en: 'A failed Galera member is detected slowly', ko: 'Galera 멤버 장애 감지가 느림'},
    commands: ['start --phase 2'],
  },
  {
    id: 'L15',
    what: {en: 'The volume has the wrong layout or quorum options', ko: '볼륨 구성이나 쿼럼 옵션이 잘못됨'},
    commands: ['start --phase 1'],
  },
  {
    id: 'L16',
    what: {en: 'A failed query causes the volume to be deleted', ko: '조회 실패 시 볼륨 삭제'},
    explanation: {en: 'No plan deletes a volume or a mount point', ko: '볼륨이나 마운트 지점을 삭제하는 계획이 없음'},
  },
  {
    id: 'L17',
    what: {
      en: 'The mount depends on one server, or slurmctld does not wait for it',
      ko: '마운트에 서버가 하나만 지정되었거나 slurmctld가 마운트를 기다리지 않음',
    },
    commands: ['start --start-phase 1 --end-phase 4'],
  },
  {
    id: 'L18',
    what: {en: 'Each controller sends accounting to its own slurmdbd', ko: '컨트롤러마다 자신의 slurmdbd에 기록'},
    commands: ['start --phase 4'],
  },
  {
    id: 'L19',
    what: {en: 'SlurmctldTimeout is a minute or longer', ko: 'SlurmctldTimeout이 1분 이상'},
    commands: ['start --phase 4'],
  },
  {
    id: 'L20',
    what: {en: 'The number of database servers is even', ko: '데이터베이스 서버가 짝수'},
    explanation: {
      en: 'Add a controller, or run the arbitrator on one without a database server',
      ko: '컨트롤러를 추가하거나 데이터베이스 서버가 없는 컨트롤러에서 중재 노드 실행',
    },
  },
  {
    id: 'L21',
    what: {en: 'An exit code is taken as proof of success', ko: '종료 코드만 보고 성공 판단'},
    explanation: {en: 'A step succeeds only when its checks pass', ko: '점검을 통과해야 스텝이 성공'},
  },
  {
    id: 'L22',
    what: {en: 'Passwords appear on command lines', ko: '명령줄에 비밀번호 노출'},
    explanation: {
      en: 'Secrets are passed by stdin, by protocol or in files of mode 0600',
      ko: '비밀 값은 stdin, 프로토콜, 0600 파일로만 전달',
    },
  },
];
