// The text of `lab --help`. The lab parses its own arguments, so it is not in the table of src/base/text/help/commands.ts.

import {defineTexts} from '../../core/message-catalogue.ts';

export const labText = defineTexts({
  help: {
    en: `Usage: hpcha-tui lab COMMAND [--name NAME]

A lab is a cluster with real services, in namespaces of this Linux machine. It needs root. Its default name is "lab".

  check [--install-host-packages]      Check whether this machine can run a lab, and list what is missing.
  up [--controllers N] [--compute M]   Create and boot the hosts (default: 3 controllers and 1 compute node).
     [--install-host-packages]         Install missing packages on this machine with apt-get.
     [--release R]                     The Debian release: {releases} (default: {release}).
     [--like legacy|by-hand]           Include a cluster that other tools built, for trying discover and adopt.
     [--vm HOST,HOST...]               Run these new hosts under QEMU, with their own kernel. They are very slow.
     [--traits ubuntu|T,T...]          Give the hosts the traits of an Ubuntu server, or only these:
{traits}
  status [--json]                      Show the power, link and ssh state of every host.
  config [--format legacy]             Print the path of the lab's configuration file.
                                       With legacy, the file has the format of the earlier shell scripts.
  ssh HOST [COMMAND...]                Log in as root, or run a command.
  poweroff HOST...                     Cut the power of these hosts at the same moment. Unsynced data is lost.
  poweron HOST                         Boot the host from its own disk.
  cut HOST | mend HOST                 Disconnect or reconnect the host's network link.
  save TAG [--orderly]                 Save all disks. Running hosts are halted without data loss, and boot again.
                                       With --orderly they shut down, and Galera needs a minute after each restore.
  restore TAG                          Restore the saved disks and boot the hosts.
  chaos [--seed N] [--minutes M]       Inject random faults under load, and check that nothing is lost and that the
                                       cluster recovers (default: 10 minutes). A violation gives exit code 1.
     [--scenario NAME]                 Run one fixed scenario instead:
{scenarios}
     [--only 2,5-7]                    Replay only these episodes of the seed.
     [--program PATH]                  Monitor and operate the cluster with another version of hpcha-tui.
     [--dry-run]                       Print the episodes and change nothing.
  down [--wipe]                        Shut the lab down. Its disks are deleted only with --wipe.
  list [--json]                        List the labs on this machine.

Labs are stored in $HPCHA_LAB_DIR (default /var/lib/hpcha-lab), with base images and packages that all labs share.
You can delete that directory when lab list shows no lab.
Exit codes: 0 success, 1 failure (for status: a host has a problem), 64 usage error, 65 unreadable state,
69 missing requirement, 75 locked, 77 refused, 130 cancelled. lab ssh returns the remote command's exit code.`,
    ko: `사용법: hpcha-tui lab COMMAND [--name NAME]

실제 서비스를 실행하는 컨트롤러를 이 리눅스 서버의 네임스페이스에 만듭니다. root 권한이 필요합니다. --name이 없으면 이름은 "lab"입니다.

  check [--install-host-packages]      이 서버에서 lab을 실행할 수 있는지, 무엇을 설치해야 하는지 확인
  up [--controllers N] [--compute M]   없는 것을 만들고 부팅(컨트롤러 3대, 계산 노드 1대)
     [--install-host-packages]         이 서버에 없는 패키지를 apt-get으로 설치
     [--release R]                     Debian 릴리스: {releases} ({release})
     [--like legacy|by-hand]           다른 방법으로 구성한 클러스터 포함(discover와 adopt 시험용)
     [--vm HOST,HOST...]               이 새 호스트를 자체 커널이 있는 QEMU 가상 머신으로 실행(매우 느림)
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
  'trait.cloud-hosts': {
    en: 'cloud-init rewrites /etc/hosts at every boot (not part of ubuntu)',
    ko: 'cloud-init이 부팅마다 /etc/hosts를 다시 씀(ubuntu에 포함되지 않음)',
  },
  'trait.tmp-noexec': {
    en: '/tmp is mounted with noexec (not part of ubuntu)',
    ko: '/tmp를 noexec로 마운트(ubuntu에 포함되지 않음)',
  },
  'trait.umask-077': {
    en: 'ssh and sudo set umask 077 (not part of ubuntu)',
    ko: 'ssh와 sudo가 umask 077을 설정(ubuntu에 포함되지 않음)',
  },
  'trait.auto-updates': {
    en: 'has unattended-upgrades and needrestart (not part of ubuntu)',
    ko: 'unattended-upgrades와 needrestart 설치(ubuntu에 포함되지 않음)',
  },
  'trait.ubuntu-26.04': {
    en: 'uutils, sudo-rs and a newer MariaDB; needs --release trixie',
    ko: 'uutils, sudo-rs, 최신 MariaDB. --release trixie 필요',
  },
  'trait.quick': {
    en: 'packages install in half the time (not part of ubuntu)',
    ko: '패키지 설치 시간이 절반(ubuntu에 포함되지 않음)',
  },
});
