// A drill that contradicted its prediction is reported by every status check until a newer drill of that kind matches
// it.

import {mkdtemp, readdir, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {withEarlierDrillFindings} from '../../../src/base/core/drill/last-drill.ts';
import type {DrillReport} from '../../../src/base/core/drill/report.ts';
import type {Finding} from '../../../src/base/core/finding.ts';
import {findingText} from '../../../src/engine/findings/catalogue.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {readReports, writeReport} from '../../../src/engine/runner/drill/drill-store.ts';
import {EarlierDrills, readEarlierDrills, readLastDrills} from '../../../src/engine/runner/drill/last-drills.ts';
import {configOf, healthy} from '../../probes/support/readings.ts';
import {watchOwnSyncs} from '../../support/synced-files.ts';

const slow: Finding = {
  code: 'DrillRtoDisagrees',
  level: 'warning',
  where: 'server1',
  service: 'redis',
  params: {service: 'redis', drill: 'D08', measured: '24.0 s', predicted: '3.0 s'},
};
const overAim: Finding = {
  ...slow,
  code: 'DrillRtoOverAim',
  params: {service: 'redis', drill: 'D08', aim: '4.0 s', measured: '5.0 s'},
};

function report(over: Partial<DrillReport>): DrillReport {
  return {
    ...{schema: 1, runId: 'aaaa', drill: 'D08', class: 'W', title: 'Redis master killed', cluster: 'test'},
    ...{target: 'server1', vantage: null, vantageWhy: null, startedAt: '2026-01-01T00:00:00.000Z', by: 'root@console'},
    ...{reason: null, result: 'passed', states: [], healMs: null, outageMs: null, services: [], streams: [], seen: []},
    moments: {injectAt: null, restoreAt: null, greenAt: null, endAt: 0},
    ...{findings: [], timeline: {from: 0, sliceMs: 100, rows: []}, conditions: {}},
    ...over,
  };
}

let home = '';
const state = (): string => join(home, 'hpcha');
const standing = (cluster = 'test') => readEarlierDrills(cluster, {XDG_STATE_HOME: home});

beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'last-drills-'));
});
afterEach(async () => {
  await rm(home, {recursive: true, force: true});
});

it.each(['aaaa/report.json', 'aaaa/report.md', 'last/test/D08.json'])('syncs %s after a drill', async (name) => {
  const isSynced = await watchOwnSyncs();
  await writeReport(state(), report({findings: [slow]}));
  expect(isSynced(join(state(), 'drills', name))).toBe(true);
});

describe('the findings of earlier drills', () => {
  it('are empty without a drill or without a state directory', async () => {
    expect(await standing()).toEqual([]);
    expect(await readEarlierDrills('test', {})).toEqual([]);
  });

  it('contain only the missed prediction, as info, with commands to show and to repeat the drill', async () => {
    await writeReport(state(), report({findings: [overAim, slow]}));
    const found = await standing();
    expect(found).toMatchObject([
      {code: 'DrillRtoDisagrees', level: 'info', where: 'server1', service: 'redis', remedy: 'drill run D08'},
    ]);
    expect(found[0]?.evidence?.command).toBe('hpcha-tui drill report aaaa');
    expect(found.map((finding) => findingText(finding, 'ko'))).toEqual([
      'D08: redis 복구에 24.0 s 걸렸습니다. 설정으로 예측한 값은 3.0 s입니다.',
    ]);
  });

  it('remain until a newer drill of that kind matches the prediction', async () => {
    await writeReport(state(), report({findings: [slow]}));
    await writeReport(state(), report({runId: 'bbbb', drill: 'D03', findings: []}));
    expect(await standing()).toHaveLength(1);
    await writeReport(state(), report({runId: 'cccc', startedAt: '2026-01-02T00:00:00.000Z', findings: []}));
    expect(await standing()).toEqual([]);
  });

  it('are not cleared by an aborted drill', async () => {
    await writeReport(state(), report({findings: [slow]}));
    await writeReport(state(), report({runId: 'bbbb', result: 'aborted', findings: []}));
    expect(await standing()).toHaveLength(1);
  });

  it('belong to one cluster only, whatever its name', async () => {
    await writeReport(state(), report({cluster: '../other/place', findings: [slow]}));
    expect(await standing()).toEqual([]);
    expect(await standing('../other/place')).toHaveLength(1);
  });

  it('are not listed as reports and do not affect them', async () => {
    await writeReport(state(), report({findings: [slow]}));
    expect((await readReports(state())).map(({runId}) => runId)).toEqual(['aaaa']);
  });

  it('skip a damaged file instead of failing the status check', async () => {
    await writeReport(state(), report({findings: [slow]}));
    const directory = join(state(), 'drills', 'last', 'test');
    for (const name of await readdir(directory)) await writeFile(join(directory, name), '{"schema":1,');
    expect(await readLastDrills(state(), 'test')).toEqual([]);
  });
});

describe('a judgement with these findings', () => {
  const config = configOf();
  const judged = judge({snapshot: healthy(config), config, history: []});

  it('keeps its level, which describes the current cluster', async () => {
    await writeReport(state(), report({findings: [slow]}));
    const told = withEarlierDrillFindings(judged, await standing());
    expect(told.level).toBe(judged.level);
    expect(told.services).toEqual(judged.services);
    expect(told.findings.map(({code}) => code)).toContain('DrillRtoDisagrees');
  });

  it('is unchanged if there are none', () => {
    expect(withEarlierDrillFindings(judged, [])).toBe(judged);
  });
});

describe('the console', () => {
  it('shows the cached findings and refreshes them when they are old', async () => {
    const answers: (readonly Finding[])[] = [[slow], []];
    let reads = 0;
    const drills = new EarlierDrills(
      async () => answers[reads++] ?? [],
      () => undefined,
    );
    expect(drills.at(0)).toEqual([]);
    await Promise.resolve();
    expect(drills.at(1_000)).toEqual([slow]);
    expect(reads).toBe(1);
    drills.at(10_000);
    await Promise.resolve();
    expect(drills.at(10_001)).toEqual([]);
    expect(reads).toBe(2);
  });

  it('reports a failed refresh and keeps the cached findings', async () => {
    const failures: unknown[] = [];
    const drills = new EarlierDrills(
      () => Promise.reject(new Error('disk')),
      (thrown) => failures.push(thrown),
    );
    drills.at(0);
    await new Promise((resolve) => setImmediate(resolve));
    expect(failures).toHaveLength(1);
    expect(drills.at(1)).toEqual([]);
  });
});
