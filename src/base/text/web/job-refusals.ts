// Refusals of the Jobs service, and of the helper that acts as a Unix account for Jobs and Files.

import type {RefusalTable} from './refusal-table.ts';

const account = {
  'account-unfit': {
    status: 403,
    what: {
      en: 'the Unix account {account} cannot be used: {why}',
      ko: 'Unix 계정 {account}(으)로는 작업할 수 없습니다: {why}',
    },
    hint: {
      en: 'the account needs a uid of 1000 or more and a shell listed in /etc/shells, and must not be locked or expired',
      ko: 'uid가 1000 이상이고 /etc/shells에 있는 셸을 쓰며 잠기거나 만료되지 않아야 합니다',
    },
  },
  'helper-down': {
    status: 503,
    what: {
      en: 'the user helper (hpcha-as) on {node} is not responding',
      ko: '{node}의 사용자 헬퍼(hpcha-as)가 응답하지 않습니다',
    },
    hint: {
      en: 'check systemctl status hpcha-as.socket on {node}',
      ko: '{node}에서 systemctl status hpcha-as.socket을 확인하십시오',
    },
  },
  // Not 503: nginx would retry on the other controllers, and the overload would spread to them.
  'helper-busy': {
    status: 429,
    what: {en: 'too many requests are in progress', ko: '동시에 처리 중인 요청이 너무 많습니다'},
    hint: {en: 'try again in a few seconds', ko: '몇 초 뒤에 다시 시도하십시오'},
  },
  'helper-failed': {
    status: 502,
    what: {en: 'the request was interrupted: {why}', ko: '요청이 중단되었습니다: {why}'},
    hint: {
      en: 'the change may or may not have been applied; check before you retry',
      ko: '진행 중이던 작업이 반영되었는지 확인한 뒤 다시 시도하십시오',
    },
  },
} as const satisfies RefusalTable;

const jobs = {
  'slurm-off': {
    status: 503,
    what: {en: 'Slurm is not enabled on {node}', ko: '{node}에 Slurm이 설정되어 있지 않습니다'},
  },
  'slurm-down': {
    status: 503,
    what: {en: 'Slurm is not responding: {why}', ko: 'Slurm이 응답하지 않습니다: {why}'},
    hint: {
      en: 'try again; if a controller failed, a standby takes over within seconds',
      ko: '컨트롤러 장애 후 몇 초 안에 다른 컨트롤러가 이어받습니다. 다시 시도하십시오',
    },
  },
  'accounting-down': {
    status: 503,
    what: {
      en: 'Slurm’s accounting (slurmdbd) is not responding: {why}',
      ko: 'Slurm 어카운팅(slurmdbd)이 응답하지 않습니다: {why}',
    },
    hint: {
      en: 'jobs keep running; finished jobs and their usage appear again when it responds',
      ko: '작업은 계속 실행됩니다. 어카운팅이 복구되면 종료된 작업과 사용량이 다시 표시됩니다',
    },
  },
  'slurm-unreadable': {
    status: 502,
    what: {en: 'could not parse the output of {command}', ko: '{command}의 출력을 해석할 수 없습니다'},
  },
  'job-unknown': {
    status: 404,
    what: {en: 'job {id} was not found', ko: '작업 {id}이(가) 없습니다'},
  },
  'job-foreign': {
    status: 403,
    what: {en: 'job {id} belongs to another user', ko: '작업 {id}은(는) 다른 사용자의 작업입니다'},
    hint: {
      en: 'operators can hold, release and cancel other users’ jobs under Actions, where they give a reason',
      ko: '운영자는 운영 작업 페이지에서 이유를 입력하고 다른 사용자의 작업을 보류, 해제, 취소할 수 있습니다',
    },
  },
  'job-over': {
    status: 409,
    what: {en: 'job {id} has already finished: {state}', ko: '작업 {id}이(가) 이미 끝났습니다: {state}'},
  },
  'job-unheld': {
    status: 409,
    what: {
      en: 'only a pending job can be held or released; job {id} is {state}',
      ko: '대기 중인 작업만 보류하거나 해제할 수 있습니다({id}: {state})',
    },
  },
  'job-refused': {
    status: 422,
    what: {en: 'Slurm rejected the request: {why}', ko: 'Slurm이 거부했습니다: {why}'},
  },
  'report-period': {
    status: 422,
    what: {en: 'This period cannot be reported: {why}', ko: '이 기간은 조회할 수 없습니다: {why}'},
  },
  'job-unsettled': {
    status: 502,
    what: {
      en: 'the command was sent, but job {id} is still {state}',
      ko: '명령은 전달되었지만 작업 {id}은(는) 아직 {state} 상태입니다',
    },
    hint: {en: 'check the job again in a moment', ko: '잠시 뒤에 작업을 다시 확인하십시오'},
  },
  'submit-unknown': {
    status: 502,
    what: {
      en: 'Slurm did not respond in time, so the job may or may not have been submitted',
      ko: 'Slurm이 제시간에 응답하지 않아 작업이 접수되었는지 알 수 없습니다',
    },
    hint: {en: 'check your job list before you submit again', ko: '다시 제출하기 전에 작업 목록을 확인하십시오'},
  },
  'script-unfit': {
    status: 422,
    what: {
      en: 'a job script must start with #! and an interpreter, contain no NUL, and be at most {limit} bytes long',
      ko: '작업 스크립트는 #!로 시작하고 NUL이 없으며 {limit}바이트 이하여야 합니다',
    },
  },
  'output-missing': {
    status: 404,
    what: {en: 'the output file of job {id} does not exist yet', ko: '작업 {id}의 출력이 아직 없습니다'},
  },
  'output-gone': {
    status: 404,
    what: {en: 'the output file {path} does not exist', ko: '출력 파일 {path}이(가) 없습니다'},
    hint: {
      en: 'check whether it was moved or deleted, and whether the job could create it',
      ko: '파일이 옮겨지거나 삭제되었는지, 작업이 파일을 만들 수 있었는지 확인하십시오',
    },
  },
  'limit-elapsed': {
    status: 409,
    what: {
      en: 'job {id} has already run for {elapsed}, so this time limit would kill it immediately',
      ko: '작업 {id}은(는) 이미 {elapsed} 동안 실행되어 이 시간 제한을 적용하면 즉시 종료됩니다',
    },
    hint: {en: 'enter a longer limit, or cancel the job', ko: '더 긴 시간을 입력하거나 작업을 취소하십시오'},
  },
  'no-failed-tasks': {
    status: 409,
    what: {en: 'Slurm lists no failed tasks of job {id}', ko: 'Slurm에 작업 {id}의 실패한 태스크가 없습니다'},
  },
  'submit-unrecorded': {
    status: 503,
    what: {
      en: 'Redis is not responding, so the portal cannot tell whether this job was already submitted',
      ko: 'Redis가 응답하지 않아 이 작업이 이미 제출되었는지 확인할 수 없습니다',
    },
    hint: {en: 'try again in a few seconds', ko: '몇 초 뒤에 다시 시도하십시오'},
  },
  'jobs-of-others': {
    status: 403,
    what: {en: 'you can only see your own jobs', ko: '본인의 작업만 볼 수 있습니다'},
    hint: {en: 'operators can see the jobs of all users', ko: '운영자는 모든 작업을 볼 수 있습니다'},
  },
} as const satisfies RefusalTable;

export const workRefusals = {...account, ...jobs} as const satisfies RefusalTable;
