// What may be asked about MariaDB with Galera: its units, files and status, and the records that a recovery rests on.

import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {candidateDirectory, heldFile} from '../../core/galera-recovery.ts';
import {underWayFolder} from '../../core/written-files.ts';
import {nowFile} from '../glusterfs/commands.ts';
import {defineCommand, managerCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';

export const datadir = '/var/lib/mysql';
export const bootstrapFlag = '/run/mariadb-wsrep-new-cluster';

export const serverUnit = 'mariadb.service';
export const arbitratorUnit = 'garb.service';
export const galeraUnits = [serverUnit, arbitratorUnit] as const;

/** The server and, on a controller without one, the arbitrator. */
export function galeraUnitsCommand(): ReadCommand {
  return unitShowCommand('galera-units', galeraUnits);
}

/** By command name, never by arguments: those may hold what nobody should see, and would match the look itself. */
export function galeraProcessesCommand(): ReadCommand {
  const names = 'mariadbd|mysqld|wsrep_sst_.*|mariabackup|mariadb-backup|mbstream';
  return defineCommand('galera-processes', ['pgrep', '-l', '-x', names], {answers: [0, 1]});
}

/** Type, size and name of what lies in the data directory, and the flag that makes a start a bootstrap. */
export function galeraFilesCommand(): ReadCommand {
  const argv = ['find', datadir, bootstrapFlag, '-maxdepth', '1', '-printf', '%y %s %p\\n'] as const;
  return defineCommand('galera-files', argv, {privileged: true, answers: [0, 1]});
}

/** grastate.dat, and of the option files only the lines that are safe to see; they also hold what is secret. */
export function galeraLinesCommand(): ReadCommand {
  const settings = '[[:space:]]*wsrep[-_](on|cluster[-_]address|cluster[-_]name|new[-_]cluster)[[:space:]]*(=|$)';
  const keys = `^(${settings}|[[:space:]]*(uuid|seqno|safe_to_bootstrap)[[:space:]]*:)`;
  const files = [`${datadir}/grastate.dat`, '/etc/mysql/my.cnf', '/etc/mysql/conf.d', '/etc/mysql/mariadb.conf.d'];
  return defineCommand('galera-lines', ['grep', '-rHsE', keys, ...files], {privileged: true, answers: [0, 1, 2]});
}

/** Where 10.11.18 keeps what `galera_new_cluster` asks for. */
export const bootstrapEnvironment = '/run/mysqld/wsrep-new-cluster';
export const optionRoots = ['/etc/my.cnf', '/etc/my.cnf.d', '/etc/mysql', bootstrapEnvironment] as const;

/** Groups, includes and the few options that matter, of those files and folders. */
export function galeraOptionsCommand(paths: readonly string[] = optionRoots): ReadCommand {
  const keys =
    '^[[:space:]]*([[]|!include|datadir|([a-z]*[-_])*wsrep[-_](on|cluster[-_]address|cluster[-_]name|new[-_]cluster))';
  return defineCommand('galera-options', ['grep', '-RHasiE', keys, ...paths], {privileged: true, answers: [0, 1, 2]});
}

/** The saved state alone: what a check asks before and after a start. */
export function galeraStateCommand(): ReadCommand {
  return defineCommand('galera-state', ['grep', '-Hs', '', `${datadir}/grastate.dat`], {
    privileged: true,
    answers: [0, 1, 2],
  });
}

/** What one reading asks, beside SQL. */
export function galeraCommands(): readonly ReadCommand[] {
  return [
    galeraUnitsCommand(),
    galeraProcessesCommand(),
    galeraFilesCommand(),
    galeraLinesCommand(),
    galeraOptionsCommand(),
    managerCommand(),
  ];
}

/** Both work in a non-Primary component; every other statement is refused there (docs/services.md#galera-facts). */
export const galeraStatusQuery =
  "SHOW GLOBAL STATUS WHERE Variable_name LIKE 'wsrep\\_%' OR Variable_name IN ('Threads_connected','Uptime')";

const variableNames = [
  'datadir',
  'innodb_autoinc_lock_mode',
  'innodb_flush_log_at_trx_commit',
  'innodb_lock_wait_timeout',
  'max_connections',
  'read_only',
  'version',
  'wsrep_cluster_address',
  'wsrep_cluster_name',
  'wsrep_desync',
  'wsrep_ignore_apply_errors',
  'wsrep_mode',
  'wsrep_node_address',
  'wsrep_node_name',
  'wsrep_on',
  'wsrep_provider_options',
  'wsrep_reject_queries',
  'wsrep_slave_threads',
  'wsrep_sst_method',
];

export const galeraVariablesQuery = `SHOW GLOBAL VARIABLES WHERE Variable_name IN (${variableNames.map((name) => `'${name}'`).join(',')})`;

// What may be asked for a recovery of Galera: the records that this program left, the saved view, and whose server still answers.

/** In /run: evidence that does not outlive a boot. */
export const evidenceDirectory = '/run/hpcha/galera';
/** `UUID SEQNO`, or `error WHY`. Counts only while it is newer than the database's own log. */
export const recoveredFile = `${evidenceDirectory}/recovered`;
/** The component that stayed non-Primary through a wait. */
export const waitedFile = `${evidenceDirectory}/waited`;
/** The saved view with which all nodes were started together in vain. */
export const viewTriedFile = `${evidenceDirectory}/view-tried`;
export const savedViewFile = `${datadir}/gvwstate.dat`;
export const lastOutFile = '/var/lib/hpcha/galera-last-out';
/** Written by every start of the server; what was recovered before that is no evidence any more. */
export const redoLogFile = `${datadir}/ib_logfile0`;

export function galeraRecordsCommand(): ReadCommand {
  const argv = ['grep', '-Hs', '', recoveredFile, waitedFile, viewTriedFile, savedViewFile, lastOutFile] as const;
  return defineCommand('galera-records', argv, {privileged: true, answers: [0, 1, 2]});
}

/** Times of the records and of what would make them worthless; the last file is made by asking, so its time is now. */
export function galeraRecordTimesCommand(): ReadCommand {
  const argv = ['stat', '-c', '%n %.9Y', recoveredFile, waitedFile, redoLogFile, nowFile] as const;
  return defineCommand('galera-record-times', argv, {privileged: true, answers: [0, 1]});
}

export function galeraServerAgeCommand(): ReadCommand {
  return defineCommand('galera-server-age', ['ps', '-C', 'mariadbd,mysqld', '-o', 'etimes='], {answers: [0, 1]});
}

/** The marks that the automatic recovery respects. A directory that does not exist is an answer. */
export function galeraMarksCommand(): ReadCommand {
  const argv = ['find', heldFile, candidateDirectory, underWayFolder, '-maxdepth', '1', '-type', 'f'] as const;
  return defineCommand('galera-marks', argv, {privileged: true, answers: [0, 1]});
}

/** Ends well also where the server refuses the login: then it is alive (mariadb-admin(1), ping). Exit code 1: nobody answers. */
export function galeraPeerCommand(address: string): ReadCommand {
  const argv = [
    'mariadb-admin',
    `--host=${address}`,
    '--protocol=tcp',
    '--connect-timeout=2',
    '--user=hpcha_probe',
    'ping',
  ];
  return defineCommand(`galera-peer-${address}`, ['timeout', '4', ...argv], {answers: [0, 1, 124], timeoutMs: 5_000});
}

/** A server that waits for its component or receives a copy opens no SQL port, and is alive all the same. */
export function galeraGroupCommand(address: string): ReadCommand {
  const argv = ['timeout', '2', 'bash', '-c', ': <"/dev/tcp/$0/4567"', address] as const;
  return defineCommand(`galera-group-${address}`, argv, {answers: [0, 1, 124]});
}

export function galeraRecoveryCommands(config: ClusterConfig): readonly ReadCommand[] {
  const peers = config.nodes.controllers.filter(({services}) => services.mariadb);
  return [
    galeraRecordsCommand(),
    galeraRecordTimesCommand(),
    galeraServerAgeCommand(),
    galeraMarksCommand(),
    ...peers.flatMap(({ip_address}) => [galeraPeerCommand(ip_address), galeraGroupCommand(ip_address)]),
  ];
}
