// The findings about reaching the controllers, their networks, and the rules across services.

import {defineFindings, withAdvice} from '../base/core/finding-record.ts';

export const controllerRecords = defineFindings({
  ReadingLost: {
    en: '{service} on {host} could not be read: {error}',
    ko: '{host}의 {service} 상태를 읽지 못했습니다: {error}',
    rule: {
      en: 'Unknown if the controller responds but this probe failed.',
      ko: '확인 불가: 컨트롤러는 응답하지만 이 프로브가 실패한 경우.',
    },
    advice: {
      en: 'Run `hpcha-tui status` again. If the error persists, check the load of the host and the privileges of the SSH account.',
      ko: '`hpcha-tui status`를 다시 실행하십시오. 오류가 계속되면 호스트의 부하와 SSH 계정의 권한을 확인하십시오.',
    },
    lint: 'L02',
    incident: {graceSeconds: 15},
  },
  ControllerMajorityLost: withAdvice({
    en: [
      'Quorum is lost: it needs {needed} of {total} controllers, and {names} cannot be reached.',
      'Power on or reconnect the missing controllers before you change anything else.',
    ],
    ko: [
      '쿼럼을 잃었습니다. 컨트롤러 {total}대 중 {needed}대가 필요하지만 {names}에 접속할 수 없습니다.',
      '다른 조치보다 먼저 해당 컨트롤러의 전원을 켜거나 네트워크를 복구하십시오.',
    ],
    rule: {
      en: 'Critical if at least half of the controllers are down or isolated, and a service on the others has no quorum. After a network failure, the unreachable controllers may still be serving.',
      ko: '심각: 컨트롤러의 절반 이상이 다운 또는 단절되고 나머지 컨트롤러의 서비스에 쿼럼이 없는 경우. 네트워크 장애라면 접속되지 않는 컨트롤러가 계속 서비스 중일 수 있습니다.',
    },
  }),
  QuorumLostInMaintenance: withAdvice({
    en: [
      'Quorum is lost: {names} cannot be reached during the maintenance of {hosts}.',
      'Power on or reconnect {names}, or end the maintenance if the work allows it.',
    ],
    ko: [
      '쿼럼을 잃었습니다. {hosts}의 유지보수 중에 {names}에 접속할 수 없게 되었습니다.',
      '{names}의 전원이나 네트워크를 복구하거나, 가능하면 유지보수를 끝내십시오.',
    ],
    rule: {
      en: 'Critical if a service has no quorum, and the reachable controllers are a majority only together with those in maintenance.',
      ko: '심각: 서비스에 쿼럼이 없고, 유지보수 중인 컨트롤러를 포함해야만 접속 가능한 컨트롤러가 과반이 되는 경우.',
    },
  }),
  ControllerLost: {
    en: '{host} is down or isolated: it is unreachable from here ({error}) and from {peers}',
    ko: '{host}이(가) 다운되었거나 단절되었습니다. 이 호스트({error})와 {peers}에서 모두 접속할 수 없습니다',
    rule: {
      en: 'Warning if the controller is unreachable and its peers confirm this (through Galera, Redis, Slurm, Gluster or ping). Without fencing, a powered-off host cannot be distinguished from an isolated one.',
      ko: '경고: 컨트롤러에 접속할 수 없고 다른 컨트롤러도 이를 확인한 경우(Galera, Redis, Slurm, Gluster, ping). 펜싱 없이는 전원 꺼짐과 네트워크 단절을 구별할 수 없습니다.',
    },
    advice: {
      check: {
        en: 'Check its power and network, and start it. Its services rejoin automatically.',
        ko: '전원과 네트워크를 확인하고 호스트를 켜십시오. 서비스는 자동으로 다시 합류합니다.',
      },
      remedy: {
        en: 'If the hardware has failed, run `hpcha-tui node replace HOST`.',
        ko: '하드웨어 고장이면 `hpcha-tui node replace HOST`를 실행하십시오.',
      },
    },
    incident: {follows: ['host']},
  },
  ManagementPathLost: withAdvice({
    en: [
      '{host} is unreachable from here ({error}), but {peers} can still reach it.',
      'Do not treat it as down. Check the route to it, and sshd or the service that the error names.',
    ],
    ko: [
      '여기서는 {host}에 접속할 수 없지만({error}) {peers}은(는) 통신 중입니다.',
      '다운으로 취급하지 마십시오. 접속 경로를 확인하고, sshd 또는 오류에 나온 서비스를 확인하십시오.',
    ],
    rule: {
      en: 'Warning if the controller is unreachable from the console while a peer is communicating with it.',
      ko: '경고: 콘솔에서는 접속할 수 없으나 다른 컨트롤러와는 통신 중인 경우.',
    },
    incident: {follows: ['host']},
  }),
  ControllerUnreachable: {
    en: '{host} is unreachable ({error}), and no peer can confirm that it is down',
    ko: '{host}에 접속할 수 없고({error}) 다운 여부를 확인해 줄 다른 컨트롤러도 없습니다',
    rule: {
      en: 'Unknown if the controller is unreachable and its peers give no clear evidence. Unreachable does not mean down.',
      ko: '확인 불가: 컨트롤러에 접속할 수 없고 다른 컨트롤러에서도 분명한 근거를 얻지 못한 경우. 접속 불가는 다운을 뜻하지 않습니다.',
    },
    advice: {
      en: 'Check the host through its BMC or local console before you treat it as down.',
      ko: '다운으로 판단하기 전에 BMC나 로컬 콘솔로 호스트를 확인하십시오.',
    },
    lint: 'L02',
    incident: {follows: ['host'], unresponsive: true},
  },
  ControllerRefusesUs: {
    en: 'SSH login to {host} failed, so its health is unknown: {error}',
    ko: '{host}에 SSH 로그인하지 못해 상태를 알 수 없습니다: {error}',
    rule: {
      en: 'Unknown if the login or the host key was rejected.',
      ko: '확인 불가: 로그인이나 호스트 키가 거부된 경우.',
    },
    advice: {
      en: 'Log in with `ssh` as the configured user, and correct the key, the user or the `known_hosts` entry.',
      ko: '설정된 사용자로 `ssh` 로그인을 시도하고 키, 사용자 또는 `known_hosts` 항목을 수정하십시오.',
    },
  },
  NodePartitioned: {
    en: '{host} is reachable from here but isolated from its peers (ports {links})',
    ko: '{host}은(는) 응답하지만 다른 컨트롤러와 단절되어 있습니다(포트 {links})',
    rule: {
      en: 'Critical if the controller is reachable, non-Primary in Galera, and connected to no Gluster peer.',
      ko: '심각: 콘솔에서는 접속되지만 Galera가 non-Primary이고 연결된 Gluster 피어가 없는 경우.',
    },
    advice: {
      en: 'Check the network and the firewall between the controllers. Do not bootstrap Galera on this host.',
      ko: '컨트롤러 사이의 네트워크와 방화벽을 확인하십시오. 이 호스트에서 Galera를 부트스트랩하지 마십시오.',
    },
    incident: {follows: ['host']},
  },
  NoTolerance: {
    en: 'No fault tolerance: another controller failure would stop {services}',
    ko: '장애 허용 0대: 컨트롤러가 한 대 더 고장 나면 {services} 서비스가 중지됩니다',
    rule: {
      en: 'Warning if the lowest fault tolerance of the deployed services is 0, even when every service is healthy.',
      ko: '경고: 배포된 서비스의 최소 장애 허용이 0대인 경우. 모든 서비스가 정상이어도 표시됩니다.',
    },
    advice: {
      en: 'Restore the failed controller or service before any maintenance. If nothing has failed, add a controller or a witness.',
      ko: '유지보수 전에 장애가 난 컨트롤러나 서비스를 복구하십시오. 장애가 없다면 컨트롤러나 witness를 추가하십시오.',
    },
    incident: {followsChecks: ['slurm']},
  },
  VipOnUnhealthyNode: {
    en: 'The VIP {vip} is on {host}, which is unhealthy: {faults}',
    ko: 'VIP {vip}이(가) 정상이 아닌 {host}에 있습니다: {faults}',
    rule: {
      en: 'Critical if, on the VIP owner, Galera is not Primary; the Gluster mount is missing, is another file system, hangs or fails the write check; or nginx does not respond although it does on another controller.',
      ko: '심각: VIP 보유 컨트롤러에서 Galera가 Primary가 아니거나, Gluster 마운트가 없거나 다른 파일 시스템이거나 응답하지 않거나 쓰기 점검에 실패하거나, nginx가 그 컨트롤러에서만 응답하지 않는 경우.',
    },
    advice: {
      check: {en: 'Repair the listed service.', ko: '표시된 서비스를 복구하십시오.'},
      remedy: {
        en: 'If the VIP does not fail over within a few seconds, run `hpcha-tui failover-vip` first.',
        ko: '몇 초 안에 VIP가 페일오버되지 않으면 먼저 `hpcha-tui failover-vip`를 실행하십시오.',
      },
    },
    incident: {
      follows: ['glusterfs', 'mariadb', 'redis', 'keepalived', 'web'],
      followsChecks: ['store'],
      followsMajorityLoss: true,
      graceSeconds: 12,
      interrupts: true,
    },
  },
  SlurmTakeoverImminent: {
    en: 'The active slurmctld on {host} cannot write its state: its heartbeat is {age} s old, and failover starts at {limit} s',
    ko: '{host}의 활성 slurmctld가 상태를 기록하지 못합니다. 하트비트가 {age}초 지났으며 {limit}초가 되면 페일오버됩니다',
    rule: {
      en: 'Warning if the mount on the host of the active slurmctld does not respond and the heartbeat is getting older.',
      ko: '경고: 활성 slurmctld 호스트의 마운트가 응답하지 않고 하트비트가 갱신되지 않는 경우.',
    },
    advice: {
      en: 'Repair the Gluster mount on the host. Afterwards check with `hpcha-tui status` that only one slurmctld is active.',
      ko: '해당 호스트의 Gluster 마운트를 복구한 뒤 `hpcha-tui status`로 활성 slurmctld가 하나뿐인지 확인하십시오.',
    },
    incident: {follows: ['glusterfs'], graceSeconds: 15},
  },
  NetworkLinkLost: {
    en: '{host} is running, but is cut off from the {network} ({address})',
    ko: '{host}은(는) 동작 중이지만 {network}({address})에서 단절되었습니다',
    rule: {
      en: 'Warning if no ping from or to a controller succeeds in one network, while it responds in another and the other controllers reach each other.',
      ko: '경고: 한 네트워크에서 컨트롤러가 주고받는 ping이 모두 실패하지만, 다른 네트워크에서는 응답하고 나머지 컨트롤러끼리는 통신되는 경우.',
    },
    advice: {
      en: 'Check the cable, the switch port and `ip address` for that address on the controller. Its services rejoin automatically when the link works again.',
      ko: '해당 주소의 케이블과 스위치 포트, 컨트롤러의 `ip address` 출력을 확인하십시오. 링크가 복구되면 서비스가 자동으로 다시 합류합니다.',
    },
  },
  NetworkPathLost: {
    en: '{host} cannot reach {peer} in the {network}',
    ko: '{host}이(가) {network}에서 {peer}에 접근할 수 없습니다',
    rule: {
      en: 'Warning if a ping between two controllers fails in one network and succeeds in another, and neither is cut off completely.',
      ko: '경고: 두 컨트롤러 사이의 ping이 한 네트워크에서는 실패하고 다른 네트워크에서는 성공하며, 어느 쪽도 완전히 단절되지는 않은 경우.',
    },
    advice: {
      en: 'Check the switches, VLANs and firewall rules between the two controllers.',
      ko: '두 컨트롤러 사이의 스위치, VLAN, 방화벽 규칙을 확인하십시오.',
    },
  },
  NetworkDown: {
    en: 'No controller responds to another in the {network}, although they do in another network',
    ko: '다른 네트워크에서는 통신이 되지만 {network}에서는 어떤 컨트롤러도 서로 응답하지 않습니다',
    rule: {
      en: 'Every ping between running controllers fails in one network. Critical for the management and storage networks. Warning for the public network.',
      ko: '한 네트워크에서 동작 중인 컨트롤러 사이의 ping이 모두 실패하는 경우. 심각: 관리 또는 스토리지 네트워크. 경고: 공용 네트워크.',
    },
    advice: {
      en: "Check that network's switch, and that it allows pings between the controllers. With two controllers, check the link of each.",
      ko: '해당 네트워크의 스위치와 컨트롤러 간 ping 허용 여부를 확인하십시오. 컨트롤러가 두 대이면 각각의 링크를 확인하십시오.',
    },
  },
});
