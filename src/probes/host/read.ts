// Reads a controller's load, memory, disks, clock, units and marker files.

import type {HostFacts, UnitFacts} from '../../base/core/facts/host.ts';
import {portGuardTable} from '../../base/core/port-guard.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {siteMountsOn} from '../../engine/config/storage.ts';
import type {HostReader, Output} from '../../engine/transport/host.ts';
import {addressesCommand} from '../keepalived/commands.ts';
import {completeStdout} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import type {ResultsByName} from '../read-kit.ts';
import {outputIfInstalled, requiredOutput, resultsByName, systemdManagerCommand} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';
import {
  drillTables,
  hasOnlyClasslessQdiscs,
  netemQueues,
  parseDisks,
  parseFailedUnits,
  parseMarkerFiles,
  parseSynchronised,
  parseTables,
} from './parse.ts';
import {parseHostFiles} from './parse-system-files.ts';
import {diskWarningsFact} from './read-disk-warnings.ts';
import {readNetworkPaths} from './read-network-paths.ts';
import {backlogCommand, readRevision} from './read-revision.ts';
import {querySiteMount, withMountTable} from './read-site-mounts.ts';
import {parseUpdateSummary, updateSummaryCommand} from './read-updates.ts';
import {parseUserChecks, withLogs} from './read-user-checks.ts';

export const hostProbe: PerHostProbeDefinition<'host'> = {
  per: 'host',
  id: 'host',
  service: 'host',
  intervalMs: 5_000,
  watchedMs: 20_000,
  timeoutMs: 7_000,
  read: async (reader, context, signal) => {
    const [facts, paths] = await Promise.all([
      readHost(reader, context.config, signal),
      readNetworkPaths(reader, context, signal),
    ]);
    return paths.length === 0 ? facts : {...facts, paths};
  },
};

async function readHost(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<HostFacts> {
  const responses = await Promise.all(
    siteMountsOn(config, reader.host).map((mount) => querySiteMount(reader, mount, signal)),
  );
  const startedAt = Date.now();
  const results = resultsByName(await reader.readAll(catalogue.hostCommands(config), signal));
  const span = {from: startedAt, to: Date.now()};
  const hostFiles = requiredOutput(results, catalogue.hostFilesCommand(), reader.host).stdout;
  const {readOnly, ...files} = parseHostFiles(hostFiles, reader.host);
  const markers = parseMarkerFiles(requiredOutput(results, catalogue.hostMarkerFilesCommand(), reader.host).stdout);
  const revision = await readRevision(requiredOutput(results, backlogCommand, reader.host).stdout, reader, signal);
  const shown = requiredOutput(results, catalogue.hostUnitsCommand(), reader.host).stdout;
  const units = parseUnitShow(shown, catalogue.managedUnits, reader.host);
  const checked = requiredOutput(results, catalogue.userChecksCommand, reader.host).stdout;
  const userChecks = await withLogs(parseUserChecks(checked, files.uptimeSeconds), reader, signal);
  const updates = parseUpdateSummary(requiredOutput(results, updateSummaryCommand, reader.host).stdout);
  return {
    ...files,
    ...(updates && {updates}),
    ...(userChecks.length === 0 ? {} : {userChecks}),
    ...diskWarningsFact(results, config, reader.host),
    disks: parseDisks(
      requiredOutput(results, catalogue.hostDisksCommand(config), reader.host).stdout,
      readOnly,
      reader.host,
    ),
    ...(responses.length === 0 ? {} : {siteMounts: responses.map((each) => withMountTable(each, hostFiles))}),
    clockOffsetMs: minimumClockOffsetMs(
      requiredOutput(results, catalogue.hostClockCommand(), reader.host).stdout,
      span,
    ),
    timeSynchronised: synchronised(results, units.get('chrony.service'), reader),
    failedUnits: await failedUnits(results, reader, signal),
    units: [...units.values()],
    ...(revision && {revision}),
    pendingRestarts: markers.pending,
    locked: markers.locked,
    ...(markers.orders.length === 0 ? {} : {orders: markers.orders}),
    backups: markers.backups,
    backupResults: markers.backupResults,
    ...((await isFirewallFlushed(results, reader, signal)) ? {firewallFlushed: true as const} : {}),
    ...(isPortGuardMissing(results, reader.host) ? {portGuardMissing: true as const} : {}),
    leftovers: [...markers.flags, ...(await leftovers(results, reader, signal))],
  };
}

/**
 * Returns only the part of the offset that the query's duration cannot explain, so a busy host does not look skewed.
 */
function minimumClockOffsetMs(
  clock: string,
  interval: {readonly from: number; readonly to: number},
): HostFacts['clockOffsetMs'] {
  const remoteMs = Number(clock.trim()) * 1000;
  if (!Number.isFinite(remoteMs) || remoteMs <= 0) return null;
  if (remoteMs < interval.from) return Math.round(remoteMs - interval.from);
  return remoteMs > interval.to ? Math.round(remoteMs - interval.to) : 0;
}

/** The count is cheap to read. The names are queried only if it is not zero. */
async function failedUnits(
  results: ResultsByName,
  reader: HostReader,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const count = /^NFailedUnits=(\d+)$/m.exec(requiredOutput(results, systemdManagerCommand(), reader.host).stdout)?.[1];
  if (count === '0') return [];
  return parseFailedUnits((await reader.read(catalogue.hostFailedUnitsCommand(), signal)).stdout);
}

/** A stopped chronyd means not synchronised. The result is unknown if chronyd refuses the query or is not installed. */
function synchronised(results: ResultsByName, chrony: UnitFacts | undefined, reader: HostReader): boolean | null {
  const output = outputIfInstalled(results, catalogue.hostTimeCommand(), reader.host);
  if (output === null) return null;
  if (output.exitCode === 0) return parseSynchronised(output.stdout);
  return chrony?.active === 'inactive' || chrony?.active === 'failed' ? false : null;
}

async function leftovers(results: ResultsByName, reader: HostReader, signal: AbortSignal): Promise<readonly string[]> {
  const tables = outputIfInstalled(results, catalogue.hostTablesCommand(), reader.host);
  const links = requiredOutput(results, addressesCommand, reader.host).stdout;
  const queues = hasOnlyClasslessQdiscs(links, catalogue.classlessQdiscs) ? null : await readQdiscs(reader, signal);
  return [
    ...(tables === null ? [] : drillTables(tables.stdout)),
    ...(queues === null ? [] : netemQueues(queues.stdout)),
  ];
}

/** Returns null if `tc` is not installed. */
async function readQdiscs(reader: HostReader, signal: AbortSignal): Promise<Output | null> {
  const results = resultsByName(await reader.readAll([catalogue.hostQueuesCommand()], signal));
  return outputIfInstalled(results, catalogue.hostQueuesCommand(), reader.host);
}

async function isFirewallFlushed(results: ResultsByName, reader: HostReader, signal: AbortSignal): Promise<boolean> {
  const tables = outputIfInstalled(results, catalogue.hostTablesCommand(), reader.host);
  if (tables === null || parseTables(tables.stdout).includes('inet hpcha')) return false;
  return completeStdout((await reader.readAll([catalogue.hostFirewallCommand], signal))[0])?.trim() === 'active';
}

/** Without nft, no table can have been loaded. */
function isPortGuardMissing(results: ResultsByName, host: HostName): boolean {
  const tables = outputIfInstalled(results, catalogue.hostTablesCommand(), host);
  return !parseTables(tables?.stdout ?? '').some((table) => table.startsWith(`inet ${portGuardTable}`));
}
