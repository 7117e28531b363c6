// What a refused field is answered with: one sentence in the reader's language, with an example, and never a pattern.

import {beforeAll, describe, expect, it} from 'vitest';
import * as z from 'zod';
import {fieldRules} from '../../src/base/text/web/field-rules.ts';
import type {RegisterService} from '../../src/portal/app/web-app.ts';
import {newUserSchema} from '../../src/portal/auth/user.ts';
import {submitOptionsSchema} from '../../src/portal/jobs/job.ts';
import {makeTestService, type TestService} from './support/test-service.ts';

const register: RegisterService = async (app) => {
  app.post('/options', {schema: {body: submitOptionsSchema}}, async (request) => request.body);
  app.post('/user', {schema: {body: newUserSchema}}, async () => ({}));
  app.post('/plain', {schema: {body: z.object({code: z.string().regex(/^[a-z]{3}$/)})}}, async () => ({}));
};

let service: TestService;
beforeAll(async () => {
  service = await makeTestService(register);
});

type Refused = {readonly what: string; readonly field?: string; readonly expected?: string};

async function refused(route: string, payload: object, language = 'en'): Promise<Refused> {
  const headers = {'accept-language': language};
  const answer = await service.app.inject({method: 'POST', url: `/api/jobs/${route}`, headers, payload});
  expect(answer.statusCode).toBe(422);
  return (answer.json() as {error: Refused}).error;
}

describe('a refused field', () => {
  it.each([
    ['options', {memory: 'much'}, 'memory', '4G'],
    ['options', {memory: '-1G'}, 'memory', '512M'],
    ['options', {timeLimit: 'soon'}, 'timeLimit', '1h'],
    ['options', {nodes: 'two'}, 'nodes', '2-4'],
    ['options', {tasks: 'x'}, 'tasks', '4'],
    ['options', {tasks: null}, 'tasks', '4'],
    ['options', {cpusPerTask: 1.5}, 'cpusPerTask', '4'],
    ['options', {name: 'a\nb'}, 'name', 'train-1'],
    ['options', {partition: '-x'}, 'partition', 'main'],
    ['options', {dependency: '!'}, 'dependency', 'afterok:123'],
    ['options', {begin: 'later'}, 'begin', 'now+2hours'],
    ['options', {output: 'relative'}, 'output', '/home/kim'],
    ['user', {name: 'Kim Minji'}, 'name', 'kim.minji'],
    ['user', {name: 'kim', unix: '-rf'}, 'unix', 'kim'],
  ])('%s %o is named, with an example in both languages', async (route, payload, field, example) => {
    for (const language of ['en', 'ko']) {
      const {what, ...said} = await refused(route, payload, language);
      expect(said).toMatchObject({field, expected: expect.stringContaining(example)});
      expect(what).toBe(`${field}: ${said.expected}`);
      expect(/[가-힣]/.test(what)).toBe(language === 'ko');
    }
  });

  it('shows no pattern where nobody wrote a sentence for it', async () => {
    expect(await refused('plain', {code: 'A1'})).toMatchObject({expected: fieldRules.form.en});
    expect(await refused('plain', {}, 'ko')).toMatchObject({expected: fieldRules.needed.ko});
  });

  it('takes amounts as people type them', async () => {
    const payload = {memory: '4GB', timeLimit: '1h'};
    const answer = await service.app.inject({method: 'POST', url: '/api/jobs/options', payload});
    expect(answer.json()).toEqual({memory: '4G', timeLimit: '1:00:00'});
  });
});
