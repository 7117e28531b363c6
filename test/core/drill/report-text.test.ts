// A drill's report shows the same measurements in English and Korean.

import {describe, expect, it} from 'vitest';
import type {DrillReport} from '../../../src/base/core/drill/report.ts';
import {t} from '../../../src/base/text/phrases.ts';
import {recognized} from '../../../src/base/text/stored.ts';
import {reportMarkdown} from '../../../src/engine/runner/drill/report-markdown.ts';

const moments = {injectAt: 5_000, restoreAt: 12_000, greenAt: 15_000, endAt: 20_000};
const report: DrillReport = {
  ...{schema: 1, runId: '0123456789ab', drill: 'D08', class: 'W', title: t('Redis master killed'), cluster: 'lab'},
  ...{target: 'server1', vantage: 'server3', vantageWhy: null, startedAt: '2026-01-01T00:00:00.000Z'},
  ...{by: 'root@console', reason: 'monthly', result: 'passed', moments, streams: [], seen: [], healMs: 3_000},
  ...{outageMs: 10_000, conditions: {'load of this machine': '0.1 0.2 0.3', attempts: 40}},
  states: [
    {state: 'preflight', at: 0},
    {state: 'inject', at: 5_000},
  ],
  services: [
    {
      ...{service: 'redis', rtoMs: {console: 2_400, controller: null}, predictedMs: 2_000, aimMs: null, failbacks: 0},
      loss: {acked: 30, lost: 1, unexpected: 0, recovered: 0, differ: false, firstLost: []},
    },
  ],
  findings: [
    {
      code: 'DrillRtoDisagrees',
      level: 'warning',
      where: 'server1',
      service: 'redis',
      params: {service: 'redis', drill: 'D08', measured: '2.4 s', predicted: '2.0 s'},
    },
  ],
  timeline: {from: 0, sliceMs: 1000, rows: [{stream: 'redis', slices: ['ok', 'none', 'ok']}]},
};

describe('the report of a drill', () => {
  it('shows the result, the target and the measurements in Korean', () => {
    const text = reportMarkdown(report, 'ko');
    expect(text).toContain('# D08 Redis 마스터 강제 종료: 통과');
    expect(text).toContain('클러스터 lab, 대상 server1, W등급');
    expect(text).toContain('원상 복구 3.00 s 후, 장애 주입 10.00 s 후에 정상');
    expect(text).toContain('| redis | 2.00 s | 2.40 s | 복구되지 않음 |');
    expect(text).toContain('- 경고: ');
    expect(text).toContain('상태: 사전 점검 0.00 s, 장애 주입 5.00 s');
    expect(text).toContain('조건: 이 서버의 평균 부하 0.1 0.2 0.3, 시도 횟수 40');
    expect(text).toContain('한 칸 1초; F 장애, R 원상 복구');
  });

  it('leaves no English sentence in the Korean one', () => {
    const prose = reportMarkdown(report, 'ko').replace(/DrillRto\w+/g, '');
    expect(prose).not.toMatch(/\b(?:the|is|of|and|not|was|from|by) [a-z]+/);
  });

  it('has the same rows and figures in both', () => {
    const figures = (text: string): readonly string[] => text.match(/\d+\.\d+ s/g) ?? [];
    expect(figures(reportMarkdown(report, 'ko'))).toEqual(figures(reportMarkdown(report, 'en')));
  });

  it('shows the observers, the recovery and the measurements in English', () => {
    const text = reportMarkdown(report, 'en');
    expect(text).toContain('- cluster lab, target server1, class W');
    expect(text).toContain('- observed from this host and from server3');
    expect(text).toContain('- healthy 3.00 s after the fault was undone, 10.00 s after it was injected');
    expect(text).toContain('| service | predicted | this host | controller | target |');
  });
});

describe('the summary line of a drill', () => {
  it('is translated to Korean from an audit line, service by service', () => {
    expect(
      recognized(
        'D08 passed: redis 2.40 s, lost 1 of 30; mariadb 0.00 s, lost 0 of 40; healthy 3.0 s after the fault was undone',
      ).ko,
    ).toBe('D08 통과: redis 2.40 s, 유실 1/30; mariadb 0.00 s, 유실 0/40; 원상 복구 3.0초 후 정상');
    expect(recognized('D14 failed: keepalived did not recover; the cluster did not become healthy again').ko).toBe(
      'D14 실패: keepalived 복구되지 않음; 클러스터가 정상으로 돌아오지 않음',
    );
  });
});
