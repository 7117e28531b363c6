// The output of commands, apart from plans and findings.

import type {FindingLevel} from '../core/level.ts';
import type {Language} from '../core/message.ts';
import {defineTexts} from '../core/message-catalogue.ts';

export const runText = defineTexts({
  safe: {en: 'safe', ko: '안전'},
  disruptive: {en: 'disruptive', ko: '일시 중단'},
  destructive: {en: 'destructive', ko: '고위험'},
  'level.ok': {en: 'ok', ko: '정상'},
  'level.warning': {en: 'warning', ko: '경고'},
  'level.critical': {en: 'critical', ko: '심각'},
  'level.unknown': {en: 'unknown', ko: '확인 불가'},
  'level.info': {en: 'note', ko: '참고'},
  mayLose: {en: 'what may be lost', ko: '손실 가능성'},
  phase: {en: 'phase {number}', ko: '{number}단계'},
  rolling: {en: 'one host at a time', ko: '한 대씩'},
  refused: {en: 'refused; nothing was changed:', ko: '거부됨, 변경 사항 없음:'},
  override: {en: 'to override:', ko: '강제 진행:'},
  seenLater: {
    en: 'cannot be checked until the steps above have run ({why})',
    ko: '위 스텝을 실행해야 확인 가능({why})',
  },
  evidence: {
    en: 'this plan only collects evidence: {why}. The next steps depend on the result.',
    ko: '상태 정보만 수집하는 계획입니다: {why}. 다음 스텝은 그 결과에 따라 정해집니다.',
  },
  evidenceFirst: {en: 'collecting evidence first: {why}', ko: '먼저 상태 정보를 수집합니다: {why}'},
  undecided: {
    en: 'no plan could be made after collecting evidence {times} times: {why}\n  do: run the command again; hpcha-tui runs list shows the runs that collected evidence\n',
    ko: '상태 정보를 {times}번 수집했지만 계획을 만들지 못했습니다: {why}\n  조치: 같은 명령을 다시 실행하십시오. 수집 기록은 hpcha-tui runs list에 있습니다\n',
  },
  stepCount: {
    en: 'steps: {steps}, checks: {checks}, hosts: {hosts}. --dry-run shows what each step would change.',
    ko: '스텝 {steps}개, 점검 {checks}개, 서버 {hosts}대. 스텝별 변경 내용은 --dry-run으로 확인할 수 있습니다.',
  },
  diffsOmitted: {
    en: 'The differences in the files are long, so they are left out. --verbose prints them.',
    ko: '파일의 변경 내용이 길어 생략했습니다. --verbose로 출력할 수 있습니다.',
  },
  dryRun: {en: 'dry run; nothing was changed. Expected result:', ko: '모의 실행, 변경 사항 없음. 예상 결과:'},
  started: {
    en: 'run {run}: {title} ({steps} steps, by {actor}{because})',
    ko: '실행 {run}: {title} (스텝 {steps}개, 실행자 {actor}{because})',
  },
  because: {en: ', reason: {reason}', ko: ', 이유: {reason}'},
  locked: {en: 'locked on {hosts} (epoch {epoch})', ko: '잠금: {hosts} (epoch {epoch})'},
  cancelAsked: {
    en: 'cancellation requested by {by}: running steps will finish, and no new step will start',
    ko: '중단 요청({by}): 진행 중인 스텝까지만 마치고 중단합니다',
  },
  'ended.done': {en: 'done after {seconds} s', ko: '완료, {seconds}초 걸림'},
  'ended.failed': {en: 'failed after {seconds} s', ko: '실패, {seconds}초 걸림'},
  'ended.unknown': {en: 'outcome unknown after {seconds} s', ko: '결과 확인 불가, {seconds}초 걸림'},
  'ended.cancelled': {en: 'cancelled after {seconds} s', ko: '중단됨, {seconds}초 걸림'},
  'step.changed': {en: 'changed', ko: '변경'},
  'step.unchanged': {en: 'unchanged', ko: '변경 없음'},
  'step.passed': {en: 'passed', ko: '통과'},
  'step.failed': {en: 'failed', ko: '실패'},
  'step.unknown': {en: 'unknown', ko: '확인 불가'},
  'step.skipped': {en: 'skipped', ko: '건너뜀'},
  'snapshots.none': {
    en: 'The repository has no snapshot of this cluster. Run hpcha-tui backup to take one.',
    ko: '저장소에 이 클러스터의 스냅샷이 없습니다. hpcha-tui backup으로 생성하십시오.',
  },
  'packages.title': {
    en: 'packages to upgrade, as of the last apt-get update on each host:',
    ko: '업그레이드할 패키지(각 호스트의 마지막 apt-get update 기준):',
  },
  'packages.none': {en: 'none', ko: '없음'},
  'packages.removed': {en: '{name} (removed)', ko: '{name}(제거)'},
  'packages.unchecked': {en: 'could not be checked ({why})', ko: '확인하지 못함({why})'},
  notBegun: {en: 'not started', ko: '시작 안 함'},
  carryOut: {en: 'run this plan? [y/N] ', ko: '실행할까요? [y/N] '},
  reason: {en: 'reason: ', ko: '이유: '},
  type: {en: 'type {name} to confirm: ', ko: '확인하려면 {name} 입력: '},
  gone: {
    en: 'run {run}: the Runner exited without recording a result, so the outcome of the last step is unknown.',
    ko: '실행 {run}: 실행 프로세스가 결과를 남기지 않고 종료되어 마지막 스텝의 결과를 알 수 없습니다.',
  },
  goneRemedy: {
    en: 'run hpcha-tui runs release {run}, then repeat the command; completed steps are skipped',
    ko: 'hpcha-tui runs release {run} 실행 후 같은 명령을 다시 실행하십시오. 완료된 스텝은 건너뜁니다',
  },
  left: {
    en: 'detached from run {run}, which is still running: hpcha-tui runs attach {run}',
    ko: '실행 {run}에서 나왔습니다. 실행은 계속됩니다: hpcha-tui runs attach {run}',
  },
  asking: {
    en: 'stopping run {run} after its current steps; press Ctrl-C again to detach without waiting',
    ko: '실행 {run}을(를) 진행 중인 스텝까지만 마치고 중단합니다. 기다리지 않고 나가려면 Ctrl-C를 다시 누르십시오',
  },
  noEnd: {
    en: 'the Runner exited without recording a result, so the outcome of the last step is unknown',
    ko: '실행 프로세스가 종료되어 마지막 스텝의 결과를 알 수 없음',
  },
  goesOn: {
    en: 'the run is still in progress: hpcha-tui runs attach {run}',
    ko: '아직 실행 중: hpcha-tui runs attach {run}',
  },
  error: {en: 'error', ko: '오류'},
  remedy: {en: 'do', ko: '조치'},
  bug: {
    en: 'this is a bug in hpcha-tui; run the command again with -v for a stack trace',
    ko: 'hpcha-tui 자체의 결함입니다. -v로 다시 실행하면 추적 정보가 나옵니다',
  },
  'lock.unseen': {
    en: '{host} is unreachable, so its lock state is unknown ({why})',
    ko: '{host}이(가) 응답하지 않아 잠금 상태를 알 수 없습니다({why})',
  },
  'lock.none': {en: 'no reachable controller is locked', ko: '응답하는 컨트롤러 중 잠긴 서버가 없습니다'},
  'lock.held': {en: 'lock held by {holder}', ko: '잠금: {holder}'},
  'lock.orphaned': {en: 'stale lock held by {holder}', ko: '실행 프로세스가 없는 잠금: {holder}'},
  'lock.ask': {
    en: 'release the lock only if you are sure that its Runner has exited. Release it? [y/N] ',
    ko: '그 실행 프로세스가 확실히 종료되었습니까? 잠금을 해제할까요? [y/N] ',
  },
  'lock.released': {
    en: 'lock released on {hosts}; repeat the original command to finish the remaining steps',
    ko: '{hosts}의 잠금을 해제했습니다. 원래 명령을 다시 실행하면 남은 스텝이 진행됩니다',
  },
});

export const verdictText = defineTexts({
  tolerance: {en: 'tolerance', ko: '장애 허용'},
  info: {en: 'info', ko: '정보'},
  bare: {en: 'nothing is deployed', ko: '배포된 서비스가 없음'},
  'mayLose.unknown': {en: 'fault tolerance: unknown', ko: '장애 허용: 확인 불가'},
  'mayLose.0': {en: 'fault tolerance: 0 controllers', ko: '장애 허용: 0대'},
  'mayLose.1': {en: 'fault tolerance: 1 controller', ko: '장애 허용: 1대'},
  'mayLose.several': {en: 'fault tolerance: {count} controllers', ko: '장애 허용: {count}대'},
  'canStop.0': {
    en: '{host} can be stopped: all services stay available and still tolerate another controller failure',
    ko: '{host}: 중지 가능. 모든 서비스가 유지되며 컨트롤러 장애를 한 대 더 견딜 수 있습니다',
  },
  'canStop.1': {
    en: '{host} can be stopped, but the cluster has no fault tolerance until it is back',
    ko: '{host}: 중지 가능. 단, 복귀할 때까지 추가 장애를 견딜 수 없습니다',
  },
  'canStop.2': {en: '{host} must not be stopped now', ko: '{host}: 지금 중지하면 안 됩니다'},
});

/** The table of `health`. Its JSON output keeps the IDs of the statuses. */
export const healthText = defineTexts({
  service: {en: 'service', ko: '서비스'},
  port: {en: 'port', ko: '포트'},
  path: {en: 'path', ko: '경로'},
  'status.ok': {en: 'ok', ko: '정상'},
  'status.degraded': {en: 'degraded', ko: '기능 저하'},
  'status.failed': {en: 'failed', ko: '실패'},
  'status.lost': {en: 'unreachable', ko: '접속 불가'},
  'status.silent': {en: 'unresponsive', ko: '응답 없음'},
  'status.not-deployed': {en: 'not deployed', ko: '미배포'},
  'status.not-asked': {en: 'not checked', ko: '조회 안 함'},
  'status.not-enabled': {en: 'disabled', ko: '사용 안 함'},
});

export const loginText = defineTexts({
  believe: {
    en: 'Compare these fingerprints with the output of ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub on each host. Trust them? [y/N] ',
    ko: '각 서버 콘솔의 ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub 결과와 비교하십시오. 신뢰하시겠습니까? [y/N] ',
  },
  password: {
    en: 'SSH password for {hosts} (used once, not stored): ',
    ko: '{hosts}의 ssh 비밀번호(한 번만 묻고 저장하지 않습니다): ',
  },
  newKey: {
    en: 'No SSH key was found. {path} will be created without a passphrase.',
    ko: 'ssh 키가 없습니다. {path}에 암호 없는 새 키를 만듭니다.',
  },
  firstPassword: {
    en: 'The first portal administrator was created. You must change this one-time password at the first sign-in.\nIt is not stored and is shown only once:',
    ko: '웹 서비스의 첫 관리자가 만들어졌습니다. 아래 비밀번호는 첫 로그인용이며, 로그인하면 새 비밀번호를 정해야 합니다.\n어디에도 저장되지 않고 지금 한 번만 표시됩니다:',
  },
  newPassword: {
    en: 'This one-time password must be changed at the next sign-in. It is not stored and is shown only once:',
    ko: '아래 비밀번호는 한 번만 쓸 수 있으며, 로그인하면 새 비밀번호를 정해야 합니다. 어디에도 저장되지 않고 지금 한 번만 표시됩니다:',
  },
  doubt: {
    en: '(The outcome of that step is unknown. If the password does not work, run the command again.)',
    ko: '(이 스텝이 어떻게 끝났는지 알 수 없습니다. 로그인되지 않으면 다시 실행하십시오.)',
  },
});

export const oldFileText = defineTexts({
  head: {
    en: 'legacy configuration file, used without conversion: {keys} keys',
    ko: '이전 스크립트의 설정 파일을 그대로 사용합니다: 키 {keys}개',
  },
  used: {en: '{used} used, {translated} of them translated', ko: '사용 {used}개(변환 {translated}개 포함)'},
  without: {en: '{count} ignored', ko: '무시됨 {count}개'},
  unknown: {en: '{count} unknown', ko: '알 수 없음 {count}개'},
  decisions: {en: '{count} need a decision', ko: '결정 필요 {count}건'},
  next: {
    en: 'list every key: config check --all; convert to the current format: config import',
    ko: '모든 키 보기: config check --all, 현재 형식으로 저장: config import',
  },
  unread: {en: '{count} were never read by the legacy scripts', ko: '{count}개: 이전 스크립트도 읽지 않음'},
  fixed: {en: '{count} are set to a fixed value by hpcha-tui', ko: '{count}개: 프로그램이 정해진 값을 사용함'},
  seen: {en: '{count} are detected on the hosts', ko: '{count}개: 서버에서 직접 읽음'},
  site: {
    en: '{count} configure software that hpcha-tui does not manage',
    ko: '{count}개: 클러스터와 별도로 설치하는 소프트웨어',
  },
  'own-words': {
    en: '{count} cannot be translated automatically: configure them under slurm.options, alerts, packages or files',
    ko: '{count}개: 자동으로 변환할 수 없음. slurm.options, alerts, packages, files에 직접 적으십시오',
  },
});

export function levelText(language: Language, level: FindingLevel): string {
  return level === 'info' ? verdictText(language, level) : runText(language, `level.${level}`);
}

export const absorbText = defineTexts({
  old: {
    en: 'hpcha-tui does not edit a legacy configuration file; convert it first',
    ko: '이전 형식의 설정 파일은 수정하지 않습니다. 먼저 변환하십시오',
  },
  none: {en: 'no manually added settings were found on the hosts', ko: '서버에서 직접 추가한 설정이 없습니다'},
  left: {en: 'not imported: {text} ({path} on {hosts})', ko: '가져오지 않음: {text} ({hosts}의 {path})'},
  why: {
    en: 'These settings are derived from other keys, differ between hosts, or belong in the web.nginx_include file. Resolve them manually, or discard them with --override SettingsByHand.',
    ko: '다른 키로 정해지는 값이거나, 서버마다 다르거나, web.nginx_include 파일에 넣을 줄입니다. 직접 정리하거나 --override SettingsByHand로 버리십시오.',
  },
  written: {
    en: '{count} settings were added to {file}; the previous version is saved as {before}. Next: hpcha-tui setup --dry-run',
    ko: '설정 {count}개를 {file}에 넣었습니다. 이전 내용은 {before}에 있습니다. 다음: hpcha-tui setup --dry-run',
  },
});

export const bundleText = defineTexts({
  release: {
    en: 'unknown release; supported releases: {known}',
    ko: '알 수 없는 릴리스입니다. 지원하는 릴리스: {known}',
  },
  name: {en: 'not a valid package name', ko: '올바른 패키지 이름이 아닙니다'},
  keyring: {
    en: 'the repository signatures cannot be verified because {file} is missing',
    ko: '{file}이(가) 없어 저장소 서명을 확인할 수 없습니다',
  },
  reading: {en: 'reading the package lists of {title} …', ko: '{title}의 패키지 목록을 읽는 중 …'},
  done: {
    en: '{count} packages for {title} ({size}) and hpcha-tui are in {folder}\nCopy the directory to the offline site, verify it there with sha256sum --quiet -c SHA256SUMS, and add it to the configuration:\n  packages:\n    offline: {folder}',
    ko: '{title} 패키지 {count}개({size})와 hpcha-tui를 {folder}에 모았습니다\n디렉터리를 폐쇄망으로 옮긴 뒤 sha256sum --quiet -c SHA256SUMS로 검증하고 설정에 적으십시오:\n  packages:\n    offline: {folder}',
  },
});

export const discoverText = defineTexts({
  reading: {en: 'reading {host} …', ko: '{host} 읽는 중 …'},
  unreached: {
    en: '{host} could not be queried ({why}). Its entry is based on what the other controllers report; check it.',
    ko: '{host}에 접속하지 못했습니다({why}). 다른 컨트롤러의 정보로 작성했으니 항목을 확인하십시오.',
  },
  unresolved: {
    en: 'These nodes were omitted because their names do not resolve: {nodes}',
    ko: '이름의 주소를 찾지 못해 제외한 노드: {nodes}',
  },
  vip: {en: 'Which address is the VIP? Found: {found}', ko: 'VIP는 어느 주소입니까? 찾은 값: {found}'},
  volume: {
    en: 'Which Gluster volume does the cluster use? Found: {found}',
    ko: '클러스터가 사용하는 볼륨은 무엇입니까? 찾은 값: {found}',
  },
  password: {en: 'MariaDB root password on {host}: ', ko: '{host}의 MariaDB root 비밀번호: '},
  noPassword: {
    en: 'MariaDB could not be queried ({why}). If its root account has a password, set DB_ROOT_PASSWORD in the file.',
    ko: 'MariaDB에 질의하지 못했습니다({why}). root 비밀번호가 있으면 파일의 DB_ROOT_PASSWORD에 적으십시오.',
  },
  nothing: {
    en: 'none of GlusterFS, Galera, Redis, slurmctld and keepalived was found on this host',
    ko: 'GlusterFS, Galera, Redis, slurmctld, keepalived 중 어느 것도 없습니다',
  },
  nothingHint: {
    en: 'specify a head node; for a new cluster, run hpcha-tui config init',
    ko: '헤드 노드를 지정하십시오. 새 클러스터라면 hpcha-tui config init을 실행하십시오',
  },
  target: {en: 'expected [USER@]HOST[:PORT]', ko: '[USER@]HOST[:PORT] 형식이어야 합니다'},
  written: {
    en: '{file} was created with mode 0600; nothing on the cluster was changed. Next: hpcha-tui status --config {file}',
    ko: '{file} 파일을 모드 0600으로 작성했습니다. 클러스터는 변경하지 않았습니다. 다음: hpcha-tui status --config {file}',
  },
});
