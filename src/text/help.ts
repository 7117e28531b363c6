// `--help` in Korean, by its English words. Actions bring their own (action-forms.ts).

import {defineTexts} from '../core/message.ts';

export const helpTexts: Readonly<Record<string, string>> = {
  'Usage:': '사용법:',
  'Options:': '옵션:',
  'Commands:': '명령:',
  'Arguments:': '인수:',
  'display help for command': '도움말 표시',
  'output the version number': '버전 출력',
  'print the version': '버전 출력',
  'Operations console of an N-way highly available HPC head-node cluster.':
    '헤드 노드를 다중화한 HPC 클러스터의 운영 콘솔입니다.',
  'Without a command it opens the console; without a terminal it behaves as status.':
    '명령이 없으면 콘솔을 열고, 터미널이 없으면 status처럼 동작합니다.',
  '(hpcha-tui --help lists the commands)': '(명령 목록: hpcha-tui --help)',
  'the cluster (default ./my_multihead_cluster.yaml, then XDG, then /etc/hpcha/)':
    '설정 파일(기본: ./my_multihead_cluster.yaml, XDG, /etc/hpcha/ 순)',
  'the file ~/.config/hpcha/clusters/NAME.yaml; console: also all':
    '~/.config/hpcha/clusters/NAME.yaml 사용. 콘솔에서는 all도 가능',
  'machine-readable answer on stdout': '결과를 JSON으로 출력',
  'no colours (NO_COLOR works too)': '색을 쓰지 않음(NO_COLOR와 같음)',
  'give up a look after this long': '조회 제한 시간',
  'say more on stderr': 'stderr에 자세히 출력',
  'language of the screen': '화면 언어',
  "colours of the console; 'mono' has none": '콘솔 색상. mono는 색 없음',
  'console: can only look, ever; status: look again every 2 s': '콘솔: 보기 전용. status: 2초마다 다시 조회',
  'console: start in operate mode': '콘솔: 운영 모드로 시작',
  'console: lines instead of a screen, for screen readers': '콘솔: 스크린 리더용 줄 단위 출력',
  'console: do not ring when a verdict gets worse (HPCHA_BELL=off works too)':
    '콘솔: 상태가 나빠져도 소리를 내지 않음(HPCHA_BELL=off와 같음)',
  'real controllers on this machine: up, down, status, config, ssh, poweroff … (lab --help)':
    '이 서버 안의 시험 환경: up, down, status, config, ssh, poweroff … (lab --help)',
  'add, replace or remove a controller or compute nodes, while the cluster serves':
    '운영 중에 컨트롤러나 계산 노드를 추가, 교체, 제거',
  'from the bare machine to a full member': '새 서버를 구성해 클러스터에 추가',
  'of the first one, if the file lacks them': '첫 서버의 주소(설정 파일에 없을 때)',
  'whose role and settings they get': '역할과 설정을 가져올 서버',
  'a bare machine takes the place of a dead one': '고장 난 서버를 새 서버로 교체',
  'its name, if it is another': '새 서버의 이름(다를 때)',
  'its address, if it is another': '새 서버의 주소(다를 때)',
  'out of every service and of the file; its data stay on it':
    '모든 서비스와 설정 파일에서 제거. 데이터는 그 서버에 남음',
  'newer packages, one controller after the other; or the next release':
    '컨트롤러 한 대씩 패키지 업그레이드, 또는 다음 릴리스로 업그레이드',
  'the next release of the distribution; stops all services for a while':
    '배포판의 다음 릴리스. 모든 서비스가 한동안 중지됨',
  'where Slurm cannot make that step: keep its accounts, export its history':
    'Slurm 버전 차이가 클 때: 계정은 유지하고 작업 이력은 내보냄',
  'prove the newest snapshot of backup.repository, or list them':
    'backup.repository의 최신 스냅샷 검증, 또는 목록 표시',
  'everything, onto bare machines': '새 서버들에 전체 복원',
  'of the compute nodes only these, such as node[001-064]': '지정한 계산 노드만. 예: node[001-064]',
  'all phases on all controllers; running it again changes nothing':
    '모든 컨트롤러에 모든 단계 적용. 다시 실행해도 바뀌는 것 없음',
  'leave out phase 0 (prepare)': '0단계(준비) 제외',
  'phase 0 alone': '0단계만',
  'converge phases: 0 prepare, 1 glusterfs, 2 mariadb, 3 redis, 4 slurm, 5 keepalived, 6 web, 7 verify':
    '단계별 설정 적용: 0 준비, 1 glusterfs, 2 mariadb, 3 redis, 4 slurm, 5 keepalived, 6 web, 7 검증',
  'this phase alone': '이 단계만',
  'from this phase (default 0)': '이 단계부터(기본 0)',
  'to this phase (default 7)': '이 단계까지(기본 7)',
  'leave out this phase; may be repeated': '이 단계 제외. 여러 번 지정 가능',
  'stop everything, or one service, in the safe order': '전체 또는 서비스 하나를 안전한 순서로 중지',
  'this service alone': '이 서비스만',
  'prove end to end that the cluster does its work; leaves nothing behind':
    '전체 동작 테스트. 테스트 데이터는 남기지 않음',
  'every scenario (default)': '모든 시나리오(기본)',
  'one: glusterfs, mariadb, redis, slurm, keepalived, web, backup':
    '하나만: glusterfs, mariadb, redis, slurm, keepalived, web, backup',
  'every scenario but this one; may be repeated': '이 시나리오 제외. 여러 번 지정 가능',
  'also write the results into this file; as JSON where its name ends with .json':
    '결과를 파일에도 저장. 이름이 .json으로 끝나면 JSON 형식',
  'Unix account that the web test acts as; left out: one made for the run':
    '웹 테스트에 쓸 Unix 계정. 생략하면 임시 계정',
  'take a controller out of every service in order, or bring it back; keeps quorum or refuses':
    '컨트롤러를 모든 서비스에서 차례로 빼거나 복귀시킴. 쿼럼을 잃게 되면 거부',
  'for how long (default 2); afterwards nothing is started by itself':
    '유지보수 시간(기본 2). 지나도 자동으로 시작되지 않음',
  'what would break if that controller went down now; changes nothing':
    '그 컨트롤러가 지금 멈출 때의 영향. 아무것도 바꾸지 않음',
  'rehearse failures and measure them: list, run, report, history': '장애 훈련과 측정: list, run, report, history',
  'the catalogue: class, target, fault, predicted recovery': '훈련 목록: 등급, 대상, 장애, 예상 복구 시간',
  'run one drill; P and W: --confirm TARGET, L (lab only): --confirm CLUSTER':
    '훈련 실행. P, W등급: --confirm TARGET, L등급(시험 환경 전용): --confirm CLUSTER',
  'another controller than the drill would choose': '대상 컨트롤러를 직접 지정',
  'one drill in full, with its time line (default: the newest)': '훈련 보고서와 타임라인(기본: 가장 최근)',
  'all drills, newest first, and how their figures went': '훈련 이력(최근 순)과 측정값 추이',
  'what was done to this cluster, by whom and why (all copies together)':
    '누가 왜 무엇을 했는지의 감사 기록(모든 서버의 기록을 합침)',
  'whether a copy of the audit journal was changed; exit code 2 if so':
    '감사 기록의 변조 확인. 변조되었으면 종료 코드 2',
  'what was run from this machine: list, show, attach, cancel, release':
    '이 서버의 실행 기록: list, show, attach, cancel, release',
  'newest first': '최근 순 목록',
  'the whole journal, with diffs (default: the newest)': '변경 내용을 포함한 전체 기록(기본: 가장 최근)',
  'follow a run; Ctrl-C leaves it running': '실행 지켜보기. Ctrl-C로 나가도 실행은 계속됨',
  'ask a run to stop after its current steps': '진행 중인 스텝까지만 마치고 중단하도록 요청',
  'let go of the lock of a run whose Runner is gone': '실행 프로세스가 종료된 뒤 남은 잠금 해제',
  'do not ask (scripts)': '확인 질문 생략(스크립트용)',
  'show exactly what would change; change nothing': '바뀔 내용만 표시하고 아무것도 바꾸지 않음',
  'the name that a dangerous plan must be confirmed with': '위험한 계획을 승인할 때 입력하는 대상 이름',
  'why; kept in the journal and shown to whoever finds the cluster locked': '이유. 기록에 남고 잠금 안내에도 표시됨',
  'override one refusal that says it may be': '강제 진행이 허용된 거부 사유 하나를 넘어 진행',
  'one look at the cluster, judged; the exit code is the verdict':
    '클러스터를 한 번 조회해 판정. 종료 코드가 판정 결과',
  'every fact of every controller': '모든 컨트롤러의 모든 항목',
  'go on watching for ten minutes, so that the same command answers at once while all is well':
    '10분 동안 감시를 이어 가, 정상이면 같은 명령에 바로 응답',
  'one service alone: glusterfs, mariadb, redis, slurm, keepalived, web, host':
    '서비스 하나만: glusterfs, mariadb, redis, slurm, keepalived, web, host',
  'the web services on every controller: status, latency, version; the exit code is the verdict':
    '컨트롤러별 웹 서비스의 상태, 응답 시간, 버전. 종료 코드가 판정 결과',
  'table or json': 'table 또는 json',
  'one alone: auth, jobs, files, metrics, realtime, dashboard, monitoring, admin':
    '하나만: auth, jobs, files, metrics, realtime, dashboard, monitoring, admin',
  'play what a console recorded; without a file list the recordings of this machine':
    '콘솔 녹화 재생. 파일을 생략하면 이 서버의 녹화 목록',
  'times as fast, 0.25 to 64': '배속, 0.25~64',
  "judge its readings by today's rules, and show where the verdict differs":
    '현재 규칙으로 다시 판정해 달라진 부분 표시',
  'what happened while a console of this machine watched': '이 서버의 콘솔이 감시하는 동안 생긴 장애',
  'ready to paste into a ticket': '티켓에 붙여 넣을 형식',
  'cause, course, gaps and what may be lost; a part of the id is enough, or "last"':
    '원인, 경과, 중단 시간, 유실 가능성. ID의 일부 또는 last',
  'the journals of all controllers as one, by time': '모든 컨트롤러의 로그를 시간순으로 합쳐 표시',
  'this unit alone (mariadb, keepalived …)': '이 유닛만(mariadb, keepalived …)',
  'this controller alone': '이 컨트롤러만',
  'from so long ago: 90s, 10min, 2h, at most 1d (default: the last 500 lines of each)':
    '조회 기간: 90s, 10min, 2h, 최대 1d(기본: 서버별 마지막 500줄)',
  'this severe or worse: err, warning, notice …': '이 심각도 이상: err, warning, notice …',
  'only lines with these words; with ! in front only lines without': '이 단어가 있는 줄만. 앞에 !를 붙이면 없는 줄만',
  'go on with what comes, until Ctrl-C': 'Ctrl-C를 누를 때까지 새 로그 표시',
  'collect packages and this program in a folder, for machines without the Internet':
    '폐쇄망 서버용으로 패키지와 이 프로그램을 폴더에 수집',
  "the machines' system, such as 22.04, jammy, debian-12": '서버의 운영체제. 예: 22.04, jammy, debian-12',
  'the folder; what it has already is kept (default: hpcha-bundle-SYSTEM)':
    '저장할 폴더. 이미 받은 파일은 유지(기본: hpcha-bundle-SYSTEM)',
  "instead of the distribution's archive": '배포판 저장소 대신 쓸 미러',
  'further ones, with commas': '추가 패키지(쉼표로 구분)',
  'also desktop and notebook for the nodes': '노드용 데스크톱과 노트북 포함',
  'the YAML file: init, check, get, import, absorb, schema, path':
    '설정 파일: init, check, get, import, absorb, schema, path',
  'take settings that were added by hand on the machines into the file': '서버에서 직접 추가한 설정을 설정 파일에 반영',
  'only show them': '표시만 함',
  'write a commented example with mode 0600; never overwrites': '주석이 달린 예제 생성(권한 0600). 덮어쓰지 않음',
  'validate without touching the network': '네트워크 접속 없이 검증',
  'list messages that are alike one by one, and every key of an old file':
    '비슷한 메시지와 이전 형식 파일의 키를 모두 표시',
  "write a file of the old scripts in today's format; the old file stays as it is":
    '이전 스크립트의 설정을 현재 형식으로 저장. 원본은 그대로 둠',
  'the file to write (default: beside the old one, with .new before its ending)':
    '저장할 파일(기본: 원본의 확장자 앞에 .new를 붙인 이름)',
  'replace the new file where it is there already': '새 파일이 이미 있으면 덮어씀',
  'print one value for a script, such as network.vip; keys of old files work too':
    '값 하나 출력. 예: network.vip. 이전 형식의 키도 가능',
  'print a password too': '비밀번호도 출력',
  'print the JSON schema of the file': '설정 파일의 JSON 스키마 출력',
  'print the sudoers file of an account that can watch and nothing else (default hpcha-watch)':
    '보기 전용 계정의 sudoers 파일 출력(기본 hpcha-watch)',
  'print which file would be used': '사용할 설정 파일의 경로 출력',
  'write the configuration of a cluster that exists, from one [USER@]HOST[:PORT] of it; changes nothing':
    '기존 클러스터의 서버 하나([USER@]HOST[:PORT])에서 설정 파일 생성. 클러스터는 바꾸지 않음',
  'the file to write (default: my_multihead_cluster.yaml)': '저장할 파일(기본: my_multihead_cluster.yaml)',
  'replace the file where it is there already': '파일이 이미 있으면 덮어씀',
  'private key (default: the agent and the usual files of ~/.ssh)': '개인 키(기본: ssh-agent와 ~/.ssh의 기본 키)',
  'instead of ~/.ssh/known_hosts': '~/.ssh/known_hosts 대신 쓸 파일',
  'trust and record the keys of hosts that are not known yet': '처음 보는 호스트 키를 신뢰하고 저장',
  'the virtual address, where keepalived has none or several': 'VIP(keepalived에 없거나 여러 개일 때)',
  'the Gluster volume, where there are several': 'Gluster 볼륨(여러 개일 때)',
  'print the script for Tab in your shell: source <(hpcha-tui completion bash), also zsh and fish':
    '셸 자동 완성 스크립트 출력: source <(hpcha-tui completion bash). zsh, fish도 가능',
  'systemd only: look, act, as or peer, for the web services of this controller':
    'systemd 전용: 웹 서비스의 헬퍼 look, act, as, peer',
  'on a controller, as root: one message through each channel (test-alerts does it)':
    '컨트롤러의 root 전용: 채널마다 메시지 하나 전송(test-alerts가 실행)',
  'run a web service on a controller: auth, jobs, files, metrics, realtime, dashboard, monitoring, admin':
    '컨트롤러에서 웹 서비스 실행: auth, jobs, files, metrics, realtime, dashboard, monitoring, admin',
  'what phase 6 wrote (default /etc/hpcha/web/web.json)': '6단계에서 생성된 설정(기본 /etc/hpcha/web/web.json)',
  'instead of $CREDENTIALS_DIRECTORY, which systemd sets for the unit': 'systemd의 $CREDENTIALS_DIRECTORY 대신 쓸 폴더',
  'auth: make the tables of auth_db where they are missing, then end': 'auth: auth_db에 없는 테이블을 만들고 종료',
  'auth: the password is read from stdin; nothing is done where there is one':
    'auth: 첫 관리자 생성(비밀번호는 stdin). 이미 있으면 그대로 둠',
  'auth: print yes or no: is there an administrator?': 'auth: 관리자가 있으면 yes, 없으면 no 출력',
  'on a controller, as root: exists, first, reset USER, pending USER (start and reset-web-password do it)':
    '컨트롤러의 root 전용: exists, first, reset USER, pending USER(start와 reset-web-password가 실행)',
  'on a controller, as root: through ADDRESS of the site, or prepare, or sweep (test --test web does it)':
    '컨트롤러의 root 전용: 사이트 주소, prepare 또는 sweep(test --test web이 실행)',
  'act as this Unix account; left out: without files and jobs': '이 Unix 계정으로 실행. 생략하면 파일과 작업은 제외',
  'submit a job there': '작업을 제출할 파티션',
  'Exit codes': '종료 코드',
  'of a look:  0 ok, 1 warning, 2 critical, 3 unknown': '조회:  0 정상, 1 경고, 2 심각, 3 확인 불가',
  'of a run:   0 done, 1 failed, 3 unknown how it ended, 130 cancelled':
    '실행:  0 완료, 1 실패, 3 결과 확인 불가, 130 중단됨',
  'of errors: 64 usage, 65 bad data, 69 unreachable, 70 bug, 75 lock held, 77 refused, 78 configuration':
    '오류: 64 사용법, 65 데이터, 69 접속 불가, 70 결함, 75 잠김, 77 거부, 78 설정',
  'whose script': '셸 이름',
};

/** `lab --help`. */
export const labText = defineTexts({
  help: {
    en: `Usage: hpcha-tui lab COMMAND [--name NAME]

Real controllers with their real services, in namespaces of this Linux machine. Needs root. The lab is called "lab" unless --name says otherwise.

  check [--install-host-packages]      whether this machine can run a lab, and what to install if not
  up [--controllers N] [--compute M]   boot it, making what is missing (3 controllers, 1 compute node)
     [--install-host-packages]         and install by apt-get what this machine lacks
     [--release R]                     which Debian: {releases} ({release})
     [--like legacy|by-hand]           with a running cluster that others built, to try discover and adopt on
     [--traits ubuntu|T,T...]          machines that behave like an Ubuntu server, in all of these or in some:
{traits}
  status [--json]                      every machine: power, cable, ssh
  config [--format legacy]             print the path of its my_multihead_cluster.yaml
                                       (legacy: the same cluster as a file of the earlier scripts)
  ssh HOST [COMMAND...]                log in as root, or run a command
  poweroff HOST...                     power failure of these hosts at the same moment; unsynced data is lost
  poweron HOST                         boot it again from its own disk
  cut HOST | mend HOST                 pull its cable | plug it in again
  save TAG [--orderly]                 copy all disks; running hosts are halted at the same moment, lose no data and boot again,
                                       so that a green cluster comes back green by itself (--orderly: they shut down instead,
                                       and after each restore the database cluster takes about a minute to recover)
  restore TAG                          put the disks of a save back and boot
  chaos [--seed N] [--minutes M]       inject random faults into the deployed cluster under load, and check that nothing is lost
                                       and that it recovers (10 minutes; exit code 1 on a violation)
     [--scenario NAME]                 run one fixed scenario instead:
{scenarios}
     [--only 2,5-7]                    replay only these episodes of the seed
     [--program PATH]                  watch and operate the cluster with another version of hpcha-tui
     [--dry-run]                       print the episodes and change nothing
  down [--wipe]                        shut down and remove it from this machine; disks are kept unless --wipe
  list [--json]                        the labs of this machine

Labs live in $HPCHA_LAB_DIR (default /var/lib/hpcha-lab). The Debian base and the packages there are shared and stay for the next lab;
without labs (lab list) that directory can be deleted.
Exit codes: 0 done, 1 failed (status: something is not as it should be), 64 usage, 65 unreadable state, 69 something missing,
75 locked, 77 refused, 130 cancelled; lab ssh passes the remote command's on.`,
    ko: `사용법: hpcha-tui lab COMMAND [--name NAME]

실제 서비스를 실행하는 컨트롤러를 이 리눅스 서버의 네임스페이스에 만듭니다. root 권한이 필요합니다. --name이 없으면 이름은 "lab"입니다.

  check [--install-host-packages]      이 서버에서 lab을 실행할 수 있는지, 무엇을 설치해야 하는지 확인
  up [--controllers N] [--compute M]   없는 것을 만들고 부팅(컨트롤러 3대, 계산 노드 1대)
     [--install-host-packages]         이 서버에 없는 패키지를 apt-get으로 설치
     [--release R]                     Debian 릴리스: {releases} ({release})
     [--like legacy|by-hand]           다른 방법으로 구성한 클러스터 포함(discover와 adopt 시험용)
     [--traits ubuntu|T,T...]          다음 특성의 전부 또는 일부에서 Ubuntu 서버처럼 동작:
{traits}
  status [--json]                      서버별 전원, 케이블, ssh 상태
  config [--format legacy]             my_multihead_cluster.yaml의 경로 출력
                                       (legacy: 같은 클러스터를 이전 스크립트의 형식으로 출력)
  ssh HOST [COMMAND...]                root로 로그인하거나 명령 실행
  poweroff HOST...                     지정한 호스트의 동시 정전. 동기화하지 않은 데이터는 사라짐
  poweron HOST                         자기 디스크로 다시 부팅
  cut HOST | mend HOST                 케이블 분리 | 다시 연결
  save TAG [--orderly]                 모든 디스크 복사. 실행 중인 서버는 데이터 손실 없이 동시에 멈췄다가 다시 부팅하므로
                                       정상이던 클러스터는 스스로 정상으로 돌아옴(--orderly: 정상 종료하며,
                                       복원할 때마다 데이터베이스 클러스터 복구에 약 1분이 걸림)
  restore TAG                          저장한 디스크를 복원하고 부팅
  chaos [--seed N] [--minutes M]       배포된 클러스터에 부하를 걸고 무작위 장애를 주입한 뒤, 데이터 손실이 없고
                                       복구되는지 검사(기본 10분. 위반이 있으면 종료 코드 1)
     [--scenario NAME]                 대신 정해진 시나리오 하나를 실행:
{scenarios}
     [--only 2,5-7]                    해당 시드의 지정한 에피소드만 다시 실행
     [--program PATH]                  다른 버전의 hpcha-tui로 클러스터를 감시하고 조작
     [--dry-run]                       에피소드만 출력하고 아무것도 변경하지 않음
  down [--wipe]                        종료하고 이 서버에서 제거. --wipe가 없으면 디스크는 남김
  list [--json]                        이 서버의 lab 목록

lab은 $HPCHA_LAB_DIR(기본값 /var/lib/hpcha-lab)에 있습니다. Debian 기본 시스템과 패키지는 공유하며 다음 lab을 위해 남겨 둡니다.
lab이 하나도 없으면(lab list) 이 디렉터리를 지워도 됩니다.
종료 코드: 0 완료, 1 실패(status: 비정상 항목 있음), 64 사용법 오류, 65 상태를 읽을 수 없음, 69 필요한 것이 없음,
75 잠김, 77 거부됨, 130 취소됨. lab ssh는 원격 명령의 종료 코드를 그대로 전달합니다.`,
  },
  'trait.os-release': {
    en: 'says in /etc/os-release that it is Ubuntu 22.04',
    ko: '/etc/os-release에 Ubuntu 22.04로 표시',
  },
  'trait.networkd': {en: 'netplan and systemd-networkd set its address', ko: 'netplan과 systemd-networkd로 주소 설정'},
  'trait.cloud-init': {en: 'cloud-init takes part in its boot', ko: '부팅에 cloud-init 사용'},
  'trait.usr-local': {en: '/usr/local is writable by the group staff', ko: 'staff 그룹이 /usr/local에 쓸 수 있음'},
  'trait.ufw': {en: 'ufw is installed, and not active', ko: 'ufw가 설치되어 있고 꺼져 있음'},
  'trait.user': {en: 'its configuration logs in as an ordinary user with sudo', ko: '일반 사용자로 로그인해 sudo 사용'},
  'trait.ufw-on': {en: 'ufw lets only ssh in (not part of ubuntu)', ko: 'ufw가 ssh만 허용(ubuntu에 포함되지 않음)'},
  'trait.no-sources': {
    en: 'apt has no package source (not part of ubuntu)',
    ko: 'apt 패키지 소스 없음(ubuntu에 포함되지 않음)',
  },
  'trait.quick': {
    en: 'packages install in half the time (not part of ubuntu)',
    ko: '패키지 설치 시간이 절반(ubuntu에 포함되지 않음)',
  },
});
