// The findings about the Slurm lease and the replicated Slurm state.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const slurmLeaseRecords = defineFindings({
  SlurmLeaseNoQuorum: {
    en: 'No reachable controller is connected to a majority of etcd ({needed} of {total} voters). Slurm stays down, with its queue intact, until a majority is back',
    ko: '조회된 컨트롤러 중 어느 것도 etcd 과반수(투표 노드 {total}대 중 {needed}대)에 연결되지 않습니다. 과반수가 복구될 때까지 Slurm은 큐를 보존한 채 중지되어 있습니다',
    rule: {
      en: 'Critical if no slurmctld is active and no state store reaches etcd. Unknown while an unreachable controller may be up.',
      ko: '심각: 활성 slurmctld가 없고 etcd에 연결되는 상태 저장소도 없는 경우. 확인 불가: 접속할 수 없는 컨트롤러가 켜져 있을 수 있는 경우.',
    },
    advice: {
      en: 'Bring a majority of the voters online and check `hpcha-etcd.service` on them. Slurm then starts automatically.',
      ko: '투표 노드의 과반수를 복구하고 `hpcha-etcd.service`를 확인하십시오. 그러면 Slurm이 자동으로 시작됩니다.',
    },
    incident: {outageOf: 'slurm', stopped: true, noQuorum: true},
  },
  SlurmLeaseVoterDown: withAdvice({
    en: [
      '{host} does not vote on the Slurm lease.',
      'Check its network, hpcha-etcd.service and hpcha-slurm-store.service.',
    ],
    ko: [
      '{host}이(가) Slurm 리스 투표에 참여하지 않습니다.',
      '해당 호스트의 hpcha-etcd.service, hpcha-slurm-store.service와 네트워크를 확인하십시오.',
    ],
    rule: {
      en: 'Warning if the state store of a voter does not respond, or its etcd member is not part of the majority.',
      ko: '경고: 투표 노드의 상태 저장소가 응답하지 않거나 etcd 멤버가 과반수에 속하지 않는 경우.',
    },
    incident: {follows: ['slurm'], graceSeconds: 25, stopped: true},
  }),
  SlurmSupervisorUnresponsive: withAdvice({
    en: [
      'slurmctld.service is running on {host}, but its supervisor publishes no status, so {host} cannot take over.',
      'Run systemctl restart slurmctld there.',
    ],
    ko: [
      '{host}에서 slurmctld.service가 실행 중이지만 슈퍼바이저가 상태를 게시하지 않아 페일오버를 받을 수 없습니다.',
      '해당 호스트에서 systemctl restart slurmctld를 실행하십시오.',
    ],
    rule: {
      en: 'Warning if slurmctld.service is running and the status of its supervisor is missing or older than 5 s.',
      ko: '경고: slurmctld.service가 실행 중인데 슈퍼바이저 상태가 없거나 5초보다 오래된 경우.',
    },
    incident: {follows: ['slurm']},
  }),
  SlurmStateNotSaved: {
    en: 'Slurm on {host} cannot save its state: {detail}',
    ko: '{host}의 Slurm이 상태를 저장하지 못합니다: {detail}',
    rule: {
      en: 'Critical if a save has not reached a majority for 5 s, test writes to the disk have failed for 30 s, or an accepted job is not in job_state after 20 s. Warning once another controller has taken over.',
      ko: '심각: 저장이 5초 동안 과반수에 도달하지 못하거나, 디스크 쓰기 테스트가 30초 동안 실패하거나, 접수된 작업이 20초 뒤에도 job_state에 없는 경우. 경고: 다른 컨트롤러로 페일오버된 뒤.',
    },
    advice: {
      en: 'Check the disk of `/var/lib/hpcha-slurm` and `hpcha-slurm-store.service` on every voter, and the network between them.',
      ko: '모든 투표 노드에서 `/var/lib/hpcha-slurm`의 디스크와 `hpcha-slurm-store.service`, 노드 간 네트워크를 확인하십시오.',
    },
  },
  SlurmStateDamaged: {
    en: '{host} cannot start slurmctld from the last saved state: {detail}',
    ko: '{host}이(가) 마지막으로 저장된 상태에서 slurmctld를 시작하지 못합니다: {detail}',
    rule: {
      en: 'Critical if the last saved generation is missing, has a wrong checksum on every reachable host, or is rejected by slurmctld. Warning while another controller serves.',
      ko: '심각: 마지막으로 저장된 세대가 없거나, 접속 가능한 모든 호스트에서 체크섬이 틀리거나, slurmctld가 거부하는 경우. 경고: 다른 컨트롤러가 서비스 중인 경우.',
    },
    advice: {
      check: {
        en: 'First bring every voter online, because one may have an intact replica.',
        ko: '온전한 복제본이 있을 수 있으므로 먼저 모든 투표 노드를 복구하십시오.',
      },
      remedy: {
        en: 'If none has, run `hpcha-tui restore-slurm-state`; jobs submitted after the restored generation are lost.',
        ko: '없으면 `hpcha-tui restore-slurm-state`를 실행하십시오. 복원한 세대 이후에 제출된 작업은 유실됩니다.',
      },
    },
  },
  SlurmctldFailed: withAdvice({
    en: ['slurmctld failed on {host}: {detail}.', 'Read journalctl -u slurmctld there.'],
    ko: ['{host}에서 slurmctld가 실패했습니다: {detail}.', '해당 호스트에서 journalctl -u slurmctld를 확인하십시오.'],
    rule: {
      en: 'Critical if slurmctld exited, hung or could not be started on the host. Warning while another controller serves.',
      ko: '심각: 해당 호스트에서 slurmctld가 종료되거나 응답하지 않거나 시작되지 않은 경우. 경고: 다른 컨트롤러가 서비스 중인 경우.',
    },
    incident: {cause: {of: 'slurm', rank: 5}},
  }),
  SlurmReplicaIncomplete: {
    en: "{host} has no complete replica of Slurm's last saved state: {detail}",
    ko: '{host}에 마지막으로 저장된 Slurm 상태의 완전한 복제본이 없습니다: {detail}',
    rule: {
      en: 'Warning if the state store cannot fetch or write a part of the last saved generation.',
      ko: '경고: 상태 저장소가 마지막으로 저장된 세대의 일부를 가져오거나 기록하지 못하는 경우.',
    },
    advice: {
      en: "Check the host's disk and network, and read `journalctl -u hpcha-slurm-store` there.",
      ko: '해당 호스트의 디스크와 네트워크, `journalctl -u hpcha-slurm-store`를 확인하십시오.',
    },
    incident: {follows: ['slurm']},
  },
  SlurmDiskHung: withAdvice({
    en: [
      'The disk of {host} hangs: a write to {path} has not finished within {seconds} s.',
      'This can block the volume and the database on all hosts. Read dmesg on that controller. If the other controllers are healthy, power that controller off.',
    ],
    ko: [
      '{host}의 디스크가 응답하지 않습니다. {path}에 대한 쓰기가 {seconds}초 안에 끝나지 않았습니다.',
      '모든 호스트에서 볼륨과 데이터베이스가 멈출 수 있습니다. 해당 호스트의 dmesg를 확인하고, 다른 컨트롤러가 정상이면 전원을 끄십시오.',
    ],
    rule: {
      en: "Critical if a synced test write of Slurm's supervisor has been unfinished for 30 s, also on a standby.",
      ko: '심각: Slurm 슈퍼바이저의 동기 쓰기 테스트가 30초 동안 끝나지 않는 경우(대기 컨트롤러 포함).',
    },
  }),
  SlurmDiskReserveInUse: withAdvice({
    en: [
      'The space reserved for /var/lib/hpcha-slurm or /var/lib/hpcha-etcd on {host} is running out and cannot grow.',
      'Free some space in the file system of /var/lib. If it has enough, see journalctl -u hpcha-slurm-store.',
    ],
    ko: [
      '{host}에서 /var/lib/hpcha-slurm 또는 /var/lib/hpcha-etcd의 예약 공간이 부족하며 늘릴 수 없습니다.',
      '/var/lib이 있는 파일 시스템의 공간을 확보하십시오. 공간이 충분하면 journalctl -u hpcha-slurm-store를 확인하십시오.',
    ],
    rule: {
      en: 'Warning if less than half of the usual free space is left in an image that cannot grow, or if enlarging it fails.',
      ko: '경고: 늘릴 수 없는 이미지에 평소 여유 공간의 절반 미만이 남았거나, 이미지 확장에 실패한 경우.',
    },
  }),
  SlurmDiskShared: withAdvice({
    en: [
      "Slurm's state or etcd on {host} has no file system of its own, so users can take its space.",
      'Run setup. In a container without loop devices, mount volumes at /var/lib/hpcha-slurm and /var/lib/hpcha-etcd.',
    ],
    ko: [
      '{host}에서 Slurm 상태 또는 etcd에 전용 파일 시스템이 없어 사용자가 그 공간을 차지할 수 있습니다.',
      'setup을 실행하십시오. 루프 장치가 없는 컨테이너에서는 /var/lib/hpcha-slurm과 /var/lib/hpcha-etcd에 볼륨을 마운트하십시오.',
    ],
    rule: {
      en: 'Warning if one of the two directories is on the same file system as /var/lib.',
      ko: '경고: 두 디렉터리 중 하나가 /var/lib과 같은 파일 시스템에 있는 경우.',
    },
  }),
  SlurmJobsUnprotected: withAdvice({
    en: [
      'slurmctld on {host} acknowledges jobs up to 5 s before it saves them, so a failover can lose or repeat jobs: {detail}.',
      'Check that Slurm is version 20.11 to 25.11 without TLS, and that /var/lib/hpcha-slurm is not mounted with noexec. Then run takeover-slurm.',
    ],
    ko: [
      '{host}의 slurmctld가 작업을 저장하기 최대 5초 전에 접수를 알리므로 페일오버 때 작업이 사라지거나 다시 실행될 수 있습니다: {detail}.',
      'Slurm 버전이 20.11~25.11이고 TLS를 쓰지 않는지, /var/lib/hpcha-slurm이 noexec로 마운트되지 않았는지 확인하십시오. 그런 다음 takeover-slurm을 실행하십시오.',
    ],
    rule: {
      en: 'Warning if the supervisor could not prove, when slurmctld started, that its hook forces saves and sees replies.',
      ko: '경고: slurmctld를 시작할 때 훅이 저장을 강제하고 응답을 감지하는지 슈퍼바이저가 확인하지 못한 경우.',
    },
  }),
  SlurmJobsNotSaved: {
    en: 'Jobs that Slurm accepted just before a failover were not saved and must be submitted again ({count}, reported {time}): {jobs}. Their scripts are in {scripts}',
    ko: '페일오버 직전에 접수된 작업이 저장되지 않아 다시 제출해야 합니다({count}개, {time} 보고): {jobs}. 스크립트는 {scripts}에 있습니다',
    rule: {
      en: 'Warning if, after a failover, the directory of a job exists but the job is not in the saved state. It stays until it is acknowledged.',
      ko: '경고: 페일오버 뒤 작업 디렉터리는 있으나 저장된 상태에 그 작업이 없는 경우. 확인 처리할 때까지 유지됩니다.',
    },
    advice: {
      remedy: {
        en: 'Notify the owners of the jobs, then run `hpcha-tui acknowledge-lost-jobs`.',
        ko: '작업 소유자에게 알린 뒤 `hpcha-tui acknowledge-lost-jobs`를 실행하십시오.',
      },
    },
    incident: {followsAnywhere: ['slurm']},
  },
  SlurmQueueShrank: {
    en: 'Jobs left the queue without finishing when an older state was restored ({count}, at {time}): {jobs}. Their scripts are in {scripts}',
    ko: '이전 상태를 복원하면서 완료되지 않은 작업이 큐에서 사라졌습니다({count}개, {time}): {jobs}. 스크립트는 {scripts}에 있습니다',
    rule: {
      en: 'Critical if a restore dropped jobs that were submitted after the restored state was saved. It stays until it is acknowledged.',
      ko: '심각: 복원된 상태가 저장된 뒤에 제출된 작업이 복원으로 사라진 경우. 확인 처리할 때까지 유지됩니다.',
    },
    advice: {
      remedy: {
        en: 'Ask the owners to submit the jobs again, then run `hpcha-tui acknowledge-lost-jobs`.',
        ko: '소유자에게 작업을 다시 제출하도록 알린 뒤 `hpcha-tui acknowledge-lost-jobs`를 실행하십시오.',
      },
    },
  },
});
