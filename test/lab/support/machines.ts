// Three bare controllers that several test files use one after another. What a file installs there, the next one finds.

import {execFileSync} from 'node:child_process';
import {bringUp} from '../../../src/lab/bring-up.ts';
import {type Lab, openLab} from '../../../src/lab/handle.ts';
import {labRoot} from '../../../src/lab/paths.ts';

export const machinesName = 'hpchamachines';

/** Booted on first use, and taken down at the end of the run. server2 and server3 have no package of the stack unless a test says so. */
export async function bareMachines(): Promise<Lab> {
  await bringUp({
    root: labRoot(process.env),
    name: machinesName,
    controllers: 3,
    compute: 0,
    traits: ['quick'],
    progress: () => undefined,
  });
  return openLab(machinesName);
}

/** Meanwhile the host takes connections and says nothing on them. */
export async function withHungSshd<T>(lab: Lab, host: string, work: () => Promise<T>): Promise<T> {
  await lab.ssh(host, 'systemctl kill --kill-whom=main -s STOP ssh');
  try {
    return await work();
  } finally {
    const leader = (await lab.status()).find(({name}) => name === host)?.leader;
    // sshd answers nobody now, so it is woken from outside: its process is a child of the machine's PID 1.
    execFileSync('sh', [
      '-c',
      `for p in $(cat /proc/${leader}/task/${leader}/children); do grep -qs '^Name:.sshd' /proc/$p/status && kill -CONT $p; done; true`,
    ]);
  }
}
