// The texts of the drill commands and of a drill's report.

import type {Language, Messages} from '../core/message.ts';
import {defineTexts} from '../core/message-catalogue.ts';

export const drillText = defineTexts({
  'result.passed': {en: 'passed', ko: '통과'},
  'result.failed': {en: 'failed', ko: '실패'},
  'result.aborted': {en: 'aborted', ko: '중단'},
  cluster: {
    en: 'cluster {cluster}, target {target}, class {kind}',
    ko: '클러스터 {cluster}, 대상 {target}, {kind}등급',
  },
  started: {en: '{at}, by {by}{because} (run {run})', ko: '{at}, 실행자 {by}{because} (실행 {run})'},
  watched: {en: 'observed from this host and from {observer}', ko: '이 서버와 {observer}에서 관측'},
  watchedAlone: {
    en: 'observed from this host only ({why})',
    ko: '이 서버에서만 관측 ({why})',
  },
  notPossible: {en: 'no second observer was available', ko: '두 번째 관측 서버 없음'},
  green: {
    en: 'healthy {afterRestore} after the fault was undone, {afterFault} after it was injected',
    ko: '원상 복구 {afterRestore} 후, 장애 주입 {afterFault} 후에 정상',
  },
  notGreen: {en: 'the cluster did not become healthy again', ko: '클러스터가 정상으로 돌아오지 않음'},
  columns: {
    en: 'service|predicted|this host|controller|target|acknowledged|lost|unexpected|stored without ack|failback outages',
    ko: '서비스|예상|이 서버|컨트롤러|목표|완료 응답|유실|예상 밖|응답 없이 저장됨|복귀 시 중단',
  },
  notBack: {en: 'did not recover', ko: '복구되지 않음'},
  notInterrupted: {en: 'not interrupted', ko: '중단 없음'},
  agrees: {
    en: 'No findings: the measurements match the predictions, and no writes were lost.',
    ko: '진단 결과 없음: 측정값이 예상과 일치하고 유실된 쓰기가 없습니다.',
  },
  seen: {en: 'Findings during the drill: {codes}', ko: '훈련 중 진단 결과: {codes}'},
  nothing: {en: 'none', ko: '없음'},
  states: {en: 'States: {states}', ko: '상태: {states}'},
  conditions: {en: 'Conditions: {conditions}', ko: '조건: {conditions}'},
  legend: {
    en: 'one column is {seconds} s; F fault, R fault undone, G healthy; █ acknowledged, ▓ partly, · not acknowledged',
    ko: '한 칸 {seconds}초; F 장애, R 원상 복구, G 정상; █ 완료 응답, ▓ 일부 응답, · 응답 없음',
  },
  row: {en: 'lost {lost}  healed {healed}', ko: '유실 {lost}  회복 {healed}'},
  never: {en: 'never', ko: '안 됨'},
  trend: {en: 'median {median}, last {last} ({runs} runs)', ko: '중앙값 {median}, 최근 {last} ({runs}회)'},
  noDrills: {
    en: 'no drills yet (reports are stored on the host that ran the drill)',
    ko: '장애 훈련 기록이 아직 없습니다 (보고서는 훈련을 실행한 서버에 저장됩니다)',
  },
  labOnly: {en: 'lab only', ko: '시험 환경 전용'},
  target: {en: 'target {target}; predicted: {predicted}', ko: '대상 {target}; 예상: {predicted}'},
  allAway: {en: 'all services are down until they are recovered', ko: '복구할 때까지 모든 서비스 중단'},
  noInterruption: {en: 'no interruption', ko: '중단 없음'},
  classes: {
    en: 'P: safe in a maintenance window. W: a brief outage is expected. L: lab only.',
    ko: 'P: 유지보수 시간에 안전. W: 짧은 중단 예상. L: 시험 환경 전용.',
  },
});

const englishNames: Readonly<Record<string, string>> = {
  vipOwner: 'VIP owner',
  redisMaster: 'Redis master',
  slurmControl: 'active slurmctld',
  slurmdbd: 'active slurmdbd',
  bystander: 'a controller without the VIP',
};

/** Labels for the keys of `DrillReport.conditions`, which are stored and cannot be reworded. */
export const conditionLabels: Messages = {
  'load of this machine': {en: 'load average of this host', ko: '이 서버의 평균 부하'},
  attempts: {en: 'attempts', ko: '시도 횟수'},
  'attempts not kept': {en: 'attempts not recorded', ko: '기록하지 못한 시도'},
  'clock of the second vantage': {en: 'clock of the second observer', ko: '두 번째 관측 서버의 시계'},
};

const koreanNames: Readonly<Record<string, string>> = {
  preflight: '사전 점검',
  baseline: '기준 측정',
  armed: '자동 복구 예약',
  inject: '장애 주입',
  observe: '관찰',
  restore: '원상 복구',
  heal: '회복',
  verify: '검증',
  reported: '보고',
  vipOwner: 'VIP 보유 서버',
  redisMaster: 'Redis 마스터',
  slurmControl: '활성 slurmctld',
  slurmdbd: '활성 slurmdbd',
  bystander: 'VIP가 없는 컨트롤러',
};

/** The display name of a drill state or a target role. In English, a state is shown by its ID. */
export function drillName(language: Language, id: string): string {
  return (language === 'ko' ? koreanNames : englishNames)[id] ?? id;
}
