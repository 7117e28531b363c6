// Ends slurmctld's wait for a slurmdbd that does not respond.
//
// slurmctld waits 900 s for each response, and no setting changes that (SLURMDBD_TIMEOUT). Meanwhile it does not try
// the standby slurmdbd, and the thread that starts jobs and enforces time limits blocks at its next request. After a
// broken connection it queues its records instead, and sends the unanswered ones again.

import type {SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import type {System} from '../system/system.ts';
import type {NetworkGate} from './network-gate.ts';

export type AccountingConnection = {
  readonly localPort: number;
  readonly peer: string;
  readonly receivedBytes: number;
  /** slurmctld has sent data since it last received any. */
  readonly hasSentLast: boolean;
};

export const accountingCheckMs = 5000;

const firstPatienceMs = 20_000;

/** The threads that are queued behind the blocked one have this long to fail, instead of blocking in turn. */
const refusalMs = 20_000;

/** Parses `ss --info --processes`, which prints an indented line of counters below each socket and omits zeros. */
export function parseConnections(output: string): readonly AccountingConnection[] {
  return output.split(/\n(?!\s)/).flatMap((socket) => {
    const [, localPort, peer] = /:(\d+) +([\d.]+):6819 .*\("slurmctld",/.exec(socket) ?? [];
    if (peer === undefined) return [];
    const counter = (name: string): number => Number(new RegExp(` ${name}:(\\d+)`).exec(socket)?.[1] ?? 0);
    const hasSentLast = counter('lastsnd') < counter('lastrcv');
    return [{localPort: Number(localPort), peer, receivedBytes: counter('bytes_received'), hasSentLast}];
  });
}

export function hasQueuedRecords(sdiagOutput: string): boolean {
  return /^DBD Agent queue size: *[1-9]/m.test(sdiagOutput);
}

export class AccountingWatch {
  #patienceMs = firstPatienceMs;
  #wait: {readonly request: string; readonly since: number} | null = null;

  /**
   * Returns whether the connection should be reset now. The kernel's clock is too coarse to order a request that
   * directly follows a response, so queued records count as a wait too.
   */
  observe(connection: AccountingConnection, hasQueue: boolean, now: number): boolean {
    if (!connection.hasSentLast && !hasQueue) {
      this.#wait = null;
      this.#patienceMs = firstPatienceMs;
      return false;
    }
    const request = `${connection.localPort} ${connection.receivedBytes}`;
    if (request !== this.#wait?.request) this.#wait = {request, since: now};
    if (now - this.#wait.since < this.#patienceMs) return false;
    // slurmdbd may only be slow. With a fixed limit, a large batch of records would never get through.
    this.#patienceMs *= 2;
    return true;
  }
}

async function listSockets(system: System, ...options: readonly string[]): Promise<string> {
  return (await system.run('ss', ['--no-header', '--tcp', '--numeric', '--ipv4', ...options], {timeout: 10_000}))
    .stdout;
}

/** Returns a check that is told whether slurmctld has more to send. Only connections to the voters are reset. */
export function createAccountingGuard(
  system: System,
  refuse: NetworkGate['refuseAccounting'],
  {voters}: SupervisorSettings,
): (hasQueue: boolean) => Promise<void> {
  const watch = new AccountingWatch();
  return async (hasQueue) => {
    const sockets = await listSockets(system, '--info', '--processes', 'state', 'established', 'dport = :6819');
    const connection = parseConnections(sockets).find(
      ({peer}) => voters.some(({address}) => address === peer) || peer.startsWith('127.'),
    );
    if (connection === undefined || !watch.observe(connection, hasQueue, system.now())) return;
    const {peer, localPort} = connection;
    await refuse(peer, refusalMs);
    const closed = await listSockets(system, '--kill', `dst ${peer}:6819 and sport = :${localPort}`);
    if (closed === '') throw new Error(`ss --kill did not close the connection to ${peer}`);
    system.log(`slurmdbd on ${peer} does not respond, so slurmctld's connection to it was reset`);
  };
}
