// The help of `runs` and `journal`.

import {type HelpTable, runId} from './command-help.ts';
import {exitCodeHelp} from './layout.ts';

export const historyHelp: HelpTable = {
  runs: {
    summary: {en: 'list, follow or cancel runs started on this host', ko: '이 서버에서 시작한 실행의 조회, 추적, 중단'},
    description: {
      en: 'Every operation that changes the cluster is executed as a run. Its log is stored on the host that started it.',
      ko: '클러스터를 변경하는 운영 작업은 모두 실행(run) 단위로 수행됩니다. 실행 기록은 실행을 시작한 서버에 저장됩니다.',
    },
  },
  'runs list': {summary: {en: 'list runs, newest first', ko: '실행 목록(최근 순)'}, examples: ['runs list']},
  'runs show': {
    summary: {en: 'print the full log of a run, with diffs', ko: '변경 내용을 포함한 실행 기록 전체 출력'},
    inputs: runId,
    examples: ['runs show', 'runs show 3f2a1c'],
  },
  'runs attach': {
    summary: {en: 'follow a run; Ctrl-C detaches without stopping it', ko: '실행 추적. Ctrl-C로 나가도 실행은 계속됨'},
    inputs: runId,
    exitCodes: exitCodeHelp.run,
    examples: ['runs attach'],
  },
  'runs cancel': {
    summary: {en: 'stop a run after its current steps', ko: '진행 중인 스텝까지만 마치고 실행 중단'},
    inputs: runId,
    examples: ['runs cancel 3f2a1c'],
  },
  'runs release': {
    summary: {en: 'release the stale lock of a run that crashed', ko: '비정상 종료된 실행이 남긴 잠금 해제'},
    inputs: {
      id: {en: 'run ID, needed only if several runs hold locks', ko: '실행 ID. 잠금을 가진 실행이 여럿일 때만 필요'},
    },
    examples: ['runs release'],
  },
  journal: {
    summary: {en: 'show the audit log', ko: '감사 로그 표시'},
    description: {
      en: 'Show who changed the cluster, when and why. The audit logs of all controllers and of this host are merged. The table shows the latest 30 entries; --json prints all of them.',
      ko: '누가 언제 왜 클러스터를 변경했는지 표시합니다. 모든 컨트롤러와 이 서버의 감사 로그를 합칩니다. 표에는 최근 30건이, --json에는 전체가 나옵니다.',
    },
    examples: ['journal', 'journal --json'],
  },
  'journal verify': {
    summary: {en: 'check the audit log for tampering', ko: '감사 로그 변조 확인'},
    exitCodes: {
      en: '0 intact, 2 a log was modified, 3 a log could not be read',
      ko: '0 정상, 2 변조됨, 3 읽지 못한 로그 있음',
    },
    examples: ['journal verify'],
  },
};
