// The program that edits /etc/pam.d/sshd. test/long/pam-adopt.test.ts uses the real module.

import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';

const original = '@include common-auth\n@include common-account\n';
const atTheEnd = '# BEGIN hpcha pam_slurm_adopt\naccount required pam_slurm_adopt.so\n# END hpcha pam_slurm_adopt\n';

function hostWith(sshd: string) {
  const host = scratchHost({systemctl: '', find: 'echo found'}, {'/etc/pam.d/sshd': sshd});
  return (...args: string[]) => {
    expect(host.run(programText('slurm/pam-adopt.sh'), 'apply', ...args).status).toBe(0);
    return host.read('/etc/pam.d/sshd');
  };
}

it.each([original, original + atTheEnd])('puts the module before every line that could skip it', (sshd) => {
  const lines = hostWith(sshd)('on', 'root', 'sudoers', 'sudo', 'wheel')
    .split('\n')
    .filter((line) => /^(account|@)/.test(line));
  const module = lines.indexOf('account required pam_slurm_adopt.so');
  expect(lines.slice(module + 1)).toEqual(original.trim().split('\n'));
  const lastSkipped = lines.slice(0, module).map((line, index) => index + Number(/success=(\d+)/.exec(line)?.[1]));
  expect(lastSkipped).toEqual([module, module, module, module]);
});

it('restores the file when it is switched off', () => {
  const apply = hostWith(original);
  apply('on', 'root', 'no-sudoers');
  expect(apply('off')).toBe(original);
});
