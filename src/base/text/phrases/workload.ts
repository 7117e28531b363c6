// Korean translations of the phrases of jobs, nodes, `exec` and `report`, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const workloadPhrases = definePhrases(() => ({
  'the output of {command} cannot be parsed': '{command}의 출력을 해석할 수 없습니다',
  'select one user or a shorter period': '사용자 한 명이나 더 짧은 기간을 지정하십시오',
  'no controller of this cluster runs Slurm': '이 클러스터에는 Slurm을 실행하는 컨트롤러가 없습니다',
  '{id} is not a job ID as squeue prints it': '{id}은(는) squeue가 표시하는 형식의 작업 ID가 아닙니다',
  'Slurm knows no job {id}': 'Slurm에 {id} 작업이 없습니다',
  'the job has not started': '작업이 아직 시작되지 않았습니다',
  'Slurm no longer has the script': 'Slurm에 스크립트가 더 이상 남아 있지 않습니다',
  'the job has no output file': '작업의 출력 파일이 없습니다',
  '--watch does not use sudo, which is needed to read the files of {user}':
    '{user}의 파일을 읽으려면 sudo가 필요하지만 --watch에서는 sudo를 쓰지 않습니다',
  'this needs the accounting, but slurm.accounting is off': '어카운팅이 필요하지만 slurm.accounting이 꺼져 있습니다',
  '{hosts} selects no host': '{hosts}에 해당하는 호스트가 없습니다',
  'run as {user}: {command}': '{user} 계정으로 실행: {command}',
  'run on {hosts} as {user}: {command}': '{hosts}에서 {user} 계정으로 실행: {command}',
  'Whatever the command changes. It cannot be rolled back.': '명령이 바꾸는 모든 것. 되돌릴 수 없습니다.',
  '{done} of {total} hosts have finished': '호스트 {total}대 중 {done}대 완료',
  'exit code {code}': '종료 코드 {code}',
  'no result': '결과 없음',
  'not run': '실행되지 않음',
  'one plan can change at most {count} jobs': '한 계획으로 바꿀 수 있는 작업은 최대 {count}개입니다',
  'hold {count} jobs: {jobs}': '작업 {count}개 보류: {jobs}',
  'release {count} jobs: {jobs}': '작업 {count}개 보류 해제: {jobs}',
  'cancel {count} jobs: {jobs}': '작업 {count}개 취소: {jobs}',
  'requeue {count} jobs: {jobs}': '작업 {count}개 재대기: {jobs}',
  'limit {count} jobs: {jobs}': '작업 {count}개의 제한 변경: {jobs}',
  'Results that these jobs have not saved yet.': '이 작업들이 아직 저장하지 않은 결과.',
  '{given} cannot be used with a job ID': '{given}은(는) 작업 ID와 함께 쓸 수 없습니다',
  '{given} requires a job ID': '{given}에는 작업 ID가 필요합니다',
  'the connection or the command timed out': '접속 또는 명령의 제한 시간이 지났습니다',
  'arbitrary commands must be run from a terminal': '임의의 명령은 터미널에서만 실행할 수 있습니다',
  'Exit code {code}. Press Enter to return to the console.': '종료 코드 {code}. Enter를 누르면 콘솔로 돌아갑니다.',
  'a recording contains no jobs or nodes': '녹화 파일에는 작업과 노드가 없습니다',
  'run this on the command line: hpcha-tui {command}': '명령줄에서 실행하십시오: hpcha-tui {command}',
  'omit --yes; the console always asks for confirmation': '--yes를 빼십시오. 콘솔은 항상 확인을 거칩니다',
  'the portal waits {seconds} s at most; choose a shorter period, or run hpcha-tui report':
    '포털은 최대 {seconds}초만 기다립니다. 기간을 줄이거나 hpcha-tui report를 실행하십시오',
  'the history on {host} was not read: {why}': '{host}의 이력을 읽지 못했습니다: {why}',
  'a file is damaged, or has the format of a later version': '파일이 손상되었거나 이후 버전의 형식입니다',
  'incidents are recorded by the web services on the controllers, and by an open console':
    '장애는 컨트롤러의 웹 서비스와 열려 있는 콘솔이 기록합니다',
  '{flag} {value} is not a date': '{flag} {value}: 날짜가 아닙니다',
  '{flag} {value} is before 1970, where the time of Slurm begins':
    '{flag} {value}: Slurm이 다루는 시각은 1970년부터입니다',
  'the period must start before it ends, and not in the future': '기간의 시작은 끝보다 앞서야 하며 미래일 수 없습니다',
  'the period must not exceed {count} months': '기간은 {count}개월을 넘을 수 없습니다',
  'the controllers have no history yet; their web services record it':
    '컨트롤러에 아직 이력이 없습니다. 이력은 웹 서비스가 기록합니다',
  'the drills are missing, because the audit log was not read on any controller':
    '어느 컨트롤러에서도 감사 로그를 읽지 못해 훈련 결과가 빠졌습니다',
  '{count} jobs without an end count as running, because the queue was not read: {why}':
    '큐를 조회하지 못해 종료 기록이 없는 작업 {count}개를 실행 중으로 집계했습니다: {why}',
  '{count} runaway jobs are not charged, because their end is unknown ({jobs}); hpcha-tui acknowledge-lost-jobs closes their records':
    '종료 시각을 알 수 없는 runaway 작업 {count}개({jobs})는 집계하지 않았습니다. hpcha-tui acknowledge-lost-jobs로 해당 기록을 종료 처리할 수 있습니다',
  'it needs root privileges': 'root 권한이 필요합니다',
  'the usage is missing: {why}': '사용량이 빠졌습니다: {why}',
  'give either --format or --json': '--format과 --json 중 하나만 지정하십시오',
  'reading the jobs of {month} ({number} of {count})': '{month}의 작업을 읽는 중 ({number}/{count})',
  'cannot write {path}: {why}': '{path}에 쓸 수 없습니다: {why}',
  '--use and --sort waste apply only to running jobs': '--use와 --sort waste는 실행 중인 작업에만 쓸 수 있습니다',
  'the use on {nodes} was not measured: {why}': '{nodes}의 사용률을 측정하지 못했습니다: {why}',
  'the console measures at most {count} nodes; the commands have the option --use':
    '콘솔은 노드를 최대 {count}대까지 측정합니다. 명령에서 --use 옵션을 사용하십시오',
  licence: '라이선스',
  seats: '전체',
  'used by jobs': '작업 사용',
  'outside Slurm': 'Slurm 밖',
  'free seats': '여유',
  'held by': '사용 중',
  'waiting for it': '대기 중',
  'the seats of {name} outside Slurm are not current ({host}): {why}':
    'Slurm 밖의 {name} 사용 수가 최신이 아닙니다({host}): {why}',
  'Licenses is also set under slurm.options or slurm.lines':
    'Licenses가 slurm.options나 slurm.lines에도 설정되어 있습니다',
  'move those licences to slurm.licenses': '그 라이선스를 slurm.licenses로 옮기십시오',
  'the accounting does not record the licence {name}': '어카운팅이 {name} 라이선스를 기록하지 않습니다',
  'add it to slurm.licenses, and write its name in lower case': 'slurm.licenses에 추가하고 이름을 소문자로 적으십시오',
  'Slurm: job mail and licences': 'Slurm: 작업 메일과 라이선스',
  'install the job mail service': '작업 메일 서비스 설치',
  'install the count of licence seats outside Slurm': 'Slurm 밖의 라이선스 사용 수 집계 설치',
  'remove {unit} if it is installed': '{unit}이(가) 설치되어 있으면 제거',
  '{count} events of Slurm jobs': 'Slurm 작업 이벤트 {count}건',
  '{count} more events are not listed. sacct shows all jobs.':
    '이벤트 {count}건은 생략했습니다. 모든 작업은 sacct로 볼 수 있습니다.',
  'The user {user} requested this mail on the cluster {cluster}.':
    '{cluster} 클러스터의 {user} 사용자가 요청한 메일입니다.',
  'CPU efficiency: {percent}% ({used} of {requested})': 'CPU 효율: {percent}% ({requested} 중 {used})',
  'Memory efficiency: {percent}% ({used} of {requested})': '메모리 효율: {percent}% ({requested} 중 {used})',
  'Memory efficiency: not measured': '메모리 효율: 측정값 없음',
}));
