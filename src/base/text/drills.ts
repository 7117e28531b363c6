// The texts of the drill commands, and a drill's report as Markdown.

import type {DrillMoments} from '../core/drill/measure.ts';
import type {DrillReport, ServiceReport} from '../core/drill/report.ts';
import type {SliceKind, Timeline} from '../core/drill/timeline.ts';
import {type Language, type Messages, translate} from '../core/message.ts';
import {defineTexts} from '../core/message-catalogue.ts';
import {levelText, runText} from './commands.ts';
import {findingText} from './findings.ts';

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
const conditionLabels: Messages = {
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

/** The complete report as Markdown, ending in a newline. */
export function reportMarkdown(report: DrillReport, language: Language = 'en'): string {
  const parts = [head(report, language), table(report, language), picture(report, language)];
  return `${[...parts.flatMap((part) => [...part, '']), ...details(report, language)].join('\n')}\n`;
}

function head(report: DrillReport, language: Language): readonly string[] {
  const {drill, title, cluster, target, result, startedAt, by, reason, runId, vantage, vantageWhy} = report;
  const why = vantageWhy === null ? drillText(language, 'notPossible') : translate(vantageWhy, language);
  return [
    `# ${drill} ${translate(title, language)}: ${drillText(language, `result.${result}`)}`,
    '',
    `- ${drillText(language, 'cluster', {cluster, target, kind: report.class})}`,
    `- ${drillText(language, 'started', {at: startedAt, by, because: reason == null ? '' : runText(language, 'because', {reason}), run: runId})}`,
    `- ${vantage === null ? drillText(language, 'watchedAlone', {why}) : drillText(language, 'watched', {observer: vantage})}`,
    `- ${healed(report, language)}`,
  ];
}

function healed({healMs, outageMs}: DrillReport, language: Language): string {
  return healMs === null || outageMs === null
    ? drillText(language, 'notGreen')
    : drillText(language, 'green', {afterRestore: seconds(healMs), afterFault: seconds(outageMs)});
}

function table({services}: DrillReport, language: Language): readonly string[] {
  return [
    `| ${drillText(language, 'columns').split('|').join(' | ')} |`,
    `|${'---|'.repeat(drillText(language, 'columns').split('|').length)}`,
    ...services.map((service) => row(service, language)),
  ];
}

function row({service, predictedMs, rtoMs, aimMs, loss, failbacks}: ServiceReport, language: Language): string {
  const cells = [
    ...[service, seconds(predictedMs), rto(rtoMs.console, language), rto(rtoMs.controller, language), seconds(aimMs)],
    ...(loss === null ? ['–', '–', '–', '–'] : [loss.acked, loss.lost, loss.unexpected, loss.recovered].map(String)),
    String(failbacks),
  ];
  return `| ${cells.join(' | ')} |`;
}

function rto(value: number | null | undefined, language: Language): string {
  if (value === undefined) return '–';
  if (value === null) return drillText(language, 'notBack');
  return value === 0 ? drillText(language, 'notInterrupted') : seconds(value);
}

function seconds(ms: number | null): string {
  return ms === null ? '–' : `${(ms / 1000).toFixed(2)} s`;
}

function picture(report: DrillReport, language: Language): readonly string[] {
  return ['```', ...drawTimeline(report.timeline, report.moments, language), '```'];
}

function details(
  {findings, seen, conditions, states, causes = []}: DrillReport,
  language: Language,
): readonly string[] {
  const list = findings.map((finding) => `- ${levelText(language, finding.level)}: ${findingText(finding, language)}`);
  const codes = seen.map(({code, where, at}) => `${code} (${where}, ${seconds(at)})`);
  const passed = states.map(({state, at}) => `${drillName(language, state)} ${seconds(at)}`);
  const held = Object.entries(conditions).map(
    ([name, value]) =>
      `${translate(conditionLabels[name] ?? name, language)} ${typeof value === 'number' ? value : translate(value, language)}`,
  );
  return [
    ...(list.length === 0 ? [drillText(language, 'agrees')] : list),
    '',
    ...causes.flatMap((cause) => [`> ${findingText(cause, language)}`, '']),
    drillText(language, 'seen', {codes: codes.length === 0 ? drillText(language, 'nothing') : codes.join(', ')}),
    '',
    drillText(language, 'states', {states: passed.join(', ')}),
    '',
    drillText(language, 'conditions', {conditions: held.join(', ')}),
  ];
}

/**
 * Draws one line per stream with one column per slice, followed by the marks (F fault, R fault undone, G healthy) and a
 * legend.
 */
export function drawTimeline(timeline: Timeline, moments: DrillMoments, language: Language = 'en'): readonly string[] {
  const width = Math.max(...timeline.rows.map(({stream}) => stream.length), 6);
  const columns = timeline.rows[0]?.slices.length ?? 0;
  const marks = Array.from({length: columns}, () => ' ');
  const mark = (at: number | null, glyph: string): void => {
    const slice = at === null ? -1 : Math.floor((at - timeline.from) / timeline.sliceMs);
    if (slice >= 0 && slice < columns) marks[slice] = glyph;
  };
  mark(moments.greenAt, 'G');
  mark(moments.restoreAt, 'R');
  mark(moments.injectAt, 'F');
  return [
    ...timeline.rows.map(
      ({stream, slices}) => `${stream.padEnd(width)} ${slices.map((kind) => glyphs[kind]).join('')}`,
    ),
    `${''.padEnd(width)} ${marks.join('').trimEnd()}`,
    `${''.padEnd(width)} ${drillText(language, 'legend', {seconds: timeline.sliceMs / 1000})}`,
  ];
}
const glyphs: Readonly<Record<SliceKind, string>> = {ok: '█', some: '▓', none: '·', idle: ' '};
