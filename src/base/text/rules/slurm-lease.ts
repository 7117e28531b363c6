// When each finding about the Slurm lease and the replicated Slurm state is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const slurmLeaseRules = {
  SlurmLeaseNoQuorum: {
    en: 'Critical if no slurmctld is active and no state store reaches etcd. Unknown while an unreachable controller may be up.',
    ko: '심각: 활성 slurmctld가 없고 etcd에 연결되는 상태 저장소도 없는 경우. 확인 불가: 접속할 수 없는 컨트롤러가 켜져 있을 수 있는 경우.',
  },
  SlurmLeaseVoterDown: {
    en: 'Warning if the state store of a voter does not respond, or its etcd member is not part of the majority.',
    ko: '경고: 투표 노드의 상태 저장소가 응답하지 않거나 etcd 멤버가 과반수에 속하지 않는 경우.',
  },
  SlurmSupervisorUnresponsive: {
    en: 'Warning if slurmctld.service is running and the status of its supervisor is missing or older than 5 s.',
    ko: '경고: slurmctld.service가 실행 중인데 슈퍼바이저 상태가 없거나 5초보다 오래된 경우.',
  },
  SlurmStateNotSaved: {
    en: 'Critical if a save has not reached a majority for 5 s, test writes to the disk have failed for 30 s, or an accepted job is not in job_state after 20 s. Warning once another controller has taken over.',
    ko: '심각: 저장이 5초 동안 과반수에 도달하지 못하거나, 디스크 쓰기 테스트가 30초 동안 실패하거나, 접수된 작업이 20초 뒤에도 job_state에 없는 경우. 경고: 다른 컨트롤러로 페일오버된 뒤.',
  },
  SlurmStateDamaged: {
    en: 'Critical if the last saved generation is missing, has a wrong checksum on every reachable host, or is rejected by slurmctld. Warning while another controller serves.',
    ko: '심각: 마지막으로 저장된 세대가 없거나, 접속 가능한 모든 호스트에서 체크섬이 틀리거나, slurmctld가 거부하는 경우. 경고: 다른 컨트롤러가 서비스 중인 경우.',
  },
  SlurmctldFailed: {
    en: 'Critical if slurmctld exited, hung or could not be started on the host. Warning while another controller serves.',
    ko: '심각: 해당 호스트에서 slurmctld가 종료되거나 응답하지 않거나 시작되지 않은 경우. 경고: 다른 컨트롤러가 서비스 중인 경우.',
  },
  SlurmReplicaIncomplete: {
    en: 'Warning if the state store cannot fetch or write a part of the last saved generation.',
    ko: '경고: 상태 저장소가 마지막으로 저장된 세대의 일부를 가져오거나 기록하지 못하는 경우.',
  },
  SlurmDiskHung: {
    en: "Critical if a synced test write of Slurm's supervisor has been unfinished for 30 s, also on a standby.",
    ko: '심각: Slurm 슈퍼바이저의 동기 쓰기 테스트가 30초 동안 끝나지 않는 경우(대기 컨트롤러 포함).',
  },
  SlurmDiskReserveInUse: {
    en: 'Warning if less than half of the usual free space is left in an image that cannot grow, or if enlarging it fails.',
    ko: '경고: 늘릴 수 없는 이미지에 평소 여유 공간의 절반 미만이 남았거나, 이미지 확장에 실패한 경우.',
  },
  SlurmDiskShared: {
    en: 'Warning if one of the two directories is on the same file system as /var/lib.',
    ko: '경고: 두 디렉터리 중 하나가 /var/lib과 같은 파일 시스템에 있는 경우.',
  },
  SlurmJobsNotSaved: {
    en: 'Info if, after a failover, the directory of a job exists but the job is not in the saved state. It stays until it is acknowledged.',
    ko: '정보: 페일오버 뒤 작업 디렉터리는 있으나 저장된 상태에 그 작업이 없는 경우. 확인 처리할 때까지 유지됩니다.',
  },
  SlurmQueueShrank: {
    en: 'Critical if a restore dropped jobs that were submitted after the restored state was saved. It stays until it is acknowledged.',
    ko: '심각: 복원된 상태가 저장된 뒤에 제출된 작업이 복원으로 사라진 경우. 확인 처리할 때까지 유지됩니다.',
  },
} satisfies MessagesByCode;
