// Gives each test file that mocks a module its own module instances. The files of a worker otherwise share them, so a
// module that an earlier file has loaded would ignore the mock, and a later file would inherit it.

import {readFileSync} from 'node:fs';
import {afterAll, expect, vi} from 'vitest';

if (readFileSync(expect.getState().testPath, 'utf8').includes('vi.mock(')) {
  vi.resetModules();
  afterAll(() => void vi.resetModules());
}
