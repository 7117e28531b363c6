// Messages of findings and refusals about the Slurm lease and the replicated state, by code.

import {defineMessages} from '../../core/message.ts';

export const slurmLeaseMessages = defineMessages({
  SlurmLeaseNoQuorum: {
    en: 'No controller that was read reaches a majority of etcd ({needed} of {total} voters). Slurm stays down, with its queue intact, until a majority is back',
    ko: '조회된 컨트롤러 중 어느 것도 etcd 과반수(투표 노드 {total}대 중 {needed}대)에 연결되지 않습니다. 과반수가 복구될 때까지 Slurm은 큐를 보존한 채 중지되어 있습니다',
  },
  SlurmLeaseVoterDown: {
    en: '{host} does not vote on the Slurm lease. Check hpcha-etcd.service and hpcha-slurm-store.service there, and its network',
    ko: '{host}이(가) Slurm 리스 투표에 참여하지 않습니다. 해당 호스트의 hpcha-etcd.service, hpcha-slurm-store.service와 네트워크를 확인하십시오',
  },
  SlurmSupervisorUnresponsive: {
    en: 'slurmctld.service runs on {host}, but its supervisor publishes no status, so {host} cannot take over. Run systemctl restart slurmctld there',
    ko: '{host}에서 slurmctld.service가 실행 중이지만 슈퍼바이저가 상태를 게시하지 않아 페일오버를 받을 수 없습니다. 해당 호스트에서 systemctl restart slurmctld를 실행하십시오',
  },
  SlurmStateNotSaved: {
    en: 'Slurm on {host} cannot save its state: {detail}',
    ko: '{host}의 Slurm이 상태를 저장하지 못합니다: {detail}',
  },
  SlurmStateDamaged: {
    en: '{host} cannot start slurmctld from the last saved state: {detail}',
    ko: '{host}이(가) 마지막으로 저장된 상태에서 slurmctld를 시작하지 못합니다: {detail}',
  },
  SlurmctldFailed: {
    en: 'slurmctld failed on {host}: {detail}. See journalctl -u slurmctld there',
    ko: '{host}에서 slurmctld가 실패했습니다: {detail}. 해당 호스트에서 journalctl -u slurmctld를 확인하십시오',
  },
  SlurmReplicaIncomplete: {
    en: "{host} has no complete replica of Slurm's last saved state: {detail}",
    ko: '{host}에 마지막으로 저장된 Slurm 상태의 완전한 복제본이 없습니다: {detail}',
  },
  SlurmDiskReserveInUse: {
    en: 'The file system of /var/lib/hpcha-slurm on {host} is nearly full, and Slurm is using its reserved space. Free some space there',
    ko: '{host}에서 /var/lib/hpcha-slurm이 있는 파일 시스템이 거의 가득 차서 Slurm이 예약 공간을 사용 중입니다. 공간을 확보하십시오',
  },
  SlurmJobsNotSaved: {
    en: 'Jobs that Slurm accepted just before a failover were not saved and must be submitted again ({count}, reported {time}): {jobs}. Their scripts are in {scripts}',
    ko: '페일오버 직전에 접수된 작업이 저장되지 않아 다시 제출해야 합니다({count}개, {time} 보고): {jobs}. 스크립트는 {scripts}에 있습니다',
  },
  SlurmQueueShrank: {
    en: 'Jobs left the queue without finishing when an older state was restored ({count}, at {time}): {jobs}. Their scripts are in {scripts}',
    ko: '이전 상태를 복원하면서 완료되지 않은 작업이 큐에서 사라졌습니다({count}개, {time}): {jobs}. 스크립트는 {scripts}에 있습니다',
  },
});

export const slurmLeaseRefusals = defineMessages({
  SlurmTwoControllers: {
    en: 'Two controllers cannot form a majority, so Slurm uses its own backup controller. Failover is automatic, but a flapping link can delete the job queue. Add a witness (nodes.witness) or a third controller',
    ko: '컨트롤러 두 대로는 과반수를 구성할 수 없어 Slurm 자체의 백업 컨트롤러를 사용합니다. 페일오버는 자동이지만 링크가 반복해서 끊기면 작업 큐가 삭제될 수 있습니다. witness(nodes.witness)나 세 번째 컨트롤러를 추가하십시오',
  },
  SlurmWithoutLease: {
    en: 'No controller that was read runs Slurm under the lease. To restore a backup, run restore --service slurm',
    ko: '조회된 컨트롤러 중 리스로 Slurm을 실행하는 것이 없습니다. 백업을 복원하려면 restore --service slurm을 실행하십시오',
  },
  SlurmStateInUse: {
    en: 'slurmctld on {host} is serving from the last saved state. To go back to an older one all the same, name it with --generation',
    ko: '{host}의 slurmctld가 마지막으로 저장된 상태로 동작 중입니다. 그래도 이전 상태로 되돌리려면 --generation으로 지정하십시오',
  },
  SlurmNoSuchGeneration: {
    en: 'No controller that was read has such a generation ({name}). Choose one from the table, or run restore --service slurm',
    ko: '조회된 컨트롤러에 해당 세대({name})가 없습니다. 표에서 하나를 고르거나 restore --service slurm을 실행하십시오',
  },
  SlurmNoLostJobs: {
    en: 'There are no lost jobs to acknowledge',
    ko: '확인 처리할 유실 작업이 없습니다',
  },
  SlurmTargetNotReady: {
    en: '{host} is not ready to run slurmctld: {why}',
    ko: '{host}이(가) slurmctld를 실행할 준비가 되지 않았습니다: {why}',
  },
});
