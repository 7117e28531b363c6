// The refusals that `--override` accepts, and the risk that the operator takes with each.

import type {FindingCode} from '../../core/finding.ts';
import type {Message} from '../../core/message.ts';

export type Override = {
  /** A refusal about one host must be overridden for that host, as `CODE:HOST`. */
  readonly scope: 'host' | 'cluster';
  readonly risk: Message;
};

export const overrides: Readonly<Record<string, Override>> = {
  PowerControllerInService: {
    scope: 'host',
    risk: {
      en: 'Its services fail over, and the cluster stops if too few controllers remain.',
      ko: '해당 호스트의 서비스가 페일오버되며, 남은 컨트롤러가 너무 적으면 클러스터가 멈춥니다.',
    },
  },
  PowerJobsRunning: {
    scope: 'cluster',
    risk: {
      en: 'Batch jobs start again from the beginning. Jobs that cannot be requeued are cancelled.',
      ko: '배치 작업은 처음부터 다시 실행됩니다. 다시 큐에 넣을 수 없는 작업은 취소됩니다.',
    },
  },
  PowerJobsWithoutSlurm: {
    scope: 'cluster',
    risk: {en: 'The jobs are killed.', ko: '작업이 강제 종료됩니다.'},
  },
  PowerJobsUnknown: {
    scope: 'cluster',
    risk: {en: 'Any jobs on those nodes are killed.', ko: '해당 노드의 작업이 모두 강제 종료됩니다.'},
  },
  GaleraUnseen: {
    scope: 'host',
    risk: {
      en: 'Commits that exist only on that host are lost. If it is still running, you get two clusters (split-brain).',
      ko: '해당 호스트에만 있는 커밋은 유실됩니다. 호스트가 아직 실행 중이면 클러스터가 둘이 됩니다(스플릿 브레인).',
    },
  },
  GaleraBelowMajority: {
    scope: 'cluster',
    risk: {
      en: 'Acknowledged commits may be lost. If the unreachable controllers are still running, you get two clusters (split-brain).',
      ko: '완료 응답을 받은 커밋이 유실될 수 있습니다. 접속할 수 없는 컨트롤러가 아직 실행 중이면 클러스터가 둘이 됩니다(스플릿 브레인).',
    },
  },
  GaleraRecoveryFailed: {
    scope: 'host',
    risk: {
      en: 'Commits that exist only on that host are missing from the recovered cluster.',
      ko: '해당 호스트에만 있는 커밋은 복구된 클러스터에서 빠집니다.',
    },
  },
  GaleraLeaderDamaged: {
    scope: 'host',
    risk: {
      en: 'The whole cluster is rebuilt from data that may be incomplete or inconsistent.',
      ko: '불완전하거나 일관성이 없을 수 있는 데이터로 클러스터 전체를 재구성합니다.',
    },
  },
  GaleraSplitUnseen: {
    scope: 'host',
    risk: {
      en: 'Commits that exist only on that host are not compared. If it is still running, the split-brain continues.',
      ko: '해당 호스트에만 있는 커밋은 비교되지 않습니다. 호스트가 아직 실행 중이면 스플릿 브레인이 계속됩니다.',
    },
  },
  GaleraRestartTooFew: {
    scope: 'cluster',
    risk: {
      en: 'A failure during the restart stops the database.',
      ko: '재시작 중 장애가 나면 데이터베이스가 중지됩니다.',
    },
  },
  SlurmPeerUnseen: {
    scope: 'host',
    risk: {
      en: "If that host is still running, two slurmctld processes overwrite each other's jobs.",
      ko: '해당 호스트가 아직 실행 중이면 두 slurmctld가 서로의 작업을 덮어씁니다.',
    },
  },
  VipMovedJustNow: {
    scope: 'host',
    risk: {
      en: 'Client connections are dropped a second time within a short period.',
      ko: '짧은 시간 안에 클라이언트 연결이 다시 끊어집니다.',
    },
  },
  ControllerUnseen: {
    scope: 'host',
    risk: {
      en: 'Only `stop` and `power off --all` accept this override. The services on that host may keep running while the others stop.',
      ko: '`stop`과 `power off --all`에서만 사용할 수 있습니다. 다른 호스트가 중지되는 동안 해당 호스트의 서비스는 계속 실행될 수 있습니다.',
    },
  },
  HostsDropped: {
    scope: 'cluster',
    risk: {
      en: 'The hosts lose the volume and Slurm without being drained, and their services are not stopped. Use it only for a host that was never in service. `rotate` does not accept it.',
      ko: '해당 호스트는 드레인 없이 볼륨과 Slurm에서 분리되며 서비스도 중지되지 않습니다. 운영에 투입된 적이 없는 호스트에만 사용하십시오. `rotate`에서는 사용할 수 없습니다.',
    },
  },
  SecretChanged: {
    scope: 'cluster',
    risk: {
      en: 'A leaked password can become valid again, and services fail until they have the same value. Redis and restic keep their passwords. Use it only if the first `setup` has not finished.',
      ko: '유출된 비밀번호가 다시 유효해질 수 있고, 값이 일치할 때까지 서비스가 실패합니다. Redis와 restic의 비밀번호는 바뀌지 않습니다. 첫 `setup`이 끝나지 않은 경우에만 사용하십시오.',
    },
  },
  SettingsByHand: {
    scope: 'cluster',
    risk: {en: 'The listed manual changes are overwritten.', ko: '표시된 수동 변경 내용을 덮어씁니다.'},
  },
  RotationUnfinished: {
    scope: 'cluster',
    risk: {
      en: 'The run can fail on hosts with different secrets, or restore an old one. Use it only to start services that the rotation needs, and then finish the rotation.',
      ko: '서버마다 비밀 값이 달라 실행이 실패하거나 이전 값으로 되돌아갈 수 있습니다. 교체에 필요한 서비스를 시작할 때만 사용하고, 그 뒤에 교체를 마치십시오.',
    },
  },
  MembersMajorityLost: {
    scope: 'cluster',
    risk: {
      en: 'Files, jobs and Redis keys that had reached only the reinstalled controllers are lost.',
      ko: '재설치된 컨트롤러에만 기록되어 있던 파일, 작업, Redis 키가 유실됩니다.',
    },
  },
  MembersTooFew: {
    scope: 'cluster',
    risk: {
      en: 'The service loses its fault tolerance. The override is not accepted if no member would remain.',
      ko: '서비스의 장애 허용이 0대가 됩니다. 멤버가 하나도 남지 않는 경우에는 사용할 수 없습니다.',
    },
  },
  OperationUnresolved: {
    scope: 'cluster',
    risk: {
      en: 'The new run starts from whatever state the failed run left behind.',
      ko: '실패한 실행이 남긴 상태를 확인하지 않은 채 새 실행을 시작합니다.',
    },
  },
  OperationJustNow: {
    scope: 'cluster',
    risk: {
      en: 'The services are disrupted again before they have stabilised.',
      ko: '서비스가 안정되기 전에 다시 중단됩니다.',
    },
  },
  AdoptSlurmSettings: {
    scope: 'cluster',
    risk: {
      en: 'The listed settings are lost, which can kill running jobs.',
      ko: '표시된 설정이 사라지며 실행 중인 작업이 종료될 수 있습니다.',
    },
  },
  AdoptAccountingSettings: {
    scope: 'cluster',
    risk: {en: 'slurmdbd runs without the listed settings.', ko: 'slurmdbd가 표시된 설정 없이 실행됩니다.'},
  },
  AdoptAccountsByName: {
    scope: 'cluster',
    risk: {
      en: 'The listed database accounts can no longer log in.',
      ko: '표시된 데이터베이스 계정은 더 이상 로그인할 수 없습니다.',
    },
  },
  AdoptOtherClients: {
    scope: 'cluster',
    risk: {
      en: 'The listed clients lose access to the cluster.',
      ko: '표시된 클라이언트는 클러스터에 접속할 수 없게 됩니다.',
    },
  },
  AdoptOtherAddresses: {
    scope: 'cluster',
    risk: {
      en: 'The listed addresses are removed, and services that use them become unreachable.',
      ko: '표시된 주소가 제거되어 그 주소를 쓰는 서비스에 접속할 수 없게 됩니다.',
    },
  },
} satisfies {readonly [Code in FindingCode]?: Override};
