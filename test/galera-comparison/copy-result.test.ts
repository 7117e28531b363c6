// The copy of the last comparison on the other database controllers.

import {existsSync} from 'node:fs';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {HpchaError} from '../../src/base/core/error.ts';
import {copyComparison} from '../../src/controller/galera-comparison/copy-result.ts';
import {scratchHost} from '../support/scratch-host.ts';

it('follows the original, and stays while the comparing host is unreachable', async () => {
  const host = scratchHost({}, {copy: 'old'});
  const path = join(host.root, 'copy');
  const copy = (read: () => unknown) => copyComparison({readFile: async () => read()}, path);
  expect([await copy(() => ({content: 'new'})), host.read('copy')]).toEqual([0, 'new']);
  const unreachable = () => Promise.reject(new HpchaError({code: 'unreachable', where: 'server1', what: 'no route'}));
  expect([await copy(unreachable), host.read('copy')]).toEqual([75, 'new']);
  expect([await copy(() => null), existsSync(path)]).toEqual([0, false]);
});
