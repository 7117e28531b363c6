// What to do about each code concerning tests and drills, where the message itself does not say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

export const drillAdvice = {
  DrillServiceUnwatched: {
    en: 'No action is needed, unless you need that measurement. Then fix the stated reason first.',
    ko: '조치가 필요 없습니다. 해당 측정값이 필요하면 표시된 원인을 먼저 해결하십시오.',
  },
  DrillNotRecovered: {
    en: 'Run `hpcha-tui status` to see whether it has recovered since. Find the cause with `hpcha-tui drill report` and `hpcha-tui logs`.',
    ko: '`hpcha-tui status`로 이후 복구되었는지 확인하고 `hpcha-tui drill report`와 `hpcha-tui logs`로 원인을 찾으십시오.',
  },
  DrillRtoDisagrees: {
    en: "Read the timeline in `hpcha-tui drill report`, check the controllers' load, and repeat the drill.",
    ko: '`hpcha-tui drill report`의 타임라인과 컨트롤러의 부하를 확인한 뒤 훈련을 반복하십시오.',
  },
  DrillInterruptedAgain: {
    en: "Find the time of the interruption in `hpcha-tui drill report`. Then check the service's log and the load of the remaining controllers at that time.",
    ko: '`hpcha-tui drill report`에서 중단된 시각을 찾은 뒤, 그 시각의 서비스 로그와 남은 컨트롤러의 부하를 확인하십시오.',
  },
  DrillRtoOverAim: {
    en: "Read the timeline in `hpcha-tui drill report`, and check the service's failure detection timeouts.",
    ko: '`hpcha-tui drill report`의 타임라인과 서비스의 장애 감지 시간 설정을 확인하십시오.',
  },
  DrillWritesLost: {
    en: 'Redis replicates asynchronously and can lose its latest writes. For MariaDB or GlusterFS, keep the drill report and the logs, and report it as a bug.',
    ko: 'Redis는 비동기로 복제하므로 마지막 쓰기가 유실될 수 있습니다. MariaDB나 GlusterFS이면 훈련 보고서와 로그를 보관하고 버그로 보고하십시오.',
  },
  DrillWritesUnread: {en: 'Restore the service, then repeat the drill.', ko: '서비스를 복구한 뒤 훈련을 반복하십시오.'},
  DrillUnexpectedWrites: {
    en: "Check whether another client uses the drill's test data. If not, keep the drill report and report it as a bug.",
    ko: '다른 클라이언트가 훈련용 데이터를 사용하는지 확인하십시오. 아니면 훈련 보고서를 보관하고 버그로 보고하십시오.',
  },
  DrillNotHealed: {
    en: 'Run `hpcha-tui status` and follow the advice for the remaining findings.',
    ko: '`hpcha-tui status`를 실행하고 남은 진단 항목의 조치를 따르십시오.',
  },
  DrillAborted: {
    en: 'Run `hpcha-tui status`. Repeat the drill only when the cluster is healthy.',
    ko: '`hpcha-tui status`를 실행하고 클러스터가 정상일 때만 훈련을 반복하십시오.',
  },
  DrillBusyMachine: {
    en: 'Repeat the drill when the host that runs it is idle.',
    ko: '훈련을 실행하는 호스트의 부하가 낮을 때 반복하십시오.',
  },
  DrillNotSeen: {
    en: 'Check in `hpcha-tui drill report` whether the fault took effect. A very short fault can pass between two samples.',
    ko: '`hpcha-tui drill report`에서 장애가 실제로 적용되었는지 확인하십시오. 아주 짧은 장애는 두 측정 사이에 지나갈 수 있습니다.',
  },
  DrillNotRefused: {
    en: 'Do not use that operation during such a failure. Keep the drill report and report it as a bug.',
    ko: '같은 장애 상황에서 해당 운영 작업을 사용하지 마십시오. 훈련 보고서를 보관하고 버그로 보고하십시오.',
  },
  DrillOneVantage: {
    en: 'The measurements are valid for this host. For a second observer, fix the stated reason and repeat the drill.',
    ko: '측정값은 이 호스트 기준으로 유효합니다. 두 번째 관측 호스트가 필요하면 표시된 원인을 해결하고 훈련을 반복하십시오.',
  },
} satisfies AdviceByCode;
