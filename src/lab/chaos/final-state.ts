// Reads back what the load wrote, and releases a sample of the held jobs.

import {comparisonCommand, comparisonExitCodes} from '../../base/core/galera-comparison.ts';
import {
  allHosts,
  asUser,
  attemptOn,
  type Campaign,
  dataFunction,
  failureOf,
  holdsWithin,
  JOB_LOG,
  JOB_NAME_PREFIX,
  LOAD_USER,
} from './campaign-context.ts';
import {jobSample} from './checks/job-sample.ts';
import type {FinalState, JobStart, QueuedJob, ReadBack, UnsyncedItem} from './history.ts';

const SAMPLE_MS = 120_000;

async function readLines(
  campaign: Campaign,
  host: string,
  argv: readonly string[],
  seconds = 60,
): Promise<ReadBack<string>> {
  const outcome = await attemptOn(campaign, host, argv, seconds);
  if (outcome.exitCode !== 0) return {host, error: failureOf(outcome)};
  return {host, items: outcome.stdout.split('\n').filter((line) => line !== '')};
}

function mapFields<T>(read: ReadBack<string>, parse: (fields: readonly string[]) => T): ReadBack<T> {
  return 'error' in read ? read : {host: read.host, items: read.items.map((line) => parse(line.split(' ')))};
}

export async function readQueue(campaign: Campaign): Promise<ReadBack<QueuedJob>> {
  const squeue = ['squeue', '--noheader', '--user', LOAD_USER, '--states', 'all', '--format', '%A %j %T'];
  const read = await readLines(campaign, campaign.nodes[0], squeue);
  return mapFields(read, ([jobId, key = '', state = '']) => ({jobId: Number(jobId), key, state}));
}

function readJobStarts(campaign: Campaign): Promise<readonly ReadBack<JobStart>[]> {
  return Promise.all(
    campaign.nodes.map(async (node) =>
      mapFields(await readLines(campaign, node, ['cat', JOB_LOG]), ([key = '', jobId, at]) => ({
        key,
        jobId: Number(jobId),
        at: Number(at),
      })),
    ),
  );
}

function readRows(campaign: Campaign, host: string): Promise<ReadBack<string>> {
  const query = 'SET wsrep_sync_wait = 1; SELECT id FROM hpcha_chaos.written';
  return readLines(campaign, host, ['mariadb', '--skip-column-names', '-e', query]);
}

async function readUnequalTables(campaign: Campaign): Promise<ReadBack<string>> {
  const [host] = campaign.controllers;
  const outcome = await attemptOn(campaign, host, comparisonCommand, 300);
  if (outcome.exitCode === 0) return {host, items: []};
  if (outcome.exitCode === comparisonExitCodes.notEqual) return {host, items: outcome.stdout.trim().split('\n')};
  return {host, error: failureOf(outcome)};
}

/** A file counts only if its content is its name. A file that cannot be read is then missing from the result. */
async function readFiles(campaign: Campaign, host: string): Promise<ReadBack<string>> {
  const script = 'cd "$1" && ls > /dev/null && { grep -sH "" -- *; [ $? -le 2 ]; }';
  const read = await readLines(campaign, host, ['sh', '-c', script, 'sh', campaign.sharedDirectory], 180);
  if ('error' in read) return read;
  const pairs = read.items.map((line) => line.split(':'));
  return {host, items: pairs.flatMap(([name = '', content]) => (name === content ? [name] : []))};
}

async function readUnsynced(campaign: Campaign, host: string): Promise<ReadBack<UnsyncedItem>> {
  const read = await readLines(
    campaign,
    host,
    dataFunction('read_unsynced', `${campaign.sharedDirectory}/unsynced`),
    300,
  );
  return mapFields(read, ([kind, name = '', digest = '']) => (kind === 'file' ? {file: name, digest} : {key: name}));
}

/** In cluster mode, only the master of the set's slot has it. An error in place of the members is a missing key. */
async function readRedisKeys(campaign: Campaign): Promise<readonly ReadBack<string>[]> {
  const command = dataFunction('ask_redis', 'SMEMBERS hpcha-chaos');
  const reads = await Promise.all(campaign.controllers.map((host) => readLines(campaign, host, command)));
  const owners = reads.filter((read) => 'error' in read || !read.items[0]?.startsWith('MOVED '));
  return owners.length > 0 ? owners : reads;
}

/** The long job and unfinished short jobs could otherwise occupy every CPU that the sample needs. */
async function freeCpus(campaign: Campaign, queue: readonly QueuedJob[]): Promise<void> {
  const ids = queue
    .filter(({key}) => key.startsWith(JOB_NAME_PREFIX) && !key.includes('-held-job-'))
    .filter(({state}) => state === 'RUNNING' || state === 'PENDING')
    .map(({jobId}) => String(jobId));
  if (ids.length === 0) return;
  const outcome = await attemptOn(campaign, campaign.nodes[0], asUser(['scancel', '--quiet', ...ids]));
  if (outcome.exitCode !== 0) campaign.log(`scancel: ${failureOf(outcome)}`);
}

async function runSample(campaign: Campaign, sample: readonly QueuedJob[]): Promise<void> {
  if (sample.length === 0) return;
  const idsOf = (jobs: readonly QueuedJob[]): string => jobs.map(({jobId}) => jobId).join(',');
  campaign.log(`releasing ${sample.length} held jobs: ${idsOf(sample)}`);
  let isReleased = false;
  const allStarted = async (): Promise<boolean> => {
    const starts = (await readJobStarts(campaign)).flatMap((read) => ('items' in read ? read.items : []));
    const waiting = sample.filter((job) => !starts.some(({key}) => key === job.key));
    if (waiting.length === 0) return true;
    // Slurm refuses to update a job while slurmdbd is assigning its database index, so a failed release is repeated.
    if (!isReleased) {
      const outcome = await attemptOn(campaign, campaign.nodes[0], asUser(['scontrol', 'release', idsOf(waiting)]));
      isReleased = outcome.exitCode === 0;
      if (!isReleased) campaign.log(`scontrol release: ${failureOf(outcome)}`);
    }
    return false;
  };
  if (!(await holdsWithin(campaign, SAMPLE_MS, allStarted, 2000)))
    campaign.log(`some released jobs did not start in ${SAMPLE_MS / 1000} s`);
}

export async function readFinalState(campaign: Campaign, loadStoppedAt: number): Promise<FinalState> {
  const queue = await readQueue(campaign);
  const released = 'items' in queue ? jobSample(campaign.history, queue.items) : [];
  if ('items' in queue) await freeCpus(campaign, queue.items);
  const [unequalTables, rows, files, unsynced, redisKeys] = await Promise.all([
    readUnequalTables(campaign),
    Promise.all(campaign.controllers.map((host) => readRows(campaign, host))),
    Promise.all(allHosts(campaign).map((host) => readFiles(campaign, host))),
    Promise.all(allHosts(campaign).map((host) => readUnsynced(campaign, host))),
    readRedisKeys(campaign),
    runSample(campaign, released),
  ]);
  const jobStarts = await readJobStarts(campaign);
  return {loadStoppedAt, rows, unequalTables, files, unsynced, redisKeys, queue, released, jobStarts};
}
