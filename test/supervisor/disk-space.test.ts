// When the file systems of Slurm's state and of etcd grow.

import {expect, test} from 'vitest';
import {leasePaths} from '../../src/base/core/slurm-lease.ts';
import {wantedFreeBytes, wantedSize} from '../../src/controller/supervisor/store/disk-space.ts';

const mib = 1024 ** 2;
const space = (total: number, free: number) => ({totalBytes: total * mib, freeBytes: free * mib});
const image = (size: number, used: number) => {
  const total = size * 0.98 - 64;
  return {imageBytes: size * mib, inner: space(total, total - used)};
};

test.each([
  [8192, 0],
  [8192, 2000],
  [1_000_000, 0],
  [1_000_000, 50_000],
])('on a disk of %i MiB with a state of %i MiB, one step gives the image its free space', (disk, used) => {
  const outer = space(disk, disk * 0.7);
  const wantedFree = wantedFreeBytes(leasePaths.data, outer);
  const size = wantedSize({...image(640 + used, used), outer}, wantedFree) ?? 0;
  const grown = image(size / mib, used);
  expect(grown.inner.freeBytes).toBeGreaterThan(wantedFree);
  expect(wantedSize({...grown, outer}, wantedFree)).toBeNull();
});

test('an image leaves the last tenth of the outer file system alone', () => {
  expect(wantedSize({...image(640, 500), outer: space(10_000, 1100)}, 1000 * mib)).toBe(740 * mib);
  expect(wantedSize({...image(640, 500), outer: space(10_000, 1010)}, 1000 * mib)).toBeNull();
});

test('a file system that did not follow its image is enlarged again, without a larger image', () => {
  const use = {...image(640, 500), outer: space(10_000, 8000)};
  const imageBytes = wantedSize(use, 1000 * mib) ?? 0;
  expect(wantedSize({...use, imageBytes}, 1000 * mib)).toBe(imageBytes);
});
