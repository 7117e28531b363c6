// Reads MariaDB and Galera on one controller: its files and processes, and its status if the server responds to SQL.

import {isHpchaError} from '../../base/core/error.ts';
import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import type {UnitFacts} from '../../base/core/facts/host.ts';
import {parseComparison} from '../../base/core/galera-comparison.ts';
import type {Text} from '../../base/core/message.ts';
import {isRunning} from '../../base/core/service.ts';
import {serverSettingsFile} from '../../base/core/written-files.ts';
import {comparingHost} from '../../engine/cluster/galera-comparison.ts';
import {runningTlsMode} from '../../engine/cluster/galera-tls.ts';
import {addressMembers, incomingHosts, zeroUuid} from '../../engine/cluster/mariadb.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {canonicalName, withAliases} from '../host-names.ts';
import type {OptionFiles} from '../option-files.ts';
import {completeStdout, withIncludes} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import type {ResultsByName} from '../read-kit.ts';
import {linesByFile, requiredOutput, resultsByName, systemdManagerCommand} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';
import {datadir} from './commands.ts';
import {galeraSettings, mariadbInclude, parseGaleraConfig} from './conf.ts';
import type {DatadirListing} from './parse-datadir.ts';
import {parseDatadir, parseGrastate, savedViewState} from './parse-datadir.ts';

/**
 * Whether systemd's environment would make the next start bootstrap a new cluster. galera_new_cluster of MariaDB 10.5
 * and 10.6 leaves the variable set to an empty value, which has no effect.
 */
export function bootstrapsByEnvironment(environment: string): boolean {
  return /[ ="']_WSREP_NEW_CLUSTER=[^\s"']/.test(environment);
}

/** Shorter than the probe's timeout, so that the files and processes of a hung server are still reported. */
const sqlTimeoutMs = 4_000;

export const galeraProbe: PerHostProbeDefinition<'mariadb'> = {
  per: 'host',
  id: 'mariadb',
  service: 'mariadb',
  intervalMs: 2_000,
  watchedMs: 10_000,
  timeoutMs: 7_000,
  read: async (reader, {config}, signal) => {
    const comparedOn = comparingHost(config);
    const comparison = [
      ...(comparedOn === undefined ? [] : [catalogue.galeraComparisonCommand()]),
      ...(comparedOn === reader.host ? [catalogue.galeraComparisonTimerCommand()] : []),
    ];
    const [results, sql] = await Promise.all([
      reader.readAll([...catalogue.galeraCommands(), ...comparison], signal),
      queryStatus(reader, signal),
    ]);
    const answers = resultsByName(results);
    const show = requiredOutput(answers, catalogue.galeraUnitsCommand(), reader.host).stdout;
    const units = parseUnitShow(show, catalogue.galeraUnits, reader.host);
    const unit = unitOrNotFound(units, catalogue.serverUnit);
    const arbitrator = unitOrNotFound(units, catalogue.arbitratorUnit);
    const files = requiredOutput(answers, catalogue.galeraFilesCommand(), reader.host);
    const listing = parseDatadir(files, reader.host);
    if (unit.active === 'not-found' && arbitrator.active === 'not-found' && !listing.present) return 'not-deployed';
    const first = completeStdout(answers.get(catalogue.galeraOptionsCommand().name)) ?? '';
    const includeOptions = {
      includeOf: mariadbInclude,
      read: catalogue.galeraOptionsCommand,
      covered: catalogue.optionRoots,
    };
    const options = first === '' ? null : await withIncludes(reader, first, includeOptions, signal);
    const facts = {
      unit,
      arbitrator: arbitrator.active === 'not-found' ? null : arbitrator,
      process: processState(
        requiredOutput(answers, catalogue.galeraProcessesCommand(), reader.host).stdout,
        unit,
        sql.error === null,
      ),
      status: sql.status,
      variables: sql.variables,
      sqlError: sql.error,
      ...comparisonFacts(answers),
      ...tlsFacts(sql, options),
      ...fileFacts(answers, listing, reader, options, sql.variables?.['version']),
    };
    const isElsewhere =
      facts.datadir === 'absent' &&
      unit.active !== 'not-found' &&
      (options === null || galeraSettings(options).datadir === undefined) &&
      (await hasDataInNewDefault(reader, signal));
    return withCanonicalAddresses(
      isElsewhere ? {...facts, otherDatadir: catalogue.newDefaultDatadir} : facts,
      reader,
      config,
      signal,
    );
  },
};

/** A cluster that another tool has set up is only monitored, and `setup` could not add TLS to it. */
function tlsFacts(sql: SqlStatus, options: OptionFiles | null): Pick<GaleraFacts, 'managedTls'> {
  const managedTls = runningTlsMode(sql);
  return managedTls !== undefined && options?.has(serverSettingsFile) === true ? {managedTls} : {};
}

function comparisonFacts(answers: ResultsByName): Pick<GaleraFacts, 'comparison' | 'awaitsComparisonSince'> {
  const result = answers.get(catalogue.galeraComparisonCommand().name);
  const text = completeStdout(result);
  if (result !== undefined && text !== '') return {comparison: parseComparison(text ?? '')};
  const seconds = Number(completeStdout(answers.get(catalogue.galeraComparisonTimerCommand().name)));
  return seconds > 0 ? {awaitsComparisonSince: seconds * 1000} : {};
}

/** A new installation has only system tables there, and phase 2 moves it to /var/lib/mysql. */
async function hasDataInNewDefault(reader: HostReader, signal: AbortSignal): Promise<boolean> {
  const output = await reader.read(catalogue.galeraNewDefaultFilesCommand(), signal);
  const {files, databases} = parseDatadir(output, reader.host, catalogue.newDefaultDatadir);
  return files.has('grastate.dat') || databases.length > 0;
}

/** Rewrites the controllers in both member lists to their configured addresses. */
async function withCanonicalAddresses(
  facts: GaleraFacts,
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GaleraFacts> {
  const {status, configuredAddress: address} = facts;
  const names = [...incomingHosts(status ?? {}), ...(addressMembers(address ?? '') ?? [])];
  const known = await withAliases(
    reader,
    config,
    names.filter((name) => name !== 'unspecified'),
    signal,
  );
  const listed = (list: string): string =>
    list.replaceAll(/[\w.-]+/g, (name) => canonicalName(known, name, 'replication'));
  const incoming = status?.['wsrep_incoming_addresses'];
  return {
    ...facts,
    status: incoming === undefined ? status : {...status, wsrep_incoming_addresses: listed(incoming)},
    configuredAddress: address === null ? null : listed(address),
  };
}

function unitOrNotFound(units: ReadonlyMap<string, UnitFacts>, name: string): UnitFacts {
  return units.get(name) ?? {unit: name, active: 'not-found', sub: '', mainPid: 0, restarts: 0, enabled: ''};
}

type SqlStatus = Pick<GaleraFacts, 'status' | 'variables'> & {readonly error: Text | null};

/** A server that does not respond is recorded in `error`, and the reading continues with its files and processes. */
async function queryStatus(reader: HostReader, signal: AbortSignal): Promise<SqlStatus> {
  try {
    const [status, variables] = await Promise.all([
      reader.query(catalogue.galeraStatusQuery, signal, {timeoutMs: sqlTimeoutMs}),
      reader.query(catalogue.galeraVariablesQuery, signal, {timeoutMs: sqlTimeoutMs}),
    ]);
    return {status: variablesByName(status), variables: variablesByName(variables), error: null};
  } catch (thrown) {
    if (!isHpchaError(thrown) || thrown.code === 'cancelled' || thrown.code === 'bug') throw thrown;
    return {status: null, variables: null, error: thrown.what};
  }
}

function variablesByName(rows: readonly Readonly<Record<string, string | null>>[]): Readonly<Record<string, string>> {
  return Object.fromEntries(rows.map((row) => [row['Variable_name'] ?? '', row['Value'] ?? '']));
}

/** Parses `pgrep -l`, which prints pid and command name. No lines mean that no process is running. */
function processState(text: string, unit: UnitFacts, answers: boolean): GaleraFacts['process'] {
  const names = text.split('\n').flatMap((line) => /^\d+ (\S+)/.exec(line)?.[1] ?? []);
  if (names.some((name) => /^wsrep_sst|^mariabackup$|^mariadb-backup$|^mbstream$/.test(name))) return 'sst';
  if (names.some((name) => name === 'mariadbd' || name === 'mysqld')) return 'running';
  // If systemd or SQL shows a running server that pgrep does not find, the state is unknown rather than "none".
  return isRunning(unit) || answers ? 'unknown' : 'none';
}

function fileFacts(
  answers: ResultsByName,
  listing: DatadirListing,
  reader: HostReader,
  options: OptionFiles | null,
  version: string | undefined,
): Pick<
  GaleraFacts,
  | 'addressFile'
  | 'grastate'
  | 'gvwstate'
  | 'configuredAddress'
  | 'configuredName'
  | 'bootstrapLeftovers'
  | 'datadir'
  | 'databases'
> {
  const text = requiredOutput(answers, catalogue.galeraLinesCommand(), reader.host).stdout;
  const lines =
    linesByFile(text).get(`${catalogue.datadir}/grastate.dat`) ?? (listing.files.has('grastate.dat') ? [] : null);
  const grastate = parseGrastate(lines);
  const settings = options === null ? parseGaleraConfig(text) : galeraSettings(options, version);
  const isBootstrapRequested =
    options?.get(catalogue.bootstrapEnvironment)?.some((line) => line.includes('new-cluster')) === true;
  const environment = requiredOutput(answers, systemdManagerCommand(), reader.host).stdout;
  const joined = grastate === 'malformed' || (grastate !== null && grastate.uuid !== zeroUuid);
  return {
    grastate,
    gvwstate: savedViewState(listing.files),
    configuredAddress: settings.on === false ? null : settings.address,
    configuredName: settings.name,
    ...(settings.datadir === undefined || settings.datadir === datadir ? {} : {otherDatadir: settings.datadir}),
    ...(settings.addressFile === undefined ? {} : {addressFile: settings.addressFile}),
    bootstrapLeftovers: [
      ...(listing.bootstrapFlag ? [catalogue.bootstrapFlag] : []),
      ...(isBootstrapRequested ? [catalogue.bootstrapEnvironment] : []),
      ...settings.newCluster,
      ...(bootstrapsByEnvironment(environment) ? [catalogue.bootstrapVariable] : []),
    ],
    datadir: datadirState(listing, joined),
    databases: listing.present ? listing.databases : null,
  };
}

function datadirState(listing: DatadirListing, joined: boolean): GaleraFacts['datadir'] {
  if (!listing.present || listing.files.size === 0) return 'absent';
  return joined || listing.databases.length > 0 ? 'data' : 'fresh';
}
