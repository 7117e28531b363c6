// What the canaries write and where. All names are specific to one run and lie in locations reserved for drills
// (docs/development/services.md#drill-engine).

import {createHash} from 'node:crypto';
import {type Argv, script} from '../../../base/core/argv.ts';
import type {ClusterConfig} from '../../config/schema.ts';

export const canaryDatabase = 'hpcha_drill';
export const canaryUser = 'hpcha_drill';

/** The short name of a stream in the canary data, derived from its index in the drill. */
export function streamShortName(index: number): string {
  return `s${index}`;
}

export function insertSql(run: string, index: number, seq: number): string {
  return `INSERT INTO ${canaryDatabase}.canary (run, stream, seq) VALUES ('${run}', '${streamShortName(index)}', ${seq})`;
}

export const createSql: readonly string[] = [
  `CREATE DATABASE IF NOT EXISTS ${canaryDatabase}`,
  `CREATE TABLE IF NOT EXISTS ${canaryDatabase}.canary (run CHAR(12), stream VARCHAR(8), seq INT, PRIMARY KEY (run, stream, seq)) ENGINE=InnoDB`,
];

/**
 * Only the password's hash is sent (mysql_native_password, SHA1 of SHA1). The account may only insert and select in the
 * canary database.
 */
export function accountSql(password: string): readonly string[] {
  const firstHash = createHash('sha1').update(password).digest();
  const hash = `*${createHash('sha1').update(firstHash).digest('hex').toUpperCase()}`;
  return [
    `DROP USER IF EXISTS '${canaryUser}'@'%'`,
    `CREATE USER '${canaryUser}'@'%' IDENTIFIED BY PASSWORD '${hash}'`,
    `GRANT SELECT, INSERT ON ${canaryDatabase}.* TO '${canaryUser}'@'%'`,
  ];
}

export const removeSql: readonly string[] = [
  `DROP USER IF EXISTS '${canaryUser}'@'%'`,
  `DROP DATABASE IF EXISTS ${canaryDatabase}`,
];

/**
 * The keys are spread over this many hash slots, so that every master of a Redis Cluster has some and the loss of any
 * master is noticed.
 */
const redisSlots = 24;

/** The index of the hash slot that an attempt writes to. */
export function redisSlot(seq: number): number {
  return seq % redisSlots;
}

export function redisKey(run: string, index: number, seq: number): string {
  return `hpcha:drill:{${run}-${redisSlot(seq)}}:${streamShortName(index)}#${seq}`;
}

/** Canary keys expire after this time, in case the cleanup never runs. */
export const redisKeySeconds = 3600;

export function fileDirectory(config: ClusterConfig, run: string): string {
  return `${config.storage.gluster.mount_point}/.hpcha/drill/${run}`;
}

/** The file is created with O_EXCL. The write is acknowledged only after the file and its directory are on disk. */
export function fileArgv(directory: string, seq: number): Argv {
  return script('hpcha-drill-file', 'set -eC; printf %s "$2" > "$1/$2"; sync "$1/$2" "$1"', directory, String(seq));
}

export function jobNamePrefix(run: string): string {
  return `hpcha-drill-${run}-`;
}

/**
 * The job is held and deferred for a week, so it never runs. Its name identifies the attempt, because sites often
 * prescribe the comment. `holdJob` is the command that submits a held job.
 */
export function jobArgv(holdJob: Argv, run: string, index: number, seq: number): Argv {
  return [...holdJob, '--begin=now+7days', `--job-name=${jobNamePrefix(run)}${streamShortName(index)}#${seq}`];
}
