// What to do about each code concerning Galera, where the message itself does not say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

const findBlockingSession = {
  en: 'Run `SHOW PROCESSLIST` on that host. Wait for a large change, or kill the session that holds a lock.',
  ko: '해당 호스트에서 `SHOW PROCESSLIST`를 실행하십시오. 큰 변경을 적용 중이면 기다리고, 잠금을 잡은 세션이 있으면 종료하십시오.',
};

export const galeraAdvice = {
  GaleraNotDeployedHere: {
    remedy: {en: 'Run `hpcha-tui start --phase 2`.', ko: '`hpcha-tui start --phase 2`를 실행하십시오.'},
  },
  GaleraViewsDiffer: {
    en: 'Run `hpcha-tui status` again. A split-brain is then reported as `GaleraSplitBrain`. If this finding stays, check the disk and `SHOW PROCESSLIST` on the server with the lowest `wsrep_cluster_conf_id`.',
    ko: '`hpcha-tui status`를 다시 실행하십시오. 스플릿 브레인이면 `GaleraSplitBrain`으로 보고됩니다. 이 항목이 계속되면 `wsrep_cluster_conf_id`가 가장 낮은 서버의 디스크와 `SHOW PROCESSLIST`를 확인하십시오.',
  },
  GaleraPartitionMinority: {
    check: {
      en: 'If the node is non-Primary, check the network to the other controllers on port 4567; it then rejoins automatically. Otherwise find the cause in `journalctl -u mariadb`.',
      ko: 'non-Primary 상태이면 다른 컨트롤러와의 4567 포트 통신을 확인하십시오. 통신이 복구되면 자동으로 다시 합류합니다. 그 밖의 상태이면 `journalctl -u mariadb`에서 원인을 찾으십시오.',
    },
    remedy: {
      en: 'To rebuild an Inconsistent node, run `hpcha-tui bootstrap-galera`.',
      ko: 'Inconsistent 노드를 재구성하려면 `hpcha-tui bootstrap-galera`를 실행하십시오.',
    },
  },
  GaleraNodeDown: {
    check: {
      en: 'Read `journalctl -u mariadb` on the host and fix the cause.',
      ko: '해당 호스트에서 `journalctl -u mariadb`로 원인을 찾아 해결하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 2`.', ko: '그런 다음 `hpcha-tui start --phase 2`를 실행하십시오.'},
  },
  GaleraNodeLost: {
    en: 'Check the power and the network of the controller. MariaDB rejoins when the controller returns.',
    ko: '컨트롤러의 전원과 네트워크를 확인하십시오. 컨트롤러가 복구되면 MariaDB가 다시 합류합니다.',
  },
  GaleraUnknownMember: {
    en: "Check `wsrep_incoming_addresses`, and find out whether another host uses this controller's address.",
    ko: '`wsrep_incoming_addresses`를 조회하고 다른 호스트가 이 컨트롤러의 주소를 쓰고 있는지 확인하십시오.',
  },
  GaleraForeignNode: {
    en: 'Identify the extra member. Add it to `nodes.controllers` if it belongs to the cluster; otherwise stop MariaDB or garbd on it.',
    ko: '해당 멤버를 확인하십시오. 클러스터의 일부이면 `nodes.controllers`에 추가하고, 아니면 그 호스트의 MariaDB나 garbd를 중지하십시오.',
  },
  GaleraSizeCritical: {
    check: {
      en: 'Postpone all maintenance, and bring the missing controllers online.',
      ko: '유지보수 작업을 모두 미루고 빠진 컨트롤러를 복구하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 2`.', ko: '그런 다음 `hpcha-tui start --phase 2`를 실행하십시오.'},
  },
  GaleraArbitratorMissing: {
    check: {
      en: 'Check that the host is up and reaches the database servers on port 4567.',
      ko: '호스트가 켜져 있고 데이터베이스 서버의 4567 포트에 접속되는지 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 2`.', ko: '그런 다음 `hpcha-tui start --phase 2`를 실행하십시오.'},
  },
  GaleraEvenSize: {
    en: 'Add a controller, so that the number of votes is odd. With two controllers, a witness (`nodes.witness`) is enough.',
    ko: '투표 수가 홀수가 되도록 컨트롤러를 추가하십시오. 2대 구성이면 witness(`nodes.witness`)로 충분합니다.',
  },
  GaleraJoining: {
    en: 'Wait, and do not restart the joiner or its donor. `journalctl -fu mariadb` on the host shows the progress. If MariaDB keeps exiting and joining again, fix the first [ERROR] in that log.',
    ko: '합류 중인 노드나 도너를 재시작하지 말고 기다리십시오. 진행 상황은 해당 호스트에서 `journalctl -fu mariadb`로 볼 수 있습니다. MariaDB가 종료와 합류를 반복하면 그 로그의 첫 [ERROR]부터 해결하십시오.',
  },
  GaleraDonor: {
    en: 'Wait until the transfer has finished. Restarting the donor aborts it.',
    ko: '전송이 끝날 때까지 기다리십시오. 도너를 재시작하면 전송이 중단됩니다.',
  },
  GaleraSqlSilent: {
    en: 'Read `journalctl -u mariadb` on the host. Check its disk, its load and the number of connections.',
    ko: '해당 호스트에서 `journalctl -u mariadb`를 읽고 디스크, 부하, 연결 수를 확인하십시오.',
  },
  GaleraNotSynced: {
    check: {
      en: 'Read `journalctl -u mariadb` on the host.',
      ko: '해당 호스트에서 `journalctl -u mariadb`를 확인하십시오.',
    },
    remedy: {
      en: 'If the state persists, run `hpcha-tui maintenance on HOST`, then `hpcha-tui maintenance off HOST`.',
      ko: '상태가 지속되면 `hpcha-tui maintenance on HOST`와 `hpcha-tui maintenance off HOST`를 차례로 실행하십시오.',
    },
  },
  GaleraDataDiffers: {
    remedy: {
      en: 'Run `hpcha-tui resolve-split-brain` to list the tables, then repeat it with `--keep` and a controller that has the correct data. After any other repair, run `hpcha-tui compare-galera`.',
      ko: '`hpcha-tui resolve-split-brain`으로 테이블 목록을 확인한 뒤, 데이터가 올바른 컨트롤러를 `--keep`에 지정해 다시 실행하십시오. 다른 방법으로 복구했다면 `hpcha-tui compare-galera`를 실행하십시오.',
    },
  },
  GaleraNotCompared: {
    remedy: {
      en: 'Run `hpcha-tui compare-galera` when there are fewer writes. It also prints the errors of unreadable tables.',
      ko: '쓰기가 적을 때 `hpcha-tui compare-galera`를 실행하십시오. 읽을 수 없는 테이블의 오류도 함께 표시됩니다.',
    },
  },
  GaleraComparisonOld: {
    remedy: {
      en: 'Run `hpcha-tui compare-galera`. If it cannot reach a server, check `hpcha-galera-peer.socket` and port 5016 there.',
      ko: '`hpcha-tui compare-galera`를 실행하십시오. 연결되지 않는 서버가 있으면 그 서버의 `hpcha-galera-peer.socket`과 5016 포트를 확인하십시오.',
    },
  },
  GaleraComparisonUnread: {
    remedy: {
      en: 'If you use a read-only account, generate its sudoers file again. Otherwise run `hpcha-tui compare-galera`.',
      ko: '읽기 전용 계정을 사용 중이면 sudoers 파일을 다시 생성하십시오. 그 밖에는 `hpcha-tui compare-galera`를 실행하십시오.',
    },
  },
  GaleraInconsistent: {
    check: {
      en: 'Find the cause in `journalctl -u mariadb`, for example a full disk.',
      ko: '`journalctl -u mariadb`에서 디스크 부족 등의 원인을 찾으십시오.',
    },
    remedy: {
      en: 'When all nodes that are not Inconsistent are Synced, run `hpcha-tui bootstrap-galera`.',
      ko: 'Inconsistent가 아닌 노드가 모두 Synced이면 `hpcha-tui bootstrap-galera`를 실행하십시오.',
    },
  },
  GaleraNotReady: {
    en: 'Clients get "WSREP has not yet prepared node for application use". Check the network to the other controllers on port 4567, and read `journalctl -u mariadb`.',
    ko: '클라이언트에는 "WSREP has not yet prepared node for application use" 오류가 발생합니다. 다른 컨트롤러와의 4567 포트 통신과 `journalctl -u mariadb`를 확인하십시오.',
  },
  GaleraOwnHistory: {
    check: {en: 'If the node is joining, wait for the SST.', ko: '합류 중이면 SST가 끝날 때까지 기다리십시오.'},
    remedy: {
      en: 'Otherwise stop the clients that write to it, and compare the nodes with `hpcha-tui resolve-split-brain --dry-run`.',
      ko: '아니면 이 노드에 쓰는 클라이언트를 중지하고 `hpcha-tui resolve-split-brain --dry-run`으로 노드를 비교하십시오.',
    },
  },
  GaleraQueue: {
    en: "For the receive queue, check the host's disk latency and CPU load. For the send queue, check the network.",
    ko: '수신 큐이면 호스트의 디스크 지연과 CPU 부하를, 송신 큐이면 네트워크를 확인하십시오.',
  },
  GaleraLinkFlaps: {
    en: 'Check the links between the controllers for errors and packet loss (`ip -s link`, `ping`).',
    ko: '컨트롤러 간 링크의 오류와 패킷 손실을 확인하십시오(`ip -s link`, `ping`).',
  },
  GaleraDesynced: {
    en: 'If no backup is running on the host, execute `SET GLOBAL wsrep_desync = OFF` there.',
    ko: '해당 호스트에서 백업이 실행 중이 아니면 `SET GLOBAL wsrep_desync = OFF`를 실행하십시오.',
  },
  GaleraFlowControl: {
    en: 'Find the slow node (the one with the longest `wsrep_local_recv_queue`) and check its disk and load.',
    ko: '`wsrep_local_recv_queue`가 가장 긴 노드를 찾아 디스크와 부하를 확인하십시오.',
  },
  GaleraNotApplying: findBlockingSession,
  GaleraStalled: {
    check: findBlockingSession,
    remedy: {
      en: 'If neither applies, run `hpcha-tui bootstrap-galera`, which restarts that server.',
      ko: '둘 다 아니면 `hpcha-tui bootstrap-galera`로 그 서버를 재시작하십시오.',
    },
  },
  GaleraConnections: {
    en: 'Find the client that holds the connections with `SHOW PROCESSLIST`, or raise `max_connections`.',
    ko: '`SHOW PROCESSLIST`로 연결을 점유한 클라이언트를 찾거나 `max_connections`를 늘리십시오.',
  },
  GaleraLag: {
    en: 'Check the disk and the load of the node with the lowest `wsrep_last_committed`.',
    ko: '`wsrep_last_committed`가 가장 낮은 노드의 디스크와 부하를 확인하십시오.',
  },
  GaleraAddressEmpty: {
    check: {
      en: 'Do not restart MariaDB on the host until the setting lists every database server.',
      ko: '모든 데이터베이스 서버가 설정에 들어가기 전에는 해당 호스트의 MariaDB를 재시작하지 마십시오.',
    },
    remedy: {
      en: '`hpcha-tui start --phase 2` writes the list.',
      ko: '`hpcha-tui start --phase 2`가 목록을 작성합니다.',
    },
  },
  GaleraAddressIncomplete: {
    remedy: {en: 'Run `hpcha-tui start --phase 2`.', ko: '`hpcha-tui start --phase 2`를 실행하십시오.'},
  },
  GaleraStaleBootstrap: {
    en: 'Unless a bootstrap is in progress, remove the setting that the message names before MariaDB restarts.',
    ko: '부트스트랩이 진행 중이 아니면 MariaDB가 재시작되기 전에 메시지에 나온 설정을 제거하십시오.',
  },
  GaleraIgnoresQuorum: {
    en: 'Set the option to false in `wsrep_provider_options`, in the running server and in the option files.',
    ko: '실행 중인 서버와 옵션 파일의 `wsrep_provider_options`에서 해당 옵션을 false로 설정하십시오.',
  },
  GaleraWithoutTls: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 2`. It turns TLS on with two rolling restarts.',
      ko: '`hpcha-tui start --phase 2`를 실행하십시오. 순차 재시작 두 번으로 TLS를 켭니다.',
    },
  },
  GaleraAcceptsPlaintext: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 2`. It finishes the change to TLS.',
      ko: '`hpcha-tui start --phase 2`를 실행하십시오. TLS 전환을 마무리합니다.',
    },
  },
  GaleraFlushOff: {
    remedy: {
      en: 'Set `database.flush_at_commit: 1` and run `hpcha-tui start --phase 2`.',
      ko: '`database.flush_at_commit: 1`로 설정하고 `hpcha-tui start --phase 2`를 실행하십시오.',
    },
  },
  GaleraReadOnly: {
    en: 'Unless this is intended, execute `SET GLOBAL read_only = OFF` on the host and remove the setting from its option files.',
    ko: '의도한 것이 아니면 해당 호스트에서 `SET GLOBAL read_only = OFF`를 실행하고 옵션 파일에서도 제거하십시오.',
  },
  GaleraRejectsQueries: {
    en: 'Unless this is intended, execute `SET GLOBAL wsrep_reject_queries = NONE` on the host.',
    ko: '의도한 것이 아니면 해당 호스트에서 `SET GLOBAL wsrep_reject_queries = NONE`을 실행하십시오.',
  },
  GaleraNamesDiffer: {
    en: 'Correct the option file that differs from the running cluster. A node with another name cannot rejoin after a restart.',
    ko: '실행 중인 클러스터와 이름이 다른 옵션 파일을 수정하십시오. 이름이 다른 노드는 재시작 후 합류할 수 없습니다.',
  },
  GaleraSlowDetection: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 2` to set 1.5 s. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 2`를 실행하면 1.5초로 설정됩니다. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
} satisfies AdviceByCode;
