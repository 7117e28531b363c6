// The findings about Galera's Primary component and its members.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const galeraClusterRecords = defineFindings({
  GaleraNotDeployedHere: {
    en: 'Galera is configured for {host} but is not deployed there',
    ko: '{host}에 Galera가 설정되어 있지만 배포되지 않았습니다',
    rule: {
      en: 'Warning if the configuration enables MariaDB on the controller and only other controllers have it.',
      ko: '경고: 설정에서 MariaDB를 사용하는 컨트롤러인데 다른 컨트롤러에만 배포된 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 2`.', ko: '`hpcha-tui start --phase 2`를 실행하십시오.'},
    },
    incident: {follows: ['mariadb']},
  },
  GaleraSplitBrain: withAdvice({
    en: [
      'Galera split-brain ({kind}): {names} are in separate Primary components.',
      'Stop the clients that write and do not restart MariaDB. Then run hpcha-tui resolve-split-brain.',
    ],
    ko: [
      'Galera 스플릿 브레인({kind}): {names}이(가) 서로 다른 Primary 컴포넌트에 있습니다.',
      '쓰기 클라이언트를 중지하고 MariaDB는 재시작하지 마십시오. 그다음 hpcha-tui resolve-split-brain을 실행하십시오.',
    ],
    rule: {
      en: 'Critical if Primary members have different state UUIDs, or two consecutive samples show two disjoint Primary views. The view of a joiner does not count.',
      ko: '심각: Primary 멤버의 state UUID가 서로 다르거나, 겹치지 않는 Primary 뷰 두 개가 두 번 연속 측정된 경우. joiner의 뷰는 제외합니다.',
    },
    incident: {confirmedBy: 'mariadb'},
  }),
  GaleraViewsDiffer: {
    en: 'Primary members report different member lists ({names}): a view change, a blocked server or the start of a split-brain',
    ko: 'Primary 멤버들의 멤버 목록이 다릅니다({names}). 뷰 변경 중이거나, 서버가 멈춰 있거나, 스플릿 브레인의 시작입니다',
    rule: {
      en: 'Warning if one sample shows two disjoint Primary views, or while a server shows an outdated view. A normal view change can cause both briefly.',
      ko: '경고: 겹치지 않는 Primary 뷰가 한 번 측정되었거나 서버가 이전 뷰를 표시하는 경우. 둘 다 정상적인 뷰 변경 중에도 잠시 나타날 수 있습니다.',
    },
    advice: {
      en: 'Run `hpcha-tui status` again. A split-brain is then reported as `GaleraSplitBrain`. If this finding stays, check the disk and `SHOW PROCESSLIST` on the server with the lowest `wsrep_cluster_conf_id`.',
      ko: '`hpcha-tui status`를 다시 실행하십시오. 스플릿 브레인이면 `GaleraSplitBrain`으로 보고됩니다. 이 항목이 계속되면 `wsrep_cluster_conf_id`가 가장 낮은 서버의 디스크와 `SHOW PROCESSLIST`를 확인하십시오.',
    },
    incident: {graceSeconds: 12, confirmedBy: 'mariadb'},
  },
  GaleraNonPrimary: withAdvice({
    en: [
      'Galera has no Primary component: MariaDB on {names} is running but refuses queries.',
      'Do not restart it. Check the network, then run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      'Galera에 Primary 컴포넌트가 없습니다. {names}의 MariaDB가 실행 중이지만 쿼리를 거부합니다.',
      '재시작하지 마십시오. 네트워크를 확인한 뒤 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
    rule: {
      en: 'Critical if servers respond and none of them is in a Primary component.',
      ko: '심각: 응답하는 서버 중 Primary 컴포넌트에 속한 서버가 없는 경우.',
    },
    incident: {cause: {of: 'mariadb', rank: 3}, outageOf: 'mariadb'},
  }),
  GaleraAllDown: withAdvice({
    en: ['All {count} database servers are down.', 'Run hpcha-tui {remedy}.'],
    ko: ['데이터베이스 서버 {count}대가 모두 다운되었습니다.', 'hpcha-tui {remedy} 명령을 실행하십시오.'],
    rule: {
      en: 'Critical if every database controller was read and none has a server process. An unreachable controller never counts as down. After a clean shutdown (one node has safe_to_bootstrap: 1, every seqno is known and none is higher) the remedy is start. Otherwise it is bootstrap-galera, which recovers the seqnos.',
      ko: '심각: 모든 데이터베이스 컨트롤러를 조회했고 서버 프로세스가 하나도 없는 경우. 접속할 수 없는 컨트롤러는 다운으로 보지 않습니다. 정상 종료 후(safe_to_bootstrap: 1인 노드가 하나이고, 모든 seqno를 알며, 더 높은 seqno가 없음)에는 start로, 그 밖에는 seqno를 복구하는 bootstrap-galera로 조치합니다.',
    },
    incident: {cause: {of: 'mariadb', rank: 1}, outageOf: 'mariadb'},
  }),
  GaleraUnobservable: withAdvice({
    en: [
      'No database server responded, and the state of {names} is unknown. A server there may still be Primary.',
      'Check the connection and run systemctl status mariadb there before any bootstrap.',
    ],
    ko: [
      '응답한 데이터베이스 서버가 없고 {names}의 상태를 알 수 없습니다. 해당 서버가 아직 Primary일 수 있습니다.',
      '부트스트랩하기 전에 연결을 확인하고 해당 호스트에서 systemctl status mariadb를 실행하십시오.',
    ],
    rule: {
      en: 'Unknown if no server responds to SQL and at least one database controller could not be read.',
      ko: '확인 불가: SQL에 응답하는 서버가 없고 조회하지 못한 데이터베이스 컨트롤러가 있는 경우.',
    },
    lint: 'L02',
    incident: {outageOf: 'mariadb'},
  }),
  GaleraWaitsForPrimary: withAdvice({
    en: [
      'No database server answers queries. MariaDB on {names} is starting and waits for a Primary component.',
      'If no automatic recovery follows within two minutes, run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '쿼리에 응답하는 데이터베이스 서버가 없습니다. {names}의 MariaDB가 시작 중이며 Primary 컴포넌트를 기다리고 있습니다.',
      '2분 안에 자동 복구가 시작되지 않으면 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
    rule: {
      en: 'Critical if every database controller was read, no server responds to SQL, and at least one server is still starting.',
      ko: '심각: 모든 데이터베이스 컨트롤러를 조회했으나 SQL에 응답하는 서버가 없고, 시작 중인 서버가 있는 경우.',
    },
    incident: {cause: {of: 'mariadb', rank: 2}, outageOf: 'mariadb'},
  }),
  GaleraMembersMissing: withAdvice({
    en: [
      'No reachable database server is Primary, and {names} cannot be reached.',
      'Bring {names} back online. Use the override only after you have confirmed that {names} is powered off: commits that exist only there are lost.',
    ],
    ko: [
      '접속 가능한 데이터베이스 서버 중 Primary가 없고 {names}에 접속할 수 없습니다.',
      '{names}을(를) 복구하십시오. --override는 {names}의 전원이 꺼진 것을 확인한 뒤에만 사용하십시오. 해당 호스트에만 있는 커밋은 유실됩니다.',
    ],
    rule: {
      en: 'Critical if no reachable server is Primary and the other database controllers are unreachable from their peers too. The suggested command contains the overrides for those controllers.',
      ko: '심각: 접속 가능한 서버 중 Primary가 없고 나머지 데이터베이스 컨트롤러에는 피어도 접속할 수 없는 경우. 조치 명령에는 해당 컨트롤러의 --override가 포함됩니다.',
    },
    incident: {outageOf: 'mariadb', noQuorum: true},
  }),
  GaleraPartitionMinority: {
    en: '{host} is outside the Primary component ({status}) and refuses queries; the other servers continue',
    ko: '{host}이(가) Primary 컴포넌트 밖에 있어({status}) 쿼리를 거부합니다. 다른 서버는 계속 서비스합니다',
    rule: {
      en: 'Critical if a server responds but is not in the Primary component that the others form. A server that was voted out (Inconsistent) must be restarted and rebuilt by SST. That remedy is suggested only if all the others are Synced in one Primary component and this server has no state UUID or seqno that they lack.',
      ko: '심각: 응답하는 서버가 다른 서버들의 Primary 컴포넌트에 속하지 않은 경우. 투표로 제외된 서버(Inconsistent)는 재시작해 SST로 재구성해야 합니다. 이 조치는 나머지가 모두 하나의 Primary 컴포넌트에서 Synced이고 이 서버에만 있는 state UUID나 seqno가 없을 때만 제시됩니다.',
    },
    advice: {
      check: {
        en: 'If the node is non-Primary, check the network to the other controllers on port 4567; it then rejoins automatically. Otherwise find the cause in `journalctl -u mariadb`.',
        ko: 'non-Primary 상태이면 다른 컨트롤러와의 4567 포트 통신을 확인하십시오. 통신이 복구되면 자동으로 다시 합류합니다. 그 밖의 상태이면 `journalctl -u mariadb`에서 원인을 찾으십시오.',
      },
      remedy: {
        en: 'To rebuild an Inconsistent node, run `hpcha-tui bootstrap-galera`.',
        ko: 'Inconsistent 노드를 재구성하려면 `hpcha-tui bootstrap-galera`를 실행하십시오.',
      },
    },
    incident: {cause: {of: 'mariadb', rank: 7}},
  },
  GaleraNodeDown: {
    en: 'MariaDB on {host} is not running ({state})',
    ko: '{host}의 MariaDB가 실행 중이 아닙니다({state})',
    rule: {
      en: 'Warning if the controller has no MariaDB server process while the others are Primary.',
      ko: '경고: 컨트롤러에 MariaDB 서버 프로세스가 없고 나머지는 Primary인 경우.',
    },
    advice: {
      check: {
        en: 'Read `journalctl -u mariadb` on the host and fix the cause.',
        ko: '해당 호스트에서 `journalctl -u mariadb`로 원인을 찾아 해결하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 2`.',
        ko: '그런 다음 `hpcha-tui start --phase 2`를 실행하십시오.',
      },
    },
    incident: {cause: {of: 'mariadb', rank: 4}},
  },
  GaleraNodeLost: {
    en: '{host} has dropped out of the Galera cluster',
    ko: '{host}이(가) Galera 클러스터에서 이탈했습니다',
    rule: {
      en: 'Warning if the controller is unreachable and the Primary component does not list it.',
      ko: '경고: 컨트롤러에 접속할 수 없고 Primary 멤버 목록에도 없는 경우.',
    },
    advice: {
      en: 'Check the power and the network of the controller. MariaDB rejoins when the controller returns.',
      ko: '컨트롤러의 전원과 네트워크를 확인하십시오. 컨트롤러가 복구되면 MariaDB가 다시 합류합니다.',
    },
    incident: {follows: ['mariadb']},
  },
  GaleraUnknownMember: {
    en: 'Galera lists {host} as a member, but MariaDB is not running there',
    ko: 'Galera 멤버 목록에 {host}이(가) 있지만 해당 호스트의 MariaDB는 실행 중이 아닙니다',
    rule: {
      en: 'Warning if, in two samples, the component lists a controller that has no server process.',
      ko: '경고: 서버 프로세스가 없는 컨트롤러가 두 번의 측정에서 멤버 목록에 있는 경우.',
    },
    advice: {
      en: "Check `wsrep_incoming_addresses`, and find out whether another host uses this controller's address.",
      ko: '`wsrep_incoming_addresses`를 조회하고 다른 호스트가 이 컨트롤러의 주소를 쓰고 있는지 확인하십시오.',
    },
    incident: {cause: {of: 'mariadb', rank: 5}, graceSeconds: 12, confirmedBy: 'mariadb'},
  },
  GaleraForeignNode: {
    en: 'The Galera cluster has members that are not in the configuration: {names} (configured members: {wanted})',
    ko: '설정에 없는 노드가 Galera 클러스터에 있습니다: {names} (설정된 멤버: {wanted})',
    rule: {
      en: 'Critical if the component lists an address that belongs to no controller, or more members than are configured.',
      ko: '심각: 멤버 목록에 컨트롤러가 아닌 주소가 있거나 멤버 수가 설정보다 많은 경우.',
    },
    advice: {
      en: 'Identify the extra member. Add it to `nodes.controllers` if it belongs to the cluster; otherwise stop MariaDB or garbd on it.',
      ko: '해당 멤버를 확인하십시오. 클러스터의 일부이면 `nodes.controllers`에 추가하고, 아니면 그 호스트의 MariaDB나 garbd를 중지하십시오.',
    },
    incident: {confirmedBy: 'mariadb'},
  },
  GaleraSizeCritical: {
    en: 'Galera has only {size} of {wanted} members; another failure would stop the database',
    ko: 'Galera 멤버가 {wanted}대 중 {size}대뿐입니다. 장애가 더 발생하면 데이터베이스가 중지됩니다',
    rule: {
      en: 'Critical if only one member of three or more is left, or fewer than half of the configured members.',
      ko: '심각: 3대 이상 중 한 대만 남았거나 설정된 멤버의 절반 미만이 남은 경우.',
    },
    advice: {
      check: {
        en: 'Postpone all maintenance, and bring the missing controllers online.',
        ko: '유지보수 작업을 모두 미루고 빠진 컨트롤러를 복구하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 2`.',
        ko: '그런 다음 `hpcha-tui start --phase 2`를 실행하십시오.',
      },
    },
    incident: {followsAnywhere: ['mariadb']},
  },
  GaleraArbitratorMissing: {
    en: 'The arbitrator (garbd) on {host} is not in the Galera cluster ({state})',
    ko: '{host}의 중재 노드(garbd)가 Galera 클러스터에 없습니다({state})',
    rule: {
      en: 'Warning if an arbitrator is configured and the component has no member without an address.',
      ko: '경고: 중재 노드가 설정되어 있는데 컴포넌트에 주소 없는 멤버가 없는 경우.',
    },
    advice: {
      check: {
        en: 'Check that the host is up and reaches the database servers on port 4567.',
        ko: '호스트가 켜져 있고 데이터베이스 서버의 4567 포트에 접속되는지 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 2`.',
        ko: '그런 다음 `hpcha-tui start --phase 2`를 실행하십시오.',
      },
    },
    lint: 'L20',
    incident: {follows: ['mariadb'], stopped: true},
  },
  GaleraEvenSize: {
    en: 'Galera has {count} servers and no arbitrator; an even network split would stop both halves',
    ko: '중재 노드 없이 Galera 서버가 {count}대입니다. 네트워크가 절반으로 단절되면 양쪽 모두 중지됩니다',
    rule: {
      en: 'Info if the number of database servers is even and there is no arbitrator.',
      ko: '정보: 데이터베이스 서버가 짝수이고 중재 노드가 없는 경우.',
    },
    advice: {
      en: 'Add a controller, so that the number of votes is odd. With two controllers, a witness (`nodes.witness`) is enough.',
      ko: '투표 수가 홀수가 되도록 컨트롤러를 추가하십시오. 2대 구성이면 witness(`nodes.witness`)로 충분합니다.',
    },
    lint: 'L20',
  },
});
