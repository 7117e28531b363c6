// Asks one controller about MariaDB and Galera: by SQL where it answers, by its files and processes always.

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
import {canonical, withAliases} from '../host-names.ts';
import {inReadingOrder, type OptionFiles, type OptionLine, wholeText, withIncludes} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {type Answers, answersOf, linesByFile, managerCommand, mustHave} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';
import {bootstrapFlag, datadir} from './commands.ts';

export type DatadirListing = {
  readonly present: boolean;
  /** File name → size in bytes. */
  readonly files: ReadonlyMap<string, number>;
  /** Directories, which are databases, by their decoded names. */
  readonly databases: readonly string[];
  readonly bootstrapFlag: boolean;
};

const systemDatabases = new Set(['mysql', 'sys', 'performance_schema', 'information_schema', 'lost+found']);

/** `find … -printf '%y %s %p\n'`. What may not be read is an error, not an empty directory. */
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

/** The saved view: it lets a Primary component re-form by itself; an empty one breaks the join (docs/services.md#galera-facts). */
export function gvwstateOf(files: ReadonlyMap<string, number>): GaleraFacts['gvwstate'] {
  const size = files.get('gvwstate.dat');
  if (size === undefined) return 'none';
  return size === 0 ? 'empty' : 'present';
}

/**
 * `systemctl show`'s environment: whether the next start of the server would begin a new cluster. galera_new_cluster of MariaDB 10.5 and 10.6
 * leaves the variable there without a value, which means nothing.
 */
export function bootstrapsByEnvironment(environment: string): boolean {
  return /[ ="']_WSREP_NEW_CLUSTER=[^\s"']/.test(environment);
}

// Reads grastate.dat: what a node remembers of its history when it stopped.

const uuidPattern = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** Lines of the file, or null where there is none. A file without a uuid and a seqno is malformed, never "seqno 0". */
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

/** Old versions have no such line: then it is not known, which is not "no". */
function safeFlag(text: string | undefined): GrastateFacts['safeToBootstrap'] {
  if (text === '1') return true;
  if (text === '0') return false;
  return null;
}

/** SQL has less time than the whole probe, so that a hung server still leaves its files and processes to be seen. */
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
      askSql(reader, signal),
    ]);
    const answers = answersOf(results);
    const show = mustHave(answers, catalogue.galeraUnitsCommand(), reader.host).stdout;
    const units = parseUnitShow(show, catalogue.galeraUnits, reader.host);
    const unit = existing(units, catalogue.serverUnit);
    const arbitrator = existing(units, catalogue.arbitratorUnit);
    const listing = parseDatadir(mustHave(answers, catalogue.galeraFilesCommand(), reader.host), reader.host);
    if (unit.active === 'not-found' && arbitrator.active === 'not-found' && !listing.present) return 'not-deployed';
    const first = wholeText(answers.get(catalogue.galeraOptionsCommand().name)) ?? '';
    const fetching = {includeOf: mariadbInclude, read: catalogue.galeraOptionsCommand, covered: catalogue.optionRoots};
    const options = first === '' ? null : await withIncludes(reader, first, fetching, signal);
    const facts = {
      unit,
      arbitrator: arbitrator.active === 'not-found' ? null : arbitrator,
      process: processOf(
        mustHave(answers, catalogue.galeraProcessesCommand(), reader.host).stdout,
        unit,
        sql.error === null,
      ),
      status: sql.status,
      variables: sql.variables,
      sqlError: sql.error,
      ...fileFacts(answers, listing, reader, options, sql.variables?.['version']),
    };
    return byAddress(facts, reader, config, signal);
  },
};

/** Both lists of members with the controllers in them as the configuration has them. */
async function byAddress(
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
  const listed = (list: string): string => list.replaceAll(/[\w.-]+/g, (name) => canonical(known, name, 'ip_address'));
  const incoming = status?.['wsrep_incoming_addresses'];
  return {
    ...facts,
    status: incoming === undefined ? status : {...status, wsrep_incoming_addresses: listed(incoming)},
    configuredAddress: address === null ? null : listed(address),
  };
}

function existing(units: ReadonlyMap<string, UnitFacts>, name: string): UnitFacts {
  return units.get(name) ?? {unit: name, active: 'not-found', sub: '', mainPid: 0, restarts: 0, enabled: ''};
}

type SqlAnswer = Pick<GaleraFacts, 'status' | 'variables'> & {readonly error: Text | null};

/** A server that does not answer is a fact, not a lost reading: its files say more. A lost connection is a lost reading. */
async function askSql(reader: HostReader, signal: AbortSignal): Promise<SqlAnswer> {
  try {
    const [status, variables] = await Promise.all([
      reader.query(catalogue.galeraStatusQuery, signal, {timeoutMs: sqlTimeoutMs}),
      reader.query(catalogue.galeraVariablesQuery, signal, {timeoutMs: sqlTimeoutMs}),
    ]);
    return {status: pairs(status), variables: pairs(variables), error: null};
  } catch (thrown) {
    if (!isHpchaError(thrown) || thrown.code === 'cancelled' || thrown.code === 'bug') throw thrown;
    return {status: null, variables: null, error: thrown.what};
  }
}

function pairs(rows: readonly Readonly<Record<string, string | null>>[]): Readonly<Record<string, string>> {
  return Object.fromEntries(rows.map((row) => [row['Variable_name'] ?? '', row['Value'] ?? '']));
}

/** `pgrep -l`: pid and command name. Exit 1 with no lines means that none runs. */
function processOf(text: string, unit: UnitFacts, answers: boolean): GaleraFacts['process'] {
  const names = text.split('\n').flatMap((line) => /^\d+ (\S+)/.exec(line)?.[1] ?? []);
  if (names.some((name) => /^wsrep_sst|^mariabackup$|^mariadb-backup$|^mbstream$/.test(name))) return 'sst';
  if (names.some((name) => name === 'mariadbd' || name === 'mysqld')) return 'running';
  // systemd or SQL say that it runs and pgrep does not see it: then we do not know, and that is not "none".
  return isRunning(unit) || answers ? 'unknown' : 'none';
}

function fileFacts(
  answers: Answers,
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
  const text = mustHave(answers, catalogue.galeraLinesCommand(), reader.host).stdout;
  const lines =
    linesByFile(text).get(`${catalogue.datadir}/grastate.dat`) ?? (listing.files.has('grastate.dat') ? [] : null);
  const grastate = parseGrastate(lines);
  const settings = options === null ? parseGaleraConfig(text) : galeraSettings(options, version);
  const asked = options?.get(catalogue.bootstrapEnvironment)?.some((line) => line.includes('new-cluster')) === true;
  const environment = mustHave(answers, managerCommand(), reader.host).stdout;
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
      ...(asked ? [catalogue.bootstrapEnvironment] : []),
      ...settings.newCluster,
      ...(bootstrapsByEnvironment(environment) ? ['systemd environment: _WSREP_NEW_CLUSTER'] : []),
    ],
    datadir: datadirOf(listing, joined),
    databases: listing.present ? listing.databases : null,
  };
}

function datadirOf(listing: DatadirListing, joined: boolean): GaleraFacts['datadir'] {
  if (!listing.present || listing.files.size === 0) return 'absent';
  return joined || listing.databases.length > 0 ? 'data' : 'fresh';
}

// Reads MariaDB's option files as the server does (mysys/my_default.c): includes, groups, comments, quotes; the last line wins.

export type GaleraFileSettings = {
  readonly on: boolean | null;
  readonly address: string | null;
  readonly name: string | null;
  /** `file: line` of every wsrep_new_cluster that would make a start a bootstrap. */
  readonly newCluster: readonly string[];
  readonly addressFile?: string;
  readonly datadir?: string;
};

const entries = ['/etc/my.cnf', '/etc/mysql/my.cnf'];

export function mariadbInclude({text}: OptionLine): string | undefined {
  const [, folder, path] = /^!include(dir)?\s(.*)/.exec(text.trim()) ?? [];
  return path === undefined ? undefined : posix.resolve('/', path.trim(), folder === undefined ? '' : '*.cnf');
}

/** `version`: of the server, for groups such as `[mariadb-10.11]`; where it is not known, every such group counts. */
export function galeraSettings(files: OptionFiles, version?: string): GaleraFileSettings {
  let settings: GaleraFileSettings = {on: null, address: null, name: null, newCluster: []};
  const groups = new Map<string, string>();
  for (const {file, text} of entries.flatMap((entry) => inReadingOrder(files, entry, mariadbInclude))) {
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

/** For an account whose sudoers file allows `galera-lines` only, which has no groups and includes: Debian's layout is assumed. */
export function parseGaleraConfig(text: string): GaleraFileSettings {
  const files = new Map([...linesByFile(text)].map(([file, lines]) => [file, ['[mysqld]', ...lines]]));
  const includes = ['!includedir /etc/mysql/conf.d', '!includedir /etc/mysql/mariadb.conf.d'];
  return galeraSettings(files.set('/etc/mysql/my.cnf', [...(files.get('/etc/mysql/my.cnf') ?? []), ...includes]));
}
