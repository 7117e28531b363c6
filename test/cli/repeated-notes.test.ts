// `status` shortens a long list of notes with the same code, but never omits a problem.

import {expect, it} from 'vitest';
import {statusText} from '../../src/terminal/cli/status-text.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

const paint = {level: (_level, text) => text, dim: (text) => text, bold: (text) => text};

it.each([
  ['info', false, 3],
  ['info', true, 10],
  ['critical', false, 10],
])('of ten findings of level %s, with --all %s, %i are printed', async (level, all, printed) => {
  const {judgement} = await recordedCluster();
  const params = {count: 1, time: 'today', jobs: '7 (operator1)', scripts: '/scripts'};
  const findings = Array.from({length: 10}, () => ({code: 'SlurmJobsNotSaved', level, where: 'cluster', params}));
  const text = statusText({...judgement, findings}, {language: 'en', paint, all});
  expect(text.match(/operator1/g)).toHaveLength(printed);
  expect(text.includes('similar findings: 7 (--all): SlurmJobsNotSaved')).toBe(printed === 3);
});
