// The refusals and notices about setting up Slurm, its accounts and its GPUs (phase 4).

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const slurmSetupRecords = defineFindings({
  SlurmWithoutNodes: refusal({
    en: [
      'slurmctld does not start without a compute node.',
      'Add at least one to nodes.compute_nodes, or set slurm: false on every controller.',
    ],
    ko: [
      '계산 노드 없이는 slurmctld가 시작되지 않습니다.',
      'nodes.compute_nodes에 하나 이상 적거나 모든 컨트롤러에서 slurm: false로 하십시오.',
    ],
  }),
  SlurmTwoControllers: notice({
    en: [
      'Two controllers cannot form a majority, so Slurm does not fail over automatically. If the active controller fails, power it off and run hpcha-tui takeover-slurm.',
      'For automatic failover, add a witness (nodes.witness) or a third controller.',
    ],
    ko: [
      '컨트롤러 두 대로는 과반수를 구성할 수 없어 Slurm이 자동으로 페일오버되지 않습니다. 활성 컨트롤러에 장애가 나면 전원을 끈 뒤 hpcha-tui takeover-slurm을 실행하십시오.',
      '자동 페일오버가 필요하면 witness(nodes.witness)나 세 번째 컨트롤러를 추가하십시오.',
    ],
  }),
  AccountNumbersDiffer: refusal({
    en: [
      'The account {account} has different IDs on different hosts (uid:gid {numbers}), so its files on the volume would have the wrong owner.',
      'Give it the same IDs on all hosts (usermod -u, groupmod -g, then chown its files), then try again.',
    ],
    ko: [
      '{account} 계정의 uid:gid가 호스트마다 달라({numbers}) 볼륨에 있는 파일의 소유자가 달라집니다.',
      '모든 호스트에서 같은 ID로 맞춘 뒤(usermod -u, groupmod -g, 파일 chown) 다시 실행하십시오.',
    ],
  }),
  AccountNumbersTaken: refusal({
    en: [
      'The account {account} on {host} has uid:gid {found}, but the configuration specifies {wanted}.',
      'Correct accounts.{account}, or change the IDs yourself (usermod -u, groupmod -g, then chown its files).',
    ],
    ko: [
      '{host}의 {account} 계정은 uid:gid가 {found}이고 설정은 {wanted}입니다.',
      'accounts.{account}을(를) 수정하거나 ID를 직접 변경하십시오(usermod -u, groupmod -g, 파일 chown).',
    ],
  }),
  SlurmNoAccounting: notice({
    en: [
      'Accounting is enabled, but no controller has both Slurm and MariaDB, so jobs are not recorded.',
      'Enable mariadb on a Slurm controller, or set slurm.accounting: false.',
    ],
    ko: [
      '어카운팅이 켜져 있지만 Slurm과 MariaDB가 함께 있는 컨트롤러가 없습니다. 작업이 기록되지 않습니다.',
      '그중 한 대에서 mariadb를 켜거나 slurm.accounting: false로 하십시오.',
    ],
  }),
  SlurmJobsNotConfined: notice({
    en: [
      "slurm.process_tracking is cgroup, but this Slurm version does not support the hosts' cgroup v2. Jobs are tracked by process and are not confined to their cores and memory.",
      'To confine them, use Slurm 22.05 or later.',
    ],
    ko: [
      'slurm.process_tracking이 cgroup이지만 이 Slurm 버전은 호스트의 cgroup v2를 지원하지 않습니다. 작업은 프로세스로 추적하며 코어와 메모리 제한은 적용되지 않습니다.',
      '제한하려면 Slurm 22.05 이상을 사용하십시오.',
    ],
  }),
  SlurmNodesWithoutCgroups: notice({
    en: [
      'Slurm cannot use the cgroups of {nodes}. All nodes share one slurm.conf, so no job is confined to its cores, memory and GPUs.',
      'With cgroup v2, install Slurm 22.05 or later, or boot those nodes with systemd.unified_cgroup_hierarchy=0. A container needs writable cgroups.',
    ],
    ko: [
      'Slurm이 {nodes}의 cgroup을 사용할 수 없습니다. 모든 노드가 같은 slurm.conf를 쓰므로 어느 작업에도 코어, 메모리, GPU 제한이 적용되지 않습니다.',
      'cgroup v2에서는 Slurm 22.05 이상을 설치하거나 해당 노드를 systemd.unified_cgroup_hierarchy=0으로 부팅하십시오. 컨테이너에는 쓰기 가능한 cgroup이 필요합니다.',
    ],
  }),
  SlurmConfinementImpossible: refusal({
    en: [
      'Slurm cannot use the cgroups of {nodes}. All nodes share one slurm.conf, so no job on any node would be confined to its cores, memory and GPUs.',
      'Give those nodes writable cgroups (v2 needs Slurm 22.05 or later), or remove them. To run all jobs unconfined, set slurm.process_tracking: linuxproc.',
    ],
    ko: [
      'Slurm이 {nodes}의 cgroup을 사용할 수 없습니다. 모든 노드가 같은 slurm.conf를 쓰므로 어느 노드의 작업에도 코어, 메모리, GPU 제한이 적용되지 않게 됩니다.',
      '해당 노드에 쓰기 가능한 cgroup을 제공하거나(v2는 Slurm 22.05 이상 필요) 노드를 제거하십시오. 모든 작업을 제한 없이 실행하려면 slurm.process_tracking: linuxproc로 설정하십시오.',
    ],
  }),
  SlurmConfinementPostponed: notice({
    en: [
      'The nodes can confine jobs with cgroups, but jobs stay unconfined because the change could kill those that are running.',
      'Drain the nodes or create a maintenance reservation, and run hpcha-tui setup when no job is running.',
    ],
    ko: [
      '노드에서 cgroup으로 작업을 제한할 수 있지만, 전환하면 실행 중인 작업이 강제 종료될 수 있어 제한하지 않은 상태로 둡니다.',
      '노드를 드레인하거나 유지보수 예약을 만든 뒤, 실행 중인 작업이 없을 때 hpcha-tui setup을 실행하십시오.',
    ],
  }),
  SlurmConfinementBegins: notice({
    en: [
      'Jobs will be confined to their cores, memory and GPUs. A job that uses more memory than it requested will be killed.',
      'Let no job start until the run has finished. To keep jobs unconfined, set slurm.process_tracking: linuxproc.',
    ],
    ko: [
      '이제 작업에 코어, 메모리, GPU 제한이 적용됩니다. 요청한 것보다 메모리를 많이 쓰는 작업은 강제 종료됩니다.',
      '실행이 끝날 때까지 작업이 시작되지 않게 하십시오. 제한하지 않으려면 slurm.process_tracking: linuxproc으로 설정하십시오.',
    ],
  }),
  SlurmDefaultMemoryAdded: notice({
    en: [
      'New jobs that request no memory will get {megabytes} MB per CPU (DefMemPerCPU) instead of a whole node. A job that uses more can be killed.',
      "Tell users to request memory with --mem. To keep the current behaviour, set DefMemPerCPU: '' under slurm.options.",
    ],
    ko: [
      '메모리를 요청하지 않은 새 작업은 노드 전체 대신 CPU당 {megabytes} MB(DefMemPerCPU)를 받게 됩니다. 이보다 많이 쓰는 작업은 강제 종료될 수 있습니다.',
      "사용자에게 --mem으로 메모리를 요청하도록 안내하십시오. 지금 동작을 유지하려면 slurm.options에 DefMemPerCPU: ''를 설정하십시오.",
    ],
  }),
  SlurmOneAccountingHost: notice({
    en: [
      'Only one controller can run slurmdbd. While it is down, slurmctld queues the accounting records.',
      'Enable slurm and mariadb on a second controller.',
    ],
    ko: [
      'slurmdbd를 실행할 컨트롤러가 한 대뿐입니다. 다운된 동안에는 slurmctld가 어카운팅 기록을 큐에 보관합니다.',
      '두 번째 컨트롤러에서도 slurm과 mariadb를 켜십시오.',
    ],
  }),
  MungeKeysDiffer: refusal({
    en: [
      'The munge key on {host} (SHA-256 {digest}…) differs from that of another Slurm controller. More than one key is in use, so none is replaced automatically.',
      'Choose the right key, copy /etc/munge/munge.key to the other hosts and restart munge there. Then try again.',
    ],
    ko: [
      '{host}의 munge 키(SHA-256 {digest}…)가 다른 Slurm 컨트롤러와 다릅니다. 둘 이상의 키가 사용 중이므로 자동으로 교체하지 않습니다.',
      '올바른 키를 정해 /etc/munge/munge.key를 나머지 호스트에 복사하고 munge를 재시작한 뒤 다시 실행하십시오.',
    ],
  }),
  SlurmOtherCluster: refusal({
    en: [
      'The Slurm state on {host} belongs to the cluster "{found}", but the configuration specifies "{wanted}". Mixing them corrupts the state.',
      'Correct slurm.cluster_name.',
    ],
    ko: [
      '{host}의 Slurm 상태는 "{found}" 클러스터의 것이지만 설정은 "{wanted}"입니다. 섞이면 상태가 손상됩니다.',
      'slurm.cluster_name을 수정하십시오.',
    ],
  }),
  SlurmPamNeedsCgroups: refusal({
    en: [
      'slurm.pam_adopt needs cgroups, but Slurm would track jobs with linuxproc here.',
      'Check slurm.process_tracking and that Slurm can use the cgroups of every node, or set slurm.pam_adopt: false.',
    ],
    ko: [
      'slurm.pam_adopt에는 cgroup이 필요하지만 이 클러스터의 Slurm은 linuxproc으로 작업을 추적합니다.',
      'slurm.process_tracking 값과 Slurm이 모든 노드에서 cgroup을 사용할 수 있는지 확인하거나 slurm.pam_adopt: false로 설정하십시오.',
    ],
  }),
  SlurmPamNeedsContain: refusal({
    en: [
      'This cluster uses pam_slurm_adopt, but the configured PrologFlags lacks Contain. No user could log in to a compute node.',
      'Add Contain to PrologFlags, or set slurm.pam_adopt: false.',
    ],
    ko: [
      '이 클러스터는 pam_slurm_adopt를 사용하지만 설정된 PrologFlags에 Contain이 없습니다. 사용자가 계산 노드에 로그인할 수 없게 됩니다.',
      'PrologFlags에 Contain을 추가하거나 slurm.pam_adopt: false로 설정하십시오.',
    ],
  }),
  SlurmStateInStores: refusal({
    en: [
      "With three or more controllers, Slurm's state is on their local disks, so there is no directory to move.",
      'Set storage.slurm_state and run hpcha-tui setup.',
    ],
    ko: [
      '컨트롤러가 세 대 이상이면 Slurm 상태가 각 컨트롤러의 로컬 디스크에 있으므로 옮길 디렉터리가 없습니다.',
      'storage.slurm_state를 지정한 뒤 hpcha-tui setup을 실행하십시오.',
    ],
  }),
  SlurmStateInPlace: refusal({
    en: [
      'No controller that could be read keeps its state outside {path}.',
      'Set storage.slurm_state to the new directory first. To finish an interrupted move, run hpcha-tui start --phase 4.',
    ],
    ko: [
      '읽을 수 있는 컨트롤러 중 상태를 {path} 밖에 두는 컨트롤러가 없습니다.',
      '먼저 storage.slurm_state를 새 디렉터리로 지정하십시오. 중단된 이동을 마치려면 hpcha-tui start --phase 4를 실행하십시오.',
    ],
  }),
  SlurmStateIsMountPoint: refusal({
    en: [
      "Slurm's state cannot be imported from {path}, because a mount point cannot be renamed.",
      'Stop Slurm, move the files into a subdirectory, and name that in StateSaveLocation and storage.slurm_state.',
    ],
    ko: [
      '마운트 지점은 이름을 바꿀 수 없으므로 {path}에서 Slurm 상태를 가져올 수 없습니다.',
      'Slurm을 중지하고 파일을 하위 디렉터리로 옮긴 뒤 그 경로를 StateSaveLocation과 storage.slurm_state에 지정하십시오.',
    ],
  }),
  SlurmStateElsewhere: refusal({
    en: [
      'Slurm on {host} keeps its state in {found}, but setup would use {wanted}, so all jobs would be lost.',
      'Set storage.slurm_state to that path, or move the state with hpcha-tui move-slurm-state.',
    ],
    ko: [
      '{host}의 Slurm 상태는 {found}에 있지만 setup은 {wanted}을(를) 사용하므로 진행하면 모든 작업이 유실됩니다.',
      'storage.slurm_state를 그 경로로 지정하거나 hpcha-tui move-slurm-state로 상태를 옮기십시오.',
    ],
  }),
  SlurmPrefixEmpty: refusal({
    en: [
      'Slurm is not installed under {prefix} on {host}.',
      "Install it there, or remove slurm.prefix to use the distribution's packages.",
    ],
    ko: ['{host}의 {prefix}에 Slurm이 없습니다.', '설치하거나 slurm.prefix를 빼고 패키지를 쓰십시오.'],
  }),
  SlurmWithoutGluster: refusal({
    en: [
      'Slurm on {host} needs shared storage at {mount}, but this host has none there.',
      'Enable glusterfs for this controller, or set storage.slurm_state to a directory on one of storage.mounts.',
    ],
    ko: [
      '{host}의 Slurm에는 {mount}의 공유 스토리지가 필요하지만 이 호스트에는 없습니다.',
      '이 컨트롤러에서 glusterfs를 켜거나 storage.slurm_state를 storage.mounts에 있는 디렉터리로 지정하십시오.',
    ],
  }),
  SlurmPasswordUnquotable: refusal({
    en: [
      'slurm.db_password contains a space, a quote, #, a backslash or a control character, which slurmdbd.conf does not support.',
      'Choose another password.',
    ],
    ko: [
      'slurm.db_password에 slurmdbd.conf가 담을 수 없는 공백, 따옴표, #, 역슬래시 또는 제어 문자가 있습니다.',
      '다른 값을 쓰십시오.',
    ],
  }),
  SlurmSettingGone: refusal({
    en: [
      'Slurm {version} no longer supports {list} and would not start.',
      'Remove these settings from the configuration.',
    ],
    ko: ['Slurm {version}은(는) {list}을(를) 더 이상 지원하지 않아 시작되지 않습니다.', '설정에서 제거하십시오.'],
  }),
  SlurmSettingOurs: refusal({
    en: [
      'slurm.include or slurm.lines would override settings that failover depends on: {list}.',
      'Remove them there.',
    ],
    ko: ['slurm.include 또는 slurm.lines가 페일오버에 필요한 설정을 덮어씁니다: {list}.', '그 줄을 빼십시오.'],
  }),
  GpuDevicesMissing: notice({
    en: [
      '{nodes}: /dev has fewer GPUs than gres declares, so no job can run there.',
      'Install the driver (nvidia-smi must list the GPUs), then run hpcha-tui start --phase 4.',
    ],
    ko: [
      '{nodes}: /dev의 GPU가 gres보다 적어 작업을 실행할 수 없습니다.',
      '드라이버를 설치하고(nvidia-smi로 확인) hpcha-tui start --phase 4를 실행하십시오.',
    ],
  }),
  GpuFileKept: notice({
    en: ['{nodes}: gres.conf was written by hand and is left unchanged.', 'Delete it to have it generated.'],
    ko: ['{nodes}: 직접 작성한 gres.conf는 그대로 둡니다.', '자동으로 생성하려면 삭제하십시오.'],
  }),
  GpusNotConfined: notice({
    en: [
      '{nodes}: without cgroups, every job can access every GPU.',
      'Leave slurm.process_tracking at auto, and run setup while no job is running. With cgroup v2, use Slurm 22.05 or later.',
    ],
    ko: [
      '{nodes}: cgroup이 없으면 모든 작업이 모든 GPU를 열 수 있습니다.',
      'slurm.process_tracking을 auto로 두고 실행 중인 작업이 없을 때 setup을 실행하십시오. cgroup v2에서는 Slurm 22.05 이상을 사용하십시오.',
    ],
  }),
});
