import {randomUUID} from 'node:crypto';
import {once} from 'node:events';
import {execa} from 'execa';
import {expect, it, onTestFinished} from 'vitest';
import {takeLabLock} from '../../scripts/test/lab-lock.ts';

it.runIf(process.platform === 'linux')('refuses the lock until the process that holds it is killed', async () => {
  const name = `hpcha-tui-test-${randomUUID()}`;
  const script = `import {takeLabLock} from '${new URL('../../scripts/test/lab-lock.ts', import.meta.url)}';
console.log(await takeLabLock('${name}'));
process.stdin.resume();`;
  const holder = execa(process.execPath, ['--input-type=module', '--eval', script], {reject: false});
  onTestFinished(() => void holder.kill('SIGKILL'));
  await once(holder.stdout, 'data');

  expect(await takeLabLock(name)).toBe(false);
  holder.kill('SIGKILL');
  await holder;
  expect(await takeLabLock(name)).toBe(true);
});
