// Tests which compute nodes a controller can reach on slurmd's port: this controller, or a standby through its store.

import {mapConcurrently} from '../../base/core/concurrency.ts';
import type {SupervisorStatus} from '../../base/core/facts/slurm-lease.ts';
import {leasePaths, leasePorts, maxStatusAgeSeconds} from '../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../base/core/system-code.ts';
import type {HttpClient, System} from './system/system.ts';

/** Resolves to those of the addresses that accept no connection. */
export type FindUnreachable = (addresses: readonly string[]) => Promise<readonly string[]>;

export const unreachableNodesPath = '/unreachable-nodes';

/** Slurm's default TCPTimeout. */
const connectTimeoutMs = 2000;

/** slurmd logs an error for each of these empty connections, so this must not run while nothing has changed. */
export async function unreachableFromHere(system: System, addresses: readonly string[]): Promise<readonly string[]> {
  const connect = (address: string): Promise<boolean> => system.acceptsConnection(address, 6818, connectTimeoutMs);
  const accepted = await mapConcurrently(addresses, connect, 2048);
  return addresses.filter((_, index) => !accepted[index]);
}

/** A store also runs where the supervisor is stopped or hangs. Such a host must not be chosen as the successor. */
export async function unreachableAsStandby(system: System, addresses: readonly string[]): Promise<readonly string[]> {
  const text = await unlessMissing(system.files.readFile(leasePaths.supervisorStatus, 'utf8'));
  const status: (SupervisorStatus & {readonly uptime: number}) | null = text === null ? null : JSON.parse(text);
  const isReady = status?.role === 'standby' && status.problem === null;
  if (!isReady || system.uptime() - status.uptime > maxStatusAgeSeconds)
    throw new Error('its supervisor is not standing by');
  return unreachableFromHere(system, addresses);
}

export function unreachableFromStandby(http: HttpClient, address: string): FindUnreachable {
  return async (addresses) => {
    const request = {address, port: leasePorts.store, path: unreachableNodesPath, timeoutMs: 3 * connectTimeoutMs};
    const {status, body} = await http({...request, method: 'POST', body: JSON.stringify(addresses)});
    if (status !== 200) throw new Error(`${address}: ${body.toString().slice(0, 200)}`);
    return JSON.parse(body.toString());
  };
}
