// Judges every recording by the current rules and compares the result with stories.json. The expected results are
// model-labelled, from the faults that were injected in the lab.

import {copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {isPlannedIncident} from '../../src/base/core/incident.ts';
import {isMajorityReachable} from '../../src/engine/incidents/levels.ts';
import {incidentMarkdown} from '../../src/engine/incidents/report.ts';
import {headlines} from '../../src/engine/incidents/summary.ts';
import {incidentLog} from '../../src/terminal/cli/console/console-memory.ts';
import {readRecording} from '../../src/terminal/cli/read-recording.ts';
import {judgeRecording, verdictsOf} from '../../src/terminal/cli/replay/rejudge.ts';

const directory = join(import.meta.dirname, 'recorded');
/** `changes` is the most verdict changes allowed. `critical` lists the codes that were really critical. */
const stories: Record<string, {causes: string[]; changes: number; critical: string[]}> = JSON.parse(
  readFileSync(join(directory, 'stories.json'), 'utf8'),
);
const judged = async (name: string) => judgeRecording(await readRecording(join(directory, `${name}.hpcha`)), name);

it.each(readdirSync(directory).flatMap((file) => /(.*)\.hpcha$/.exec(file)?.[1] ?? []))('%s', async (name) => {
  const story = stories[name];
  if (story === undefined) throw new Error(`write its story into stories.json`);
  const result = await judged(name);
  // Skip the start, until every controller has responded once.
  const moments = result.moments
    .slice(result.moments.findIndex(({today}) => today.level === 'ok'))
    .map(({today}) => today);
  const critical = moments.flatMap(({findings}) =>
    findings.filter(({level}) => level === 'critical').map(({code}) => code),
  );
  expect(
    result.incidents.filter((each) => !isPlannedIncident(each)).map(({cause}) => `${cause.code}@${cause.where}`),
  ).toEqual(story.causes);
  expect([...new Set(critical)].sort()).toEqual(story.critical);
  expect(verdictsOf(result, 'today').length - 1).toBeLessThanOrEqual(story.changes);
  expect(result.alarms).toBeLessThanOrEqual(2 * story.causes.length);
  expect(moments.filter((each) => each.level === 'unknown' && isMajorityReachable(each)).length).toBe(0);
  expect(moments.at(-1)?.level).toBe('ok');
});

it.each([
  ['power-off-owner', 'ControllerReturning'],
  ['mariadb-killed', 'ServiceReturning'],
  ['ordered-galera-restart', 'OrderedChange'],
  ['ssh-lost-to-all', 'NoControllerReachable'],
])('%s is summarised for a while by the single finding %s', async (name, code) => {
  const lines = (await judged(name)).moments.map(({today}) =>
    headlines(today)
      .filter((each) => each.level !== 'info' || each.heads)
      .map((each) => each.code)
      .join(),
  );
  expect(lines).toContain(code);
});

it('reads an incident log of version 1 and prints it as Markdown in both languages', async () => {
  const home = mkdtempSync(join(tmpdir(), 'hpcha-incidents-'));
  onTestFinished(() => rmSync(home, {recursive: true}));
  mkdirSync(join(home, 'hpcha/incidents'), {recursive: true});
  copyFileSync(join(import.meta.dirname, 'log-1.jsonl'), join(home, 'hpcha/incidents/lab.jsonl'));
  const kept = await incidentLog('lab', {XDG_STATE_HOME: home}).read();
  for (const language of ['en', 'ko'] as const) {
    const text = kept.flatMap((each) => incidentMarkdown(each, {language, zoneOffsetMinutes: 0})).join('\n');
    expect(text).toMatch(/server1.*0\.[78]/s);
    expect(text).not.toMatch(/[{}]|undefined/);
  }
});
