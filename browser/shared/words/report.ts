// The texts of the report pages. The tables arrive from the service in the user's language.

import type {Messages} from '../../../src/base/core/message.ts';

export const reportPageTexts = {
  'report.cluster': {en: 'Report', ko: '보고서'},
  'report.own': {en: 'My usage', ko: '내 사용량'},
  'report.from': {en: 'First month', ko: '시작 월'},
  'report.to': {en: 'Last month', ko: '마지막 월'},
  'report.download': {en: 'Download {format}', ko: '{format} 다운로드'},
} as const satisfies Messages;
