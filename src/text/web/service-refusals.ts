// Refusals of the services Files, Jobs, Metrics and Realtime, and of the helper that acts as a Unix account.

import type {RefusalTable} from './session-refusals.ts';

const paths = {
  'path-malformed': {
    status: 422,
    what: {
      en: 'invalid path: it must start with /, contain no NUL and no empty, . or .. component, and be at most 4096 bytes long',
      ko: '경로가 올바르지 않습니다. /로 시작하고 빈 부분, ., .., NUL이 없으며 4096바이트 이하여야 합니다',
    },
  },
  'name-too-long': {
    status: 422,
    what: {en: 'the name is longer than 255 bytes', ko: '이름은 255바이트 이하여야 합니다'},
  },
  'name-unfit': {
    status: 422,
    what: {
      en: 'a new name must not contain control characters or text direction marks, or start or end with a space',
      ko: '새 이름에는 제어 문자, 글자 순서를 바꾸는 문자, 앞뒤 공백을 쓸 수 없습니다',
    },
  },
  'path-reserved': {
    status: 422,
    what: {
      en: 'this directory is reserved for unfinished uploads and is cleaned automatically',
      ko: '끝나지 않은 업로드를 보관하고 자동으로 정리하는 디렉터리이므로 사용할 수 없습니다',
    },
  },
  'path-outside': {
    status: 403,
    what: {en: 'the path is outside your directories', ko: '사용자 디렉터리 밖의 경로입니다'},
    hint: {en: 'your directories: {roots}', ko: '사용자 디렉터리: {roots}'},
  },
  'path-missing': {
    status: 404,
    what: {en: 'no such file or directory', ko: '파일이나 디렉터리가 없습니다'},
  },
  'path-denied': {
    status: 403,
    what: {en: 'permission denied for {account}', ko: '{account} 계정의 권한으로는 할 수 없습니다'},
  },
  'path-exists': {
    status: 409,
    what: {en: 'a file or directory with this name already exists', ko: '같은 이름이 이미 있습니다'},
    hint: {en: 'choose another name, or choose to replace it', ko: '다른 이름을 쓰거나 덮어쓰기를 선택하십시오'},
  },
  'path-is-folder': {
    status: 409,
    what: {
      en: 'a directory with this name exists and cannot be replaced by a file',
      ko: '같은 이름의 디렉터리가 있어 파일로 바꿀 수 없습니다',
    },
    hint: {en: 'choose another name', ko: '다른 이름을 쓰십시오'},
  },
  'path-moved': {
    status: 409,
    what: {
      en: 'the directory was moved during the request; nothing was changed',
      ko: '요청 중에 디렉터리가 이동되어 아무것도 변경하지 않았습니다',
    },
    hint: {en: 'reload the list', ko: '목록을 다시 불러오십시오'},
  },
  'not-a-folder': {
    status: 409,
    what: {en: 'not a directory', ko: '디렉터리가 아닙니다'},
  },
  'not-a-file': {
    status: 409,
    what: {en: 'not a regular file', ko: '일반 파일이 아닙니다'},
  },
  'folder-not-empty': {
    status: 409,
    what: {en: 'the directory is not empty', ko: '디렉터리가 비어 있지 않습니다'},
    hint: {en: 'delete it together with its contents, or empty it first', ko: '내용과 함께 삭제하거나 먼저 비우십시오'},
  },
  'folder-into-itself': {
    status: 409,
    what: {en: 'a directory cannot be moved into itself', ko: '디렉터리를 자기 자신 안으로 옮길 수 없습니다'},
  },
  'root-protected': {
    status: 403,
    what: {
      en: 'your top-level directories cannot be moved or deleted',
      ko: '최상위 사용자 디렉터리는 옮기거나 삭제할 수 없습니다',
    },
  },
  'too-many-links': {
    status: 409,
    what: {en: 'too many levels of symbolic links', ko: '심볼릭 링크가 순환합니다'},
  },
  'delete-unfinished': {
    status: 409,
    what: {
      en: 'only {deleted} entries were deleted, because the directory exceeds the limit for one request',
      ko: '{deleted}개만 삭제했습니다. 한 번에 삭제할 수 있는 수를 넘습니다',
    },
    hint: {en: 'repeat the request to continue', ko: '다시 요청하면 이어서 삭제합니다'},
  },
} as const satisfies RefusalTable;

const storage = {
  'storage-missing': {
    status: 503,
    what: {
      en: 'the shared storage {mount} is not mounted on {node}',
      ko: '{node}에 클러스터 저장소({mount})가 마운트되어 있지 않습니다',
    },
    hint: {
      en: 'ask an administrator to run hpcha-tui start --phase 1',
      ko: '관리자가 hpcha-tui start --phase 1을 실행해야 합니다',
    },
  },
  'storage-full': {
    status: 503,
    what: {en: 'the storage is full', ko: '저장소에 남은 공간이 없습니다'},
    hint: {en: 'delete some files and try again', ko: '파일을 정리한 뒤 다시 시도하십시오'},
  },
  'quota-exceeded': {
    status: 413,
    what: {en: 'disk quota exceeded for {account}', ko: '{account} 계정의 할당량을 모두 사용했습니다'},
  },
  'storage-failed': {
    status: 502,
    what: {en: 'storage error: {why}', ko: '저장소 오류입니다: {why}'},
    hint: {
      en: 'ask an administrator to check hpcha-tui status --service glusterfs',
      ko: '관리자가 hpcha-tui status --service glusterfs를 확인해야 합니다',
    },
  },
  'upload-unknown': {
    status: 404,
    what: {en: 'the upload does not exist or has expired', ko: '업로드가 없거나 만료되었습니다'},
    hint: {en: 'start the upload again', ko: '처음부터 다시 업로드하십시오'},
  },
  'upload-too-large': {
    status: 413,
    what: {
      en: 'the file is too large: the upload limit is {limit}',
      ko: '파일이 너무 큽니다. 업로드는 {limit} 이하여야 합니다',
    },
  },
  'upload-at-offset': {
    status: 409,
    what: {en: 'the upload must continue at offset {offset}', ko: '업로드는 {offset} 위치에서 이어져야 합니다'},
    hint: {en: 'query the current offset and resume from there', ko: '현재 위치를 확인하고 이어서 보내십시오'},
  },
  'upload-incomplete': {
    status: 409,
    what: {
      en: 'the upload is not complete: {offset} of {size} bytes',
      ko: '업로드가 끝나지 않았습니다({offset}/{size}바이트)',
    },
  },
  'upload-altered': {
    status: 422,
    what: {
      en: 'the SHA-256 checksum of the uploaded file does not match',
      ko: '받은 내용의 SHA-256이 보낸 것과 다릅니다',
    },
    hint: {en: 'cancel the upload and start again', ko: '업로드를 취소하고 다시 시작하십시오'},
  },
  'uploads-too-many': {
    status: 429,
    what: {en: 'you already have {limit} unfinished uploads', ko: '끝나지 않은 업로드가 이미 {limit}개 있습니다'},
    hint: {en: 'finish or cancel some of them', ko: '일부를 끝내거나 취소하십시오'},
  },
} as const satisfies RefusalTable;

export const fileRefusals = {...paths, ...storage} as const satisfies RefusalTable;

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
  'jobs-of-others': {
    status: 403,
    what: {en: 'you can only see your own jobs', ko: '본인의 작업만 볼 수 있습니다'},
    hint: {en: 'operators can see the jobs of all users', ko: '운영자는 모든 작업을 볼 수 있습니다'},
  },
} as const satisfies RefusalTable;

export const workRefusals = {...account, ...jobs} as const satisfies RefusalTable;

export const liveRefusals = {
  'live-away': {
    status: 502,
    what: {
      en: 'the cluster status is unknown, because the realtime service on {node} is not responding: {why}',
      ko: '{node}의 실시간 서비스가 응답하지 않아 현재 상태를 알 수 없습니다: {why}',
    },
    hint: {
      en: 'check systemctl status hpcha-web@realtime on {node}',
      ko: '{node}에서 systemctl status hpcha-web@realtime을 확인하십시오',
    },
  },
  'acknowledgements-away': {
    status: 503,
    what: {
      en: 'alert acknowledgements cannot be read or saved, because Redis is not responding',
      ko: 'Redis가 응답하지 않아 지금은 알림 확인 내용을 읽거나 저장할 수 없습니다',
    },
  },
  'history-off': {
    status: 404,
    what: {
      en: 'metric history is not enabled on this cluster',
      ko: '이 클러스터에는 지표 이력이 설정되어 있지 않습니다',
    },
    hint: {
      en: 'set web.metrics.prometheus: true, then run hpcha-tui start --phase 6',
      ko: 'web.metrics.prometheus: true로 설정한 뒤 hpcha-tui start --phase 6을 실행하십시오',
    },
  },
  'history-away': {
    status: 502,
    what: {en: 'Prometheus on {node} is not responding: {why}', ko: '{node}의 Prometheus가 응답하지 않습니다: {why}'},
  },
  'metric-unknown': {
    status: 422,
    what: {en: 'unknown metric: {name}', ko: '{name} 지표는 없습니다'},
  },
  'run-unknown': {
    status: 404,
    what: {
      en: 'run {run} was not found on any controller',
      ko: '어느 컨트롤러에서도 실행 {run}을(를) 찾을 수 없습니다',
    },
  },
  'run-not-heard': {
    status: 503,
    what: {
      en: 'run {run} was started on another controller, and {hosts} could not be reached',
      ko: '실행 {run}은(는) 다른 컨트롤러에서 시작되었으며, {hosts}에 접속할 수 없습니다',
    },
    hint: {
      en: 'the run does not depend on this page; its result will be in the audit log',
      ko: '실행은 이 페이지와 무관하게 진행됩니다. 결과는 감사 로그에 남습니다',
    },
  },
  'log-elsewhere': {
    status: 404,
    what: {
      en: '{host} is not a controller that runs the web services (reported by {node})',
      ko: '{host}은(는) 웹 서비스를 실행하는 컨트롤러가 아닙니다({node}의 응답)',
    },
    hint: {
      en: 'run hpcha-tui logs in a terminal to read the logs of all controllers',
      ko: '터미널의 hpcha-tui logs로 모든 로그를 볼 수 있습니다',
    },
  },
} as const satisfies RefusalTable;

export const appRefusals = {
  'apps-off': {
    status: 404,
    what: {en: 'apps are not enabled', ko: '앱 기능이 꺼져 있습니다'},
    hint: {
      en: 'ask an administrator to set web.apps and run hpcha-tui setup',
      ko: '관리자가 web.apps를 설정하고 hpcha-tui setup을 실행해야 합니다',
    },
  },
  'app-unknown': {
    status: 404,
    what: {
      en: 'the app or template {id} does not exist or is not available to you',
      ko: '사용할 수 있는 앱 또는 템플릿이 아닙니다: {id}',
    },
  },
  'app-changed': {
    status: 409,
    what: {
      en: 'the app or template was changed after this page was loaded',
      ko: '이 페이지를 연 뒤에 내용이 바뀌었습니다',
    },
    hint: {en: 'reload the page and review the script', ko: '페이지를 새로 고친 뒤 스크립트를 확인하십시오'},
  },
  'app-lacks': {
    status: 422,
    what: {en: 'no node in the partition has {lacks}', ko: '노드에 없는 항목: {lacks}'},
    hint: {
      en: 'choose another partition, or ask an administrator to install it',
      ko: '다른 파티션을 고르거나 관리자에게 설치를 요청하십시오',
    },
  },
  'template-foreign': {
    status: 403,
    what: {en: 'this template belongs to another user', ko: '다른 사용자의 템플릿입니다'},
    hint: {en: 'save it as a copy', ko: '사본으로 저장하십시오'},
  },
  'template-not-shell': {
    status: 422,
    what: {
      en: 'a script with input fields must be an sh or bash script',
      ko: '입력 항목이 있는 스크립트는 sh 또는 bash 스크립트여야 합니다',
    },
  },
  'script-syntax': {
    status: 422,
    what: {en: 'the script has a syntax error: {why}', ko: '스크립트에 문법 오류가 있습니다: {why}'},
  },
  'script-gone': {
    status: 404,
    what: {en: 'Slurm no longer has the script of job {id}', ko: 'Slurm에 {id} 작업의 스크립트가 남아 있지 않습니다'},
    hint: {
      en: 'Slurm keeps job scripts only if AccountingStoreFlags includes job_script',
      ko: 'AccountingStoreFlags에 job_script가 있어야 스크립트가 보관됩니다',
    },
  },
  'session-unknown': {
    status: 404,
    what: {en: 'you have no running session with this ID', ko: '실행 중인 내 세션이 아닙니다'},
  },
  'session-away': {
    status: 409,
    what: {en: 'the session on {host} is not responding', ko: '{host}의 세션이 응답하지 않습니다'},
    hint: {en: 'check on the Apps page whether it is still running', ko: '앱 페이지에서 세션이 끝났는지 확인하십시오'},
  },
  'sessions-too-many': {
    status: 409,
    what: {
      en: 'you have reached the limit of {limit} concurrent sessions',
      ko: '세션은 동시에 {limit}개까지 쓸 수 있습니다',
    },
    hint: {en: 'stop a session first', ko: '먼저 세션 하나를 종료하십시오'},
  },
  'sessions-exposed': {
    status: 409,
    what: {en: 'other users have access to {path}', ko: '다른 사용자가 접근할 수 있는 디렉터리입니다: {path}'},
    hint: {en: 'the directory must be owned by you and have mode 0700', ko: '본인 소유이고 권한이 0700이어야 합니다'},
  },
  'extension-refused': {
    status: 403,
    what: {
      en: 'only a Slurm operator can extend the time limit of a job',
      ko: 'Slurm 운영자만 작업 시간을 늘릴 수 있습니다',
    },
    hint: {
      en: 'ask an operator to extend job {id}, or save your work and start again',
      ko: '운영자에게 {id} 작업의 연장을 요청하거나, 저장한 뒤 다시 시작하십시오',
    },
  },
} as const satisfies RefusalTable;
