// An incident keeps its first cause when it recurs. A new alert about it must name what is observed now.

import {expect, it} from 'vitest';
import {asFinding} from '../../../src/base/core/finding.ts';
import {during, incident, simulate} from './support/simulation.ts';

/** server3 is down, is reported as resolved, and then has a lesser fault from second 160 to `until`. */
async function subjectsWith(code: string, until: number) {
  const model = incident('server3', 100, 'warning');
  const down = {...model, cause: asFinding({...model.cause, code: 'ControllerLost'})};
  const head = asFinding({...down.cause, code, heads: down.id});
  const {arrived} = await simulate({
    seconds: 900,
    incidents: (second) => (during(second, [100, 130], [160, until]) ? [down] : []),
    findings: (second) => (during(second, [160, until]) ? [head] : []),
  });
  return arrived.filter(({state}) => state === 'firing').map(({subject}) => subject);
}

const isDown = expect.stringContaining('server3 is down or isolated');

it('does not report a controller as down again if it is only unreachable', async () => {
  expect(await subjectsWith('ControllerUnreachable', 200)).toEqual([
    isDown,
    expect.stringContaining('no peer can confirm'),
  ]);
});

it('sends no alert for a short failure of ssh alone', async () => {
  expect(await subjectsWith('ManagementPathLost', 200)).toEqual([isDown]);
});

it('sends one alert for a lasting failure of ssh alone', async () => {
  expect(await subjectsWith('ManagementPathLost', 850)).toEqual([
    isDown,
    expect.stringContaining('can still reach it'),
  ]);
});

it('the resolution of a second failure states the duration of that failure alone', async () => {
  const first = incident('server3', 100, 'warning');
  const course = [
    {at: 100_000, stage: 'holds'},
    {at: 130_000, stage: 'over'},
    {at: 160_000, stage: 'holds'},
  ];
  const {arrived} = await simulate({
    seconds: 300,
    incidents: (second) =>
      during(second, [100, 130]) ? [first] : during(second, [160, 181]) ? [{...first, course}] : [],
  });

  expect(arrived.map(({state}) => state)).toEqual(['firing', 'resolved', 'firing', 'resolved']);
  expect(arrived.at(-1)?.text).toContain('Resolved after 20 s:');
});
