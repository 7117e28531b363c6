// The remount service can mount the volume at any moment, also while a run looks at the mount point.

import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';

it("does not report the volume's files as files in the mount point", () => {
  const host = scratchHost({findmnt: '[ -e asked ] || { touch asked; exit 1; }'}, {'/volume/home': ''});
  expect(host.run(programText('runner/read-directory.sh'), 'volume').stdout).toBe('mounted\n');
});

it('leaves the owner and mode of a volume alone that was mounted after the inspection', () => {
  const host = scratchHost({findmnt: '', chattr: 'echo changed', chown: 'echo changed'}, {'/volume/home': ''});
  const result = host.run(programText('runner/make-directory.sh'), 'volume', '755', 'root', 'root', 'yes');
  expect(result).toMatchObject({status: 0, stdout: ''});
});
