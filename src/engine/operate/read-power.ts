// Reads the power state of hosts, for `power status` and for the plans that depend on it.

import type {JobQuery} from '../../actions/action.ts';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import type {HostPower, PowerFacts} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import {allHosts} from '../config/hosts.ts';
import {bmcOf} from '../config/power.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {commandFailed} from '../runner/operations/contract.ts';
import type {HostConnection, Transport} from '../transport/host.ts';
import {isLocalAddress} from '../transport/local-link.ts';

type Deps = {readonly config: ClusterConfig; readonly transport: Transport};

const jobQueryTimeoutMs = 20_000;

/** Never rejects. A BMC or a host that does not respond is part of the result. */
export async function readPower(
  hosts: readonly HostName[],
  {config, transport}: Deps,
  signal: AbortSignal,
): Promise<PowerFacts> {
  const readings = await mapConcurrently(hosts, async (host) => {
    const connection = transport.connection(host);
    // Each host gets its own signal, which keeps the number of listeners on the shared one small.
    const own = AbortSignal.any([signal]);
    const [bmc, sshError] = await Promise.all([readBmc(connection, config, own), trySsh(connection, own)]);
    return [host, {bmc, sshError}] as const;
  });
  const ownHost = allHosts(config).find(({ip_address}) => isLocalAddress(ip_address))?.hostname;
  return {hosts: Object.fromEntries(readings), ...(ownHost !== undefined && {ownHost})};
}

async function readBmc(
  {host, inspector}: HostConnection,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<HostPower['bmc']> {
  if (bmcOf(config, host) === undefined) return {state: 'unconfigured'};
  try {
    return {state: await inspector.powerState(signal)};
  } catch (thrown) {
    const {what, hint} = toHpchaError(thrown, host);
    return {state: 'unknown', why: hint === undefined ? what : concat`${what} (${hint})`};
  }
}

async function trySsh({host, reader}: HostConnection, signal: AbortSignal): Promise<HostPower['sshError']> {
  try {
    await reader.ping(signal);
    return null;
  } catch (thrown) {
    const {code, what} = toHpchaError(thrown, host);
    return {code, what};
  }
}

export async function countJobs(
  queries: readonly JobQuery[],
  transport: Transport,
  signal: AbortSignal,
): Promise<NonNullable<PowerFacts['jobs']>> {
  try {
    const jobs = await mapConcurrently(queries, async ({on, argv}) => {
      const output = await transport.connection(on).inspector.inspect(argv, {timeoutMs: jobQueryTimeoutMs}, signal);
      if (output.exitCode !== 0) throw commandFailed(on, argv, output);
      return output.stdout.split('\n').filter(Boolean);
    });
    return {count: new Set(jobs.flat()).size};
  } catch (thrown) {
    return {why: toHpchaError(thrown, 'jobs').text};
  }
}
