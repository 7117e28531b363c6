// What `start` promises of the phases that it is given: a digit from 0 to 7, or an error before anything is looked at.

import {describe, expect, it} from 'vitest';
import {runProgram} from '../../src/cli/program.ts';
import {fakeIo} from './fake-io.ts';

describe('the phases of start', () => {
  it.each(['', ' ', '8', '-1', '1.0', '0x3', '1e0', 'two'])('are never %j', async (given) => {
    for (const flag of ['--phase', '--start-phase', '--end-phase']) {
      const io = fakeIo();
      expect(await runProgram(['start', `${flag}=${given}`, '--yes'], io)).toBe(64);
      expect(io.err()).toContain(`${flag} ${given}: the phase must be a number from 0 to 7`);
    }
  });

  it.each(['0', '7'])('may be %s: then the configuration is what is missing', async (given) => {
    expect(await runProgram(['start', '--phase', given, '--yes'], fakeIo())).toBe(78);
  });
});
