// Messages of the refusals, notices and results of tests and drills, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {notice, refusal, withAdvice} from '../message-kinds.ts';

export const drillMessages = defineMessages({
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
  },
  DrillRtoDisagrees: {
    kind: 'drill',
    en: '{drill}: {service} took {measured} to recover, but the configuration predicts {predicted}.',
    ko: '{drill}: {service} 복구에 {measured} 걸렸습니다. 설정으로 예측한 값은 {predicted}입니다.',
  },
  DrillInterruptedAgain: {
    kind: 'drill',
    en: '{drill}: {service} recovered after {measured}, but was interrupted again for {longest}.',
    ko: '{drill}: {service} 서비스가 {measured} 만에 복구되었지만 다시 {longest} 동안 중단되었습니다.',
  },
  DrillRtoOverAim: {
    kind: 'drill',
    en: '{drill}: {service} took {measured} to recover; the target is {aim}.',
    ko: '{drill}: {service} 복구에 {measured} 걸렸습니다. 목표는 {aim}입니다.',
  },
  DrillWritesLost: {
    kind: 'drill',
    en: '{drill}: {service} lost {lost} of {acked} acknowledged writes.',
    ko: '{drill}: {service}에서 완료 응답을 받은 쓰기 {acked}건 중 {lost}건이 유실되었습니다.',
  },
  DrillWritesUnread: {
    kind: 'drill',
    en: '{drill}: no node could be read at the end, so the acknowledged writes of {service} could not be verified.',
    ko: '{drill}: 마지막에 어느 노드도 읽지 못해 {service}에서 완료 응답을 받은 쓰기를 검증하지 못했습니다.',
  },
  DrillUnexpectedWrites: {
    kind: 'drill',
    en: '{drill}: {service} contains {count} writes that the drill did not make.',
    ko: '{drill}: {service}에 훈련이 기록하지 않은 쓰기 {count}건이 있습니다.',
  },
  DrillNotHealed: {
    kind: 'drill',
    en: '{drill}: the cluster was not healthy {seconds} s after the rollback: {what}.',
    ko: '{drill}: 롤백 후 {seconds}초가 지나도 클러스터가 정상이 아닙니다: {what}.',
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
  },
  DrillBusyMachine: {
    kind: 'drill',
    en: 'This host had a load of {load} on {processors} CPUs, so the measurements of {drill} are not reliable',
    ko: '이 호스트의 부하가 CPU {processors}개 기준 {load}에 달해 {drill}의 측정값을 신뢰할 수 없습니다',
  },
  DrillNotSeen: {
    kind: 'drill',
    en: '{drill}: the expected finding {code} was not reported during the fault.',
    ko: '{drill}: 장애 동안 {code}이(가) 보고되어야 했으나 보고되지 않았습니다.',
  },
  DrillNotRefused: {
    kind: 'drill',
    en: '{drill}: {action} should have been refused during the fault, but was not.',
    ko: '{drill}: 장애 동안 {action}은(는) 거부되어야 했으나 거부되지 않았습니다.',
  },
  DrillOneVantage: {
    kind: 'drill',
    en: '{drill}: only this host took measurements ({why}).',
    ko: '{drill}: 이 호스트에서만 측정했습니다({why}).',
  },
});
