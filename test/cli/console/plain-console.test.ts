// The console in lines: changes are printed, commands are lines, and nothing is started that was not confirmed.

import {PassThrough} from 'node:stream';
import {describe, expect, it, vi} from 'vitest';
import type {Judgement} from '../../../src/base/core/verdict.ts';
import {readLine} from '../../../src/terminal/cli/console/command-line.ts';
import {completeLine} from '../../../src/terminal/cli/console/complete-line.ts';
import {runPlainConsole} from '../../../src/terminal/cli/console/plain-console.ts';
import type {ConsoleDeps} from '../../../src/terminal/state/console-deps.ts';
import {buildFinding, buildJudgement, startOfTest} from '../../state/builders/judgement.ts';
import {buildActionPlan, buildSummary} from '../../state/builders/state.ts';

/** `others` names additional clusters, which are all healthy. */
type Opening = {readonly danger?: 'safe' | 'destructive'; readonly others?: readonly string[]};

function openPlain(mode: 'watch-only' | 'operate', {danger = 'safe', others = []}: Opening = {}) {
  const input = new PassThrough();
  const starts: string[] = [];
  let output = '';
  let judged: (judgement: Judgement) => void = () => undefined;

  const deps: ConsoleDeps = {
    summary: buildSummary(),
    watch(listener) {
      judged = listener;
      return () => undefined;
    },
    recall: () => [],
    refresh: () => undefined,
    followLogs: () => () => undefined,
    planAction: () => Promise.resolve(buildActionPlan(danger)),
    listRuns: () => Promise.resolve([]),
    attachRun: () => () => undefined,
    commandLine: {
      read: (line) => readLine(line, buildSummary()),
      complete: (line) => completeLine(line, buildSummary()),
    },
    memory: {keepLine: () => Promise.resolve(), keepAlert: () => Promise.resolve()},
    operator:
      mode === 'watch-only'
        ? null
        : {
            startRun: (_plan, reason) => {
              starts.push(reason ?? '');
              return Promise.resolve('7f3');
            },
            cancelRun: () => Promise.resolve(),
          },
    now: () => ({at: startOfTest, zoneOffsetMinutes: 0}),
  };
  const wellDeps = (cluster: string): ConsoleDeps => ({
    ...deps,
    summary: {...buildSummary(), cluster},
    watch(listener) {
      listener(buildJudgement({}));
      return () => undefined;
    },
  });
  const ended = runPlainConsole({
    sites: [{deps}, ...others.map((cluster) => ({deps: wellDeps(cluster)}))],
    mode,
    choice: {language: 'en', glyphs: 'unicode', theme: 'mono'},
    input,
    print(text) {
      output += text;
    },
  });
  /** Waits until the output matches, and returns the match. Output up to its end is then discarded. */
  const expectOutput = async (pattern: RegExp): Promise<string> => {
    await vi.waitFor(() => expect(output).toMatch(pattern), {timeout: 10_000, interval: 5});
    const [match = ''] = pattern.exec(output) ?? [];
    output = output.slice(output.search(pattern) + match.length);
    return match;
  };
  return {
    ended,
    starts,
    expectOutput,
    type: (line: string) => input.write(`${line}\n`),
    judged: (judgement: Judgement) => judged(judgement),
  };
}

describe('the plain console', () => {
  it('prints the status once, and then only changes', async () => {
    const plain = openPlain('watch-only');
    await plain.expectOutput(/Changes are printed as lines/);
    plain.judged(buildJudgement({}));
    await plain.expectOutput(/my-cluster +✔ ok[\s\S]*mariadb: ok[\s\S]*no problems found/);
    plain.judged(
      buildJudgement({
        at: startOfTest + 1000,
        cells: {'mariadb@server3': {level: 'warning', word: {en: 'Donor', ko: 'Donor'}}},
        findings: [buildFinding('GaleraDonorTest')],
      }),
    );
    await plain.expectOutput(/server3 +mariadb: ✔ Synced → ▲ Donor[\s\S]*warning: server3: GaleraDonorTest/);
    plain.judged(buildJudgement({at: startOfTest + 2000}));
    await plain.expectOutput(/resolved: GaleraDonorTest/);
    plain.type('q');
    expect(await plain.ended).toBe(0);
  });

  it('does not report a problem as resolved after switching to another cluster', async () => {
    const plain = openPlain('watch-only', {others: ['north']});
    await plain.expectOutput(/Changes/);
    plain.judged(buildJudgement({findings: [buildFinding('SplitBrainTest', {level: 'critical'})]}));
    await plain.expectOutput(/critical: server3: SplitBrainTest/);
    plain.type('sites');
    await plain.expectOutput(/number 2: north: ok/);
    plain.type('2');
    const page = await plain.expectOutput(/^[\s\S]*no problems found/);
    expect(page).toMatch(/north +✔ ok/);
    expect(page).not.toMatch(/SplitBrainTest/);
    plain.type('q');
    expect(await plain.ended).toBe(0);
  });

  it('opens pages by the words of the command line and entries by their number', async () => {
    const plain = openPlain('watch-only');
    await plain.expectOutput(/Changes/);
    plain.judged(buildJudgement({}));
    plain.type('mariadb');
    await plain.expectOutput(/mariadb:\n/);
    plain.type('back');
    plain.type('actions');
    await plain.expectOutput(/number 2: stop: stop services, destructive/);
    plain.type('2');
    await plain.expectOutput(/number 1: choose automatically/);
    plain.type('nosuchword');
    await plain.expectOutput(/unknown command nosuchword/);
    plain.type('q');
    expect(await plain.ended).toBe(0);
  });

  it('starts a plan only after yes, a dangerous one only after its name and a reason', async () => {
    const plain = openPlain('operate', {danger: 'destructive'});
    await plain.expectOutput(/Changes/);
    plain.judged(buildJudgement({}));
    plain.type('stop');
    await plain.expectOutput(/converge phases 2 to 3/);
    plain.type('yes');
    await plain.expectOutput(/enter the value, or back/);
    plain.type('server2');
    await plain.expectOutput(/does not match my-cluster/);
    plain.type('my-cluster');
    await plain.expectOutput(/enter a reason/);
    expect(plain.starts).toEqual([]);
    plain.type('rack move');
    await plain.expectOutput(/run 7f3/);
    expect(plain.starts).toEqual(['rack move']);
    plain.type('q');
    plain.type('y');
    expect(await plain.ended).toBe(0);
  });

  it('can start nothing where it was started with --watch', async () => {
    const plain = openPlain('watch-only');
    await plain.expectOutput(/Changes/);
    plain.judged(buildJudgement({}));
    plain.type('start --phase 2');
    await plain.expectOutput(/watch only/);
    plain.type('yes');
    await plain.expectOutput(/is read-only/);
    expect(plain.starts).toEqual([]);
    plain.type('q');
    expect(await plain.ended).toBe(0);
  });
});
