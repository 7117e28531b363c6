// Messages of the findings about the Slurm lease and the replicated Slurm state, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const slurmLeaseMessages = defineMessages({
  SlurmLeaseNoQuorum: {
    en: 'No reachable controller is connected to a majority of etcd ({needed} of {total} voters). Slurm stays down, with its queue intact, until a majority is back',
    ko: '조회된 컨트롤러 중 어느 것도 etcd 과반수(투표 노드 {total}대 중 {needed}대)에 연결되지 않습니다. 과반수가 복구될 때까지 Slurm은 큐를 보존한 채 중지되어 있습니다',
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
  }),
  SlurmStateNotSaved: {
    en: 'Slurm on {host} cannot save its state: {detail}',
    ko: '{host}의 Slurm이 상태를 저장하지 못합니다: {detail}',
  },
  SlurmStateDamaged: {
    en: '{host} cannot start slurmctld from the last saved state: {detail}',
    ko: '{host}이(가) 마지막으로 저장된 상태에서 slurmctld를 시작하지 못합니다: {detail}',
  },
  SlurmctldFailed: withAdvice({
    en: ['slurmctld failed on {host}: {detail}.', 'Read journalctl -u slurmctld there.'],
    ko: ['{host}에서 slurmctld가 실패했습니다: {detail}.', '해당 호스트에서 journalctl -u slurmctld를 확인하십시오.'],
  }),
  SlurmReplicaIncomplete: {
    en: "{host} has no complete replica of Slurm's last saved state: {detail}",
    ko: '{host}에 마지막으로 저장된 Slurm 상태의 완전한 복제본이 없습니다: {detail}',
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
  }),
  SlurmJobsNotSaved: {
    en: 'Jobs that Slurm accepted just before a failover were not saved and must be submitted again ({count}, reported {time}): {jobs}. Their scripts are in {scripts}',
    ko: '페일오버 직전에 접수된 작업이 저장되지 않아 다시 제출해야 합니다({count}개, {time} 보고): {jobs}. 스크립트는 {scripts}에 있습니다',
  },
  SlurmQueueShrank: {
    en: 'Jobs left the queue without finishing when an older state was restored ({count}, at {time}): {jobs}. Their scripts are in {scripts}',
    ko: '이전 상태를 복원하면서 완료되지 않은 작업이 큐에서 사라졌습니다({count}개, {time}): {jobs}. 스크립트는 {scripts}에 있습니다',
  },
});
