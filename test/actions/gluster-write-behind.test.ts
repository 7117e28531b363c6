// write-behind is on only by request, and switching it does not break the files that jobs have open.

import {expect, it} from 'vitest';
import {volumeSteps} from '../../src/actions/glusterfs/deploy-volume.ts';
import {volumeOptions} from '../../src/actions/glusterfs/volume-options.ts';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {configOf} from './support/cluster.ts';

const configWith = (write_behind?: boolean) => configOf(3, {storage: {gluster: {write_behind}}});

it('with write_behind, writes stay in order and close waits for them', () => {
  expect(Object.fromEntries(volumeOptions(configWith(true)))).toMatchObject({
    'performance.write-behind': 'on',
    'performance.strict-write-ordering': 'on',
    'performance.flush-behind': 'off',
  });
});

it.each([
  ['off', undefined, false],
  ['off', true, true],
  ['on', true, false],
  ['on', undefined, true],
])('from %s with write_behind %s, the options wait for a check of deleted files: %s', (writeBehind, wanted, checks) => {
  const steps = volumeSteps('volume', 'server1', configWith(wanted), {
    exists: true,
    blank: false,
    granular: null,
    writeBehind,
  });
  const titles = steps.map(({title}) => String(title));
  expect(titles[titles.indexOf('set quorum and options') - 1].includes('deleted file')).toBe(checks);
});

it('that check fails only while the brick keeps a deleted file', () => {
  const {run, write, root} = scratchHost({});
  const check = () => run(programText('glusterfs/no-deleted-files.sh'), root);
  expect(check().status).toBe(0);
  write('/.glusterfs/unlink/gfid', '');
  expect(check()).toMatchObject({status: 1, stderr: expect.stringContaining('Their owners: ')});
});
