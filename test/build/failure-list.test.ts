import {expect, it} from 'vitest';
import {failureList} from '../../scripts/test/failure-list.ts';

it('a run without failures lists nothing', () => {
  expect(failureList('FAILED', [])).toBe('');
});

it('a failure is listed with its message and the frames of the project only', () => {
  const message = 'Error: no\n\n    at run (/p/node_modules/x/y.js:1:1)\n    at /p/test/a.test.ts:3:4';
  expect(failureList('FAILED', [{place: 'a.test.ts: title', message}])).toBe(
    '\nFAILED: a.test.ts: title\n    Error: no\n    at /p/test/a.test.ts:3:4\n',
  );
});

it('many long failures give a short list that counts the rest', () => {
  const list = failureList('FAILED', Array(100).fill({place: 'a', message: `${'x'.repeat(5000)}\n`.repeat(50)}));
  expect(list.length).toBeLessThan(16_000);
  expect(list).toContain('FAILED: 88 more');
});

it('the output of a failed run is reduced to the step that failed', () => {
  const progress = '── a stage\n✔ server1 a step\n  its output\n'.repeat(200);
  const message = `AssertionError: run 1\n${progress}✖ server3 mount the volume\n  timed out\n✔ server1 a step`;
  const list = failureList('FAILED', [{place: 'a', message}]);
  expect(list).toMatch(/^ {4}AssertionError: run 1$.*^ {4}✖ server3 mount the volume\n {4}timed out\n$/ms);
  expect(list).not.toContain('a step');
});
