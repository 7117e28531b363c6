// The findings about the state of a Galera node, its data and its replication.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

const findBlockingSession = {
  en: 'Run `SHOW PROCESSLIST` on that host. Wait for a large change, or kill the session that holds a lock.',
  ko: '해당 호스트에서 `SHOW PROCESSLIST`를 실행하십시오. 큰 변경을 적용 중이면 기다리고, 잠금을 잡은 세션이 있으면 종료하십시오.',
};

export const galeraNodeRecords = defineFindings({
  GaleraJoining: {
    en: 'MariaDB on {host} is joining the cluster (IST or SST) and does not serve queries yet',
    ko: '{host}의 MariaDB가 클러스터에 합류 중이어서(IST 또는 SST) 아직 쿼리를 처리하지 않습니다',
    rule: {
      en: 'Warning if wsrep_local_state is 1 or 3, or a state transfer is running.',
      ko: '경고: wsrep_local_state가 1 또는 3이거나 상태 전송 중인 경우.',
    },
    advice: {
      en: 'Wait, and do not restart the joiner or its donor. `journalctl -fu mariadb` on the host shows the progress. If MariaDB keeps exiting and joining again, fix the first [ERROR] in that log.',
      ko: '합류 중인 노드나 도너를 재시작하지 말고 기다리십시오. 진행 상황은 해당 호스트에서 `journalctl -fu mariadb`로 볼 수 있습니다. MariaDB가 종료와 합류를 반복하면 그 로그의 첫 [ERROR]부터 해결하십시오.',
    },
    incident: {follows: ['mariadb']},
  },
  GaleraDonor: {
    en: '{host} is the donor of a state transfer ({state})',
    ko: '{host}이(가) 상태 전송의 도너(donor)입니다({state})',
    rule: {
      en: 'Warning if wsrep_local_state is 2 (Donor/Desynced). The node still counts as a member.',
      ko: '경고: wsrep_local_state가 2(Donor/Desynced)인 경우. 도너도 멤버로 계산합니다.',
    },
    advice: {
      en: 'Wait until the transfer has finished. Restarting the donor aborts it.',
      ko: '전송이 끝날 때까지 기다리십시오. 도너를 재시작하면 전송이 중단됩니다.',
    },
    incident: {followsAnywhere: ['mariadb'], followsChecks: ['database']},
  },
  GaleraSqlSilent: {
    en: 'MariaDB on {host} is running but does not respond: {error}',
    ko: '{host}의 MariaDB가 실행 중이지만 응답하지 않습니다: {error}',
    rule: {
      en: 'Unknown if the process is running, SQL gets no response, and the cluster still lists the server. Critical if the cluster does not list it.',
      ko: '확인 불가: 프로세스는 실행 중이나 SQL에 응답하지 않고 멤버 목록에는 있는 경우. 심각: 멤버 목록에도 없는 경우.',
    },
    advice: {
      en: 'Read `journalctl -u mariadb` on the host. Check its disk, its load and the number of connections.',
      ko: '해당 호스트에서 `journalctl -u mariadb`를 읽고 디스크, 부하, 연결 수를 확인하십시오.',
    },
    incident: {cause: {of: 'mariadb', rank: 6}, graceSeconds: 5, unresponsive: true},
  },
  GaleraNotSynced: {
    en: 'MariaDB on {host} is not Synced: {state}',
    ko: '{host}의 MariaDB가 Synced 상태가 아닙니다: {state}',
    rule: {
      en: 'Critical if a Primary member has a wsrep_local_state other than 1 to 4.',
      ko: '심각: Primary 멤버의 wsrep_local_state가 1~4가 아닌 경우.',
    },
    advice: {
      check: {
        en: 'Read `journalctl -u mariadb` on the host.',
        ko: '해당 호스트에서 `journalctl -u mariadb`를 확인하십시오.',
      },
      remedy: {
        en: 'If the state persists, run `hpcha-tui maintenance on HOST`, then `hpcha-tui maintenance off HOST`.',
        ko: '상태가 지속되면 `hpcha-tui maintenance on HOST`와 `hpcha-tui maintenance off HOST`를 차례로 실행하십시오.',
      },
    },
    incident: {follows: ['mariadb']},
  },
  GaleraDataDiffers: {
    en: 'The database servers have different data ({sides}); tables: {count}, first {table}, compared at {time} UTC',
    ko: '데이터베이스 서버 간에 데이터가 다릅니다({sides}). {table} 등 테이블 {count}개, 비교 시각 {time} UTC',
    rule: {
      en: 'Critical if the last comparison found an InnoDB table that differs between the servers, or is missing or unreadable on some.',
      ko: '심각: 마지막 비교에서 서버 간에 내용이 다르거나, 일부 서버에서 없거나 읽을 수 없는 InnoDB 테이블을 찾은 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui resolve-split-brain` to list the tables, then repeat it with `--keep` and a controller that has the correct data. After any other repair, run `hpcha-tui compare-galera`.',
        ko: '`hpcha-tui resolve-split-brain`으로 테이블 목록을 확인한 뒤, 데이터가 올바른 컨트롤러를 `--keep`에 지정해 다시 실행하십시오. 다른 방법으로 복구했다면 `hpcha-tui compare-galera`를 실행하십시오.',
      },
    },
    incident: {impairs: 'database'},
  },
  GaleraNotCompared: {
    en: 'Some tables could not be compared between the database servers; tables: {count}, first {table}',
    ko: '데이터베이스 서버 간에 비교하지 못한 테이블이 있습니다. {table} 등 {count}개',
    rule: {
      en: 'Warning if no server could read a table in the last comparison, or if the table changed too fast.',
      ko: '경고: 마지막 비교에서 어느 서버도 테이블을 읽지 못했거나 테이블이 너무 빠르게 바뀐 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui compare-galera` when there are fewer writes. It also prints the errors of unreadable tables.',
        ko: '쓰기가 적을 때 `hpcha-tui compare-galera`를 실행하십시오. 읽을 수 없는 테이블의 오류도 함께 표시됩니다.',
      },
    },
  },
  GaleraComparisonOld: {
    en: 'The data of the database servers has not been compared for {days} days',
    ko: '데이터베이스 서버 간 데이터가 {days}일 동안 비교되지 않았습니다',
    rule: {
      en: 'Warning if the last comparison is at least 3 days old, all servers are Synced, and database.compare_at is not false. Before the first result, the days count from the setup of the nightly run.',
      ko: '경고: 모든 서버가 Synced이고 database.compare_at이 false가 아닌데 마지막 비교 후 3일 이상 지난 경우. 첫 결과가 없으면 야간 비교를 설정한 시점부터 셉니다.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui compare-galera`. If it cannot reach a server, check `hpcha-galera-peer.socket` and port 5016 there.',
        ko: '`hpcha-tui compare-galera`를 실행하십시오. 연결되지 않는 서버가 있으면 그 서버의 `hpcha-galera-peer.socket`과 5016 포트를 확인하십시오.',
      },
    },
  },
  GaleraComparisonUnread: {
    en: 'The last comparison of the database servers cannot be read on {host}',
    ko: '{host}에서 데이터베이스 서버의 마지막 비교 결과를 읽을 수 없습니다',
    rule: {
      en: 'Info if /var/lib/hpcha/galera-comparison.json is damaged, or the command that reads it fails.',
      ko: '정보: /var/lib/hpcha/galera-comparison.json이 손상되었거나 이 파일을 읽는 명령이 실패한 경우.',
    },
    advice: {
      remedy: {
        en: 'If you use a read-only account, generate its sudoers file again. Otherwise run `hpcha-tui compare-galera`.',
        ko: '읽기 전용 계정을 사용 중이면 sudoers 파일을 다시 생성하십시오. 그 밖에는 `hpcha-tui compare-galera`를 실행하십시오.',
      },
    },
  },
  GaleraInconsistent: {
    en: 'The data on {host} is inconsistent with the cluster ({state}); the node must be rebuilt by SST',
    ko: '{host}의 데이터가 클러스터와 일치하지 않아({state}) SST로 재구성해야 합니다',
    rule: {
      en: 'Critical if wsrep_local_state_comment begins with Inconsistent.',
      ko: '심각: wsrep_local_state_comment가 Inconsistent로 시작하는 경우.',
    },
    advice: {
      check: {
        en: 'Find the cause in `journalctl -u mariadb`, for example a full disk.',
        ko: '`journalctl -u mariadb`에서 디스크 부족 등의 원인을 찾으십시오.',
      },
      remedy: {
        en: 'When all nodes that are not Inconsistent are Synced, run `hpcha-tui bootstrap-galera`.',
        ko: 'Inconsistent가 아닌 노드가 모두 Synced이면 `hpcha-tui bootstrap-galera`를 실행하십시오.',
      },
    },
  },
  GaleraNotReady: {
    en: 'MariaDB on {host} refuses queries: {fields} is OFF',
    ko: '{host}의 MariaDB가 쿼리를 거부합니다: {fields}이(가) OFF입니다',
    rule: {
      en: 'Critical if wsrep_ready or wsrep_connected is not ON and the node is not joining.',
      ko: '심각: 합류 중이 아닌데 wsrep_ready 또는 wsrep_connected가 ON이 아닌 경우.',
    },
    advice: {
      en: 'Clients get "WSREP has not yet prepared node for application use". Check the network to the other controllers on port 4567, and read `journalctl -u mariadb`.',
      ko: '클라이언트에는 "WSREP has not yet prepared node for application use" 오류가 발생합니다. 다른 컨트롤러와의 4567 포트 통신과 `journalctl -u mariadb`를 확인하십시오.',
    },
    incident: {follows: ['mariadb']},
  },
  GaleraOwnHistory: {
    en: '{host} has a different state UUID ({own}) than the cluster ({cluster})',
    ko: '{host}의 state UUID({own})가 클러스터({cluster})와 다릅니다',
    rule: {
      en: 'Critical if wsrep_local_state_uuid differs from wsrep_cluster_state_uuid on a Synced node. Warning in any other state.',
      ko: '심각: Synced 노드의 wsrep_local_state_uuid가 wsrep_cluster_state_uuid와 다른 경우. 경고: 그 밖의 상태에서 다른 경우.',
    },
    advice: {
      check: {en: 'If the node is joining, wait for the SST.', ko: '합류 중이면 SST가 끝날 때까지 기다리십시오.'},
      remedy: {
        en: 'Otherwise stop the clients that write to it, and compare the nodes with `hpcha-tui resolve-split-brain --dry-run`.',
        ko: '아니면 이 노드에 쓰는 클라이언트를 중지하고 `hpcha-tui resolve-split-brain --dry-run`으로 노드를 비교하십시오.',
      },
    },
  },
  GaleraEvicted: withAdvice({
    en: ['{host} has evicted Galera members: {list}.', 'Restart MariaDB on the evicted members.'],
    ko: ['{host}이(가) 다음 Galera 멤버를 제외했습니다: {list}.', '제외된 멤버의 MariaDB를 재시작하십시오.'],
    rule: {
      en: 'Critical if wsrep_evs_evict_list is not empty.',
      ko: '심각: wsrep_evs_evict_list가 비어 있지 않은 경우.',
    },
  }),
  GaleraQueue: {
    en: 'The Galera {queue} queue on {host} has {length} entries',
    ko: '{host}의 Galera {queue} 큐 길이가 {length}입니다',
    rule: {
      en: 'Warning if the receive queue is above 16 or the send queue above 10 in two consecutive samples. Critical above 100. Info after one sample.',
      ko: '경고: 두 번 연속 수신 큐가 16을 넘거나 송신 큐가 10을 넘는 경우. 심각: 100을 넘는 경우. 정보: 한 번만 측정된 경우.',
    },
    advice: {
      en: "For the receive queue, check the host's disk latency and CPU load. For the send queue, check the network.",
      ko: '수신 큐이면 호스트의 디스크 지연과 CPU 부하를, 송신 큐이면 네트워크를 확인하십시오.',
    },
    incident: {follows: ['mariadb'], followsChecks: ['database'], needsSecondSample: true},
  },
  GaleraLinkFlaps: {
    en: 'Galera group communication on {host} is in state {state}; the network link may be flapping',
    ko: '{host}의 Galera 그룹 통신 상태가 {state}입니다. 네트워크 링크가 불안정할 수 있습니다',
    rule: {
      en: 'Warning if wsrep_evs_state is not OPERATIONAL in two samples. Critical after 30 s.',
      ko: '경고: wsrep_evs_state가 두 번의 측정에서 OPERATIONAL이 아닌 경우. 심각: 30초 동안 지속된 경우.',
    },
    advice: {
      en: 'Check the links between the controllers for errors and packet loss (`ip -s link`, `ping`).',
      ko: '컨트롤러 간 링크의 오류와 패킷 손실을 확인하십시오(`ip -s link`, `ping`).',
    },
    incident: {followsAnywhere: ['mariadb'], graceSeconds: 12, needsSecondSample: true},
  },
  GaleraPeerDelayed: withAdvice({
    en: ['{host} reports delayed Galera peers: {delayed}.', 'Check network latency and packet loss.'],
    ko: ['{host}에서 Galera 피어의 응답이 지연됩니다: {delayed}.', '네트워크 지연과 패킷 손실을 확인하십시오.'],
    rule: {
      en: 'Warning if wsrep_evs_delayed lists a peer in two samples. Critical if it lists the same peer for 5 minutes.',
      ko: '경고: wsrep_evs_delayed에 두 번 연속 피어가 있는 경우. 심각: 같은 피어가 5분 동안 있는 경우.',
    },
    incident: {followsAnywhere: ['mariadb'], graceSeconds: 12, needsSecondSample: true},
  }),
  GaleraDesynced: {
    en: 'MariaDB on {host} is desynced (wsrep_desync_count {count}) without a state transfer; a backup may have caused this',
    ko: '{host}의 MariaDB가 상태 전송 없이 desync 상태입니다(wsrep_desync_count {count}). 백업이 원인일 수 있습니다',
    rule: {
      en: 'Warning if wsrep_desync_count is above 0 in two samples, and either wsrep_desync is ON or no node is joining and no transfer is running.',
      ko: '경고: wsrep_desync_count가 두 번의 측정에서 0보다 크고, wsrep_desync가 ON이거나 합류 중인 노드도 상태 전송도 없는 경우.',
    },
    advice: {
      en: 'If no backup is running on the host, execute `SET GLOBAL wsrep_desync = OFF` there.',
      ko: '해당 호스트에서 백업이 실행 중이 아니면 `SET GLOBAL wsrep_desync = OFF`를 실행하십시오.',
    },
    incident: {followsChecks: ['database'], needsSecondSample: true},
  },
  GaleraFlowControl: {
    en: 'Flow control paused replication on {host} for {percent} % of the time',
    ko: '{host}의 복제가 전체 시간의 {percent}% 동안 흐름 제어로 일시 중지되었습니다',
    rule: {
      en: 'Warning if flow control paused the node for more than 5 % of the time between two samples. Critical above 25 %, unless the node is a donor.',
      ko: '경고: 두 측정 사이에 흐름 제어로 중지된 시간이 5%를 넘는 경우. 심각: 도너가 아닌데 25%를 넘는 경우.',
    },
    advice: {
      en: 'Find the slow node (the one with the longest `wsrep_local_recv_queue`) and check its disk and load.',
      ko: '`wsrep_local_recv_queue`가 가장 긴 노드를 찾아 디스크와 부하를 확인하십시오.',
    },
    incident: {follows: ['mariadb'], followsAnywhere: ['mariadb'], graceSeconds: 12},
  },
  GaleraNotApplying: {
    en: 'MariaDB on {host} has applied no change since seqno {seqno}, so it returns old data and its own writes wait',
    ko: '{host}의 MariaDB가 seqno {seqno} 이후 변경을 적용하지 않아 이전 데이터를 반환하며, 이 서버의 쓰기는 대기 중입니다',
    rule: {
      en: 'Warning if wsrep_last_committed of a Synced node is unchanged for 5 s while another member is ahead. It becomes GaleraStalled when flow control starts.',
      ko: '경고: 다른 멤버가 앞서 있는데도 Synced 노드의 wsrep_last_committed가 5초 동안 그대로인 경우. 흐름 제어가 시작되면 GaleraStalled로 바뀝니다.',
    },
    advice: findBlockingSession,
    incident: {cause: {of: 'mariadb', rank: 9}, degrades: true, impairs: 'database'},
  },
  GaleraStalled: {
    en: 'MariaDB on {host} has applied no change since seqno {seqno}, which blocks writes on all database servers',
    ko: '{host}의 MariaDB가 seqno {seqno} 이후 변경을 적용하지 않아 모든 데이터베이스 서버의 쓰기가 멈췄습니다',
    rule: {
      en: 'Critical if wsrep_flow_control_requested is true and wsrep_last_committed is unchanged in two samples at least 2 s apart, while another node is ahead.',
      ko: '심각: 2초 이상 간격의 두 측정에서 wsrep_flow_control_requested가 true이고 wsrep_last_committed가 같으며, 다른 노드가 앞서 있는 경우.',
    },
    advice: {
      check: findBlockingSession,
      remedy: {
        en: 'If neither applies, run `hpcha-tui bootstrap-galera`, which restarts that server.',
        ko: '둘 다 아니면 `hpcha-tui bootstrap-galera`로 그 서버를 재시작하십시오.',
      },
    },
    incident: {cause: {of: 'mariadb', rank: 8}, blocks: ['database'], needsSecondSample: true},
  },
  GaleraConnections: {
    en: 'MariaDB on {host} uses {used} of {most} connections ({percent} %)',
    ko: '{host}의 MariaDB가 연결 {most}개 중 {used}개를 사용 중입니다({percent}%)',
    rule: {
      en: 'Warning if Threads_connected is above 80 % of max_connections. Critical above 95 %.',
      ko: '경고: Threads_connected가 max_connections의 80%를 넘는 경우. 심각: 95%를 넘는 경우.',
    },
    advice: {
      en: 'Find the client that holds the connections with `SHOW PROCESSLIST`, or raise `max_connections`.',
      ko: '`SHOW PROCESSLIST`로 연결을 점유한 클라이언트를 찾거나 `max_connections`를 늘리십시오.',
    },
  },
  GaleraLag: {
    en: 'Galera members are {count} transactions apart',
    ko: 'Galera 멤버 간 트랜잭션 차이가 {count}개입니다',
    rule: {
      en: 'Warning if the last committed seqnos of nodes with the same state UUID differ by more than 1,000 in two samples. Info after one sample.',
      ko: '경고: state UUID가 같은 노드의 마지막 커밋 seqno 차이가 두 번 연속 1,000을 넘는 경우. 정보: 한 번만 측정된 경우.',
    },
    advice: {
      en: 'Check the disk and the load of the node with the lowest `wsrep_last_committed`.',
      ko: '`wsrep_last_committed`가 가장 낮은 노드의 디스크와 부하를 확인하십시오.',
    },
    incident: {followsAnywhere: ['mariadb'], followsChecks: ['database'], needsSecondSample: true},
  },
});
