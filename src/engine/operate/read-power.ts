// Reads the power state of hosts, for `power status` and for the plans that depend on it.

import type {JobQuery} from '../../actions/action.ts';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {isSameMachine, type MachineIdentity} from '../../base/core/machine-identity.ts';
import {concat} from '../../base/core/message.ts';
import type {HostPower, PowerFacts} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {allHosts} from '../config/hosts.ts';
import {bmcOf} from '../config/power.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {commandFailed} from '../runner/operations/contract.ts';
import type {HostConnection, Transport} from '../transport/host.ts';
import {isLocalAddress} from '../transport/local-link.ts';
import {type HostIdentities, identitiesPath, readHostIdentity, rememberIdentities} from './host-identities.ts';

type Deps = {readonly config: ClusterConfig; readonly transport: Transport; readonly state: string};

const jobQueryTimeoutMs = 20_000;

/** A BMC or a host that does not respond is part of the result. */
export async function readPower(
  hosts: readonly HostName[],
  {config, transport, state}: Deps,
  signal: AbortSignal,
): Promise<PowerFacts> {
  // Each host gets its own signal, which keeps the number of listeners on the shared one small.
  const ownSignal = (): AbortSignal => AbortSignal.any([signal]);
  const readings = await mapConcurrently(hosts, async (host) => {
    const connection = transport.connection(host);
    const [bmc, login] = await Promise.all([readBmc(connection, config, ownSignal()), trySsh(connection, ownSignal())]);
    return {host, bmc, ...login};
  });
  const fresh = Object.fromEntries(readings.flatMap(({host, identity}) => (identity ? [[host, identity]] : [])));
  const identities = await rememberIdentities(identitiesPath(state, config.cluster.name), fresh);
  const powers = await mapConcurrently(readings, async ({host, bmc, sshError}) => {
    const isComparable = (bmc.state === 'on' || bmc.state === 'off') && bmcOf(config, host)?.verify_identity !== false;
    const owner = isComparable && (await compareBmc(transport.connection(host), identities, ownSignal()));
    return [host, {bmc, sshError, ...owner}] as const;
  });
  const ownHost = allHosts(config).find(({ip_address}) => isLocalAddress(ip_address))?.hostname;
  return {hosts: Object.fromEntries(powers), ...(ownHost !== undefined && {ownHost})};
}

/** For a host that was never seen running, the BMC can still turn out to be that of another one. */
async function compareBmc(
  {host, inspector}: HostConnection,
  identities: HostIdentities,
  signal: AbortSignal,
): Promise<Partial<HostPower>> {
  const own = identities[host];
  const candidates = own ?? Object.values(identities).flat();
  if (candidates.length === 0) return {};
  try {
    const controlled = await inspector.bmcIdentity(signal);
    const matches = isSameMachine(controlled, candidates);
    if (own === undefined) return matches ? {isOwnBmc: false} : {};
    return controlled.length === 0 ? {} : {isOwnBmc: matches};
  } catch (thrown) {
    return {bmc: unknownState(thrown, host)};
  }
}

function unknownState(thrown: unknown, host: HostName): HostPower['bmc'] {
  const {what, hint} = toHpchaError(thrown, host);
  return {state: 'unknown', why: hint === undefined ? what : concat`${what} (${hint})`};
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
    return unknownState(thrown, host);
  }
}

type Login = Pick<HostPower, 'sshError'> & {readonly identity?: MachineIdentity};

async function trySsh({host, reader, inspector}: HostConnection, signal: AbortSignal): Promise<Login> {
  try {
    await reader.ping(signal);
  } catch (thrown) {
    const {code, what} = toHpchaError(thrown, host);
    return {sshError: {code, what}};
  }
  // Only root can read the identity. For a read-only account, and on a host that hangs, the earlier record applies.
  return readHostIdentity(inspector, signal).then(
    (identity) => ({sshError: null, identity}),
    () => ({sshError: null}),
  );
}

export async function countJobs(
  queries: readonly JobQuery[],
  transport: Transport,
  signal: AbortSignal,
): Promise<NonNullable<Snapshot['jobCount']>> {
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
