// Messages of findings about runs, tests and drills, by code.

import {defineMessages} from '../../core/message.ts';

export const runMessages = defineMessages({
  UndoRunUnknown: {
    en: 'The journal of run {run} cannot be read on this machine: what it changed is not known.',
    ko: '이 서버에서 실행 {run}의 기록을 읽을 수 없어 무엇을 바꿨는지 알 수 없습니다.',
  },
  UndoRunElsewhere: {
    en: 'Run {run} was a run of the cluster {cluster}, this is {here}: what it changed is taken back there, with the configuration of {cluster}.',
    ko: '실행 {run}은(는) 클러스터 {cluster}의 실행이고 여기는 {here}입니다. {cluster}의 설정으로 그 클러스터에서 되돌리십시오.',
  },
  UndoRunGoesOn: {
    en: 'Run {run} has not ended: cancel it and wait for its end, then its steps can be taken back.',
    ko: '실행 {run}이(가) 끝나지 않았습니다. 취소하고 끝난 뒤 되돌릴 수 있습니다.',
  },
  UndoNothing: {
    en: 'Run {run} changed nothing that has a way back of its own: look at its steps, and converge what should be different.',
    ko: '실행 {run}이(가) 바꾼 것 중 되돌리는 방법이 정해진 것이 없습니다. 스텝을 확인하고 필요한 설정을 적용하십시오.',
  },
  OperationUnresolved: {
    en: 'Run {run} ({title}, by {operator}) ended {result} ({why}), and nobody has said that it was looked at. See what it left behind (runs show {run} where it was started; journal), then: acknowledge --run {run}. To go on without: --override OperationUnresolved.',
    ko: '실행 {run}({title}, {operator})이(가) {result}(으)로 끝났고({why}) 아직 아무도 확인하지 않았습니다. 남긴 것을 확인한 뒤(시작한 곳에서 runs show {run}, journal) acknowledge --run {run}을(를) 실행하십시오. 확인 없이 진행하려면 --override OperationUnresolved.',
  },
  OperationJustNow: {
    en: '{action} was done {ago} s ago (run {run}, by {operator}): what it changed may not have settled. Wait {left} s, or say that you mean it: --override OperationJustNow.',
    ko: '{action}이(가) {ago}초 전에 실행되었습니다(실행 {run}, {operator}). 변경이 아직 안정되지 않았을 수 있습니다. {left}초 기다리거나, 의도한 것이면 --override OperationJustNow를 쓰십시오.',
  },
  AcknowledgeUnknown: {
    en: 'No run of this cluster that is remembered begins with "{run}", or more than one does. Those that wait to be looked at: {open}. See: journal.',
    ko: '기억된 실행 중 "{run}"(으)로 시작하는 것이 없거나 여럿입니다. 확인을 기다리는 실행: {open}. journal을 참고하십시오.',
  },
  AcknowledgeNothing: {
    en: 'Run {run} did not end badly, or somebody has looked at it already: nothing is held back by it.',
    ko: '실행 {run}은(는) 잘못 끝나지 않았거나 이미 확인되었습니다. 이 때문에 막힌 것은 없습니다.',
  },
  AuditNotWritten: {
    en: 'The audit journal could not be written on {copy}; the other copies have this operation, and journal verify will name the gap.',
    ko: '{copy}에 감사 기록을 남기지 못했습니다. 다른 사본에는 있으며 journal verify가 빠진 부분을 알려 줍니다.',
  },
  PhaseLogNotCopied: {
    en: '{log} could not be copied to {host}; the journal of the run holds the same.',
    ko: '{log}을(를) {host}에 복사하지 못했습니다. 실행 기록(journal)에 같은 내용이 있습니다.',
  },
  JournalLineDamaged: {
    en: 'Line {line} of this journal is damaged, as a full disk leaves it: what it said is missing here.',
    ko: '이 저널의 {line}번째 줄이 손상되어(디스크가 가득 찼을 때 생깁니다) 그 내용은 빠져 있습니다.',
  },
});

// Messages of findings about tests and drills, by code.

export const drillMessages = defineMessages({
  TestNotEnabled: {
    en: 'The configuration enables no {test} (for slurm: names no compute node; for backup: enables no mariadb); that test was not run. Enable it for the controllers and set it up first, if it should be tested.',
    ko: '설정에서 {test}을(를) 사용하지 않아 시험하지 않았습니다(slurm은 계산 노드, backup은 mariadb 필요). 시험하려면 먼저 컨트롤러에서 켜고 구성하십시오.',
  },
  TestWebPartly: {
    en: 'The test {test} signs in as a user made for it. Without shared storage it has no place to work in: submitting a job, uploading and downloading, and signing in at an outside provider are not tried.',
    ko: '{test} 시험은 시험용으로 만든 사용자로 로그인합니다. 공유 저장소가 없어 작업할 곳이 없으므로 작업 제출, 파일 업로드와 다운로드, 외부 인증 로그인은 시험하지 않습니다.',
  },
  TestWebWithoutJob: {
    en: 'The test {test} works as the Unix account {account} and takes away what it made. The configuration has no compute node for Slurm: submitting a job is not tried, nor is signing in at an outside provider.',
    ko: '{test} 시험은 Unix 계정 {account}(으)로 동작하고 만든 것을 모두 지웁니다. 설정에 Slurm 계산 노드가 없으므로 작업 제출은 시험하지 않으며, 외부 인증 로그인도 시험하지 않습니다.',
  },
  TestWebTraces: {
    en: 'The test {test} works as the Unix account {account} and takes away what it made; what stays is history: its jobs in the accounting of Slurm, and lines in journals. Signing in at an outside provider is not tried.',
    ko: '{test} 시험은 Unix 계정 {account}(으)로 동작하고 만든 것을 모두 지웁니다. Slurm 어카운팅의 작업 기록과 저널의 기록만 이력으로 남습니다. 외부 인증 로그인은 시험하지 않습니다.',
  },
  DrillUnknown: {
    en: 'There is no drill {drill}. "hpcha-tui drill list" shows them all.',
    ko: '{drill}(이)라는 훈련은 없습니다. "hpcha-tui drill list"로 목록을 볼 수 있습니다.',
  },
  DrillLabOnly: {
    en: '{drill} ({title}) may destroy data or needs power control: it runs only on a cluster whose configuration says "lab: true". There is no override.',
    ko: '{drill}({title})은 데이터를 잃을 수 있거나 전원 제어가 필요하므로 설정에 "lab: true"가 있는 클러스터에서만 실행합니다. 강제 실행은 없습니다.',
  },
  DrillServiceUnwatched: {
    en: '{drill} does not watch {service} ({why}): its report will have no figure for it.',
    ko: '{drill} 훈련에서는 {service}을(를) 관찰하지 않습니다({why}). 보고서에 해당 수치가 없습니다.',
  },
  DrillNoTarget: {
    en: 'For {drill} exactly one controller must have the role "{role}", and none could be named: nobody has it, several have it, or it was not seen. "hpcha-tui status" shows which; repair that first.',
    ko: '{drill}에는 "{role}" 역할의 컨트롤러가 정확히 하나 필요하지만 찾을 수 없습니다(없거나, 여럿이거나, 확인하지 못함). "hpcha-tui status"로 확인하고 먼저 고치십시오.',
  },
  DrillWrongTarget: {
    en: '{drill} cannot have {given} as its target: {why}.',
    ko: '{drill}의 대상으로 {given}을(를) 쓸 수 없습니다: {why}.',
  },
  DrillTooFew: {
    en: 'A drill needs at least three controllers, so that two are left to decide; the configuration has {count}. Name more under nodes.controllers and set them up first.',
    ko: '훈련에는 컨트롤러가 3대 이상 필요합니다(2대가 남아 과반을 이룸). 설정에는 {count}대입니다. nodes.controllers에 컨트롤러를 추가하고 먼저 구성하십시오.',
  },
  DrillNotRecovered: {
    en: '{drill}: {service} did not come back while it was watched.',
    ko: '{drill}: 관찰하는 동안 {service}이(가) 회복되지 않았습니다.',
  },
  DrillRtoDisagrees: {
    en: '{drill}: {service} took {measured} to recover, the configuration predicts {predicted}.',
    ko: '{drill}: {service} 회복에 {measured} 걸렸습니다. 설정으로 예측한 값은 {predicted}입니다.',
  },
  DrillRtoOverAim: {
    en: '{drill}: {service} took {measured} to recover, the aim is {aim}.',
    ko: '{drill}: {service} 회복에 {measured} 걸렸습니다. 목표는 {aim}입니다.',
  },
  DrillWritesLost: {
    en: '{drill}: {lost} of {acked} acknowledged writes of {service} are gone.',
    ko: '{drill}: {service}에서 완료 응답을 받은 쓰기 {acked}건 중 {lost}건이 사라졌습니다.',
  },
  DrillWritesUnread: {
    en: '{drill}: no node could be read at the end, so nobody knows whether the acknowledged writes of {service} are there.',
    ko: '{drill}: 마지막에 어느 노드도 읽지 못해 {service}에서 완료 응답을 받은 쓰기가 남아 있는지 알 수 없습니다.',
  },
  DrillUnexpectedWrites: {
    en: '{drill}: {service} holds {count} writes that nobody made.',
    ko: '{drill}: {service}에 아무도 쓰지 않은 기록 {count}건이 있습니다.',
  },
  DrillNotHealed: {
    en: '{drill}: not everything was green again {seconds} s after restore: {what}.',
    ko: '{drill}: 복구 후 {seconds}초가 지나도 모두 정상이 되지 않았습니다: {what}.',
  },
  DrillLeftToDo: {
    en: '{drill}: healed, but for what no service mends by itself: {what}. hpcha-tui switch-redis spreads the masters again.',
    ko: '{drill}: 서비스가 스스로 바로잡지 않는 것만 남고 모두 정상이 되었습니다: {what}. hpcha-tui switch-redis로 마스터를 다시 분산하십시오.',
  },
  DrillAborted: {
    en: '{drill} was ended before its time and taken back: {why}',
    ko: '{drill} 훈련이 중간에 중단되어 복원되었습니다: {why}',
  },
  DrillBusyMachine: {
    en: 'This machine had a load of {load} on {processors} processors: its figures for {drill} tell of that, not of the cluster',
    ko: '이 서버의 부하가 프로세서 {processors}개에 {load}이었습니다: {drill} 수치는 클러스터가 아니라 이 부하를 보여 줍니다',
  },
  DrillNotSeen: {
    en: '{drill}: {code} was expected to be reported while the fault lasted, and was not.',
    ko: '{drill}: 장애 동안 {code}이(가) 보고되어야 했으나 보고되지 않았습니다.',
  },
  DrillNotRefused: {
    en: '{drill}: {action} had to be refused while the fault lasted, and was not.',
    ko: '{drill}: 장애 동안 {action}은(는) 거부되어야 했으나 거부되지 않았습니다.',
  },
  DrillOneVantage: {
    en: '{drill}: only this machine watched ({why}).',
    ko: '{drill}: 이 서버에서만 관찰했습니다({why}).',
  },
});
