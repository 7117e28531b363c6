// Creates the database and directories that the canaries write to, reads them back on every node, and removes them.

import {randomBytes} from 'node:crypto';
import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import type {Attempt} from '../../../base/core/drill/attempt.ts';
import type {CanaryService, DrillSpec} from '../../../base/core/drill/drill.ts';
import type {FinalReads} from '../../../base/core/drill/write-loss.ts';
import {toHpchaError} from '../../../base/core/error.ts';
import type {HostName} from '../../../base/core/service.ts';
import {slurmBinDirectory} from '../../../base/core/slurm-conf.ts';
import {t} from '../../../base/text/phrases.ts';
import {commandFailed} from '../operations/contract.ts';
import {
  accountSql,
  canaryDatabase,
  createSql,
  fileDirectory,
  jobNamePrefix,
  removeSql,
  streamShortName,
} from './canary-data.ts';
import type {DrillDeps} from './drill-deps.ts';
import {readOnEachHost, serviceHosts} from './final-read.ts';
import {clearRedis, readRedis} from './redis-canary-keys.ts';

/** Returns the password of the canary's database account. */
export async function makeCanaryStores(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<string> {
  const password = randomBytes(18).toString('base64url');
  const [database] = serviceHosts(deps, 'mariadb').filter((host) => host !== spec.target);
  if (database !== undefined) {
    const {writer} = deps.connection(database);
    for (const sql of [...createSql, ...accountSql(password)])
      await writer.sql(sql, deps.permit, signal, {timeoutMs: 15_000});
  }
  const directories = spec.streams.flatMap(({way}, index) => (way.kind === 'file' ? [streamShortName(index)] : []));
  const [mount] = serviceHosts(deps, 'glusterfs').filter((host) => host !== spec.target);
  if (mount !== undefined && directories.length > 0) {
    const make = programText('drill/make-folders.sh');
    const argv = script('hpcha-drill-places', make, fileDirectory(deps.support.config, deps.runId), ...directories);
    await mustRun(mount, argv, deps, signal);
  }
  return password;
}

type Reads = Partial<Record<CanaryService, FinalReads>>;

/**
 * Reads each node's own replica. A node that does not respond has no entry, because that proves neither loss nor
 * health.
 */
export async function readCanaryStores(
  spec: DrillSpec,
  attempts: readonly Attempt[],
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<Reads> {
  const names = new Map(spec.streams.map(({id}, index) => [streamShortName(index), id]));
  const toAttemptKeys = (text: string): readonly string[] => {
    const [shortName = '', seq = ''] = text.split('#');
    const stream = names.get(shortName);
    return stream === undefined ? [`${text} of an unknown stream`] : [`${stream}#${seq}`];
  };
  const [mariadb, glusterfs, redis, slurm] = await Promise.all([
    readOnEachHost(serviceHosts(deps, 'mariadb'), deps, async (host) =>
      (await readRows(host, deps, signal)).flatMap(toAttemptKeys),
    ),
    readOnEachHost(serviceHosts(deps, 'glusterfs'), deps, async (host) =>
      (await readFiles(host, deps, signal)).flatMap(toAttemptKeys),
    ),
    readRedis(spec, attempts, deps, signal),
    readOnEachHost(serviceHosts(deps, 'slurm').slice(0, 1), deps, async (host) =>
      (await readJobs(host, deps, signal)).flatMap(toAttemptKeys),
    ),
  ]);
  return {mariadb, glusterfs, redis, slurm};
}

/** wsrep_sync_wait makes this node apply everything that the others have committed before it runs the query. */
async function readRows(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<readonly string[]> {
  const {writer} = deps.connection(host);
  const options = {timeoutMs: 30_000};
  await writer.sql('SET SESSION wsrep_sync_wait = 7', deps.permit, signal, options);
  const sql = `SELECT CONCAT(stream, '#', seq) AS name FROM ${canaryDatabase}.canary WHERE run = '${deps.runId}'`;
  const rows = await writer.sql(sql, deps.permit, signal, options);
  return rows.flatMap(({name}) => (name === null || name === undefined ? [] : [name]));
}

/**
 * A file's content must equal its name. Otherwise the content is appended to the key, so that the write counts as lost.
 */
async function readFiles(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<readonly string[]> {
  const probeScript =
    'cd "$1" && find . -type f -print0 | xargs -0 -r awk \'FNR==1{n=FILENAME; sub(/^\\.\\//,"",n); split(n,p,"/"); print p[1] "#" p[2] (p[2]==$0?"":"≠" $0)}\'';
  const argv = script('hpcha-drill-files', probeScript, fileDirectory(deps.support.config, deps.runId));
  const output = await deps.connection(host).inspector.inspect(argv, {timeoutMs: 60_000}, signal);
  if (output.exitCode !== 0) throw commandFailed(host, argv, output);
  return output.stdout.split('\n').filter((line) => line !== '');
}

/** Prints the rest of each job name that begins with $2. $1 is the directory of Slurm's programs. */
const listJobs = 'names=$("$1"squeue --noheader --format=%j) && printf \'%s\\n\' "$names" | sed -n "s/^$2//p"';

async function readJobs(host: HostName, deps: DrillDeps, signal: AbortSignal): Promise<readonly string[]> {
  const argv = script('hpcha-drill-read-jobs', listJobs, slurmBin(deps), jobNamePrefix(deps.runId));
  const output = await deps.connection(host).inspector.inspect(argv, {timeoutMs: 30_000}, signal);
  if (output.exitCode !== 0) throw commandFailed(host, argv, output);
  return output.stdout.split('\n').filter((line) => line !== '');
}

/**
 * Cancels all drill jobs, including those of a killed drill. $1 is the directory of Slurm's programs.
 *
 * Job names are truncated after the prefix, because sbatch accepts multi-line names. A crafted name could otherwise add
 * a line with another user's job ID, and root would cancel that job.
 */
const cancelJobs =
  '"$1"squeue --noheader --format="%i %12j" | awk \'$2 == "hpcha-drill-" {print $1}\' | xargs -r "$1"scancel';

/**
 * Each cleanup is attempted independently, and every failure is reported. Leftovers can be recognised by their names.
 */
export async function clearCanaryStores(
  spec: DrillSpec,
  attempts: readonly Attempt[],
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<void> {
  const {config} = deps.support;
  const [database] = serviceHosts(deps, 'mariadb');
  const [mount] = serviceHosts(deps, 'glusterfs');
  const [client] = serviceHosts(deps, 'slurm');
  const work: (readonly [HostName, () => Promise<unknown>])[] = [];
  if (database !== undefined) {
    work.push([
      database,
      async () => {
        for (const sql of removeSql)
          await deps.connection(database).writer.sql(sql, deps.permit, signal, {timeoutMs: 30_000});
      },
    ]);
  }
  if (mount !== undefined) {
    // The lock allows only one drill at a time, so any other data here belongs to a killed drill. The directory itself
    // is kept. If it were removed and created again while a brick is down, the bricks would have two different
    // directories of the same name.
    const shared = fileDirectory(config, deps.runId).replace(/\/[^/]+$/, '');
    const argv = ['find', shared, '-mindepth', '1', '-delete'] as const;
    work.push([mount, () => mustRun(mount, argv, deps, signal)]);
  }
  if (client !== undefined && spec.streams.some(({way}) => way.kind === 'job')) {
    work.push([client, () => mustRun(client, script('hpcha-drill-jobs', cancelJobs, slurmBin(deps)), deps, signal)]);
  }
  for (const host of serviceHosts(deps, 'redis'))
    work.push([host, () => clearRedis(host, spec, attempts, deps, signal)]);
  await Promise.all(
    work.map(async ([host, act]) => {
      try {
        await act();
      } catch (thrown) {
        deps.progress(
          t('cannot remove the canary data on {host}: {why}', {host, why: toHpchaError(thrown, host).text}),
        );
      }
    }),
  );
}

function slurmBin({support: {config}}: DrillDeps): string {
  return slurmBinDirectory(config.slurm.prefix);
}

async function mustRun(
  host: HostName,
  argv: readonly [string, ...string[]],
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<void> {
  const output = await deps.connection(host).writer.run(argv, deps.permit, {timeoutMs: 60_000}, signal);
  if (output.exitCode !== 0) throw commandFailed(host, argv, output);
}
