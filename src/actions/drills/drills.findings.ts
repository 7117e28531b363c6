// The refusals, notices and results of tests and drills.

import {defineFindings, notice, refusal, withAdvice} from '../../base/core/finding-record.ts';

export const drillRecords = defineFindings({
  TestNotEnabled: notice({
    en: [
      'The {test} test was skipped because the configuration does not enable its service (slurm needs a compute node, backup needs mariadb).',
      'To test it, enable the service and run hpcha-tui setup first.',
    ],
    ko: [
      '설정에서 해당 서비스를 사용하지 않아 {test} 테스트를 건너뛰었습니다(slurm은 계산 노드, backup은 mariadb 필요).',
      '테스트하려면 먼저 서비스를 켜고 hpcha-tui setup을 실행하십시오.',
    ],
  }),
  TestWebPartly: notice({
    en: [
      'The {test} test signs in as a temporary user. Without shared storage in which it can create a home directory, it does not test job submission, uploads or downloads.',
      'Test those, and sign-in through an external provider, by hand.',
    ],
    ko: [
      '{test} 테스트는 임시 사용자로 로그인합니다. 홈 디렉터리를 만들 수 있는 공유 스토리지가 없어 작업 제출, 업로드, 다운로드는 테스트하지 않습니다.',
      '이 기능과 외부 인증 로그인은 직접 테스트하십시오.',
    ],
  }),
  TestWebWithoutJob: notice({
    en: [
      'The {test} test runs as the Unix account {account} and removes what it creates. Without a Slurm compute node, it does not test job submission.',
      'Test sign-in through an external provider by hand.',
    ],
    ko: [
      '{test} 테스트는 Unix 계정 {account}(으)로 실행되며 만든 것을 모두 삭제합니다. Slurm 계산 노드가 없어 작업 제출은 테스트하지 않습니다.',
      '외부 인증 로그인은 직접 테스트하십시오.',
    ],
  }),
  TestWebTraces: notice({
    en: [
      "The {test} test runs as the Unix account {account} and removes what it creates. Its jobs remain in Slurm's accounting, and its entries in the logs.",
      'Test sign-in through an external provider by hand.',
    ],
    ko: [
      '{test} 테스트는 Unix 계정 {account}(으)로 실행되며 만든 것을 모두 삭제합니다. Slurm 어카운팅의 작업 기록과 로그는 남습니다.',
      '외부 인증 로그인은 직접 테스트하십시오.',
    ],
  }),
  DrillUnknown: refusal({
    en: ['There is no drill {drill}.', 'Run hpcha-tui drill list to see the drills.'],
    ko: ['{drill}(이)라는 훈련은 없습니다.', 'hpcha-tui drill list로 목록을 확인하십시오.'],
  }),
  DrillLabOnly: refusal({
    en: [
      '{drill} ({title}) may destroy data or needs power control, so it runs only on a cluster with "lab: true". There is no override.',
      'Run it in a lab (hpcha-tui lab up).',
    ],
    ko: [
      '{drill}({title})은(는) 데이터를 파괴할 수 있거나 전원 제어가 필요하므로 "lab: true"인 클러스터에서만 실행됩니다. 강제 진행은 할 수 없습니다.',
      '랩(hpcha-tui lab up)에서 실행하십시오.',
    ],
  }),
  DrillServiceUnwatched: {
    kind: 'notice',
    en: '{drill} does not measure {service} ({why}), so its report has no result for it.',
    ko: '{drill} 훈련은 {service}을(를) 측정하지 않으므로({why}) 보고서에 해당 결과가 없습니다.',
    advice: {
      en: 'No action is needed, unless you need that measurement. Then fix the stated reason first.',
      ko: '조치가 필요 없습니다. 해당 측정값이 필요하면 표시된 원인을 먼저 해결하십시오.',
    },
  },
  DrillNoTarget: refusal({
    en: [
      '{drill} needs exactly one controller with the role "{role}", but none or several have it, or it could not be read.',
      'Run hpcha-tui status and fix that first.',
    ],
    ko: [
      '{drill}에는 "{role}" 역할의 컨트롤러가 정확히 한 대 필요하지만 없거나, 여러 대이거나, 조회하지 못했습니다.',
      'hpcha-tui status로 확인하고 먼저 해결하십시오.',
    ],
  }),
  DrillWrongTarget: refusal({
    en: ['{given} cannot be the target of {drill}: {why}.', 'Choose another target, or omit it to use the default.'],
    ko: [
      '{given}은(는) {drill}의 대상이 될 수 없습니다: {why}.',
      '다른 대상을 선택하거나 생략해 기본 대상을 사용하십시오.',
    ],
  }),
  DrillTooFew: refusal({
    en: [
      'A drill needs at least three controllers, so that a majority remains. The configuration has {count}.',
      'Add controllers to nodes.controllers and set them up first.',
    ],
    ko: [
      '훈련에는 컨트롤러가 3대 이상 필요합니다(2대가 남아 과반을 이룸). 설정에는 {count}대입니다.',
      'nodes.controllers에 컨트롤러를 추가하고 먼저 구성하십시오.',
    ],
  }),
  DrillNotRecovered: {
    kind: 'drill',
    en: '{drill}: {service} did not recover during the observation period.',
    ko: '{drill}: 관측 시간 안에 {service}이(가) 복구되지 않았습니다.',
    advice: {
      en: 'Run `hpcha-tui status` to see whether it has recovered since. Find the cause with `hpcha-tui drill report` and `hpcha-tui logs`.',
      ko: '`hpcha-tui status`로 이후 복구되었는지 확인하고 `hpcha-tui drill report`와 `hpcha-tui logs`로 원인을 찾으십시오.',
    },
  },
  DrillRtoDisagrees: {
    kind: 'drill',
    en: '{drill}: {service} took {measured} to recover, but the configuration predicts {predicted}.',
    ko: '{drill}: {service} 복구에 {measured} 걸렸습니다. 설정으로 예측한 값은 {predicted}입니다.',
    rule: {
      en: 'Warning in the drill report if recovery took longer than 1.5 times the predicted time plus 0.5 s. Info in the status on the host that ran the drill, until a newer drill of the same kind matches the prediction.',
      ko: '경고: 복구 시간이 예측의 1.5배에 0.5초를 더한 값보다 긴 경우(훈련 보고서). 정보: 훈련을 실행한 호스트의 상태 화면. 같은 종류의 새 훈련이 예측과 맞을 때까지 유지됩니다.',
    },
    advice: {
      en: "Read the timeline in `hpcha-tui drill report`, check the controllers' load, and repeat the drill.",
      ko: '`hpcha-tui drill report`의 타임라인과 컨트롤러의 부하를 확인한 뒤 훈련을 반복하십시오.',
    },
  },
  DrillInterruptedAgain: {
    kind: 'drill',
    en: '{drill}: {service} recovered after {measured}, but was interrupted again for {longest}.',
    ko: '{drill}: {service} 서비스가 {measured} 만에 복구되었지만 다시 {longest} 동안 중단되었습니다.',
    advice: {
      en: "Find the time of the interruption in `hpcha-tui drill report`. Then check the service's log and the load of the remaining controllers at that time.",
      ko: '`hpcha-tui drill report`에서 중단된 시각을 찾은 뒤, 그 시각의 서비스 로그와 남은 컨트롤러의 부하를 확인하십시오.',
    },
  },
  DrillRtoOverAim: {
    kind: 'drill',
    en: '{drill}: {service} took {measured} to recover; the target is {aim}.',
    ko: '{drill}: {service} 복구에 {measured} 걸렸습니다. 목표는 {aim}입니다.',
    advice: {
      en: "Read the timeline in `hpcha-tui drill report`, and check the service's failure detection timeouts.",
      ko: '`hpcha-tui drill report`의 타임라인과 서비스의 장애 감지 시간 설정을 확인하십시오.',
    },
  },
  DrillWritesLost: {
    kind: 'drill',
    en: '{drill}: {service} lost {lost} of {acked} acknowledged writes.',
    ko: '{drill}: {service}에서 완료 응답을 받은 쓰기 {acked}건 중 {lost}건이 유실되었습니다.',
    advice: {
      en: 'Redis replicates asynchronously and can lose its latest writes. For MariaDB or GlusterFS, keep the drill report and the logs, and report it as a bug.',
      ko: 'Redis는 비동기로 복제하므로 마지막 쓰기가 유실될 수 있습니다. MariaDB나 GlusterFS이면 훈련 보고서와 로그를 보관하고 버그로 보고하십시오.',
    },
  },
  DrillWritesUnread: {
    kind: 'drill',
    en: '{drill}: no node could be read at the end, so the acknowledged writes of {service} could not be verified.',
    ko: '{drill}: 마지막에 어느 노드도 읽지 못해 {service}에서 완료 응답을 받은 쓰기를 검증하지 못했습니다.',
    advice: {en: 'Restore the service, then repeat the drill.', ko: '서비스를 복구한 뒤 훈련을 반복하십시오.'},
  },
  DrillUnexpectedWrites: {
    kind: 'drill',
    en: '{drill}: {service} contains {count} writes that the drill did not make.',
    ko: '{drill}: {service}에 훈련이 기록하지 않은 쓰기 {count}건이 있습니다.',
    advice: {
      en: "Check whether another client uses the drill's test data. If not, keep the drill report and report it as a bug.",
      ko: '다른 클라이언트가 훈련용 데이터를 사용하는지 확인하십시오. 아니면 훈련 보고서를 보관하고 버그로 보고하십시오.',
    },
  },
  DrillNotHealed: {
    kind: 'drill',
    en: '{drill}: the cluster was not healthy {seconds} s after the rollback: {what}.',
    ko: '{drill}: 롤백 후 {seconds}초가 지나도 클러스터가 정상이 아닙니다: {what}.',
    advice: {
      en: 'Run `hpcha-tui status` and follow the advice for the remaining findings.',
      ko: '`hpcha-tui status`를 실행하고 남은 진단 항목의 조치를 따르십시오.',
    },
  },
  DrillLeftToDo: {
    kind: 'drill',
    ...withAdvice({
      en: [
        '{drill}: the cluster has recovered, except for what no service fixes automatically: {what}.',
        'Run hpcha-tui switch-redis to spread the masters again.',
      ],
      ko: [
        '{drill}: 자동으로 복구되지 않는 항목만 남고 모두 정상이 되었습니다: {what}.',
        'hpcha-tui switch-redis로 마스터를 다시 분산하십시오.',
      ],
    }),
  },
  DrillAborted: {
    kind: 'drill',
    en: '{drill} was aborted and rolled back: {why}',
    ko: '{drill} 훈련이 중단되어 롤백되었습니다: {why}',
    advice: {
      en: 'Run `hpcha-tui status`. Repeat the drill only when the cluster is healthy.',
      ko: '`hpcha-tui status`를 실행하고 클러스터가 정상일 때만 훈련을 반복하십시오.',
    },
  },
  DrillBusyMachine: {
    kind: 'drill',
    en: 'This host had a load of {load} on {processors} CPUs, so the measurements of {drill} are not reliable',
    ko: '이 호스트의 부하가 CPU {processors}개 기준 {load}에 달해 {drill}의 측정값을 신뢰할 수 없습니다',
    advice: {
      en: 'Repeat the drill when the host that runs it is idle.',
      ko: '훈련을 실행하는 호스트의 부하가 낮을 때 반복하십시오.',
    },
  },
  DrillNotSeen: {
    kind: 'drill',
    en: '{drill}: the expected finding {code} was not reported during the fault.',
    ko: '{drill}: 장애 동안 {code}이(가) 보고되어야 했으나 보고되지 않았습니다.',
    advice: {
      en: 'Check in `hpcha-tui drill report` whether the fault took effect. A very short fault can pass between two samples.',
      ko: '`hpcha-tui drill report`에서 장애가 실제로 적용되었는지 확인하십시오. 아주 짧은 장애는 두 측정 사이에 지나갈 수 있습니다.',
    },
  },
  DrillNotRefused: {
    kind: 'drill',
    en: '{drill}: {action} should have been refused during the fault, but was not.',
    ko: '{drill}: 장애 동안 {action}은(는) 거부되어야 했으나 거부되지 않았습니다.',
    advice: {
      en: 'Do not use that operation during such a failure. Keep the drill report and report it as a bug.',
      ko: '같은 장애 상황에서 해당 운영 작업을 사용하지 마십시오. 훈련 보고서를 보관하고 버그로 보고하십시오.',
    },
  },
  DrillOneVantage: {
    kind: 'drill',
    en: '{drill}: only this host took measurements ({why}).',
    ko: '{drill}: 이 호스트에서만 측정했습니다({why}).',
    advice: {
      en: 'The measurements are valid for this host. For a second observer, fix the stated reason and repeat the drill.',
      ko: '측정값은 이 호스트 기준으로 유효합니다. 두 번째 관측 호스트가 필요하면 표시된 원인을 해결하고 훈련을 반복하십시오.',
    },
  },
});
