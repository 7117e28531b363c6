// When the supervisor restarts slurmctld so that it registers with slurmdbd again.

import fc from 'fast-check';
import {expect, test} from 'vitest';
import {classifyRegistration, RegistrationWatch} from '../../src/controller/supervisor/active/registration.ts';

const settings = {
  host: 'server1',
  voters: [1, 2, 3].map((n) => ({host: `server${n}`, address: `10.0.0.${n}`, runsSlurmctld: true})),
};

test.each([
  ['hpc|10.0.0.1', 'own'],
  ['hpc|127.0.0.1', 'own'],
  ['hpc|10.0.0.30', 'own'],
  ['hpc|10.0.0.3\n', 'other'],
  ['hpc|', 'none'],
  ['', 'unknown'],
  [' Problem getting clusters from database.  Contact your admin.', 'unknown'],
])('the output %j means the registration %s', (output, expected) => {
  expect(classifyRegistration(output, 'hpc', settings)).toBe(expected);
});

test('output without a row never causes a restart', () => {
  const withoutRow = fc.string().filter((text) => !text.includes('|'));
  fc.assert(
    fc.property(withoutRow, (output) => classifyRegistration(output, 'hpc', settings) === 'unknown'),
    {seed: 1},
  );
});

/** Observes every 10 s, and returns the seconds at which a restart was due. */
function restartTimes(...periods) {
  const watch = new RegistrationWatch();
  const observed = periods.flatMap(([registration, seconds]) => Array(seconds / 10).fill(registration));
  return observed.flatMap((registration, index) => {
    if (registration === 'new term') watch.beginTerm();
    return registration !== 'new term' && watch.observe(registration, index * 10_000) ? [index * 10] : [];
  });
}

test('another controller is tolerated for one minute, and an empty entry for six', () => {
  expect(restartTimes(['other', 600])).toEqual([60]);
  expect(restartTimes(['none', 600])).toEqual([360]);
});

test('nothing restarts while the registration is right or cannot be read', () => {
  expect(restartTimes(['own', 7200], ['unknown', 7200])).toEqual([]);
});

test.each(['own', 'unknown', 'new term'])('the minute starts again after %s', (interruption) => {
  expect(restartTimes(['other', 50], [interruption, 10], ['other', 100])).toEqual([120]);
});

test('a restart that did not help is repeated only after an hour', () => {
  expect(restartTimes(['other', 70], ['new term', 10], ['other', 4000])).toEqual([60, 3660]);
});

test('a restart that helped does not delay the next one', () => {
  expect(restartTimes(['other', 70], ['own', 10], ['other', 100])).toEqual([60, 140]);
});
