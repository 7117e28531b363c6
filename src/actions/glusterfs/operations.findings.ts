// The refusals and notices about setting up, healing and repairing the Gluster volume.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const glusterOperationRecords = defineFindings({
  GlusterUnobserved: refusal({
    en: [
      'Gluster on {host} could not be checked: {why}.',
      'Check the connection and glusterd on that host, then try again.',
    ],
    ko: [
      '{host}의 Gluster를 확인할 수 없습니다: {why}.',
      '해당 호스트의 연결과 glusterd를 확인한 뒤 다시 실행하십시오.',
    ],
  }),
  GlusterTooFewControllers: refusal({
    en: [
      'The volume needs {wanted} bricks on different controllers, but GlusterFS is enabled on {controllers}.',
      'Lower storage.gluster.replica_count, or enable GlusterFS on more controllers.',
    ],
    ko: [
      '볼륨에는 서로 다른 컨트롤러의 브릭 {wanted}개가 필요하지만 GlusterFS가 켜진 컨트롤러는 {controllers}대입니다.',
      'storage.gluster.replica_count를 낮추거나 더 많은 컨트롤러에서 GlusterFS를 켜십시오.',
    ],
  }),
  GlusterReplica2: refusal({
    en: [
      'A volume with two replicas cannot be both consistent and highly available.',
      'Set storage.gluster.arbiter: true (a third controller stores only metadata), add a witness (nodes.witness), or accept the risk with accept_replica_2: true.',
    ],
    ko: [
      '복제본 2개로는 일관성과 고가용성을 함께 얻을 수 없습니다.',
      'storage.gluster.arbiter: true(세 번째 컨트롤러가 메타데이터만 보관)로 설정하거나, witness(nodes.witness)를 추가하거나, accept_replica_2: true로 위험을 감수하십시오.',
    ],
  }),
  GlusterReplica2Accepted: notice({
    en: [
      'The volume has two replicas and no arbiter (accept_replica_2), so a failure of the first brick stops all writes.',
      'To avoid this, configure an arbiter before the volume is created.',
    ],
    ko: [
      '아비터 없이 복제본 2개를 사용하므로(accept_replica_2) 첫 번째 브릭에 장애가 나면 모든 쓰기가 중지됩니다.',
      '이를 피하려면 볼륨을 만들기 전에 아비터를 설정하십시오.',
    ],
  }),
  GlusterNoReplica: notice({
    en: [
      'The volume is not replicated, so losing its controller loses the data.',
      'Set storage.gluster.replica_count: 3 before the volume is created; setup does not change it later.',
    ],
    ko: [
      '볼륨이 복제되지 않아 해당 컨트롤러를 잃으면 데이터가 유실됩니다.',
      '볼륨을 만들기 전에 storage.gluster.replica_count: 3으로 설정하십시오. 만든 뒤에는 setup이 변경하지 않습니다.',
    ],
  }),
  GlusterVolumeShape: refusal({
    en: [
      'Volume {volume} exists as {found}, but the configuration specifies {wanted}. setup never changes the layout of a volume or deletes it.',
      'Correct the configuration, or choose another volume_name.',
    ],
    ko: [
      '볼륨 {volume}의 현재 구성은 {found}이고 설정은 {wanted}입니다. setup은 볼륨 구성을 바꾸거나 삭제하지 않습니다.',
      '설정을 수정하거나 다른 volume_name을 사용하십시오.',
    ],
  }),
  GlusterTlsNeedsStop: refusal({
    en: [
      'storage.gluster.tls differs from the running volume, and GlusterFS cannot switch while it runs.',
      'Wait until no job uses the volume, run hpcha-tui stop, and then run setup again.',
    ],
    ko: [
      'storage.gluster.tls가 실행 중인 볼륨의 설정과 다릅니다. GlusterFS는 실행 중에 이 설정을 바꿀 수 없습니다.',
      '볼륨을 사용하는 작업이 없을 때 hpcha-tui stop을 실행한 뒤 setup을 다시 실행하십시오.',
    ],
  }),
  GlusterBrickUsed: refusal({
    en: [
      'The brick directory {path} on {host} is not empty ({brick}) and is not part of the volume. It will not be overwritten.',
      'Move its contents, or choose another brick_path.',
    ],
    ko: [
      '{host}의 브릭 디렉터리 {path}이(가) 비어 있지 않고({brick}) 볼륨에 속하지도 않습니다. 덮어쓰지 않습니다.',
      '내용을 옮기거나 다른 brick_path를 사용하십시오.',
    ],
  }),
  BrickNeedsDisk: refusal({
    en: [
      'The new brick {path} on {host} would be on the system disk. Users who fill the volume would stop the databases.',
      'Mount a separate file system above that path. To accept the risk, set accept.brick_on_system_disk: true.',
    ],
    ko: [
      '{host}의 새 브릭 {path}이(가) 시스템 디스크에 만들어집니다. 사용자가 볼륨을 가득 채우면 데이터베이스가 멈춥니다.',
      '그 경로의 상위에 별도 파일 시스템을 마운트하십시오. 위험을 감수하려면 accept.brick_on_system_disk: true를 설정하십시오.',
    ],
  }),
  BrickNeedsDirsync: refusal({
    en: [
      'The new brick {path} on {host} would be on XFS without the mount option dirsync, so a power failure could undo renames.',
      'Add dirsync to its line in /etc/fstab, then unmount it and mount it again. A remount does not apply this option.',
    ],
    ko: [
      '{host}의 새 브릭 {path}이(가) dirsync 마운트 옵션이 없는 XFS에 만들어집니다. 정전 시 이름 변경이 취소될 수 있습니다.',
      '/etc/fstab의 해당 줄에 dirsync를 추가한 뒤 언마운트하고 다시 마운트하십시오. remount로는 적용되지 않습니다.',
    ],
  }),
  BrickWithoutDirsync: notice({
    en: [
      'The brick {path} on {host} is on XFS without the mount option dirsync, so a power failure can undo renames.',
      'Add dirsync to its line in /etc/fstab (for the root file system, rootflags=dirsync to the kernel command line), and reboot the controller during maintenance.',
    ],
    ko: [
      '{host}의 브릭 {path}이(가) dirsync 마운트 옵션이 없는 XFS에 있습니다. 정전 시 이름 변경이 취소될 수 있습니다.',
      '/etc/fstab의 해당 줄에 dirsync를 추가하고(루트 파일 시스템이면 커널 명령줄에 rootflags=dirsync), 유지보수 모드에서 컨트롤러를 재부팅하십시오.',
    ],
  }),
  GlusterBrickBlank: notice({
    en: [
      'The brick {path} of {volume} on {host} is {brick}. It is skipped, because Gluster would treat it as a complete replica.',
      'Mount its disk and try again. If the disk is new, run hpcha-tui replace-brick --host {host} afterwards.',
    ],
    ko: [
      '{host}에 있는 {volume}의 브릭 {path}에 내용이 없습니다({brick}). 시작하면 Gluster가 온전한 복제본으로 취급하므로 제외합니다.',
      '디스크를 마운트한 뒤 다시 실행하십시오. 새 디스크이면 이후 hpcha-tui replace-brick --host {host} 명령을 실행하십시오.',
    ],
  }),
  GlusterControllerRebuilt: refusal({
    en: [
      '{volume} has a brick on {host}, but glusterd there does not know the volume. The host was probably reinstalled.',
      'Run hpcha-tui node replace {host}.',
    ],
    ko: [
      '{host}에 {volume}의 브릭이 있지만 그 호스트의 glusterd에는 볼륨 정보가 없습니다. 호스트가 재설치된 것으로 보입니다.',
      'hpcha-tui node replace {host} 명령을 실행하십시오.',
    ],
  }),
  GlusterStillUsed: refusal({
    en: ['{by} on {host} keeps its state on the volume.', 'Stop it first with hpcha-tui stop --service {first}.'],
    ko: [
      '{host}의 {by}이(가) 볼륨에 상태를 저장하고 있습니다.',
      '먼저 hpcha-tui stop --service {first} 명령으로 중지하십시오.',
    ],
  }),
  GlusterVolumeNotRead: refusal({
    en: [
      'The state of the volume could not be read ({why}).',
      'If another transaction is in progress, wait a minute and try again. Otherwise run hpcha-tui status to find the cause. If glusterd is stopped or the volume is not deployed, run hpcha-tui start --phase 1.',
    ],
    ko: [
      '볼륨 상태를 읽을 수 없습니다({why}).',
      '다른 트랜잭션이 진행 중이면 1분 뒤에 다시 시도하십시오. 그 밖에는 hpcha-tui status로 원인을 확인하십시오. glusterd가 중지되었거나 볼륨이 배포되지 않았다면 hpcha-tui start --phase 1을 실행하십시오.',
    ],
  }),
  GlusterControllersUnreachable: refusal({
    en: [
      'No Gluster controller is reachable ({hosts}), so the state of the volume is unknown.',
      'Check their power, the network and SSH, then try again.',
    ],
    ko: [
      '접속 가능한 Gluster 컨트롤러가 없어({hosts}) 볼륨 상태를 알 수 없습니다.',
      '전원, 네트워크, SSH를 확인한 뒤 이 명령을 다시 실행하십시오.',
    ],
  }),
  GlusterNeedsDaemon: refusal({
    en: [
      'The brick of {host} cannot start, because glusterd is stopped there.',
      'If {host} is in maintenance, end that first. Otherwise run systemctl start glusterd on it.',
    ],
    ko: [
      '{host}의 glusterd가 중지되어 있어 브릭을 시작할 수 없습니다.',
      '{host}이(가) 유지보수 중이면 먼저 유지보수를 끝내십시오. 아니면 해당 호스트에서 systemctl start glusterd를 실행하십시오.',
    ],
  }),
  GlusterHealNeedsHost: refusal({
    en: [
      'Self-heal cannot finish while {host} is down.',
      'Bring {host} back, and its brick heals automatically. If it cannot be repaired, reinstall it and run hpcha-tui node replace {host}.',
    ],
    ko: [
      '{host}이(가) 다운된 동안에는 자가 복구를 끝낼 수 없습니다.',
      '{host}을(를) 복구하면 브릭이 자동으로 동기화됩니다. 복구할 수 없으면 운영체제를 다시 설치한 뒤 hpcha-tui node replace {host}을(를) 실행하십시오.',
    ],
  }),
  GlusterEntriesSplit: refusal({
    en: [
      'The volume has a split-brain on {host} (entries: {count}), which self-heal cannot resolve.',
      'List them with "gluster volume heal {volume} info split-brain". For each, run hpcha-tui settle-gluster-entry --path PATH --keep HOST.',
    ],
    ko: [
      '{host}의 항목 {count}개가 스플릿 브레인이어서 자가 복구로 해결되지 않습니다.',
      '"gluster volume heal {volume} info split-brain"으로 확인한 뒤 각각 hpcha-tui settle-gluster-entry --path PATH --keep HOST를 실행하십시오.',
    ],
  }),
  GlusterNoBrickThere: refusal({
    en: ['{host} has no brick of the volume.', 'Choose one of: {names}.'],
    ko: ['{host}에는 볼륨의 브릭이 없습니다.', '다음 중에서 선택하십시오: {names}.'],
  }),
  GlusterBrickAway: refusal({
    en: [
      'The brick on {host} is offline, so its replica would be left out.',
      'Start it first with hpcha-tui heal-gluster.',
    ],
    ko: [
      '{host}의 브릭이 오프라인이어서 그 복제본이 제외됩니다.',
      '먼저 hpcha-tui heal-gluster로 브릭을 시작하십시오.',
    ],
  }),
  GlusterNothingSplit: refusal({
    en: [
      'Gluster reports no entry in split-brain and none waiting to be healed, and no controller reports an unreadable entry.',
      'No action is needed.',
    ],
    ko: [
      'Gluster가 보고한 스플릿 브레인 항목이나 자가 복구 대기 항목이 없고, 읽을 수 없는 항목을 보고한 컨트롤러도 없습니다.',
      '조치가 필요 없습니다.',
    ],
  }),
  GlusterBrickServes: refusal({
    en: [
      'The brick {path} on {host} is online, so there is nothing to replace.',
      'Check that --host names the controller whose disk was replaced.',
    ],
    ko: [
      '{host}의 브릭 {path}이(가) 온라인이어서 교체할 것이 없습니다.',
      '--host에 디스크를 교체한 컨트롤러를 지정했는지 확인하십시오.',
    ],
  }),
});
