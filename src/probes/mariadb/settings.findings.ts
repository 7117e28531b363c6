// The findings about Galera's settings.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const galeraSettingRecords = defineFindings({
  GaleraAddressEmpty: {
    en: 'wsrep_cluster_address on {host} lists no members ("{address}"); its next start would create a second cluster',
    ko: '{host}의 wsrep_cluster_address에 멤버가 없습니다("{address}"). 다음에 시작하면 두 번째 클러스터가 만들어집니다',
    rule: {
      en: 'Critical if wsrep_cluster_address in the option files lists no members.',
      ko: '심각: 옵션 파일의 wsrep_cluster_address에 멤버가 없는 경우.',
    },
    advice: {
      check: {
        en: 'Do not restart MariaDB on the host until the setting lists every database server.',
        ko: '모든 데이터베이스 서버가 설정에 들어가기 전에는 해당 호스트의 MariaDB를 재시작하지 마십시오.',
      },
      remedy: {
        en: '`hpcha-tui start --phase 2` writes the list.',
        ko: '`hpcha-tui start --phase 2`가 목록을 작성합니다.',
      },
    },
    lint: 'L03',
  },
  GaleraAddressIncomplete: {
    en: 'wsrep_cluster_address on {host} does not list {names}',
    ko: '{host}의 wsrep_cluster_address에 {names}이(가) 빠져 있습니다',
    rule: {
      en: 'Warning if wsrep_cluster_address does not list every database server.',
      ko: '경고: wsrep_cluster_address에 빠진 데이터베이스 서버가 있는 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 2`.', ko: '`hpcha-tui start --phase 2`를 실행하십시오.'},
    },
    lint: 'L03',
  },
  GaleraStaleBootstrap: {
    en: 'A leftover setting on {host} would bootstrap a new cluster at the next start: {what}',
    ko: '{host}에 남은 설정 때문에 다음 시작 시 새 클러스터가 부트스트랩됩니다: {what}',
    rule: {
      en: 'Warning if a leftover setting would turn a start into a bootstrap. Critical if two samples show it. While hpcha-tui bootstraps a server, the temporary flag of galera_new_cluster is not reported.',
      ko: '경고: 시작을 부트스트랩으로 바꾸는 설정이 남아 있는 경우. 심각: 두 번 연속 측정된 경우. hpcha-tui가 서버를 부트스트랩하는 동안에는 galera_new_cluster의 임시 플래그를 보고하지 않습니다.',
    },
    advice: {
      en: 'Unless a bootstrap is in progress, remove the setting that the message names before MariaDB restarts.',
      ko: '부트스트랩이 진행 중이 아니면 MariaDB가 재시작되기 전에 메시지에 나온 설정을 제거하십시오.',
    },
  },
  GaleraIgnoresQuorum: {
    en: '{option} is enabled on {host}; after a network partition both sides would accept writes',
    ko: '{host}에 {option}이(가) 켜져 있습니다. 네트워크가 단절되면 양쪽 모두 쓰기를 허용합니다',
    rule: {
      en: 'Critical if pc.ignore_quorum or pc.ignore_sb is enabled.',
      ko: '심각: pc.ignore_quorum 또는 pc.ignore_sb가 켜져 있는 경우.',
    },
    advice: {
      en: 'Set the option to false in `wsrep_provider_options`, in the running server and in the option files.',
      ko: '실행 중인 서버와 옵션 파일의 `wsrep_provider_options`에서 해당 옵션을 false로 설정하십시오.',
    },
  },
  GaleraWithoutTls: {
    en: 'Galera on {host} replicates without TLS, and asks a joiner for no certificate',
    ko: '{host}의 Galera가 TLS 없이 복제하며 합류하는 노드에 인증서를 요구하지 않습니다',
    rule: {
      en: 'Warning if socket.ssl is off on a server that hpcha-tui has configured.',
      ko: '경고: hpcha-tui가 설정한 서버에서 socket.ssl이 꺼져 있는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 2`. It turns TLS on with two rolling restarts.',
        ko: '`hpcha-tui start --phase 2`를 실행하십시오. 순차 재시작 두 번으로 TLS를 켭니다.',
      },
    },
  },
  GaleraAcceptsPlaintext: {
    en: 'Galera on {host} uses TLS, but still accepts members without it',
    ko: '{host}의 Galera가 TLS를 사용하지만 TLS 없는 멤버도 아직 허용합니다',
    rule: {
      en: 'Warning if socket.dynamic is on, on a server that hpcha-tui has configured.',
      ko: '경고: hpcha-tui가 설정한 서버에서 socket.dynamic이 켜져 있는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 2`. It finishes the change to TLS.',
        ko: '`hpcha-tui start --phase 2`를 실행하십시오. TLS 전환을 마무리합니다.',
      },
    },
  },
  GaleraFlushOff: {
    en: 'innodb_flush_log_at_trx_commit is 0 on {host}; a power outage of all controllers would lose acknowledged commits',
    ko: '{host}의 innodb_flush_log_at_trx_commit이 0입니다. 모든 컨트롤러가 정전되면 완료 응답을 받은 커밋이 유실됩니다',
    rule: {
      en: 'Warning if innodb_flush_log_at_trx_commit is 0. Info if the configuration requests that value.',
      ko: '경고: innodb_flush_log_at_trx_commit이 0인 경우. 정보: 설정에서 그 값을 지정한 경우.',
    },
    advice: {
      remedy: {
        en: 'Set `database.flush_at_commit: 1` and run `hpcha-tui start --phase 2`.',
        ko: '`database.flush_at_commit: 1`로 설정하고 `hpcha-tui start --phase 2`를 실행하십시오.',
      },
    },
    lint: 'L13',
  },
  GaleraReadOnly: {
    en: 'MariaDB on {host} is read-only',
    ko: '{host}의 MariaDB가 읽기 전용입니다',
    rule: {en: 'Warning if read_only is ON.', ko: '경고: read_only가 ON인 경우.'},
    advice: {
      en: 'Unless this is intended, execute `SET GLOBAL read_only = OFF` on the host and remove the setting from its option files.',
      ko: '의도한 것이 아니면 해당 호스트에서 `SET GLOBAL read_only = OFF`를 실행하고 옵션 파일에서도 제거하십시오.',
    },
    incident: {followsChecks: ['database']},
  },
  GaleraRejectsQueries: {
    en: 'MariaDB on {host} rejects queries (wsrep_reject_queries={value})',
    ko: '{host}의 MariaDB가 쿼리를 거부합니다(wsrep_reject_queries={value})',
    rule: {
      en: 'Warning if wsrep_reject_queries is not NONE.',
      ko: '경고: wsrep_reject_queries가 NONE이 아닌 경우.',
    },
    advice: {
      en: 'Unless this is intended, execute `SET GLOBAL wsrep_reject_queries = NONE` on the host.',
      ko: '의도한 것이 아니면 해당 호스트에서 `SET GLOBAL wsrep_reject_queries = NONE`을 실행하십시오.',
    },
  },
  GaleraNamesDiffer: {
    en: 'The database servers have different values of wsrep_cluster_name: {names}',
    ko: '데이터베이스 서버마다 wsrep_cluster_name이 다릅니다: {names}',
    rule: {
      en: 'Critical if the option files of the servers set different values of wsrep_cluster_name.',
      ko: '심각: 서버마다 옵션 파일의 wsrep_cluster_name이 다른 경우.',
    },
    advice: {
      en: 'Correct the option file that differs from the running cluster. A node with another name cannot rejoin after a restart.',
      ko: '실행 중인 클러스터와 이름이 다른 옵션 파일을 수정하십시오. 이름이 다른 노드는 재시작 후 합류할 수 없습니다.',
    },
  },
  GaleraVersionsDiffer: withAdvice({
    en: ['Galera members run different versions: {versions}.', 'Finish the upgrade.'],
    ko: ['Galera 멤버의 버전이 서로 다릅니다: {versions}.', '업그레이드를 완료하십시오.'],
    rule: {
      en: 'Warning if the nodes run different versions. Critical if they run MariaDB long-term series that are not adjacent.',
      ko: '경고: 노드의 버전이 서로 다른 경우. 심각: MariaDB 장기 지원 계열이 서로 인접하지 않은 경우.',
    },
  }),
  GaleraSlowDetection: {
    en: 'evs.suspect_timeout is {suspect} on {host}, so a member failure blocks all writes for about {seconds} s',
    ko: '{host}의 evs.suspect_timeout이 {suspect}입니다. 멤버 장애 시 모든 쓰기가 약 {seconds}초 동안 중지됩니다',
    rule: {
      en: 'Info if evs.suspect_timeout is PT5S or longer.',
      ko: '정보: evs.suspect_timeout이 PT5S 이상인 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 2` to set 1.5 s. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 2`를 실행하면 1.5초로 설정됩니다. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L14',
  },
});
