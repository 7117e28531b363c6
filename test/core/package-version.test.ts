// Parsing and comparing package versions.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {displayVersion, isAtLeast, programVersion} from '../../src/base/core/package-version.ts';

describe('the version of a program in the version of its package', () => {
  it.each([
    ['1:2.2.4-0.2build1', '2.2.4'],
    ['5:6.0.16-1+deb11u9', '6.0.16'],
    ['20.11.7+really20.11.4-2+deb11u1', '20.11.4'],
    ['1:11.8.9+ds-0+deb13u1', '11.8.9'],
    ['9.2-1', '9.2'],
    ['24.11.3', '24.11.3'],
  ])('%s is %s', (packaged, own) => {
    expect(displayVersion(packaged)).toBe(own);
  });

  it('is not guessed where there is none', () => {
    expect(programVersion('unknown')).toBeNull();
    expect(isAtLeast('unknown', '1')).toBe(false);
  });

  const version = fc.array(fc.nat(40), {minLength: 1, maxLength: 4}).map((parts) => parts.join('.'));

  it('is in one order for all, whatever epoch and revision say', () => {
    fc.assert(
      fc.property(version, version, fc.nat(9), fc.nat(9), (one, other, epoch, revision) => {
        const packaged = `${epoch}:${one}-${revision}ubuntu1`;
        expect(isAtLeast(packaged, other) || isAtLeast(other, one)).toBe(true);
        expect(isAtLeast(packaged, one) && isAtLeast(one, `${one}.0`)).toBe(true);
        expect(isAtLeast(`${one}.1`, one) && !isAtLeast(one, `${one}.1`)).toBe(true);
      }),
      {seed: 22, numRuns: 200},
    );
  });
});
