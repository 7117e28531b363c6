// Reading the registered controller from sacctmgr's list of clusters.

import fc from 'fast-check';
import {expect, test} from 'vitest';
import {parseClusterRow} from '../../src/base/core/slurm-registration.ts';

test('an empty entry differs from a missing row', () => {
  expect(parseClusterRow('lab|\n', 'lab')).toEqual({controlHost: null});
  expect(parseClusterRow('other|\n', 'lab')).toBeNull();
  expect(parseClusterRow('', 'lab')).toBeNull();
});

test('the cluster is found among others, whatever its case', () => {
  const otherRows = fc.array(fc.ipV4().map((address) => `lab2|${address}`));
  fc.assert(
    fc.property(otherRows, fc.ipV4(), otherRows, (before, address, after) => {
      const output = [...before, `lab|${address}`, ...after].join('\n');
      expect(parseClusterRow(output, 'Lab')).toEqual({controlHost: address});
    }),
    {seed: 1},
  );
});
