// The read commands for MariaDB with Galera: units, files, status, and the records that a recovery uses.

import {comparisonFile, comparisonTimerFile} from '../../base/core/galera-comparison.ts';
import {candidateDirectory, heldFile} from '../../base/core/galera-recovery.ts';
import {maintenanceRecordFile} from '../../base/core/maintenance-record.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {inProgressDirectory} from '../../base/core/written-files.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {nowFile} from '../glusterfs/commands.ts';
import {defineCommand, systemdManagerCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';

export const datadir = '/var/lib/mysql';
/** The compiled default of Debian's packages from 11.8.6-5. No option file shows it. */
export const newDefaultDatadir = '/var/lib/mariadb';
export const bootstrapFlag = '/run/mariadb-wsrep-new-cluster';

export const serverUnit = 'mariadb.service';
export const arbitratorUnit = 'garb.service';
export const galeraUnits = [serverUnit, arbitratorUnit] as const;

/** Queries the server unit and the arbitrator unit. */
export function galeraUnitsCommand(): ReadCommand {
  return unitShowCommand('galera-units', galeraUnits);
}

/** Matches by command name, never by arguments. Arguments may contain secrets, and would match this command itself. */
export function galeraProcessesCommand(): ReadCommand {
  const names = 'mariadbd|mysqld|wsrep_sst_.*|mariabackup|mariadb-backup|mbstream';
  return defineCommand('galera-processes', ['pgrep', '-l', '-x', names], {acceptedExitCodes: [0, 1]});
}

/** Lists type, size and name of the data directory's entries, and the flag file that turns a start into a bootstrap. */
export function galeraFilesCommand(): ReadCommand {
  const argv = ['find', '-H', datadir, bootstrapFlag, '-maxdepth', '1', '-printf', '%y %s %p\\n'] as const;
  return defineCommand('galera-files', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

/** Runs only if /var/lib/mysql is empty and no option file names a data directory. */
export function galeraNewDefaultFilesCommand(): ReadCommand {
  const argv = ['find', '-H', newDefaultDatadir, '-maxdepth', '1', '-printf', '%y %s %p\\n'] as const;
  return defineCommand('galera-new-default-files', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

/** Reads grastate.dat and selected lines of the option files. Their other lines may contain secrets. */
export function galeraLinesCommand(): ReadCommand {
  const settings = '[[:space:]]*wsrep[-_](on|cluster[-_]address|cluster[-_]name|new[-_]cluster)[[:space:]]*(=|$)';
  const keys = `^(${settings}|[[:space:]]*(uuid|seqno|safe_to_bootstrap)[[:space:]]*:)`;
  const files = [`${datadir}/grastate.dat`, '/etc/mysql/my.cnf', '/etc/mysql/conf.d', '/etc/mysql/mariadb.conf.d'];
  return defineCommand('galera-lines', ['grep', '-rHsE', keys, ...files], {
    privileged: true,
    acceptedExitCodes: [0, 1, 2],
  });
}

/** The file in which MariaDB 10.11.18 stores the request made by `galera_new_cluster`. */
export const bootstrapEnvironment = '/run/mysqld/wsrep-new-cluster';
/** The name of the request that older versions of `galera_new_cluster` store in systemd's environment. */
export const bootstrapVariable = 'systemd environment: _WSREP_NEW_CLUSTER';
export const optionRoots = ['/etc/my.cnf', '/etc/my.cnf.d', '/etc/mysql', bootstrapEnvironment] as const;

/** Reads the groups, includes and relevant options from these files and directories. */
export function galeraOptionsCommand(paths: readonly string[] = optionRoots): ReadCommand {
  const keys =
    '^[[:space:]]*([[]|!include|datadir|([a-z]*[-_])*wsrep[-_](on|cluster[-_]address|cluster[-_]name|new[-_]cluster))';
  return defineCommand('galera-options', ['grep', '-RHasiE', keys, ...paths], {
    privileged: true,
    acceptedExitCodes: [0, 1, 2],
  });
}

/** Reads only grastate.dat. Checks use it before and after a start. */
export function galeraStateCommand(): ReadCommand {
  return defineCommand('galera-state', ['grep', '-Hs', '', `${datadir}/grastate.dat`], {
    privileged: true,
    acceptedExitCodes: [0, 1, 2],
  });
}

/** Exits with 2 if there has been no comparison. */
export function galeraComparisonCommand(): ReadCommand {
  return defineCommand('galera-comparison', ['grep', '-as', '', comparisonFile], {
    privileged: true,
    acceptedExitCodes: [0, 2],
  });
}

/** Prints when the nightly comparison was set up. Exits with 1 if it never was. */
export function galeraComparisonTimerCommand(): ReadCommand {
  return defineCommand('galera-comparison-timer', ['stat', '-c', '%Y', comparisonTimerFile], {
    acceptedExitCodes: [0, 1],
  });
}

/** The commands of every reading, in addition to the SQL queries. */
export function galeraCommands(): readonly ReadCommand[] {
  return [
    galeraUnitsCommand(),
    galeraProcessesCommand(),
    galeraFilesCommand(),
    galeraLinesCommand(),
    galeraOptionsCommand(),
    systemdManagerCommand(),
  ];
}

/**
 * Both queries work in a non-Primary component, where other statements are refused
 * (docs/development/services.md#galera-facts).
 */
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

/** The directory is under /run, so that its records do not survive a reboot. */
export const evidenceDirectory = '/run/hpcha/galera';
/** Contains `UUID SEQNO` or `error REASON`. It is valid only while it is newer than the redo log. */
export const recoveredFile = `${evidenceDirectory}/recovered`;
/** Names the component that stayed non-Primary during a wait. */
export const waitedFile = `${evidenceDirectory}/waited`;
/** Names the saved view with which starting all nodes together has already failed. */
export const viewTriedFile = `${evidenceDirectory}/view-tried`;
export const savedViewFile = `${datadir}/gvwstate.dat`;
export const lastOutFile = '/var/lib/hpcha/galera-last-out';
/** Every start of the server writes this file, which invalidates any seqno recovered earlier. */
export const redoLogFile = `${datadir}/ib_logfile0`;

export function galeraRecordsCommand(): ReadCommand {
  const argv = ['grep', '-Hs', '', recoveredFile, waitedFile, viewTriedFile, savedViewFile, lastOutFile] as const;
  return defineCommand('galera-records', argv, {privileged: true, acceptedExitCodes: [0, 1, 2]});
}

/** Reads the modification times of the records and of the redo log, and the current time from the same clock. */
export function galeraRecordTimesCommand(): ReadCommand {
  const argv = ['stat', '-c', '%n %.9Y', recoveredFile, waitedFile, redoLogFile, nowFile] as const;
  return defineCommand('galera-record-times', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

export function galeraServerAgeCommand(): ReadCommand {
  return defineCommand('galera-server-age', ['ps', '-C', 'mariadbd,mysqld', '-o', 'etimes='], {
    acceptedExitCodes: [0, 1],
  });
}

/** Lists the marker files that the automatic recovery respects. A missing directory is not an error. */
export function galeraMarkerFilesCommand(): ReadCommand {
  const markers = [heldFile, candidateDirectory, inProgressDirectory, maintenanceRecordFile];
  const argv = ['find', ...markers, '-maxdepth', '1', '-type', 'f'] as const;
  return defineCommand('galera-marks', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

/**
 * Succeeds even if the server refuses the login, which proves that it is alive (mariadb-admin(1), ping). Exit code 1
 * means that no server responds.
 */
export function galeraPeerCommand(address: string): ReadCommand {
  const argv = [
    'mariadb-admin',
    `--host=${address}`,
    '--protocol=tcp',
    '--connect-timeout=2',
    '--user=hpcha_probe',
    'ping',
  ];
  return defineCommand(`galera-peer-${address}`, ['timeout', '4', ...argv], {
    acceptedExitCodes: [0, 1, 124],
    timeoutMs: 5_000,
  });
}

/** Tests the Galera port. A server that waits for its component, or is a joiner, is alive but has no open SQL port. */
export function galeraGroupCommand(address: string): ReadCommand {
  const argv = ['timeout', '2', 'bash', '-c', ': <"/dev/tcp/$0/4567"', address] as const;
  return defineCommand(`galera-group-${address}`, argv, {acceptedExitCodes: [0, 1, 124]});
}

export function galeraRecoveryCommands(config: ClusterConfig): readonly ReadCommand[] {
  const peers = config.nodes.controllers.filter(({services}) => services.mariadb);
  return [
    galeraRecordsCommand(),
    galeraRecordTimesCommand(),
    galeraServerAgeCommand(),
    galeraMarkerFilesCommand(),
    ...peers.flatMap(galeraPeerCommands),
  ];
}

/** A server that is cut off from one network is still alive, so both are tried. */
export function galeraPeerCommands(peer: ControllerConfig): readonly ReadCommand[] {
  return [...new Set([peer.ip_address, replicationAddress(peer)])].flatMap((address) => [
    galeraPeerCommand(address),
    galeraGroupCommand(address),
  ]);
}
