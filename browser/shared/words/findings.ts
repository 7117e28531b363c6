// The texts of findings and their evidence.

import type {Messages} from '../../../src/base/core/message.ts';

export const findingPageTexts = {
  'finding.none': {en: 'No problems found.', ko: '발견된 문제가 없습니다.'},
  'finding.more': {en: '{count} more', ko: '{count}건 더'},
  'finding.evidence': {en: 'Probe command and raw output', ko: '조회한 명령과 출력 원문'},
  'finding.no-evidence': {
    en: 'No raw output was kept for this finding.',
    ko: '이 진단 결과에는 보관된 출력이 없습니다.',
  },
  'finding.rule': {en: 'Rule', ko: '규칙'},
  'finding.code': {en: 'Code', ko: '코드'},
  'finding.remedy': {en: 'Suggested fix', ko: '조치'},
  'finding.plan': {en: 'Show the plan: {remedy}', ko: '계획 보기: {remedy}'},
  'finding.on-terminal': {en: 'In a terminal on a controller', ko: '컨트롤러의 터미널에서'},
  'finding.on-host': {en: 'In a terminal on {host}', ko: '{host}의 터미널에서'},
  'finding.advice': {en: 'Advice', ko: '안내'},
  'finding.cluster': {en: 'cluster', ko: '클러스터'},
  'finding.open': {en: 'Show details', ko: '상세 보기'},
} as const satisfies Messages;
