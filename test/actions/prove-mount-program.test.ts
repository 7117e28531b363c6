// Runs the refusals of the mount test that the lab's file server cannot provoke.

import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';

function write(use, standIns) {
  const host = scratchHost({findmnt: 'echo rw,hard', ...standIns}, {'/nas/file': ''});
  return host.run(programText('storage/prove.sh'), 'write', `${host.root}/nas`, use, '3', 'server1', 'server1');
}

/** The clock advances by four seconds between two readings. */
const slowClock = 'echo >>ticks; echo $(($(wc -l <ticks) * 4000))';

it.each([
  ['a soft NFS mount', {findmnt: 'echo rw,soft,proto=tcp'}, 'Mount it with hard'],
  ['a slow fsync', {awk: slowClock}, 'fsync took 4000 ms, and the limit is 3 s'],
])("refuses %s for Slurm's state, but not for other files", (_, standIns, reason) => {
  expect(write('state', standIns)).toMatchObject({status: 1, stderr: expect.stringContaining(reason)});
  expect(write('files', standIns)).toMatchObject({status: 0, stderr: ''});
});
