// One rule for Unix account names: what `setup` can create, the portal can use.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {jobFilterSchema} from '../../src/portal/jobs/job.ts';
import {claimsSchema} from '../../src/portal/session/verify-token.ts';
import {chiefsPassword, makeTestAuth} from './support/test-auth.ts';

const accepted = (name: string): readonly boolean[] =>
  [claimsSchema.shape.unix, jobFilterSchema.shape.user].map((schema) => schema.safeParse(name).success);

it('binds a portal user to a Unix account with a dot in its name', async () => {
  const chief = (await makeTestAuth()).newBrowser();
  await chief.login('chief', chiefsPassword);
  const added = await chief.ask('POST', '/users', {name: 'john.doe', unix: 'john.doe'});
  expect(added).toMatchObject({status: 201, body: {user: {unix: 'john.doe'}}});
});

it('accepts every name of the configuration in tokens and job filters', () => {
  fc.assert(
    fc.property(fc.stringMatching(/^[a-z_][a-z0-9_.-]{0,31}$/), (name) => {
      expect(accepted(name)).toEqual([true, true]);
    }),
    {seed: 14},
  );
});

it.each(['', '.', '..', '.kim', '-rf', 'a/b', 'a b', 'kim\n', 'a:b', 'a,b', 'a'.repeat(33)])(
  'refuses %j, which could be taken for a path, an option or a list',
  (name) => expect(accepted(name)).toEqual([false, false]),
);
