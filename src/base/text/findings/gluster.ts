// Messages of the findings about GlusterFS, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const glusterMessages = defineMessages({
  GlusterNotDeployedHere: {
    en: 'GlusterFS is configured for {host} but is not deployed there',
    ko: '{host}에 GlusterFS가 설정되어 있지만 배포되지 않았습니다',
  },
  GlusterdDown: {
    en: 'glusterd on {host} is not running ({state}); its bricks may still serve, but cannot be managed',
    ko: '{host}의 glusterd가 실행 중이 아닙니다({state}). 브릭은 계속 동작할 수 있지만 관리할 수 없습니다',
  },
  GlusterPeerMissing: {
    en: '{host} and {peer} are not peers in the same trusted storage pool',
    ko: '{host}와(과) {peer}이(가) 같은 스토리지 풀의 피어가 아닙니다',
  },
  GlusterPeerAsymmetry: {
    en: 'glusterd on {host} and on {peer} disagree about whether they are connected',
    ko: '{host}와(과) {peer}의 glusterd가 연결 상태를 서로 다르게 보고합니다',
  },
  GlusterPeersApart: {
    en: 'glusterd on {host} and on {peer} are disconnected (port 24007)',
    ko: '{host}와(과) {peer}의 glusterd 연결이 끊겼습니다(포트 24007)',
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
  }),
  GlusterVolumeMissing: {
    en: 'Gluster volume {volume} does not exist (existing volumes: {volumes})',
    ko: 'Gluster 볼륨 {volume}이(가) 없습니다(현재 볼륨: {volumes})',
  },
  GlusterVolumeStopped: {en: 'Gluster volume {volume} is stopped', ko: 'Gluster 볼륨 {volume}이(가) 중지되어 있습니다'},
  GlusterVolumeUnseen: {
    en: 'The state of volume {volume} could not be read on any controller: {error}',
    ko: '볼륨 {volume}의 상태를 어느 컨트롤러에서도 확인하지 못했습니다: {error}',
  },
  GlusterVolumeBusy: {
    en: 'Volume {volume} cannot be queried until glusterd detects that {gone} is down; all reachable mounts respond',
    ko: 'glusterd가 {gone}의 다운을 감지할 때까지 볼륨 {volume}을(를) 조회할 수 없습니다. 접속 가능한 마운트는 모두 응답합니다',
  },
  GlusterBrickDown: {en: 'Brick {brick} on {host} is offline', ko: '{host}의 브릭 {brick}이(가) 오프라인입니다'},
  GlusterBrickUnreachable: {
    en: 'Brick {brick} on {host} is running, but clients cannot connect to it',
    ko: '{host}의 브릭 {brick}은(는) 실행 중이지만 클라이언트가 연결할 수 없습니다',
  },
  GlusterBrickUnseen: {
    en: 'The state of brick {brick} on {host} could not be read',
    ko: '{host}의 브릭 {brick}이(가) 온라인인지 확인할 수 없습니다',
  },
  GlusterQuorumLost: {
    en: 'Volume {volume} has lost quorum and rejects writes: the bricks on {names} are down',
    ko: '{names}의 브릭이 다운되어 볼륨 {volume}이(가) 쿼럼을 잃었습니다. 쓰기가 불가능합니다',
  },
  GlusterHealPending: {
    en: 'Some replicas of {volume} are out of date; entries waiting to be healed: {count}',
    ko: '{volume}의 항목 {count}개가 자가 복구(heal) 대기 중입니다. 일부 복제본이 최신이 아닙니다',
  },
  GlusterHealUnknown: {
    en: 'The heal state of {volume} is unknown: the pending entries of an online brick could not be counted, which is common while files are being healed',
    ko: '{volume}의 자가 복구 상태를 알 수 없습니다. 일부 온라인 브릭에서 대기 항목 수를 읽지 못했습니다. 자가 복구 중에 흔히 나타납니다',
  },
  GlusterSplitBrainFiles: {
    en: '{volume} has a split-brain on {host} (entries: {count}); an operator must choose the replica to keep',
    ko: '{host}에서 {volume}의 항목 {count}개가 스플릿 브레인 상태입니다. 남길 복제본을 운영자가 선택해야 합니다',
  },
  GlusterEntriesUnreadable: withAdvice({
    en: [
      'Entries of {volume} return "Input/output error" or differ between the bricks ({count} found by {observer}).',
      'With all bricks online, hpcha-tui heal-gluster repairs them or prints the command for each.',
    ],
    ko: [
      '{volume}의 항목이 "Input/output error"를 반환하거나 브릭마다 다릅니다({observer}에서 {count}개 발견).',
      '모든 브릭이 온라인일 때 hpcha-tui heal-gluster가 복구하거나 항목별 명령을 알려 줍니다.',
    ],
  }),
  GlusterHealStalled: withAdvice({
    en: [
      'Self-heal of {volume} has stopped making progress although all bricks are connected (entries left: {count}).',
      'Run hpcha-tui heal-gluster to list them.',
    ],
    ko: [
      '모든 브릭이 연결되어 있지만 {volume}의 복구(heal)가 더 이상 진행되지 않습니다(남은 항목: {count}개).',
      'hpcha-tui heal-gluster로 목록을 확인하십시오.',
    ],
  }),
  GlusterVersionsKept: withAdvice({
    en: [
      'Volume repairs replaced file versions and saved them in {path} (versions: {count}).',
      'Review them, then delete them.',
    ],
    ko: ['볼륨 복구 중 교체된 파일 버전을 {path}에 보관했습니다({count}개).', '검토한 뒤 삭제하십시오.'],
  }),
  GlusterBrickHeld: withAdvice({
    en: [
      '{host} was not shut down cleanly, so its glusterd waits until the files of {volume} that it may have lost are marked for healing.',
      'It starts automatically. Follow it with journalctl -fu hpcha-gluster-mark on {host}.',
    ],
    ko: [
      '{host}의 비정상 종료로 {volume}에서 손실되었을 수 있는 파일을 자가 복구 대상으로 표시할 때까지 glusterd가 대기합니다.',
      '자동으로 시작됩니다. {host}에서 journalctl -fu hpcha-gluster-mark로 진행 상황을 확인하십시오.',
    ],
  }),
  GlusterBricksDiffer: withAdvice({
    en: [
      'The bricks of {volume} have different contents that could not be repaired (entries: {count}).',
      'The list is {path} on {host}. Remove the wrong copies (docs/volume-repair.md), then run systemctl start hpcha-gluster-compare there.',
    ],
    ko: [
      '{volume}의 브릭 간 내용이 다르며 복구하지 못했습니다(항목 {count}개).',
      '목록은 {host}의 {path}에 있습니다. 잘못된 복제본을 제거한 뒤(docs/volume-repair.md) 그 호스트에서 systemctl start hpcha-gluster-compare를 실행하십시오.',
    ],
  }),
  GlusterBricksRepaired: withAdvice({
    en: [
      'The last comparison found and repaired differences between the bricks of {volume} (entries: {count}).',
      'The list is {path} on {host}. Check the disks of the bricks.',
    ],
    ko: [
      '마지막 비교에서 {volume}의 브릭 간 차이를 발견하여 복구했습니다(항목 {count}개).',
      '목록은 {host}의 {path}에 있습니다. 브릭의 디스크를 점검하십시오.',
    ],
  }),
  GlusterComparisonFailed: withAdvice({
    en: [
      'The comparison of the bricks of {volume} failed on {host}, so they may differ unnoticed.',
      'Read journalctl -u hpcha-gluster-settle -u hpcha-gluster-compare on {host}.',
    ],
    ko: [
      '{host}에서 {volume}의 브릭 비교가 실패하여 차이가 있어도 발견하지 못할 수 있습니다.',
      '{host}에서 journalctl -u hpcha-gluster-settle -u hpcha-gluster-compare를 확인하십시오.',
    ],
  }),
  GlusterRepairNotWorking: withAdvice({
    en: [
      'The automatic repair of {volume} on {host} failed or has not finished a check for 15 minutes.',
      'Read journalctl -u hpcha-gluster-repair on {host}.',
    ],
    ko: [
      '{host}에서 {volume}의 자동 복구가 실패했거나 15분 동안 점검을 마치지 못했습니다.',
      '{host}에서 journalctl -u hpcha-gluster-repair를 확인하십시오.',
    ],
  }),
  GlusterSelfHealDown: {
    en: 'The self-heal daemon on {host} is not running, so replicas are not healed',
    ko: '{host}의 자가 복구 데몬이 실행 중이 아니어서 복제본이 복구되지 않습니다',
  },
  GlusterShapeDiffers: {
    en: 'Volume {volume} has replica count {replica}, but the configuration specifies {wanted}',
    ko: '볼륨 {volume}의 복제 수는 {replica}이지만 설정은 {wanted}입니다',
  },
  GlusterOption: {
    en: 'Option {option} of volume {volume} is {value}; it should be {wanted}',
    ko: '{volume}의 볼륨 옵션 {option}이(가) {value}입니다. {wanted}(이)어야 합니다',
  },
  GlusterMountMissing: {en: '{path} is not mounted on {host}', ko: '{host}에 {path}이(가) 마운트되어 있지 않습니다'},
  GlusterMountForeign: {
    en: '{path} on {host} is a {fstype} file system, not the Gluster volume',
    ko: '{host}의 {path}은(는) Gluster 볼륨이 아니라 {fstype} 파일 시스템입니다',
  },
  GlusterMountHung: {
    en: 'The mount {path} on {host} does not respond: {error}',
    ko: '{host}의 마운트 {path}이(가) 응답하지 않습니다: {error}',
  },
  GlusterMountOneServer: {
    en: 'The fstab entry for {path} on {host} has no backup-volfile-servers, so mounting fails while its one server is down',
    ko: '{host}의 {path} 마운트에 서버가 하나만 지정되어 있어(fstab에 backup-volfile-servers 없음) 그 서버가 다운되면 마운트할 수 없습니다',
  },
  GlusterMountNotInFstab: {
    en: '{path} on {host} is not in fstab and will not be mounted after a reboot',
    ko: '{host}의 {path}이(가) fstab에 없어 재부팅 후 마운트되지 않습니다',
  },
  GlusterWriteCheckStale: {
    en: 'The write check of {path} on {host} has not succeeded for {seconds} s',
    ko: '{host}의 {path} 쓰기 점검이 {seconds}초 동안 성공하지 못했습니다',
  },
  GlusterTwoCopies: withAdvice({
    en: [
      'Volume {volume} has two replicas and no quorum, so a network partition causes split-brain.',
      'Unless it has a thin arbiter, add a third brick: gluster volume add-brick {volume} replica 3 arbiter 1 HOST:PATH',
    ],
    ko: [
      '볼륨 {volume}은(는) 복제본이 둘이고 쿼럼이 없어 네트워크가 단절되면 스플릿 브레인이 발생합니다.',
      'thin arbiter가 없다면 세 번째 브릭을 추가하십시오: gluster volume add-brick {volume} replica 3 arbiter 1 HOST:PATH',
    ],
  }),
});
