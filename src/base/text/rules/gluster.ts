// When each finding about GlusterFS is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const glusterRules = {
  GlusterNotDeployedHere: {
    en: 'Warning if the configuration enables GlusterFS on the controller and only other controllers have it.',
    ko: '경고: 설정에서 GlusterFS를 사용하는 컨트롤러인데 다른 컨트롤러에만 배포된 경우.',
  },
  GlusterdDown: {en: 'Warning if the glusterd unit is not running.', ko: '경고: glusterd 유닛이 실행 중이 아닌 경우.'},
  GlusterPeerMissing: {
    en: 'Critical if either controller does not list the other as a peer.',
    ko: '심각: 두 컨트롤러 중 한쪽이라도 상대를 피어로 등록하지 않은 경우.',
  },
  GlusterPeerAsymmetry: {
    en: 'Warning if only one of two peers reports the other as connected. Critical in the second sample.',
    ko: '경고: 두 피어 중 한쪽만 상대를 연결됨으로 보고하는 경우. 심각: 두 번 연속 측정된 경우.',
  },
  GlusterPeersApart: {
    en: 'Warning if two reachable controllers report each other as disconnected.',
    ko: '경고: 접속 가능한 두 컨트롤러가 서로를 연결 끊김으로 보고하는 경우.',
  },
  GlusterPeerRejected: {
    en: 'Critical if a peer is in the state "Peer Rejected".',
    ko: '심각: 피어 상태가 "Peer Rejected"인 경우.',
  },
  GlusterVolumeMissing: {
    en: 'Critical if the pool responds and has no volume with the configured name.',
    ko: '심각: 풀은 응답하지만 설정된 이름의 볼륨이 없는 경우.',
  },
  GlusterVolumeStopped: {
    en: 'Critical if the volume exists and is not started.',
    ko: '심각: 볼륨이 있으나 시작되지 않은 경우.',
  },
  GlusterVolumeUnseen: {
    en: 'Unknown if the volume could not be queried on any controller.',
    ko: '확인 불가: 어느 컨트롤러에서도 볼륨을 조회하지 못한 경우.',
  },
  GlusterVolumeBusy: {
    en: 'Warning if the volume query fails, a controller is confirmed down, and every other mount responds.',
    ko: '경고: 볼륨 조회가 실패하지만 컨트롤러 다운이 확인되었고 나머지 마운트는 모두 응답하는 경우.',
  },
  GlusterBrickDown: {
    en: 'Warning if the queried controller reports the brick as offline.',
    ko: '경고: 조회한 컨트롤러가 브릭을 오프라인으로 보고하는 경우.',
  },
  GlusterBrickUnreachable: {
    en: 'Warning if the brick process is running and clients cannot connect to it. The brick counts as down.',
    ko: '경고: 브릭 프로세스는 실행 중이나 클라이언트가 접속하지 못하는 경우. 이 브릭은 다운으로 계산합니다.',
  },
  GlusterBrickUnseen: {
    en: 'Unknown if no controller reported the state of the brick. It counts as neither up nor down.',
    ko: '확인 불가: 어느 컨트롤러도 브릭 상태를 보고하지 않은 경우. 정상으로도 다운으로도 계산하지 않습니다.',
  },
  GlusterQuorumLost: {
    en: 'Critical if a replica set has no client quorum, even when every unread brick is counted as online.',
    ko: '심각: 조회하지 못한 브릭을 모두 온라인으로 계산해도 복제 집합의 클라이언트 쿼럼이 부족한 경우.',
  },
  GlusterHealPending: {
    en: 'Info if entries need healing while a brick is down. Warning if two samples show them with all bricks online.',
    ko: '정보: 브릭이 다운된 동안 자가 복구 대기 항목이 있는 경우. 경고: 모든 브릭이 온라인인데 두 번 연속 측정된 경우.',
  },
  GlusterHealUnknown: {
    en: 'Unknown if a connected brick did not report its pending entries. Info while a brick is down.',
    ko: '확인 불가: 연결된 브릭이 자가 복구 대기 항목 수를 보고하지 않은 경우. 정보: 브릭이 다운된 동안.',
  },
  GlusterSplitBrainFiles: {
    en: 'Critical if any entry is in split-brain.',
    ko: '심각: 스플릿 브레인 항목이 하나라도 있는 경우.',
  },
  GlusterEntriesUnreadable: {
    en: 'Critical if the automatic repair on a controller found entries that return EIO or have different GFIDs, and could not repair them.',
    ko: '심각: 컨트롤러의 자동 복구가 EIO를 반환하거나 GFID가 서로 다른 항목을 발견했으나 복구하지 못한 경우.',
  },
  GlusterHealStalled: {
    en: 'Warning if all bricks are connected, entries have been pending for thresholds.heal_pending_warning_minutes, and none was healed.',
    ko: '경고: 모든 브릭이 연결된 상태에서 항목이 thresholds.heal_pending_warning_minutes 동안 대기하고 하나도 복구되지 않은 경우.',
  },
  GlusterVersionsKept: {
    en: 'Info if the directory .hpcha/kept on the volume contains versions that a repair replaced.',
    ko: '정보: 볼륨의 .hpcha/kept 디렉터리에 복구 중 교체된 버전이 있는 경우.',
  },
  GlusterBrickHeld: {
    en: 'Warning while a controller marks what its brick may have lost in a power failure.',
    ko: '경고: 컨트롤러가 정전으로 브릭에서 손실되었을 수 있는 항목을 표시하는 동안.',
  },
  GlusterBricksDiffer: {
    en: 'Warning if the last weekly comparison found differences that it could not repair.',
    ko: '경고: 마지막 주간 비교에서 복구할 수 없는 차이를 발견한 경우.',
  },
  GlusterBricksRepaired: {
    en: 'Info if the last weekly comparison repaired differences.',
    ko: '정보: 마지막 주간 비교에서 차이를 복구한 경우.',
  },
  GlusterComparisonFailed: {
    en: 'Warning if the last comparison of the bricks on a controller stopped with an error.',
    ko: '경고: 컨트롤러에서 마지막 브릭 비교가 오류로 중단된 경우.',
  },
  GlusterRepairNotWorking: {
    en: 'Warning if the last three passes of the automatic repair failed, or its report is older than 15 minutes.',
    ko: '경고: 자동 복구의 점검이 세 번 연속 실패했거나 보고서가 15분보다 오래된 경우.',
  },
  GlusterSelfHealDown: {
    en: 'Warning if a host runs bricks but no self-heal daemon.',
    ko: '경고: 브릭은 실행 중이나 자가 복구 데몬이 없는 경우.',
  },
  GlusterShapeDiffers: {
    en: 'Warning if the replica count of the volume, including the arbiter, differs from the configuration.',
    ko: '경고: 볼륨의 복제 수(아비터 포함)가 설정과 다른 경우.',
  },
  GlusterOption: {
    en: 'Warning if client quorum is not auto, server quorum is not server, self-heal is off, or split-brain is resolved automatically by age or size.',
    ko: '경고: 클라이언트 쿼럼이 auto가 아니거나, 서버 쿼럼이 server가 아니거나, 자가 복구가 꺼져 있거나, 스플릿 브레인을 시각이나 크기로 자동 해결하는 경우.',
  },
  GlusterMountMissing: {
    en: 'Critical if nothing is mounted at the mount point on a host that runs slurmctld. Warning on other hosts.',
    ko: '심각: slurmctld가 실행 중인 호스트의 마운트 지점에 아무것도 마운트되지 않은 경우. 경고: 그 밖의 호스트.',
  },
  GlusterMountForeign: {
    en: 'Critical if a file system other than fuse.glusterfs is mounted at the mount point.',
    ko: '심각: 마운트 지점에 fuse.glusterfs가 아닌 파일 시스템이 마운트된 경우.',
  },
  GlusterMountHung: {
    en: 'Critical if statfs on the mount fails or hangs.',
    ko: '심각: 마운트의 statfs가 실패하거나 응답하지 않는 경우.',
  },
  GlusterMountOneServer: {
    en: 'Info if there are several servers and the fstab entry has no backup-volfile-servers.',
    ko: '정보: 서버가 둘 이상인데 fstab 항목에 backup-volfile-servers가 없는 경우.',
  },
  GlusterMountNotInFstab: {
    en: 'Info if the volume is mounted and fstab has no entry for the mount point.',
    ko: '정보: 볼륨은 마운트되어 있으나 fstab에 항목이 없는 경우.',
  },
  GlusterWriteCheckStale: {
    en: "Warning if the controller's own write check last succeeded 35 s ago or earlier. Critical after 60 s.",
    ko: '경고: 컨트롤러의 쓰기 점검이 35초 이상 성공하지 못한 경우. 심각: 60초가 지난 경우.',
  },
  GlusterTwoCopies: {
    en: 'Warning if the volume is replica 2 and cluster.quorum-type is not auto.',
    ko: '경고: replica 2 볼륨이고 cluster.quorum-type이 auto가 아닌 경우.',
  },
} satisfies MessagesByCode;
