// Allows one run of the lab tests per machine, because each run deletes the labs that another one would be using.

import {once} from 'node:events';
import {createServer} from 'node:net';
import {systemCode} from '../../src/base/core/system-code.ts';

/**
 * Returns false if another process holds the lock. It is an abstract Unix socket, so the kernel releases it when this
 * process exits, even if it is killed and leaves a lab running.
 */
export async function takeLabLock(name = 'hpcha-tui-lab-tests'): Promise<boolean> {
  const server = createServer((socket) => socket.destroy());
  try {
    await once(server.listen(`\0${name}`), 'listening');
  } catch (thrown) {
    if (systemCode(thrown) === 'EADDRINUSE') return false;
    throw thrown;
  }
  server.unref();
  return true;
}
