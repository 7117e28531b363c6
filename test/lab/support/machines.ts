// Three freshly installed controllers that several test files use in turn. Packages stay installed between files.

import {execFileSync} from 'node:child_process';
import {bringUp} from '../../../src/lab/bring-up.ts';
import {type Lab, openLab} from '../../../src/lab/handle.ts';
import {labRoot} from '../../../src/lab/paths.ts';

export const machinesName = 'hpchamachines';

/**
 * The lab boots on first use and is removed after the run. server2 and server3 have none of the cluster's packages
 * unless a test installs them.
 */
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

/** During the work, the host accepts connections but does not respond. */
export async function withHungSshd<T>(lab: Lab, host: string, work: () => Promise<T>): Promise<T> {
  await lab.ssh(host, 'systemctl kill --kill-whom=main -s STOP ssh');
  try {
    return await work();
  } finally {
    const leader = (await lab.status()).find(({name}) => name === host)?.leader;
    // sshd is frozen, so it must be resumed from outside. It is a child of the host's PID 1.
    execFileSync('sh', [
      '-c',
      `for p in $(cat /proc/${leader}/task/${leader}/children); do grep -qs '^Name:.sshd' /proc/$p/status && kill -CONT $p; done; true`,
    ]);
  }
}
