// `start` accepts only the digits 0 to 7 as phases, and rejects anything else before it contacts a host.

import {describe, expect, it} from 'vitest';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from './fake-io.ts';

describe('the phases of start', () => {
  it.each(['', ' ', '8', '-1', '1.0', '0x3', '1e0', 'two'])('reject %j', async (given) => {
    for (const flag of ['--phase', '--start-phase', '--end-phase']) {
      const io = fakeIo();
      expect(await runProgram(['start', `${flag}=${given}`, '--yes'], io)).toBe(64);
      expect(io.err()).toContain(`${flag} ${given}: the phase must be a number from 0 to 7`);
    }
  });

  it.each(['0', '7'])('accept %s, and then fail only for the missing configuration', async (given) => {
    expect(await runProgram(['start', '--phase', given, '--yes'], fakeIo())).toBe(78);
  });
});
