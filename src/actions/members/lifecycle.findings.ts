// The refusals and notices about adding, replacing and removing nodes, upgrades, `rotate` and `uninstall`.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const lifecycleRecords = defineFindings({
  WorkUnfinished: refusal({
    en: ['An earlier operation has not finished.', 'Resume it first: hpcha-tui {command}'],
    ko: ['이전 운영 작업이 끝나지 않았습니다.', '먼저 이어서 실행하십시오: hpcha-tui {command}'],
  }),
  ChangeNeedsAllControllers: refusal({
    en: [
      '{host} is down, and this change needs every controller: {changes}.',
      'Wait until it is back, or replace it with hpcha-tui node replace {host}. Users, partitions, limits, compute nodes, alerts and the portal can be changed meanwhile.',
    ],
    ko: [
      '{host}이(가) 다운되었으며 이 변경에는 모든 컨트롤러가 필요합니다: {changes}.',
      '복귀할 때까지 기다리거나 hpcha-tui node replace {host} 명령으로 교체하십시오. 사용자, 파티션, 제한, 계산 노드, 알림, 포털 설정은 그동안에도 변경할 수 있습니다.',
    ],
  }),
  ControllerLeftOut: notice({
    en: [
      '{host} is down, so this change leaves it out.',
      'It gets the change when it returns. If it will not return, run hpcha-tui node replace {host}.',
    ],
    ko: [
      '{host}이(가) 다운되어 이번 변경에서 제외합니다.',
      '복귀하면 변경 사항이 적용됩니다. 복귀할 수 없다면 hpcha-tui node replace {host} 명령을 실행하십시오.',
    ],
  }),
  RotationUnfinished: refusal({
    en: ['The rotation of {secret} has not finished.', 'Finish it first: hpcha-tui rotate {secret}'],
    ko: ['{secret} 교체가 끝나지 않았습니다.', '먼저 교체를 마치십시오: hpcha-tui rotate {secret}'],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The run can fail on hosts with different secrets, or restore an old one. Use it only to start services that the rotation needs, and then finish the rotation.',
        ko: '서버마다 비밀 값이 달라 실행이 실패하거나 이전 값으로 되돌아갈 수 있습니다. 교체에 필요한 서비스를 시작할 때만 사용하고, 그 뒤에 교체를 마치십시오.',
      },
    },
  }),
  RotationNeedsService: refusal({
    en: [
      '{unit} was not seen running on {host}, and the rotation needs it.',
      'Start the service or finish the maintenance, and check hpcha-tui status.',
    ],
    ko: [
      '교체에 필요한 {unit}이(가) {host}에서 실행 중인 것을 확인하지 못했습니다.',
      '서비스를 시작하거나 유지보수를 마친 뒤 hpcha-tui status를 확인하십시오.',
    ],
  }),
  RotationSkipsController: notice({
    en: [
      '{host} is unreachable, so it may keep the old value.',
      'When it is back, run hpcha-tui rotate {secret} again.',
    ],
    ko: [
      '{host}에 접속할 수 없으므로 이전 값이 남아 있을 수 있습니다.',
      '서버가 돌아오면 hpcha-tui rotate {secret} 명령을 다시 실행하십시오.',
    ],
  }),
  UninstallNotOurs: refusal({
    en: ['This cluster was not set up by hpcha-tui, so there is nothing to uninstall.', 'Use the tools that built it.'],
    ko: ['hpcha-tui로 구축한 클러스터가 아니므로 제거할 것이 없습니다.', '구축할 때 사용한 도구로 제거하십시오.'],
  }),
  UninstallBackupsOnVolume: refusal({
    en: [
      'The backups in {path} are on the volume, so --purge would delete them too.',
      'Copy them to other storage, and set that location in the configuration file.',
    ],
    ko: [
      '{path}의 백업은 볼륨에 있으므로 --purge가 함께 삭제합니다.',
      '백업을 다른 저장소로 복사하고 설정 파일에 그 위치를 지정하십시오.',
    ],
  }),
  UninstallOtherHost: refusal({
    en: ['The host at the IP address of {host} is named {found}.', 'Correct the IP address or the name.'],
    ko: ['{host}의 IP 주소에 있는 서버의 이름은 {found}입니다.', 'IP 주소나 이름을 수정하십시오.'],
  }),
  UninstallOtherVolumes: refusal({
    en: [
      'glusterd on {host} also serves other volumes ({volumes}), which uninstall would stop.',
      'Move or delete those volumes first.',
    ],
    ko: [
      '{host}의 glusterd는 다른 볼륨({volumes})도 제공하며, uninstall은 이 볼륨들도 중지합니다.',
      '먼저 해당 볼륨을 옮기거나 삭제하십시오.',
    ],
  }),
  MembersVolumeUnfit: refusal({
    en: [
      'Cannot change the volume: {whole} of {count} bricks would remain healthy. All remaining bricks must be online, free of split-brain, and a majority.',
      'Remove one brick at a time. If several controllers were reinstalled, name them all in one node replace. Run hpcha-tui status to check the bricks.',
    ],
    ko: [
      '볼륨을 변경할 수 없습니다. 브릭 {count}개 중 정상으로 남는 것은 {whole}개입니다. 남는 브릭은 모두 온라인이고 스플릿 브레인이 없어야 하며 과반수여야 합니다.',
      '브릭은 한 번에 하나만 제거하십시오. 컨트롤러 여러 대를 재설치했다면 node replace에 모두 함께 지정하십시오. 브릭 상태는 hpcha-tui status로 확인하십시오.',
    ],
  }),
  MembersMajorityLost: refusal({
    en: [
      'Without {hosts}, only a minority has the data. It lacks the last writes if it was offline or behind when they failed.',
      'If the old disks of one of those controllers still work, start it from them instead. Otherwise use --override MembersMajorityLost.',
    ],
    ko: [
      '{hosts}을(를) 빼면 데이터를 가진 컨트롤러가 과반수에 못 미칩니다. 장애 당시 이 컨트롤러가 꺼져 있었거나 복제가 늦었다면 마지막 쓰기가 빠져 있습니다.',
      '고장 난 컨트롤러 중 기존 디스크가 온전한 것이 있으면 그 디스크로 부팅하십시오. 없으면 --override MembersMajorityLost를 사용하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'Files, jobs and Redis keys that had reached only the reinstalled controllers are lost.',
        ko: '재설치된 컨트롤러에만 기록되어 있던 파일, 작업, Redis 키가 유실됩니다.',
      },
    },
  }),
  MembersNotServing: refusal({
    en: ['{service} is not fully available.', 'Restore it first; hpcha-tui status shows how.'],
    ko: ['{service}이(가) 정상적으로 동작하지 않습니다.', '먼저 복구하십시오. 방법은 hpcha-tui status에 나옵니다.'],
  }),
  MembersRedisCluster: refusal({
    en: [
      'hpcha-tui does not move the slots of a Redis cluster.',
      'Add the new controller to the configuration with redis: false, or replace a single failed controller under the same name.',
    ],
    ko: [
      'hpcha-tui는 Redis 클러스터의 슬롯을 옮기지 않습니다.',
      '새 컨트롤러를 redis: false로 설정에 추가하거나, 고장 난 컨트롤러를 같은 이름으로 교체하십시오.',
    ],
  }),
  MembersStillAlive: refusal({
    en: [
      'The other controllers are still connected to {host}, but its services cannot be stopped from here.',
      'Power it off, or restore the connection, and run this command again. If it is already off, Gluster may take 15 minutes to notice; ss -K dst ITS-ADDRESS on the other controllers ends the wait.',
    ],
    ko: [
      '다른 컨트롤러가 아직 {host}와(과) 연결되어 있지만 여기서는 그 서비스를 중지할 수 없습니다.',
      '전원을 끄거나 연결을 복구한 뒤 이 명령을 다시 실행하십시오. 이미 꺼져 있다면 Gluster가 감지하는 데 최대 15분이 걸립니다. 다른 컨트롤러에서 ss -K dst 해당주소 명령을 실행하면 바로 반영됩니다.',
    ],
  }),
  MembersTooFew: refusal({
    en: [
      '{service} would be left with {left} members, and one more failure would cost its quorum.',
      'Use hpcha-tui node replace for a failed controller, or add another one first with hpcha-tui node add.',
    ],
    ko: [
      '{service} 멤버가 {left}대만 남아 한 대만 멈춰도 쿼럼을 잃습니다.',
      '고장 난 컨트롤러는 hpcha-tui node replace로 교체하거나, 먼저 hpcha-tui node add로 다른 컨트롤러를 추가하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The service loses its fault tolerance. The override is not accepted if no member would remain.',
        ko: '서비스의 장애 허용이 0대가 됩니다. 멤버가 하나도 남지 않는 경우에는 사용할 수 없습니다.',
      },
    },
  }),
  MembersKeepOff: notice({
    en: [
      '{host} is removed while offline and keeps its old configuration, so it would claim the VIP and Slurm.',
      'Reinstall it before you connect it to this network again.',
    ],
    ko: [
      '{host}은(는) 오프라인 상태에서 제거되어 이전 설정이 남아 있으므로, 켜지면 VIP와 Slurm을 차지하려 합니다.',
      '이 네트워크에 다시 연결하기 전에 재설치하십시오.',
    ],
  }),
  MembersKeepSecrets: notice({
    en: [
      "The cluster's secrets cannot be deleted from {hosts}, because no host of that name was reached.",
      'Erase the disks. If you cannot, run these commands afterwards, and change the passwords of outside services, such as the directory: {commands}',
    ],
    ko: [
      '해당 이름의 호스트에 접속하지 못해 {hosts}에서 클러스터의 비밀 값을 삭제할 수 없습니다.',
      '디스크를 지우십시오. 지울 수 없다면 실행이 끝난 뒤 디렉터리 등 외부 서비스의 비밀번호를 바꾸고 다음 명령을 실행하십시오: {commands}',
    ],
  }),
  UpgradeThere: refusal({
    en: ['All hosts already run {to}.', 'To update their packages, run hpcha-tui upgrade without --to.'],
    ko: ['모든 호스트가 이미 {to}입니다.', '패키지만 갱신하려면 --to 없이 hpcha-tui upgrade를 실행하십시오.'],
  }),
  UpgradeSkipsRelease: refusal({
    en: [
      'An upgrade to {to} must start from {from}, but {hosts} run another release.',
      'Upgrade one release at a time.',
    ],
    ko: [
      '{to}(으)로는 {from}에서만 업그레이드할 수 있지만 {hosts}은(는) 다른 릴리스입니다.',
      '한 릴리스씩 업그레이드하십시오.',
    ],
  }),
  UpgradeJobs: refusal({
    en: [
      '{count} jobs would be lost in the upgrade (squeue -t {states}).',
      'Wait for them to finish. hpcha-tui slurm-reservation keeps new jobs from starting.',
    ],
    ko: [
      '업그레이드하면 작업 {count}개가 유실됩니다(squeue -t {states}).',
      '끝날 때까지 기다리십시오. hpcha-tui slurm-reservation으로 새 작업의 시작을 막을 수 있습니다.',
    ],
  }),
  UpgradeJobsUnknown: refusal({
    en: ['The jobs that the upgrade would lose could not be listed: {why}', 'Check that squeue works, and try again.'],
    ko: ['업그레이드로 유실될 작업을 조회하지 못했습니다: {why}', 'squeue가 동작하는지 확인한 뒤 다시 실행하십시오.'],
  }),
  UpgradeSlurmTooFar: refusal({
    en: [
      'Slurm {wanted} cannot read the job queue or the accounting database of {now}.',
      'Install and run {between} first. Or keep the accounts and export the job history: hpcha-tui upgrade --to {to} --empty-queue',
    ],
    ko: [
      'Slurm {wanted}은(는) {now}의 대기열과 어카운팅 DB를 읽지 못합니다.',
      '먼저 {between}을(를) 설치해 실행하거나, 계정은 유지하고 이력은 내보내십시오: hpcha-tui upgrade --to {to} --empty-queue',
    ],
  }),
  UpgradeForgets: notice({
    en: [
      'Slurm restarts with only its accounts and QOS. Usage, reservations and drain states are lost. The job history is exported to {folder} on {host}.',
      'To keep job IDs from restarting at 1, set FirstJobId in slurm.options.',
    ],
    ko: [
      'Slurm이 계정과 QOS만 유지한 채 새로 시작합니다. 사용량, 예약, drain 상태는 사라집니다. 작업 이력은 {host}의 {folder}에 보관합니다.',
      '작업 ID가 1부터 다시 시작하지 않게 하려면 slurm.options에 FirstJobId를 설정하십시오.',
    ],
  }),
  NotTriedYet: notice({
    en: [
      'This plan has not been tested on real services.',
      'Rehearse it in a lab (hpcha-tui lab up), and make a backup first.',
    ],
    ko: [
      '이 계획은 실제 서비스에서 검증되지 않았습니다.',
      '랩(hpcha-tui lab up)에서 먼저 연습하고 백업을 준비하십시오.',
    ],
  }),
});
