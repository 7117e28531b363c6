// The rules behind the findings about the Slurm lease.

import type {Message} from '../../core/message.ts';

export const slurmLeaseRules: Readonly<Record<string, Message>> = {
  SlurmLeaseNoQuorum: {
    en: 'No slurmctld is active and no state store reaches etcd: critical. It is unknown while an unreachable controller may be up.',
    ko: '활성 slurmctld가 없고 etcd에 연결되는 상태 저장소도 없으면 심각. 연결할 수 없는 컨트롤러가 켜져 있을 수 있으면 알 수 없음.',
  },
  SlurmLeaseVoterDown: {
    en: 'The state store of a voter does not respond, or its etcd member is not part of the majority: warning.',
    ko: '투표 노드의 상태 저장소가 응답하지 않거나 etcd 멤버가 과반수에 속하지 않으면 경고.',
  },
  SlurmSupervisorUnresponsive: {
    en: 'slurmctld.service is running, and the status of its supervisor is missing or older than 5 s: warning.',
    ko: 'slurmctld.service가 실행 중인데 슈퍼바이저 상태가 없거나 5초보다 오래되면 경고.',
  },
  SlurmStateNotSaved: {
    en: 'A save has not reached a majority for 5 s, or an accepted job is not in job_state after 20 s: critical. It is a warning once another controller has taken over.',
    ko: '저장이 5초 동안 과반수에 도달하지 못하거나 접수된 작업이 20초 뒤에도 job_state에 없으면 심각. 다른 컨트롤러가 이어받은 뒤에는 경고.',
  },
  SlurmStateDamaged: {
    en: 'The last saved generation is missing, has a wrong checksum on every reachable host, or is rejected by slurmctld: critical. It is a warning while another controller serves.',
    ko: '마지막으로 저장된 세대가 없거나, 연결 가능한 모든 호스트에서 체크섬이 틀리거나, slurmctld가 거부하면 심각. 다른 컨트롤러가 동작 중이면 경고.',
  },
  SlurmctldFailed: {
    en: 'slurmctld exited, hung or could not be started on that host: critical. It is a warning while another controller serves.',
    ko: '해당 호스트에서 slurmctld가 종료되거나 멈추거나 시작되지 않으면 심각. 다른 컨트롤러가 동작 중이면 경고.',
  },
  SlurmReplicaIncomplete: {
    en: 'The state store cannot fetch or write a part of the last saved generation: warning.',
    ko: '상태 저장소가 마지막으로 저장된 세대의 일부를 가져오거나 기록하지 못하면 경고.',
  },
  SlurmDiskReserveInUse: {
    en: 'The reserve file is smaller than its full size, which is 5 % of the file system and at most 2 GiB: warning.',
    ko: '예약 파일이 원래 크기(파일 시스템의 5 %, 최대 2 GiB)보다 작으면 경고.',
  },
  SlurmJobsNotSaved: {
    en: 'After a failover, the directory of a job exists but the saved state does not have the job: information, until it is acknowledged.',
    ko: '페일오버 뒤 작업 디렉터리는 있으나 저장된 상태에 그 작업이 없으면 확인 처리할 때까지 정보.',
  },
  SlurmQueueShrank: {
    en: 'A restore dropped jobs that were submitted after the restored state was saved: critical, until it is acknowledged.',
    ko: '복원된 상태가 저장된 뒤에 제출된 작업이 복원으로 사라지면 확인 처리할 때까지 심각.',
  },
};
