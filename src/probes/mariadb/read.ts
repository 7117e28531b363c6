// Reads MariaDB and Galera on one controller: its files and processes, and its status if the server responds to SQL.

import {posix} from 'node:path';
import {addressMembers, incomingHosts, zeroUuid} from '../../cluster/mariadb.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import type {UnitFacts} from '../../core/facts/host.ts';
import type {GaleraFacts, GrastateFacts} from '../../core/facts/services.ts';
import type {Text} from '../../core/message.ts';
import {unquoted, withoutComment} from '../../core/quoting.ts';
import {isRunning} from '../../core/service.ts';
import type {HostReader, Output} from '../../transport/host.ts';
import {canonicalName, withAliases} from '../host-names.ts';
import {inReadingOrder, type OptionFiles, type OptionLine, wholeText, withIncludes} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {linesByFile, type ResultsByName, requiredOutput, resultsByName, systemdManagerCommand} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';
import {bootstrapFlag, datadir} from './commands.ts';

export type DatadirListing = {
  readonly present: boolean;
  /** The size in bytes of each file, by name. */
  readonly files: ReadonlyMap<string, number>;
  /** The decoded names of the database directories. */
  readonly databases: readonly string[];
  readonly bootstrapFlag: boolean;
};

const systemDatabases = new Set(['mysql', 'sys', 'performance_schema', 'information_schema', 'lost+found']);

/** Parses `find … -printf '%y %s %p\n'`. A permission error throws; it is never treated as an empty directory. */
export function parseDatadir(output: Output, where: string): DatadirListing {
  const denied = output.stderr.split('\n').find((line) => line !== '' && !/No such file or directory/.test(line));
  if (denied !== undefined) throw new HpchaError({code: 'command', where, what: denied.trim()});
  const files = new Map<string, number>();
  const databases: string[] = [];
  let present = false;
  let flag = false;
  for (const line of output.stdout.split('\n')) {
    const match = /^(\S) (\d+) (\/.*)$/.exec(line);
    if (match === null) continue;
    const [, kind, size = '0', path = ''] = match;
    if (path === bootstrapFlag) flag = true;
    else if (path === datadir) present = true;
    else if (kind === 'd') databases.push(decodeDatabase(path.slice(datadir.length + 1)));
    else files.set(path.slice(datadir.length + 1), Number(size));
  }
  const own = databases.filter((name) => !systemDatabases.has(name) && !/^[.#]/.test(name));
  return {present, files, databases: own.sort(), bootstrapFlag: flag};
}

/** MariaDB writes `a-b` as the directory `a@002db`. */
function decodeDatabase(name: string): string {
  return name.replace(/@([0-9a-f]{4})/g, (_all, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)));
}

/**
 * The saved view lets a Primary component re-form automatically. An empty file breaks the join
 * (docs/services.md#galera-facts).
 */
export function gvwstateOf(files: ReadonlyMap<string, number>): GaleraFacts['gvwstate'] {
  const size = files.get('gvwstate.dat');
  if (size === undefined) return 'none';
  return size === 0 ? 'empty' : 'present';
}

/**
 * Whether systemd's environment would make the next start bootstrap a new cluster. galera_new_cluster of MariaDB 10.5
 * and 10.6 leaves the variable set to an empty value, which has no effect.
 */
export function bootstrapsByEnvironment(environment: string): boolean {
  return /[ ="']_WSREP_NEW_CLUSTER=[^\s"']/.test(environment);
}

const uuidPattern = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/**
 * Takes the lines of grastate.dat, or null if it is missing. A file without uuid or seqno is malformed, never seqno 0.
 */
export function parseGrastate(lines: readonly string[] | null): GaleraFacts['grastate'] {
  if (lines === null) return null;
  const fields = new Map<string, string>();
  for (const line of lines) {
    const match = /^([a-z_]+)\s*:(.*)/.exec(line.trim());
    if (match?.[1] !== undefined && match[2] !== undefined) fields.set(match[1], match[2].trim());
  }
  const uuid = fields.get('uuid');
  const seqno = fields.get('seqno');
  if (uuid === undefined || !uuidPattern.test(uuid) || seqno === undefined || !/^-?\d+$/.test(seqno))
    return 'malformed';
  return {uuid: uuid.toLowerCase(), seqno: BigInt(seqno), safeToBootstrap: safeFlag(fields.get('safe_to_bootstrap'))};
}

/** Old versions do not write this line. The flag is then unknown, which is different from false. */
function safeFlag(text: string | undefined): GrastateFacts['safeToBootstrap'] {
  if (text === '1') return true;
  if (text === '0') return false;
  return null;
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
    const [results, sql] = await Promise.all([
      reader.readAll(catalogue.galeraCommands(), signal),
      queryStatus(reader, signal),
    ]);
    const answers = resultsByName(results);
    const show = requiredOutput(answers, catalogue.galeraUnitsCommand(), reader.host).stdout;
    const units = parseUnitShow(show, catalogue.galeraUnits, reader.host);
    const unit = unitOrNotFound(units, catalogue.serverUnit);
    const arbitrator = unitOrNotFound(units, catalogue.arbitratorUnit);
    const listing = parseDatadir(requiredOutput(answers, catalogue.galeraFilesCommand(), reader.host), reader.host);
    if (unit.active === 'not-found' && arbitrator.active === 'not-found' && !listing.present) return 'not-deployed';
    const first = wholeText(answers.get(catalogue.galeraOptionsCommand().name)) ?? '';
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
      ...fileFacts(answers, listing, reader, options, sql.variables?.['version']),
    };
    return withCanonicalAddresses(facts, reader, config, signal);
  },
};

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
    list.replaceAll(/[\w.-]+/g, (name) => canonicalName(known, name, 'ip_address'));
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
    gvwstate: gvwstateOf(listing.files),
    configuredAddress: settings.on === false ? null : settings.address,
    configuredName: settings.name,
    ...(settings.datadir === undefined || settings.datadir === datadir ? {} : {otherDatadir: settings.datadir}),
    ...(settings.addressFile === undefined ? {} : {addressFile: settings.addressFile}),
    bootstrapLeftovers: [
      ...(listing.bootstrapFlag ? [catalogue.bootstrapFlag] : []),
      ...(isBootstrapRequested ? [catalogue.bootstrapEnvironment] : []),
      ...settings.newCluster,
      ...(bootstrapsByEnvironment(environment) ? ['systemd environment: _WSREP_NEW_CLUSTER'] : []),
    ],
    datadir: datadirState(listing, joined),
    databases: listing.present ? listing.databases : null,
  };
}

function datadirState(listing: DatadirListing, joined: boolean): GaleraFacts['datadir'] {
  if (!listing.present || listing.files.size === 0) return 'absent';
  return joined || listing.databases.length > 0 ? 'data' : 'fresh';
}

export type GaleraFileSettings = {
  readonly on: boolean | null;
  readonly address: string | null;
  readonly name: string | null;
  /** `file: line` for every wsrep_new_cluster option that would turn a start into a bootstrap. */
  readonly newCluster: readonly string[];
  readonly addressFile?: string;
  readonly datadir?: string;
};

const entryFiles = ['/etc/my.cnf', '/etc/mysql/my.cnf'];

export function mariadbInclude({text}: OptionLine): string | undefined {
  const [, isDirectory, path] = /^!include(dir)?\s(.*)/.exec(text.trim()) ?? [];
  return path === undefined ? undefined : posix.resolve('/', path.trim(), isDirectory === undefined ? '' : '*.cnf');
}

/** `version` selects groups such as `[mariadb-10.11]`. If it is unknown, every such group applies. */
export function galeraSettings(files: OptionFiles, version?: string): GaleraFileSettings {
  let settings: GaleraFileSettings = {on: null, address: null, name: null, newCluster: []};
  const groups = new Map<string, string>();
  for (const {file, text} of entryFiles.flatMap((entry) => inReadingOrder(files, entry, mariadbInclude))) {
    const line = withoutComment(text, '#').trim();
    if (line.startsWith('[')) groups.set(file, line.slice(1, line.indexOf(']')).trim().toLowerCase());
    else if (isServerGroup(groups.get(file) ?? '', version)) settings = withOption(settings, file, line);
  }
  return settings;
}

function isServerGroup(group: string, version: string | undefined): boolean {
  const series = /^(?:mysqld|mariadbd?)-(\d+\.\d+)$/.exec(group)?.[1];
  if (series !== undefined) return version?.startsWith(`${series}.`) ?? true;
  return ['mysqld', 'server', 'mariadb', 'mariadbd', 'client-server', 'galera'].includes(group);
}

function withOption(settings: GaleraFileSettings, file: string, line: string): GaleraFileSettings {
  const [key = '', ...rest] = line.split('=');
  const value = unquoted(rest.join('=').trim());
  const name = key
    .trim()
    .toLowerCase()
    .replaceAll('-', '_')
    .replace(/^(loose_)?(enable_)?/, '');
  const isOn = !/^(0|off|false)$/i.test(value);
  if (name === 'datadir') return {...settings, datadir: value.replace(/\/$/, '')};
  if (name === 'wsrep_on') return {...settings, on: isOn};
  if (name === 'skip_wsrep_on' || name === 'disable_wsrep_on') return {...settings, on: false};
  if (name === 'wsrep_cluster_address') return {...settings, address: value, addressFile: file};
  if (name === 'wsrep_cluster_name') return {...settings, name: value};
  return name === 'wsrep_new_cluster' && isOn
    ? {...settings, newCluster: [...settings.newCluster, `${file}: ${line}`]}
    : settings;
}

/**
 * The fallback for an account that may run only `galera-lines`, which has no groups or includes. Assumes Debian's
 * layout.
 */
export function parseGaleraConfig(text: string): GaleraFileSettings {
  const files = new Map([...linesByFile(text)].map(([file, lines]) => [file, ['[mysqld]', ...lines]]));
  const includes = ['!includedir /etc/mysql/conf.d', '!includedir /etc/mysql/mariadb.conf.d'];
  return galeraSettings(files.set('/etc/mysql/my.cnf', [...(files.get('/etc/mysql/my.cnf') ?? []), ...includes]));
}
