// What commands say besides plans and findings.

import type {FindingLevel} from '../core/finding.ts';
import {defineTexts, type Language} from '../core/message.ts';

export const runText = defineTexts({
  safe: {en: 'safe', ko: '안전'},
  disruptive: {en: 'disruptive', ko: '일시 중단'},
  destructive: {en: 'destructive', ko: '고위험'},
  'level.ok': {en: 'ok', ko: '정상'},
  'level.warning': {en: 'warning', ko: '경고'},
  'level.critical': {en: 'critical', ko: '심각'},
  'level.unknown': {en: 'unknown', ko: '확인 불가'},
  'level.info': {en: 'note', ko: '참고'},
  mayLose: {en: 'what may be lost', ko: '잃을 수 있는 것'},
  phase: {en: 'phase {number}', ko: '{number}단계'},
  rolling: {en: 'one host at a time', ko: '한 대씩'},
  refused: {en: 'refused, nothing was changed:', ko: '거부됨, 바뀐 것 없음:'},
  override: {en: 'it may be overridden:', ko: '강제하려면:'},
  seenLater: {en: 'cannot be seen before the steps above are done ({why})', ko: '위 스텝이 끝나야 볼 수 있음 ({why})'},
  evidence: {
    en: 'this only collects evidence: {why}. What follows depends on it.',
    ko: '근거만 모으는 계획: {why}. 다음은 그 결과에 달려 있습니다.',
  },
  evidenceFirst: {en: 'first some evidence is collected: {why}', ko: '먼저 근거를 모음: {why}'},
  undecided: {
    en: 'nothing was decided: evidence was collected {times} times, and still {why}\n  do: the same command again; hpcha-tui runs list names what was collected\n',
    ko: '결정하지 못했습니다. 근거를 {times}번 모았지만 여전히: {why}\n  조치: 같은 명령을 다시 실행하십시오. 모은 것은 hpcha-tui runs list에 있습니다\n',
  },
  dryRun: {en: 'dry run, nothing was changed; it would be:', ko: '모의 실행, 바뀐 것 없음. 실행하면:'},
  started: {
    en: 'run {run}: {title} ({steps} steps, by {actor}{because})',
    ko: '실행 {run}: {title} (스텝 {steps}개, 실행자 {actor}{because})',
  },
  because: {en: ', reason: {reason}', ko: ', 이유: {reason}'},
  locked: {en: 'locked on {hosts} (epoch {epoch})', ko: '잠금: {hosts} (epoch {epoch})'},
  cancelAsked: {
    en: 'cancel asked for by {by}: the steps that run are finished, no other is begun',
    ko: '중단 요청 ({by}): 진행 중인 스텝까지만 하고 더 시작하지 않음',
  },
  'ended.done': {en: 'done after {seconds} s', ko: '완료, {seconds}초 걸림'},
  'ended.failed': {en: 'failed after {seconds} s', ko: '실패, {seconds}초 걸림'},
  'ended.unknown': {en: 'how it ended is not known after {seconds} s', ko: '결과를 알 수 없음, {seconds}초 걸림'},
  'ended.cancelled': {en: 'cancelled after {seconds} s', ko: '중단됨, {seconds}초 걸림'},
  'step.changed': {en: 'changed', ko: '변경'},
  'step.unchanged': {en: 'unchanged', ko: '그대로'},
  'step.failed': {en: 'failed', ko: '실패'},
  'step.unknown': {en: 'unknown', ko: '알 수 없음'},
  'step.skipped': {en: 'skipped', ko: '건너뜀'},
  notBegun: {en: 'not begun', ko: '시작 안 함'},
  carryOut: {en: 'carry it out? [y/N] ', ko: '실행할까요? [y/N] '},
  reason: {en: 'reason: ', ko: '이유: '},
  type: {en: 'type {name} to confirm: ', ko: '확인하려면 {name} 입력: '},
  gone: {
    en: 'run {run}: its Runner is gone and left no end in the journal: how the last step ended is not known.',
    ko: '실행 {run}: 실행 프로세스가 결과를 남기지 않고 종료되어 마지막 스텝의 결과를 알 수 없습니다.',
  },
  goneRemedy: {
    en: 'hpcha-tui runs release {run}, then the same command again: it does what is still missing',
    ko: 'hpcha-tui runs release {run} 뒤 같은 명령을 다시 실행하면 남은 일을 합니다',
  },
  left: {
    en: 'left run {run}, it goes on: hpcha-tui runs attach {run}',
    ko: '실행 {run}에서 나왔습니다. 실행은 계속됩니다: hpcha-tui runs attach {run}',
  },
  asking: {
    en: 'asking run {run} to stop after the steps that run now; Ctrl-C again leaves it to finish by itself',
    ko: '실행 {run}에 지금 스텝까지만 하도록 요청함. Ctrl-C를 다시 누르면 두고 나갑니다',
  },
  noEnd: {
    en: 'its Runner is gone and left no end: how the last step ended is not known',
    ko: '실행 프로세스가 종료되어 마지막 스텝의 결과를 알 수 없음',
  },
  goesOn: {en: 'it is still running: hpcha-tui runs attach {run}', ko: '아직 실행 중: hpcha-tui runs attach {run}'},
  error: {en: 'error', ko: '오류'},
  remedy: {en: 'do', ko: '조치'},
  bug: {
    en: 'this is a fault of hpcha-tui itself; run it again with -v for the trace',
    ko: 'hpcha-tui 자체의 결함입니다. -v로 다시 실행하면 추적 정보가 나옵니다',
  },
  'lock.unseen': {
    en: '{host} does not answer: its lock is not known ({why})',
    ko: '{host}이(가) 응답하지 않아 잠금 상태를 알 수 없습니다({why})',
  },
  'lock.none': {en: 'no controller that answers is locked', ko: '응답하는 컨트롤러 중 잠긴 서버가 없습니다'},
  'lock.held': {en: 'lock of {holder}', ko: '잠금: {holder}'},
  'lock.orphaned': {en: 'orphaned lock of {holder}', ko: '실행 프로세스가 없는 잠금: {holder}'},
  'lock.ask': {
    en: 'is that Runner certainly gone, and shall its lock be released? [y/N] ',
    ko: '그 실행 프로세스가 확실히 종료되었습니까? 잠금을 해제할까요? [y/N] ',
  },
  'lock.released': {
    en: 'released on {hosts}; now the same command again does what is still missing',
    ko: '{hosts}의 잠금을 해제했습니다. 같은 명령을 다시 실행하면 남은 일을 합니다',
  },
});

export const verdictText = defineTexts({
  tolerance: {en: 'may lose', ko: '장애 허용'},
  info: {en: 'info', ko: '정보'},
  bare: {en: 'nothing is deployed', ko: '배포된 서비스가 없음'},
  'mayLose.unknown': {en: 'not known how many controllers may still fail', ko: '추가 고장 허용 수를 알 수 없음'},
  'mayLose.0': {en: 'no further controller may fail', ko: '더 이상 컨트롤러가 고장 나면 안 됨'},
  'mayLose.1': {en: 'may lose 1 more controller', ko: '컨트롤러 1대까지 더 고장 나도 됨'},
  'mayLose.several': {en: 'may lose {count} more controllers', ko: '컨트롤러 {count}대까지 더 고장 나도 됨'},
  'canStop.0': {
    en: '{host} may be stopped: every service goes on, and another controller may still fail',
    ko: '{host}: 중지 가능: 모든 서비스가 이어지고 컨트롤러가 한 대 더 고장 나도 됨',
  },
  'canStop.1': {
    en: '{host} may be stopped, but until it is back nothing else may fail',
    ko: '{host}: 중지 가능, 단 돌아올 때까지 다른 것이 고장 나면 안 됨',
  },
  'canStop.2': {en: '{host} must not be stopped now', ko: '{host}: 지금 중지하면 안 됨'},
});

export const loginText = defineTexts({
  believe: {
    en: 'Compare them with ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub on each console. Believe them? [y/N] ',
    ko: '각 서버 콘솔의 ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub 결과와 비교하십시오. 신뢰하시겠습니까? [y/N] ',
  },
  password: {
    en: 'password for ssh to {hosts} (asked once, written nowhere): ',
    ko: '{hosts}의 ssh 비밀번호(한 번만 묻고 저장하지 않습니다): ',
  },
  newKey: {
    en: 'There is no ssh key yet: {path} will be made, without a passphrase.',
    ko: 'ssh 키가 없습니다. {path}에 암호 없는 새 키를 만듭니다.',
  },
  firstPassword: {
    en: 'The web services have their first administrator. The password is for the first sign-in, where a new one is asked for;\nit is kept nowhere and shown only here:',
    ko: '웹 서비스의 첫 관리자가 만들어졌습니다. 아래 비밀번호는 첫 로그인용이며, 로그인하면 새 비밀번호를 정해야 합니다.\n어디에도 저장되지 않고 지금 한 번만 표시됩니다:',
  },
  newPassword: {
    en: 'The password is for one sign-in, where a new one is asked for; it is kept nowhere and shown only here:',
    ko: '아래 비밀번호는 한 번만 쓸 수 있으며, 로그인하면 새 비밀번호를 정해야 합니다. 어디에도 저장되지 않고 지금 한 번만 표시됩니다:',
  },
  doubt: {
    en: '(How that step ended is not known: if it does not open, run the same again.)',
    ko: '(이 스텝이 어떻게 끝났는지 알 수 없습니다. 로그인되지 않으면 다시 실행하십시오.)',
  },
});

export const oldFileText = defineTexts({
  head: {
    en: 'a file of the old scripts, used as it is: {keys} keys',
    ko: '이전 스크립트의 설정 파일을 그대로 사용합니다: 키 {keys}개',
  },
  used: {en: '{used} used, {translated} of them translated', ko: '사용 {used}개(변환 {translated}개 포함)'},
  without: {en: '{count} without effect', ko: '효과 없음 {count}개'},
  unknown: {en: '{count} unknown', ko: '알 수 없음 {count}개'},
  decisions: {en: '{count} to decide', ko: '결정 필요 {count}건'},
  next: {
    en: "every key: config check --all; today's format: config import",
    ko: '모든 키 보기: config check --all, 현재 형식으로 저장: config import',
  },
  unread: {en: '{count} were never read by the old scripts', ko: '{count}개: 이전 스크립트도 읽지 않음'},
  fixed: {en: '{count} have one right value, which this program sets', ko: '{count}개: 프로그램이 정해진 값을 사용함'},
  seen: {en: '{count} are read from the machines', ko: '{count}개: 서버에서 직접 읽음'},
  site: {
    en: '{count} belong to other software beside the cluster',
    ko: '{count}개: 클러스터와 별도로 설치하는 소프트웨어',
  },
  'own-words': {
    en: '{count} have no one meaning: write them under slurm.options, alerts, packages or files',
    ko: '{count}개: 뜻이 하나로 정해지지 않음: slurm.options, alerts, packages, files에 직접 적으십시오',
  },
});

export function levelText(language: Language, level: FindingLevel): string {
  return level === 'info' ? verdictText(language, level) : runText(language, `level.${level}`);
}

// What `config absorb` says.

export const absorbText = defineTexts({
  old: {en: 'a file of the old scripts is not changed', ko: '이전 스크립트의 설정 파일은 수정하지 않습니다'},
  none: {en: 'nothing was added by hand on the machines', ko: '서버에서 손으로 추가한 설정이 없습니다'},
  left: {en: 'not taken: {text} ({path} on {hosts})', ko: '가져오지 않음: {text} ({hosts}의 {path})'},
  why: {
    en: 'Those follow from other keys, differ between machines, or are lines for the file of web.nginx_include. Settle them by hand, or drop them with --override SettingsByHand.',
    ko: '다른 키로 정해지는 값이거나, 서버마다 다르거나, web.nginx_include 파일에 넣을 줄입니다. 직접 정리하거나 --override SettingsByHand로 버리십시오.',
  },
  written: {
    en: '{count} settings were taken into {file}; what it was is in {before}. Next: hpcha-tui setup --dry-run',
    ko: '설정 {count}개를 {file}에 넣었습니다. 이전 내용은 {before}에 있습니다. 다음: hpcha-tui setup --dry-run',
  },
});

// What the command `bundle` says.

export const bundleText = defineTexts({
  release: {en: 'there is no such release; known are {known}', ko: '그런 릴리스는 없습니다. 가능한 값: {known}'},
  name: {en: 'this is no name of a package', ko: '패키지 이름이 아닙니다'},
  keyring: {
    en: "the archive's signatures cannot be checked without {file}",
    ko: '{file}이(가) 없어 저장소 서명을 확인할 수 없습니다',
  },
  reading: {en: 'reading the package lists of {title} …', ko: '{title}의 패키지 목록을 읽는 중 …'},
  done: {
    en: '{count} packages of {title} ({size}) and the program are in {folder}\nCarry the folder over, check it there with sha256sum --quiet -c SHA256SUMS, and name it in the configuration:\n  packages:\n    offline: {folder}',
    ko: '{title} 패키지 {count}개({size})와 프로그램을 {folder}에 모았습니다\n폴더를 옮긴 뒤 sha256sum --quiet -c SHA256SUMS로 확인하고 설정에 적으십시오:\n  packages:\n    offline: {folder}',
  },
});

// What `discover` says and asks.

export const discoverText = defineTexts({
  reading: {en: 'reading {host} …', ko: '{host} 읽는 중 …'},
  unreached: {
    en: '{host} could not be asked ({why}): it is described by what the others say. Check its entry.',
    ko: '{host}에 접속하지 못했습니다({why}). 다른 컨트롤러의 정보로 작성했으니 항목을 확인하십시오.',
  },
  unresolved: {
    en: 'Left out, because their names have no address: {nodes}',
    ko: '이름의 주소를 찾지 못해 제외한 노드: {nodes}',
  },
  vip: {en: 'Which is the virtual address? Found: {found}', ko: '가상 IP는 무엇입니까? 찾은 값: {found}'},
  volume: {
    en: 'Which volume does the cluster rest on? Found: {found}',
    ko: '클러스터가 사용하는 볼륨은 무엇입니까? 찾은 값: {found}',
  },
  password: {en: "MariaDB's root password on {host}: ", ko: '{host}의 MariaDB root 비밀번호: '},
  noPassword: {
    en: 'MariaDB could not be asked ({why}). If its root has a password, write it as DB_ROOT_PASSWORD into the file.',
    ko: 'MariaDB에 질의하지 못했습니다({why}). root 비밀번호가 있으면 파일의 DB_ROOT_PASSWORD에 적으십시오.',
  },
  nothing: {
    en: 'it has none of GlusterFS, Galera, Redis, slurmctld and keepalived',
    ko: 'GlusterFS, Galera, Redis, slurmctld, keepalived 중 어느 것도 없습니다',
  },
  nothingHint: {
    en: 'name a head node; for bare machines: hpcha-tui config init',
    ko: '헤드 노드를 지정하십시오. 빈 서버라면: hpcha-tui config init',
  },
  target: {en: 'expected [USER@]HOST[:PORT]', ko: '[USER@]HOST[:PORT] 형식이어야 합니다'},
  written: {
    en: '{file} written with mode 0600; nothing on the cluster was changed. Next: hpcha-tui status --config {file}',
    ko: '{file} 파일을 모드 0600으로 작성했습니다. 클러스터는 변경하지 않았습니다. 다음: hpcha-tui status --config {file}',
  },
});
