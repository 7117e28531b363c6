// Messages about storage by code: findings of Gluster, refusals of healing it and of restarting Galera.

import {defineMessages} from '../../core/message.ts';

export const glusterMessages = defineMessages({
  GlusterNotDeployedHere: {
    en: 'GlusterFS is not deployed on {host}, though the cluster has it',
    ko: '클러스터에는 GlusterFS가 있지만 {host}에는 배포되지 않았습니다',
  },
  GlusterdDown: {
    en: 'glusterd on {host} does not run ({state}): bricks may still serve, but nothing can be managed from there',
    ko: '{host}의 glusterd가 실행 중이 아닙니다({state}): 브릭은 동작할 수 있지만 관리할 수 없습니다',
  },
  GlusterPeerMissing: {
    en: '{host} and {peer} do not know each other as members of one pool',
    ko: '{host}와(과) {peer}이(가) 서로를 같은 풀의 멤버로 알지 못합니다',
  },
  GlusterPeerAsymmetry: {
    en: '{host} and {peer} disagree on whether they are connected',
    ko: '{host}와(과) {peer}의 연결 상태 인식이 서로 다릅니다',
  },
  GlusterPeersApart: {
    en: 'glusterd on {host} and {peer} have lost their connection (port 24007)',
    ko: '{host}와(과) {peer}의 glusterd 연결이 끊겼습니다 (포트 24007)',
  },
  GlusterPeerRejected: {
    en: '{host} sees {peer} as "{state}": their configurations differ',
    ko: '{host}이(가) {peer}을(를) "{state}"로 봅니다. 구성 정보가 서로 다릅니다',
  },
  GlusterVolumeMissing: {
    en: 'the pool has no volume {volume} (it has: {volumes})',
    ko: '풀에 볼륨 {volume}이(가) 없습니다 (있는 볼륨: {volumes})',
  },
  GlusterVolumeStopped: {en: 'volume {volume} is stopped', ko: '볼륨 {volume}이(가) 중지되어 있습니다'},
  GlusterVolumeUnseen: {
    en: 'no controller could tell the state of volume {volume}: {error}',
    ko: '볼륨 {volume}의 상태를 어느 컨트롤러에서도 확인하지 못했습니다: {error}',
  },
  GlusterVolumeBusy: {
    en: 'volume {volume} cannot be asked while the pool notices the loss of {gone}; all reachable mounts answer',
    ko: '풀이 {gone}의 손실을 처리하는 동안 볼륨 {volume}을(를) 조회할 수 없습니다. 접속 가능한 마운트는 모두 응답합니다',
  },
  GlusterBrickDown: {
    en: 'the brick {brick} of {host} is offline',
    ko: '{host}의 브릭 {brick}이(가) 오프라인입니다',
  },
  GlusterBrickUnreachable: {
    en: 'the brick {brick} of {host} runs, but clients cannot connect to it',
    ko: '{host}의 브릭 {brick}은(는) 실행 중이지만 클라이언트가 연결할 수 없습니다',
  },
  GlusterBrickUnseen: {
    en: 'nobody can tell whether the brick {brick} of {host} is online',
    ko: '{host}의 브릭 {brick}이(가) 온라인인지 확인할 수 없습니다',
  },
  GlusterQuorumLost: {
    en: 'volume {volume} has lost its quorum, files cannot be written: bricks of {names} are down',
    ko: '볼륨 {volume}의 쿼럼이 깨져 쓰기가 불가능합니다: {names}의 브릭이 다운되었습니다',
  },
  GlusterHealPending: {
    en: '{count} entries of {volume} wait to be healed: not every copy is current',
    ko: '{volume}의 항목 {count}개가 복구(heal) 대기 중입니다. 일부 복제본이 최신이 아닙니다',
  },
  GlusterHealUnknown: {
    en: 'the heal state of {volume} is not known: the number of entries to heal could not be read from every online brick',
    ko: '{volume}의 복구 상태를 알 수 없습니다. 일부 온라인 브릭에서 복구 대기 항목 수를 읽지 못했습니다',
  },
  GlusterSplitBrainFiles: {
    en: '{count} entries of {volume} are in split-brain on {host}: only a person can choose the right copy',
    ko: '{host}에서 {volume}의 항목 {count}개가 스플릿 브레인 상태입니다. 올바른 복제본은 사람이 선택해야 합니다',
  },
  GlusterEntriesUnreadable: {
    en: 'entries of {volume} answer "Input/output error" or differ between the bricks ({count} found by {observer}). With all bricks online, heal-gluster repairs them or names the command for each',
    ko: '{volume}의 항목이 "Input/output error"를 반환하거나 브릭마다 다릅니다({observer}에서 {count}개 발견). 모든 브릭이 온라인일 때 heal-gluster가 복구하거나 항목별 명령을 알려 줍니다',
  },
  GlusterHealStalled: {
    en: 'the heal of {volume} has made no progress for 5 minutes although all bricks are connected (entries left: {count}). Run heal-gluster to list them',
    ko: '모든 브릭이 연결되어 있지만 {volume}의 복구(heal)가 5분 동안 진행되지 않았습니다(남은 항목: {count}개). heal-gluster로 목록을 확인하십시오',
  },
  GlusterVersionsKept: {
    en: 'repairs of the volume replaced versions of files and kept them in {path} (versions: {count}). Review them, then delete them',
    ko: '볼륨 복구 중 교체된 파일 버전을 {path}에 보관했습니다({count}개). 검토한 뒤 삭제하십시오',
  },
  GlusterRepairNotWorking: {
    en: 'the automatic repair of {volume} on {host} failed or has not finished a check for 15 minutes. On {host}, run: journalctl -u hpcha-gluster-repair',
    ko: '{host}에서 {volume}의 자동 복구가 실패했거나 15분 동안 점검을 마치지 못했습니다. {host}에서 실행하십시오: journalctl -u hpcha-gluster-repair',
  },
  GlusterSelfHealDown: {
    en: 'the self-heal daemon of {host} does not run: copies there will not be repaired',
    ko: '{host}의 자가 복구 데몬이 실행 중이 아닙니다. 복제본이 복구되지 않습니다',
  },
  GlusterShapeDiffers: {
    en: 'volume {volume} has replica {replica}, the configuration wants {wanted}',
    ko: '볼륨 {volume}의 복제 수는 {replica}이지만 설정은 {wanted}입니다',
  },
  GlusterOption: {
    en: 'volume option {option} of {volume} is {value}, wanted is {wanted}',
    ko: '{volume}의 볼륨 옵션 {option}이(가) {value}입니다. {wanted}(이)어야 합니다',
  },
  GlusterMountMissing: {
    en: '{path} is not mounted on {host}',
    ko: '{host}에 {path}이(가) 마운트되어 있지 않습니다',
  },
  GlusterMountForeign: {
    en: '{path} on {host} is a {fstype} filesystem, not the volume',
    ko: '{host}의 {path}은(는) 볼륨이 아니라 {fstype} 파일 시스템입니다',
  },
  GlusterMountHung: {
    en: 'the mount {path} on {host} does not answer: {error}',
    ko: '{host}의 마운트 {path}이(가) 응답하지 않습니다: {error}',
  },
  GlusterMountOneServer: {
    en: 'the mount of {path} on {host} knows one server only (no backup-volfile-servers in fstab): while that one is away it cannot be mounted. Phase 1 names the others',
    ko: '{host}의 {path} 마운트가 서버 하나만 압니다(fstab에 backup-volfile-servers 없음). 그 서버가 없으면 마운트할 수 없습니다. 1단계가 나머지를 기록합니다',
  },
  GlusterMountNotInFstab: {
    en: '{path} on {host} is not in fstab: it will not come back after a reboot',
    ko: '{host}의 {path}이(가) fstab에 없습니다. 재부팅 후 마운트되지 않습니다',
  },
  GlusterWriteCheckStale: {
    en: 'nothing could be written to {path} on {host} for {seconds} s',
    ko: '{host}의 {path}에 {seconds}초 동안 쓰기가 성공하지 못했습니다',
  },
  GlusterTwoCopies: {
    en: 'volume {volume} has two copies and no quorum: cut apart, both take writes and files split. Unless it has a thin arbiter, add a third brick: gluster volume add-brick {volume} replica 3 arbiter 1 HOST:PATH',
    ko: '볼륨 {volume}은(는) 복제본이 둘이고 쿼럼이 없습니다. 네트워크가 갈리면 양쪽이 쓰기를 받아 스플릿 브레인이 됩니다. thin arbiter가 없다면 세 번째 브릭을 추가하십시오: gluster volume add-brick {volume} replica 3 arbiter 1 HOST:PATH',
  },
});

// Messages of refusals about restarting Galera, choosing a history, and healing Gluster, by code.

export const operateStorageMessages = defineMessages({
  GaleraRestartGate: {
    en: 'The database on {host} is not ready for a rolling restart ({state}). All nodes must be Synced in one complete component first.',
    ko: '{host}의 데이터베이스가 순차 재시작할 상태가 아닙니다({state}). 먼저 모든 노드가 하나의 완전한 컴포넌트에서 Synced여야 합니다.',
  },
  GaleraRestartTooFew: {
    en: 'With {count} database nodes one that restarts leaves no spare: a failure meanwhile stops all. To accept that: --override GaleraRestartTooFew.',
    ko: '데이터베이스 노드가 {count}대뿐이라 재시작 중 고장이 나면 전체가 멈춥니다. 감수하려면 --override GaleraRestartTooFew를 쓰십시오.',
  },
  GaleraSplitUnseen: {
    en: '{host} could not be looked at ({why}): it may be another side. Make it reachable before anything is chosen. Only if you have seen with your own eyes that it is powered off: --override GaleraSplitUnseen:{host}.',
    ko: '{host}을(를) 확인할 수 없습니다({why}). 또 다른 쪽일 수 있습니다. 선택하기 전에 접속 가능하게 하십시오. 전원이 꺼진 것을 직접 확인한 경우에만 --override GaleraSplitUnseen:{host}을(를) 쓰십시오.',
  },
  GaleraNotSplit: {
    en: 'The databases that were read show no split brain (sides: {count}). If no server is Primary, run bootstrap-galera.',
    ko: '확인된 데이터베이스에는 스플릿 브레인이 없습니다(그룹 수: {count}). Primary인 서버가 없으면 bootstrap-galera를 실행하십시오.',
  },
  GaleraChooseHistory: {
    en: 'Somebody has to choose which side lives: --keep with one of its controllers, or with the first characters (at least 4) of its history if no other side has the same. The sides: {histories}. Stop the writers first; the table shows who serves and how far each side is.',
    ko: '남길 쪽을 사람이 골라야 합니다. --keep에 그쪽 컨트롤러 하나, 또는 다른 쪽과 이력이 다르면 이력의 앞 4자 이상을 쓰십시오. 양쪽: {histories}. 먼저 쓰기를 멈추십시오. 표에서 어느 쪽이 서비스 중이고 어디까지 진행했는지 볼 수 있습니다.',
  },
  GaleraThenBootstrap: {
    en: 'Nobody of the kept side serves now: afterwards run bootstrap-galera, which starts it and lets the others receive a full copy.',
    ko: '남길 쪽에 서비스 중인 노드가 없습니다. 이후 bootstrap-galera를 실행하면 시작되고 나머지는 전체 사본을 받습니다.',
  },
  GlusterVolumeNotRead: {
    en: 'The state of the volume could not be read ({why}). Run status to find the cause. If glusterd is stopped or the volume is not deployed, run start --phase 1.',
    ko: '볼륨 상태를 읽을 수 없습니다({why}). status로 원인을 확인하십시오. glusterd가 중지되었거나 볼륨이 배포되지 않았다면 start --phase 1을 실행하십시오.',
  },
  GlusterControllersUnreachable: {
    en: 'No Gluster controller is reachable ({hosts}), so the state of the volume is unknown. Check their power, the network and SSH, then run this command again.',
    ko: '접속 가능한 Gluster 컨트롤러가 없어({hosts}) 볼륨 상태를 알 수 없습니다. 전원, 네트워크, SSH를 확인한 뒤 이 명령을 다시 실행하십시오.',
  },
  GlusterEntriesSplit: {
    en: '{count} entries on {host} are in split brain: no heal decides them. List them with "gluster volume heal {volume} info split-brain", then settle-gluster-entry --path PATH --keep HOST for each.',
    ko: '{host}의 항목 {count}개가 스플릿 브레인이라 자동 치유로 해결되지 않습니다. "gluster volume heal {volume} info split-brain"으로 확인한 뒤 각각 settle-gluster-entry --path PATH --keep HOST를 쓰십시오.',
  },
  GlusterNoBrickThere: {
    en: '{host} has no brick of the volume. Those that have are {names}.',
    ko: '{host}에는 볼륨의 브릭이 없습니다. 선택 가능: {names}.',
  },
  GlusterBrickAway: {
    en: 'The brick on {host} is offline: its copy would be left out. Bring it back first (heal-gluster).',
    ko: '{host}의 브릭이 꺼져 있어 사본이 빠지게 됩니다. 먼저 복구하십시오(heal-gluster).',
  },
  GlusterNothingSplit: {
    en: 'Gluster reports no entry in split brain and none that waits to be healed, and no controller reports an unreadable entry.',
    ko: 'Gluster가 보고한 스플릿 브레인 항목이나 복구 대기 항목이 없고, 읽을 수 없는 항목을 보고한 컨트롤러도 없습니다.',
  },
  GlusterBrickServes: {
    en: 'The brick {path} on {host} is online and serves: there is nothing to replace.',
    ko: '{host}의 브릭 {path}이(가) 정상 서비스 중이라 교체할 것이 없습니다.',
  },
});
