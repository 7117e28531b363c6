// The findings about Gluster's pool, volume and bricks.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const glusterVolumeRecords = defineFindings({
  GlusterNotDeployedHere: {
    en: 'GlusterFS is configured for {host} but is not deployed there',
    ko: '{host}에 GlusterFS가 설정되어 있지만 배포되지 않았습니다',
    rule: {
      en: 'Warning if the configuration enables GlusterFS on the controller and only other controllers have it.',
      ko: '경고: 설정에서 GlusterFS를 사용하는 컨트롤러인데 다른 컨트롤러에만 배포된 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
    },
    incident: {follows: ['glusterfs']},
  },
  GlusterdDown: {
    en: 'glusterd on {host} is not running ({state}); its bricks may still serve, but cannot be managed',
    ko: '{host}의 glusterd가 실행 중이 아닙니다({state}). 브릭은 계속 동작할 수 있지만 관리할 수 없습니다',
    rule: {en: 'Warning if the glusterd unit is not running.', ko: '경고: glusterd 유닛이 실행 중이 아닌 경우.'},
    advice: {
      check: {
        en: 'Read `journalctl -u glusterd` on the host.',
        ko: '해당 호스트에서 `journalctl -u glusterd`를 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 1`.',
        ko: '그런 다음 `hpcha-tui start --phase 1`을 실행하십시오.',
      },
    },
    incident: {cause: {of: 'glusterfs', rank: 3}, stopped: true},
  },
  GlusterPeerMissing: {
    en: '{host} and {peer} are not peers in the same trusted storage pool',
    ko: '{host}와(과) {peer}이(가) 같은 스토리지 풀의 피어가 아닙니다',
    rule: {
      en: 'Critical if either controller does not list the other as a peer.',
      ko: '심각: 두 컨트롤러 중 한쪽이라도 상대를 피어로 등록하지 않은 경우.',
    },
    advice: {
      check: {en: 'Compare `gluster pool list` on both hosts.', ko: '두 호스트의 `gluster pool list`를 비교하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 1`. If one was reinstalled, run `hpcha-tui node replace HOST`.',
        ko: '그런 다음 `hpcha-tui start --phase 1`을 실행하십시오. 재설치한 호스트이면 `hpcha-tui node replace HOST`를 실행하십시오.',
      },
    },
  },
  GlusterPeerAsymmetry: {
    en: 'glusterd on {host} and on {peer} disagree about whether they are connected',
    ko: '{host}와(과) {peer}의 glusterd가 연결 상태를 서로 다르게 보고합니다',
    rule: {
      en: 'Warning if only one of two peers reports the other as connected. Critical in the second sample.',
      ko: '경고: 두 피어 중 한쪽만 상대를 연결됨으로 보고하는 경우. 심각: 두 번 연속 측정된 경우.',
    },
    advice: {
      en: 'Check that port 24007 is open in both directions.',
      ko: '24007 포트가 양방향으로 열려 있는지 확인하십시오.',
    },
    incident: {follows: ['glusterfs'], graceSeconds: 15, confirmedBy: 'glusterfs'},
  },
  GlusterPeersApart: {
    en: 'glusterd on {host} and on {peer} are disconnected (port 24007)',
    ko: '{host}와(과) {peer}의 glusterd 연결이 끊겼습니다(포트 24007)',
    rule: {
      en: 'Warning if two reachable controllers report each other as disconnected.',
      ko: '경고: 접속 가능한 두 컨트롤러가 서로를 연결 끊김으로 보고하는 경우.',
    },
    advice: {
      en: 'Check the network and the firewall between the two hosts. glusterd reconnects automatically.',
      ko: '두 호스트 사이의 네트워크와 방화벽을 확인하십시오. glusterd는 자동으로 다시 연결합니다.',
    },
    incident: {follows: ['glusterfs']},
  },
  GlusterPeerRejected: withAdvice({
    en: [
      'The volume configuration of {host} differs from that of {peer} ("{state}").',
      'On a controller with the right configuration, run gluster volume set {volume} user.resync 1. Then run systemctl restart glusterd on the other one.',
    ],
    ko: [
      '{host}의 볼륨 구성이 {peer}와(과) 다릅니다("{state}").',
      '구성이 올바른 컨트롤러에서 gluster volume set {volume} user.resync 1을 실행한 뒤, 다른 쪽에서 systemctl restart glusterd를 실행하십시오.',
    ],
    rule: {
      en: 'Critical if a peer is in the state "Peer Rejected".',
      ko: '심각: 피어 상태가 "Peer Rejected"인 경우.',
    },
    incident: {cause: {of: 'glusterfs', rank: 2}},
  }),
  GlusterVolumeMissing: {
    en: 'Gluster volume {volume} does not exist (existing volumes: {volumes})',
    ko: 'Gluster 볼륨 {volume}이(가) 없습니다(현재 볼륨: {volumes})',
    rule: {
      en: 'Critical if the pool responds and has no volume with the configured name.',
      ko: '심각: 풀은 응답하지만 설정된 이름의 볼륨이 없는 경우.',
    },
    advice: {
      check: {en: 'Check `storage.gluster.volume_name`.', ko: '`storage.gluster.volume_name`을 확인하십시오.'},
      remedy: {
        en: 'On a new cluster, `hpcha-tui start --phase 1` creates the volume.',
        ko: '새 클러스터이면 `hpcha-tui start --phase 1`이 볼륨을 만듭니다.',
      },
    },
  },
  GlusterVolumeStopped: {
    en: 'Gluster volume {volume} is stopped',
    ko: 'Gluster 볼륨 {volume}이(가) 중지되어 있습니다',
    rule: {
      en: 'Critical if the volume exists and is not started.',
      ko: '심각: 볼륨이 있으나 시작되지 않은 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
    },
    incident: {cause: {of: 'glusterfs', rank: 1}, outageOf: 'glusterfs', stopped: true},
  },
  GlusterVolumeUnseen: {
    en: 'The state of volume {volume} could not be read on any controller: {error}',
    ko: '볼륨 {volume}의 상태를 어느 컨트롤러에서도 확인하지 못했습니다: {error}',
    rule: {
      en: 'Unknown if the volume could not be queried on any controller.',
      ko: '확인 불가: 어느 컨트롤러에서도 볼륨을 조회하지 못한 경우.',
    },
    advice: {
      en: 'Run `gluster volume status` on a controller, and check that glusterd is running.',
      ko: '컨트롤러에서 `gluster volume status`를 실행하고 glusterd가 실행 중인지 확인하십시오.',
    },
    incident: {followsAnywhere: ['glusterfs'], graceSeconds: 25},
  },
  GlusterVolumeBusy: {
    en: 'Volume {volume} cannot be queried until glusterd detects that {gone} is down; all reachable mounts respond',
    ko: 'glusterd가 {gone}의 다운을 감지할 때까지 볼륨 {volume}을(를) 조회할 수 없습니다. 접속 가능한 마운트는 모두 응답합니다',
    rule: {
      en: 'Warning if the volume query fails, a controller is confirmed down, and every other mount responds.',
      ko: '경고: 볼륨 조회가 실패하지만 컨트롤러 다운이 확인되었고 나머지 마운트는 모두 응답하는 경우.',
    },
    advice: {
      en: 'The volume needs no action. Bring the failed controller back online.',
      ko: '볼륨에는 조치가 필요 없습니다. 장애가 난 컨트롤러를 복구하십시오.',
    },
    incident: {followsAnywhere: ['glusterfs']},
  },
  GlusterBrickDown: {
    en: 'Brick {brick} on {host} is offline',
    ko: '{host}의 브릭 {brick}이(가) 오프라인입니다',
    rule: {
      en: 'Warning if the queried controller reports the brick as offline.',
      ko: '경고: 조회한 컨트롤러가 브릭을 오프라인으로 보고하는 경우.',
    },
    advice: {
      check: {en: "Check that the brick's disk is mounted.", ko: '브릭 디스크가 마운트되어 있는지 확인하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui heal-gluster`. After a disk replacement, run `hpcha-tui replace-brick --host HOST`.',
        ko: '그런 다음 `hpcha-tui heal-gluster`를 실행하십시오. 디스크를 교체했다면 `hpcha-tui replace-brick --host HOST`를 실행하십시오.',
      },
    },
    incident: {cause: {of: 'glusterfs', rank: 4}, followsMajorityLoss: true, stopped: true},
  },
  GlusterBrickUnreachable: {
    en: 'Brick {brick} on {host} is running, but clients cannot connect to it',
    ko: '{host}의 브릭 {brick}은(는) 실행 중이지만 클라이언트가 연결할 수 없습니다',
    rule: {
      en: 'Warning if the brick process is running and clients cannot connect to it. The brick counts as down.',
      ko: '경고: 브릭 프로세스는 실행 중이나 클라이언트가 접속하지 못하는 경우. 이 브릭은 다운으로 계산합니다.',
    },
    advice: {
      en: "Check that the firewall allows the brick's port, which `gluster volume status` shows.",
      ko: '`gluster volume status`에 표시되는 브릭 포트가 방화벽에서 허용되는지 확인하십시오.',
    },
    incident: {cause: {of: 'glusterfs', rank: 5}},
  },
  GlusterBrickUnseen: {
    en: 'The state of brick {brick} on {host} could not be read',
    ko: '{host}의 브릭 {brick}이(가) 온라인인지 확인할 수 없습니다',
    rule: {
      en: 'Unknown if no controller reported the state of the brick. It counts as neither up nor down.',
      ko: '확인 불가: 어느 컨트롤러도 브릭 상태를 보고하지 않은 경우. 정상으로도 다운으로도 계산하지 않습니다.',
    },
    advice: {
      en: 'Check that the host is reachable and that glusterd is running there.',
      ko: '호스트에 접속되는지와 glusterd가 실행 중인지 확인하십시오.',
    },
    incident: {follows: ['glusterfs'], unresponsive: true},
  },
  GlusterQuorumLost: {
    en: 'Volume {volume} has lost quorum and rejects writes: the bricks on {names} are down',
    ko: '{names}의 브릭이 다운되어 볼륨 {volume}이(가) 쿼럼을 잃었습니다. 쓰기가 불가능합니다',
    rule: {
      en: 'Critical if a replica set has no client quorum, even when every unread brick is counted as online.',
      ko: '심각: 조회하지 못한 브릭을 모두 온라인으로 계산해도 복제 집합의 클라이언트 쿼럼이 부족한 경우.',
    },
    advice: {
      check: {
        en: 'Do not disable quorum: that causes split-brain. Bring the listed controllers online.',
        ko: '쿼럼을 끄면 스플릿 브레인이 발생하므로 끄지 마십시오. 표시된 컨트롤러를 복구하십시오.',
      },
      remedy: {en: 'Then run `hpcha-tui heal-gluster`.', ko: '그런 다음 `hpcha-tui heal-gluster`를 실행하십시오.'},
    },
    incident: {outageOf: 'glusterfs', stopped: true, noQuorum: true},
  },
  GlusterHealPending: {
    en: 'Some replicas of {volume} are out of date; entries waiting to be healed: {count}',
    ko: '{volume}의 항목 {count}개가 자가 복구(heal) 대기 중입니다. 일부 복제본이 최신이 아닙니다',
    rule: {
      en: 'Info if entries need healing while a brick is down. Warning if two samples show them with all bricks online.',
      ko: '정보: 브릭이 다운된 동안 자가 복구 대기 항목이 있는 경우. 경고: 모든 브릭이 온라인인데 두 번 연속 측정된 경우.',
    },
    advice: {
      check: {
        en: 'Wait for self-heal before you take another controller down.',
        ko: '자가 복구가 끝나기 전에는 다른 컨트롤러를 중지하지 마십시오.',
      },
      remedy: {
        en: 'If the count does not fall, run `hpcha-tui heal-gluster`.',
        ko: '항목 수가 줄지 않으면 `hpcha-tui heal-gluster`를 실행하십시오.',
      },
    },
    incident: {followsAnywhere: ['glusterfs'], needsSecondSample: true},
  },
  GlusterHealUnknown: {
    en: 'The heal state of {volume} is unknown: the pending entries of an online brick could not be counted, which is common while files are being healed',
    ko: '{volume}의 자가 복구 상태를 알 수 없습니다. 일부 온라인 브릭에서 대기 항목 수를 읽지 못했습니다. 자가 복구 중에 흔히 나타납니다',
    rule: {
      en: 'Unknown if a connected brick did not report its pending entries. Info while a brick is down.',
      ko: '확인 불가: 연결된 브릭이 자가 복구 대기 항목 수를 보고하지 않은 경우. 정보: 브릭이 다운된 동안.',
    },
    advice: {
      en: 'Run `gluster volume heal VOLUME info summary` on a controller. With a long backlog it can take minutes.',
      ko: '컨트롤러에서 `gluster volume heal VOLUME info summary`를 실행하십시오. 대기 항목이 많으면 몇 분 걸릴 수 있습니다.',
    },
    incident: {followsAnywhere: ['glusterfs'], graceSeconds: 25},
  },
  GlusterSplitBrainFiles: {
    en: '{volume} has a split-brain on {host} (entries: {count}); an operator must choose the replica to keep',
    ko: '{host}에서 {volume}의 항목 {count}개가 스플릿 브레인 상태입니다. 남길 복제본을 운영자가 선택해야 합니다',
    rule: {
      en: 'Critical if any entry is in split-brain.',
      ko: '심각: 스플릿 브레인 항목이 하나라도 있는 경우.',
    },
    advice: {
      en: 'List the entries with `gluster volume heal VOLUME info split-brain`. For each, run `hpcha-tui settle-gluster-entry --path PATH --keep HOST`.',
      ko: '`gluster volume heal VOLUME info split-brain`으로 항목을 확인하고 각각 `hpcha-tui settle-gluster-entry --path PATH --keep HOST`를 실행하십시오.',
    },
  },
});
