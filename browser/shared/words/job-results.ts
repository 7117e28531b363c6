// The texts about arrays, failures, resource usage and running a job again.

import type {Messages} from '../../../src/base/core/message.ts';

export const jobResultTexts = {
  'array.tasks': {en: 'Tasks', ko: '태스크'},
  'array.count': {en: 'Count', ko: '개수'},
  'array.in-state': {en: '{count} {state}', ko: '{state} {count}개'},
  'array.task': {en: 'Task {task}: {result}', ko: '태스크 {task}: {result}'},
  'array.range': {en: 'Tasks in the grid', ko: '표시할 태스크'},
  'array.link': {en: 'Array {id}', ko: '배열 {id}'},
  'array.incomplete': {en: 'incomplete', ko: '일부만 표시'},
  'array.partial': {
    en: 'Accounting (slurmdbd) did not list this array completely, so some finished tasks are missing.',
    ko: '어카운팅(slurmdbd)에서 이 배열을 모두 읽지 못해 종료된 태스크 일부가 빠져 있습니다.',
  },
  'array.failed': {
    en: 'Failed tasks: {count} of {total}. Open one to see its cause and its output.',
    ko: '태스크 {total}개 중 {count}개가 실패했습니다. 태스크를 열면 원인과 출력을 볼 수 있습니다.',
  },
  'array.cancel-all': {
    en: 'All running and pending tasks of the array will be cancelled.',
    ko: '배열의 실행 중인 태스크와 대기 중인 태스크가 모두 취소됩니다.',
  },
  'result.exit': {en: 'exit code {code}', ko: '종료 코드 {code}'},
  'result.signal': {en: 'signal {signal}', ko: '시그널 {signal}'},
  'result.output': {en: 'no output file', ko: '출력 파일 생성 실패'},
  'result.rejected': {en: 'never started', ko: '시작되지 않음'},
  'request.cpus': {en: '{count} CPUs', ko: 'CPU {count}개'},
  'request.one-cpu': {en: '1 CPU', ko: 'CPU 1개'},
  'request.memory': {en: '{memory} of memory', ko: '메모리 {memory}'},
  'request.gpus': {en: '{count} GPUs', ko: 'GPU {count}개'},
  'request.one-gpu': {en: '1 GPU', ko: 'GPU 1개'},
  'cause.memory': {
    en: 'The job was killed because it used more memory than it requested ({memory}). Request more memory.',
    ko: '요청한 메모리({memory})보다 많이 사용해 작업이 종료되었습니다. 메모리를 더 요청하세요.',
  },
  'cause.time': {
    en: 'The job was killed at its time limit ({limit}). Request more time, or let it continue from a checkpoint.',
    ko: '시간 제한({limit})에 도달해 작업이 종료되었습니다. 시간을 더 요청하거나 체크포인트에서 이어 실행하세요.',
  },
  'cause.deadline': {
    en: 'The job could not finish before its deadline. Set a later deadline or a shorter time limit.',
    ko: '마감 시각 전에 끝낼 수 없었습니다. 마감을 늦추거나 시간 제한을 줄이세요.',
  },
  'cause.node': {
    en: 'A node of the job failed ({nodes}). You need not change anything: run the job again.',
    ko: '작업의 노드({nodes})에 장애가 발생했습니다. 바꿀 것 없이 다시 실행하세요.',
  },
  'cause.preempted': {
    en: 'A job with a higher priority took its resources. Run it again, or choose another partition or QOS.',
    ko: '우선순위가 높은 작업에 자원을 내주었습니다. 다시 실행하거나 다른 파티션이나 QOS를 선택하세요.',
  },
  'cause.rejected': {
    en: 'No node was assigned to this request for {request}. Usually the partition has no such node: request less, or choose another partition.',
    ko: '요청({request})에 노드가 할당되지 않았습니다. 대개 파티션에 그만한 노드가 없는 경우입니다. 요청을 줄이거나 다른 파티션을 선택하세요.',
  },
  'cause.output': {
    en: 'Slurm could not create the output file {path}, so the script never ran. Create its directory, and check that you may write there.',
    ko: 'Slurm이 출력 파일 {path}을(를) 만들지 못해 스크립트가 실행되지 않았습니다. 디렉터리를 만들고 쓰기 권한을 확인하세요.',
  },
  'cause.killed': {
    en: 'A program was killed with SIGKILL, which often means that memory ran out. Compare its usage with the request ({memory}).',
    ko: '프로그램이 SIGKILL로 종료되었습니다. 메모리가 부족했을 수 있으니 사용량을 요청({memory})과 비교하세요.',
  },
  'cause.crashed': {
    en: 'A program crashed with a segmentation fault or an abort. See the output, and check its input and libraries.',
    ko: '프로그램이 세그멘테이션 오류나 abort로 중단되었습니다. 출력을 보고 입력과 라이브러리를 확인하세요.',
  },
  'cause.signal': {
    en: 'The script was killed by signal {signal}. See the output for the cause.',
    ko: '스크립트가 시그널 {signal}(으)로 종료되었습니다. 출력에서 원인을 확인하세요.',
  },
  'cause.not-found': {
    en: 'Exit code 127 means that a command was not found. Check its path, or begin the script with #!/bin/bash -l to load your profile.',
    ko: '종료 코드 127은 명령을 찾지 못했다는 뜻입니다. 경로를 확인하거나 스크립트를 #!/bin/bash -l로 시작해 프로필을 읽으세요.',
  },
  'cause.not-executable': {
    en: 'Exit code 126 means that a command could not be executed. Check its permissions.',
    ko: '종료 코드 126은 명령을 실행할 수 없다는 뜻입니다. 실행 권한을 확인하세요.',
  },
  'cause.exit': {
    en: 'The script exited with code {code}. See the output for the cause.',
    ko: '스크립트가 종료 코드 {code}(으)로 끝났습니다. 출력에서 원인을 확인하세요.',
  },
  'used.title': {en: 'Used and requested', ko: '사용량과 요청량'},
  'used.of': {en: '{used} of {requested}', ko: '{requested} 중 {used}'},
  'used.average': {en: '{used} of {requested} on average', ko: '{requested}개 중 평균 {used}개'},
  'used.peak': {en: '{used} of {requested} at its peak', ko: '{requested} 중 최대 {used}'},
  'used.unmeasured': {en: 'not measured', ko: '측정값 없음'},
  'used.note': {
    en: 'Slurm takes a sample every 30 seconds by default, so it can miss a short job or a brief peak.',
    ko: 'Slurm은 기본적으로 30초마다 측정하므로 짧은 작업이나 순간적인 최댓값은 놓칠 수 있습니다.',
  },
  'again.all': {en: 'Run again', ko: '다시 실행'},
  'again.failed': {en: 'Run the failed tasks again', ko: '실패한 태스크 다시 실행'},
  'again.copy': {en: 'Copy into Submit', ko: '제출 양식에 복사'},
  'again.overwrites': {
    en: 'The new job can overwrite the result files of this one.',
    ko: '새 작업이 이 작업의 결과 파일을 덮어쓸 수 있습니다.',
  },
  'again.origin.shell': {
    en: 'The job was submitted from a shell. The new job does not get the variables and modules of that shell.',
    ko: '셸에서 제출한 작업입니다. 새 작업에는 그 셸의 환경 변수와 모듈이 적용되지 않습니다.',
  },
  'again.origin.unknown': {
    en: 'Slurm does not have the job’s command line. The options were derived from its resources, so check them.',
    ko: 'Slurm에 작업의 명령줄이 없어 자원 정보로 옵션을 채웠습니다. 옵션을 확인하세요.',
  },
  'again.arguments': {
    en: 'This end of the command line was not copied: {arguments}. Put what the job needs of it into the script.',
    ko: '명령줄의 다음 부분은 복사되지 않았습니다: {arguments}. 필요한 값은 스크립트에 넣으세요.',
  },
} as const satisfies Messages;
