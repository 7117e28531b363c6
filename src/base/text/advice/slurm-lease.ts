// What to do about each code concerning the Slurm lease and the replicated Slurm state, where the message itself does
// not say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

export const slurmLeaseAdvice = {
  SlurmLeaseNoQuorum: {
    en: 'Bring a majority of the voters online and check `hpcha-etcd.service` on them. Slurm then starts automatically.',
    ko: '투표 노드의 과반수를 복구하고 `hpcha-etcd.service`를 확인하십시오. 그러면 Slurm이 자동으로 시작됩니다.',
  },
  SlurmStateNotSaved: {
    en: 'Check the disk of `/var/lib/hpcha-slurm` and `hpcha-slurm-store.service` on every voter, and the network between them.',
    ko: '모든 투표 노드에서 `/var/lib/hpcha-slurm`의 디스크와 `hpcha-slurm-store.service`, 노드 간 네트워크를 확인하십시오.',
  },
  SlurmStateDamaged: {
    check: {
      en: 'First bring every voter online, because one may have an intact replica.',
      ko: '온전한 복제본이 있을 수 있으므로 먼저 모든 투표 노드를 복구하십시오.',
    },
    remedy: {
      en: 'If none has, run `hpcha-tui restore-slurm-state`; jobs submitted after the restored generation are lost.',
      ko: '없으면 `hpcha-tui restore-slurm-state`를 실행하십시오. 복원한 세대 이후에 제출된 작업은 유실됩니다.',
    },
  },
  SlurmReplicaIncomplete: {
    en: "Check the host's disk and network, and read `journalctl -u hpcha-slurm-store` there.",
    ko: '해당 호스트의 디스크와 네트워크, `journalctl -u hpcha-slurm-store`를 확인하십시오.',
  },
  SlurmJobsNotSaved: {
    remedy: {
      en: 'Notify the owners of the jobs, then run `hpcha-tui acknowledge-lost-jobs`.',
      ko: '작업 소유자에게 알린 뒤 `hpcha-tui acknowledge-lost-jobs`를 실행하십시오.',
    },
  },
  SlurmQueueShrank: {
    remedy: {
      en: 'Ask the owners to submit the jobs again, then run `hpcha-tui acknowledge-lost-jobs`.',
      ko: '소유자에게 작업을 다시 제출하도록 알린 뒤 `hpcha-tui acknowledge-lost-jobs`를 실행하십시오.',
    },
  },
} satisfies AdviceByCode;
