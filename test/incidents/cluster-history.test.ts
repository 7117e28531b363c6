// The history that each controller keeps, and how the histories of several controllers are combined.

import {mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it, onTestFinished, vi} from 'vitest';
import {emptyHistory} from '../../src/base/core/cluster-history.ts';
import {incidentEndTime} from '../../src/base/core/incident.ts';
import {availabilityIn, clusterIncidents, distinctIncidents} from '../../src/engine/incidents/merge-history.ts';
import {recordHistory} from '../../src/engine/incidents/record-history.ts';
import {parseHistory} from '../../src/engine/report/read-history.ts';
import {HistoryFile} from '../../src/portal/realtime/history-file.ts';
import {healthy} from '../actions/support/healthy.ts';
import {buildFinding, buildJudgement, startOfTest} from '../state/builders/judgement.ts';

const snapshot = healthy();
const at = (seconds: number) => startOfTest + seconds * 1000;
const always = {from: 0, until: at(1e6)};
const judged = (seconds: number, submit = 'ok', more = {}) => ({
  ...buildJudgement({at: at(seconds), ...more}),
  users: {login: 'ok', submit},
});

/** Each part is a range of seconds, the level of one activity in it, and the unreachable controllers. */
function observe(...parts: [from: number, until: number, level: string, lost?: string[]][]) {
  let history = emptyHistory;
  for (const [from, until, level, lost = []] of parts)
    for (let second = from; second <= until; second += 5)
      history = recordHistory(history, judged(second, level, {lost}), snapshot);
  return history;
}

function incident(host: string, since: number, end: number | null, more = {}) {
  const course = [{at: at(since), stage: 'holds'}, ...(end === null ? [] : [{at: at(end), stage: 'over'}])];
  return {
    ...{
      id: `${host}-${since}`,
      kind: 'controller',
      cause: buildFinding('ControllerDown', {where: host}),
      since: at(since),
    },
    ...{
      witnessed: true,
      confirmed: true,
      level: 'warning',
      worst: 'warning',
      course,
      consequences: [],
      moves: [],
      outages: [],
    },
    ...more,
  };
}

describe('availability', () => {
  it('is not reduced by one controller that was off, or that recorded an outage while it was cut off', () => {
    const rebooted = observe([0, 100, 'ok'], [400, 1000, 'ok']);
    const cutOff = observe([0, 500, 'ok'], [500, 700, 'critical', ['server1', 'server2']], [700, 1000, 'ok']);
    expect(availabilityIn([rebooted, cutOff], always)).toEqual({upMs: 1_000_000, downMs: 0, unobservedMs: 0});
  });

  it('counts an outage, and does not count a power failure of all controllers as available', () => {
    const history = observe(
      [0, 100, 'ok'],
      [100, 160, 'critical'],
      [160, 200, 'ok'],
      [500, 550, 'unknown'],
      [550, 600, 'ok'],
    );
    expect(availabilityIn([history, history], always)).toEqual({upMs: 190_000, downMs: 60_000, unobservedMs: 350_000});
  });

  it.each([
    [{submit: 'ok', run: 'unknown'}, 'up'],
    [{submit: 'ok', run: 'critical'}, 'down'],
    [{submit: 'unknown', run: 'unknown'}, 'unknown'],
    [{run: 'unknown'}, 'unknown'],
  ])('with %j is %s, because a site may refuse the test job', (users, expected) => {
    expect(recordHistory(emptyHistory, {...judged(0), users}, snapshot).periods).toMatchObject([{users: expected}]);
  });

  it('covers nothing before the first observation', () => {
    expect(availabilityIn([observe([100, 200, 'ok'])], {from: 0, until: at(50)})).toEqual({
      upMs: 0,
      downMs: 0,
      unobservedMs: 0,
    });
  });
});

describe('incidents', () => {
  it('appear once, with the start and the end from different records', () => {
    const records = [
      [incident('server1', 200, 300, {witnessed: false})],
      [incident('server1', 98, null)],
      [incident('server1', 101, 301)],
    ];
    expect(distinctIncidents(records).map((each) => [each.since, incidentEndTime(each)])).toEqual([[at(98), at(301)]]);
  });

  it('continue across a restart of the observer, or end at their last observation', () => {
    const before = incident('server1', 100, null, {seenUntil: at(400)});
    const ends = (...incidents) => clusterIncidents([{...observe([0, 1000, 'ok']), incidents}]).map(incidentEndTime);
    expect(ends(before, incident('server1', 405, 700, {witnessed: false}))).toEqual([at(700)]);
    expect(ends(before)).toEqual([at(400)]);
    expect(ends({...before, seenUntil: at(1000)})).toEqual([null]);
  });

  it('stay apart if they concern different hosts, or if one observer recorded both', () => {
    const twice = [incident('server1', 100, 110), incident('server1', 120, 130)];
    expect(distinctIncidents([twice, twice, [incident('server2', 100, 110)]])).toHaveLength(3);
  });

  it('appear once if two consoles on one host have recorded them', () => {
    const log = [incident('server1', 100, 200), incident('server1', 102, 201)];
    expect(distinctIncidents([[incident('server1', 101, 200)], log])).toHaveLength(1);
    expect(distinctIncidents([[incident('server1', 100, null), incident('server1', 102, null)]])).toHaveLength(1);
  });

  describe('of a service', () => {
    const ofService = (code, service, since, end) =>
      incident('server1', since, end, {kind: 'service', cause: buildFinding(code, {where: 'server1', service})});
    const stored = (...incidents) =>
      parseHistory(JSON.stringify({format: 1, ...emptyHistory, incidents}), 'test').incidents;

    it('appear once, although one record is live and the other was stored', () => {
      const live = ofService('GaleraNodeDown', 'mariadb', 100, 200);
      expect(distinctIncidents([stored(live), [live]])).toMatchObject([{cause: {service: 'mariadb'}}]);
    });

    it('keep their own end if two services fail on one host', () => {
      const first = stored(
        ofService('GaleraNodeDown', 'mariadb', 100, 900),
        ofService('RedisNodeDown', 'redis', 103, 200),
      );
      const second = stored(
        ofService('RedisNodeDown', 'redis', 101, 200),
        ofService('GaleraNodeDown', 'mariadb', 104, 900),
      );
      expect(distinctIncidents([first, second]).map((each) => [each.cause.code, incidentEndTime(each)])).toEqual([
        ['RedisNodeDown', at(200)],
        ['GaleraNodeDown', at(900)],
      ]);
    });

    it('appear once, although an earlier build has rewritten a record without its service', () => {
      const records = ['mariadb', undefined].map((service) => stored(ofService('GaleraNodeDown', service, 100, 200)));
      expect(distinctIncidents(records)).toHaveLength(1);
    });
  });

  it('of a controller that was cut off are left out, but those of the last survivor are kept', () => {
    const alone = {...observe([0, 300, 'critical', ['server1', 'server2']]), incidents: [incident('server1', 10, 290)]};
    const majority = {...observe([0, 300, 'ok', ['server3']]), incidents: [incident('server3', 10, 290)]};
    expect(clusterIncidents([alone, majority]).map(({id}) => id)).toEqual(['server3-10']);
    expect(clusterIncidents([alone, emptyHistory]).map(({id}) => id)).toEqual(['server1-10']);
  });
});

describe('the history file', () => {
  function open() {
    const directory = mkdtempSync(join(tmpdir(), 'hpcha-history-'));
    onTestFinished(() => rmSync(directory, {recursive: true, force: true}));
    const failed = vi.fn();
    const files = () => readdirSync(directory).sort();
    const stored = () =>
      parseHistory(
        files()
          .filter((name) => name.endsWith('.json'))
          .map((name) => readFileSync(join(directory, name), 'utf8'))
          .join(''),
        'test',
      );
    return {directory, failed, files, stored, start: () => new HistoryFile(directory, failed)};
  }

  it('has an incident as soon as it is confirmed, and continues after a restart', async () => {
    const {start, stored, failed} = open();
    const first = start();
    await first.record(judged(0), snapshot);
    await first.record({...judged(1), incidents: [incident('server1', 1, null)]}, snapshot);
    expect(stored().incidents).toHaveLength(1);
    await start().record(judged(9), snapshot);
    expect(stored()).toMatchObject({incidents: [{id: 'server1-1'}], periods: [{from: at(0), until: at(9)}]});
    expect(failed).not.toHaveBeenCalled();
  });

  it('leaves no gap at the change of the month, and keeps two years', async () => {
    const {directory, start, stored, files} = open();
    for (let month = 0; month < 30; month += 1)
      writeFileSync(
        join(directory, `history-${new Date(Date.UTC(2020, month)).toISOString().slice(0, 7)}.json`),
        `${JSON.stringify({format: 1, ...emptyHistory})}\n`,
      );
    const midnight = (Date.UTC(2026, 11) - startOfTest) / 1000;
    const file = start();
    for (const second of [-10, -5, 0, 5]) await file.record(judged(midnight + second), snapshot);
    await file.close();
    expect(availabilityIn([stored()], always)).toEqual({upMs: 15_000, downMs: 0, unobservedMs: 0});
    expect(files()).toHaveLength(26);
  });

  it('keeps a file of a later format under another name, and reports a disk that cannot be written', async () => {
    const {directory, start, files, failed} = open();
    writeFileSync(join(directory, 'history-2026-11.json'), '{"format":2}');
    const file = start();
    await file.record(judged(0), snapshot);
    expect(files()).toEqual(['history-2026-11.json', 'history-2026-11.json.unreadable']);
    rmSync(directory, {recursive: true});
    await file.close();
    expect(failed).toHaveBeenCalledTimes(2);
  });

  it('of format 1, as a controller wrote it, can be read', () => {
    const {periods, incidents} = parseHistory(
      readFileSync(new URL('history-1.jsonl', import.meta.url), 'utf8'),
      'sample',
    );
    expect(periods.some(({users}) => users === 'up')).toBe(true);
    expect(incidents.some(({kind}) => kind === 'controller')).toBe(true);
  });
});
