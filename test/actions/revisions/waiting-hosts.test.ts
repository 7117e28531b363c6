// Which hosts a controller brings up to date without an operator.

import {expect, it, vi} from 'vitest';
import {buildId} from '../../../src/base/core/build-id.ts';
import {appliedRecordText, appliedRevisionFile, backlogFile} from '../../../src/base/core/revisions.ts';
import {readWaiting} from '../../../src/controller/catch-up/waiting-hosts.ts';

const files = vi.hoisted(() => new Map<string, string>());
vi.mock('../../../src/engine/transport/read-optional.ts', () => ({readOptional: async (path) => files.get(path)}));

it.each([
  ['this version', buildId, ['node001']],
  ['another version', 'other', []],
])('a controller that %s has set up waits for the right hosts', async (_name, build, hosts) => {
  files.set(backlogFile, 'version 1\nrevision 5\nheld node001 4 users[kim]\n');
  files.set(appliedRevisionFile, appliedRecordText({revision: 4, build}));
  expect(await readWaiting(undefined)).toEqual({hosts, revision: undefined});
});
