// The text of `lab --help`. The lab parses its own arguments, so it is not in the table of src/text/help/commands.ts.

import {defineTexts} from '../../core/message-catalogue.ts';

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
