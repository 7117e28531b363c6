// Alerts arrive once, although channels, controllers and the network between them fail.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {asFinding} from '../../../src/base/core/finding.ts';
import {type Arrival, during, hosts, incident, type Period, simulate} from './support/simulation.ts';

const certificate = asFinding({code: 'WebCertificateMissing', level: 'warning', where: 'server3', params: {}});
const fault = 'WebCertificateMissing@server3';

function faultDuring(level: 'warning' | 'critical', ...periods: readonly Period[]) {
  return (second: number) =>
    periods.filter((period) => during(second, period)).map(([from]) => incident('fault', from, level, certificate));
}

/** The states of the messages that arrived, by incident. */
function statesOf(arrived: readonly Arrival[]): Record<string, string> {
  const groups = Object.entries(Object.groupBy(arrived, ({key}) => key));
  return Object.fromEntries(groups.map(([key, alerts = []]) => [key, alerts.map(({state}) => state).join(' ')]));
}

const once = 'firing resolved';

describe('with the mail server down for ten minutes', () => {
  const mailDown: Period[] = [[100, 700]];

  it('delivers each incident and its end once, although the sending controller is powered off', async () => {
    const incidents = faultDuring('critical', [120, 400]);
    const {arrived, attempts} = await simulate({seconds: 1800, mailDown, incidents, off: {server1: [[200, 1200]]}});
    expect(attempts[0]?.sender).toBe('server1');
    expect(statesOf(arrived)).toEqual({[fault]: once, server1: once});
    expect(arrived.find(({key}) => key === fault)?.text).toMatch(
      /began at 1970-01-01 00:02.*ended at 1970-01-01 00:06/,
    );
  });

  it('does so whenever a controller is powered off, and for however long', async () => {
    const outage = fc.record({
      host: fc.constantFrom(...hosts),
      from: fc.integer({min: 100, max: 690}),
      length: fc.integer({min: 30, max: 900}),
      faultLength: fc.integer({min: 30, max: 900}),
    });
    await fc.assert(
      fc.asyncProperty(outage, async ({host, from, length, faultLength}) => {
        const incidents = faultDuring('critical', [120, 120 + faultLength]);
        const {arrived} = await simulate({seconds: 1800, mailDown, incidents, off: {[host]: [[from, from + length]]}});
        expect(statesOf(arrived)).toEqual({[fault]: once, [host]: once});
      }),
      {seed: 36, numRuns: 12},
    );
  }, 300_000);

  it('delivers from disk after all controllers were powered off', async () => {
    const off = Object.fromEntries(hosts.map((host) => [host, [[300, 800] as const]]));
    const {arrived} = await simulate({seconds: 1000, mailDown, incidents: faultDuring('critical', [120, 200]), off});
    expect(statesOf(arrived)).toEqual({[fault]: once});
  });

  it('retries with growing pauses, on one controller after the other, with one message ID', async () => {
    const {attempts} = await simulate({seconds: 700, mailDown, incidents: faultDuring('critical', [120, 700])});
    const pauses = attempts.slice(1).map(({second}, index) => second - (attempts[index]?.second ?? 0));
    expect(attempts.map(({sender}) => sender)).toEqual([...hosts, ...hosts]);
    expect(pauses).toEqual([...new Set(pauses)].sort((a, b) => a - b));
    expect([...new Set(attempts.map(({id}) => id))]).toEqual([expect.stringMatching(/^[0-9a-f]{32}$/)]);
  });

  it('delivers the whole backlog as soon as one message has arrived', async () => {
    const incidents = faultDuring('critical', [120, 400]);
    const {arrived} = await simulate({seconds: 1000, mailDown, incidents, off: {server1: [[260, 1000]]}});
    expect(statesOf(arrived)).toEqual({[fault]: once, server1: 'firing'});
    expect(arrived.at(-1).second - arrived[0].second).toBeLessThan(60);
  });

  it('reports the channel as failing after five minutes, until it delivers', async () => {
    const failing: number[] = [];
    await simulate({
      seconds: 1200,
      mailDown,
      incidents: faultDuring('critical', [120, 200]),
      eachSecond: (second, running) => void (running.get('server3')?.isFailing(0) && failing.push(second)),
    });
    expect(failing[0]).toBeGreaterThanOrEqual(420);
    expect(failing[0]).toBeLessThan(430);
    expect(failing.at(-1)).toBeGreaterThanOrEqual(700);
    expect(failing.at(-1)).toBeLessThan(1020);
  });

  it('delivers a recurring incident each time, in order, but at most five times', async () => {
    const periods = [0, 1, 2, 3, 4, 5, 6].map((index): Period => [110 + index * 80, 120 + index * 80]);
    const {arrived} = await simulate({seconds: 1200, mailDown, incidents: faultDuring('critical', ...periods)});
    expect(statesOf(arrived)).toEqual({[fault]: Array(5).fill(once).join(' ')});
  });

  it('delivers the failure of two controllers that only the third one saw', async () => {
    const {arrived} = await simulate({seconds: 1200, mailDown, off: {server2: [[200, 400]], server3: [[200, 400]]}});
    expect(statesOf(arrived)).toEqual({server2: once, server3: once});
  });
});

it('does not hold back a new critical incident behind a message that has been failing for hours', async () => {
  const incidents = faultDuring('critical', [120, 200], [5400, 5600]);
  const {arrived} = await simulate({seconds: 5500, mailDown: [[100, 5300]], incidents});
  expect(statesOf(arrived)).toEqual({[fault]: `${once} firing`});
}, 300_000);

describe('a fault on a controller that then fails, which a restarted service cannot see', () => {
  const off = {server3: [[200, 600] as const]};

  it('is resolved only after the controller has returned', async () => {
    const {arrived} = await simulate({seconds: 900, off, incidents: faultDuring('critical', [120, 200])});
    expect(statesOf(arrived)).toEqual({[fault]: once, server3: once});
    expect(arrived.findLast(({key}) => key === fault)?.second).toBeGreaterThan(600);
  });

  it('is not reported again if the controller returns with it', async () => {
    const {arrived} = await simulate({seconds: 900, off, incidents: faultDuring('critical', [120, 200], [605, 800])});
    expect(statesOf(arrived)).toEqual({[fault]: once, server3: once});
  });
});

describe('quiet hours', () => {
  const alerts = {quiet_hours: '00:00-00:30'};

  it('postpone a warning that began and ended in them', async () => {
    const {arrived} = await simulate({seconds: 1900, alerts, off: {server3: [[100, 1300]]}});
    expect(statesOf(arrived)).toEqual({server3: once});
    expect(arrived[0]?.second).toBeGreaterThanOrEqual(1800);
  });

  it('do not let a postponed warning hold back a critical recurrence', async () => {
    const incidents = (second: number) => [
      ...faultDuring('warning', [100, 130])(second),
      ...faultDuring('critical', [300, 400])(second),
    ];
    const {arrived} = await simulate({seconds: 340, alerts, incidents});
    expect(arrived.map(({state, level}) => `${state} ${level}`)).toEqual([
      'firing warning',
      'resolved warning',
      'firing critical',
    ]);
  });
});

it.each([12, 240])('sends once to a mail server that confirms after %i s', async (confirmsAfterSeconds) => {
  const incidents = faultDuring('critical', [100, 150]);
  const {arrived} = await simulate({seconds: 1200, confirmsAfterSeconds, incidents, off: {server3: [[100, 200]]}});
  expect(statesOf(arrived)).toEqual({[fault]: once, server3: once});
});

it('does not deliver what a controller saw while it alone was cut off', async () => {
  const {arrived} = await simulate({seconds: 900, cut: {server1: [[100, 500]]}});
  expect(statesOf(arrived)).toEqual({server1: once});
});

it('rarely retries while it is cut off, so that no false alert is in flight when the network returns', async () => {
  const {attempts} = await simulate({seconds: 400, cut: {server1: [[100, 400]]}});
  expect(attempts.filter(({sender}) => sender === 'server1')).toHaveLength(3);
});

it('delivers once what several controllers recorded while none reached another', async () => {
  const cut = Object.fromEntries(hosts.map((host) => [host, [[100, 300] as const]]));
  const {arrived} = await simulate({seconds: 900, cut, incidents: faultDuring('critical', [120, 200])});
  expect(statesOf(arrived)[fault]).toBe(once);
});

it('sends a second alert when a warning becomes critical', async () => {
  const incidents = (second: number) => faultDuring(second < 200 ? 'warning' : 'critical', [100, 300])(second);
  const {arrived} = await simulate({seconds: 400, incidents});
  expect(arrived.map(({state, level}) => `${state} ${level}`)).toEqual([
    'firing warning',
    'firing critical',
    'resolved critical',
  ]);
});

it('drops an incident that was silenced throughout, and sends one that outlasts the silence', async () => {
  const incidents = faultDuring('critical', [100, 150]);
  const {arrived} = await simulate({seconds: 600, silenced: [[0, 300]], incidents, off: {server3: [[100, 400]]}});
  expect(statesOf(arrived)).toEqual({server3: once});
});

it('alerts about a failing channel only through the other channels', async () => {
  const cause = asFinding({code: 'AlertChannelFailing', level: 'warning', where: 'cluster', params: {channels: '0'}});
  const {arrived} = await simulate({
    seconds: 200,
    alerts: {channels: [{type: 'email'}, {type: 'email'}]},
    incidents: (second) => (second > 100 ? [incident('channel', 100, 'warning', cause)] : []),
  });
  expect(arrived.map(({channel}) => channel)).toEqual([1]);
});

it('retries a mail only for the recipient that was deferred, and reports one that was rejected', async () => {
  const envelopes: unknown[] = [];
  let isFailing = false;
  await simulate({
    seconds: 200,
    incidents: faultDuring('critical', [100, 200]),
    respond: (_channel, _second, recipients) => {
      envelopes.push(recipients);
      return recipients ? {refused: {reason: '550', deferred: []}} : {refused: {reason: '451', deferred: ['b@x']}};
    },
    eachSecond: (_second, running) => {
      isFailing = [...running.values()].some((each) => each.isFailing(0));
    },
  });
  expect(envelopes).toEqual([undefined, ['b@x']]);
  expect(isFailing).toBe(true);
});
