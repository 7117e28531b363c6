// Reads one job with its resource usage, its script and the end of its output.

import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {Job} from '../../base/core/job.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {pickJob} from '../../base/core/slurm/pick-job.ts';
import {bytesOf, cpuSecondsOf, tresValue} from '../../base/core/slurm/values.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {jobToQuery, parseJobId, type SlurmJobId} from '../../base/core/slurm-job.ts';
import type {JobDetail, JobFile, JobUsage, Part} from '../../base/core/workload.ts';
import {t} from '../../base/text/phrases.ts';
import {hostNamed} from '../config/hosts.ts';
import {lastOutput} from '../transport/errors.ts';
import {cleanText} from '../transport/output.ts';
import {readFinishedJobs, readQueue} from './read-jobs.ts';
import type {SlurmClient} from './slurm-client.ts';

const maxFileBytes = 64 * 1024;
/** A node or a mount that hangs must not keep the other parts from being shown. */
const partTimeoutMs = 5000;

const unread = (why: Text): Part<never> => ({isRead: false, why});

/** Rejects with `usage` if Slurm does not know the job. */
export async function readJobDetail(slurm: SlurmClient, id: string): Promise<JobDetail> {
  const job = await findJob(slurm, id);
  const partOf = <T>(read: Promise<Part<T>>): Promise<Part<T>> =>
    read.catch((thrown: unknown) => unread(toHpchaError(thrown, slurm.host).text));
  const output = partOf(readOutput(slurm, job, job.stdout));
  const [usage, script, stdout, stderr] = await Promise.all([
    partOf(readUsage(slurm, job)),
    partOf(readScript(slurm, job)),
    output,
    job.stderr === job.stdout ? output : partOf(readOutput(slurm, job, job.stderr)),
  ]);
  return {job, usage, script, stdout, stderr};
}

function requireJobId(id: string): SlurmJobId {
  const parsed = parseJobId(id);
  if (parsed !== null) return parsed;
  throw new HpchaError({code: 'usage', where: 'jobs', what: t('{id} is not a job ID as squeue prints it', {id})});
}

async function findJob(slurm: SlurmClient, id: string): Promise<Job> {
  const requested = requireJobId(id);
  const job = jobToQuery(requested);
  const found =
    pickJob(await readQueue(slurm, {job}), requested) ??
    (slurm.source.config.slurm.accounting ? pickJob(await readFinishedJobs(slurm, {job, days: 1}), requested) : null);
  if (found !== null) return found;
  throw new HpchaError({code: 'usage', where: 'jobs', what: t('Slurm knows no job {id}', {id})});
}

/** sstat reports the running steps, and sacct those that have finished. */
async function readUsage(slurm: SlurmClient, job: Job): Promise<Part<JobUsage>> {
  if (job.phase === 'waiting') return unread(t('the job has not started'));
  const common = ['--noheader', '--parsable2', `--jobs=${jobToQuery(requireJobId(job.id))}`];
  const options = {timeoutMs: partTimeoutMs};
  const outputs = await Promise.all([
    slurm.source.config.slurm.accounting
      ? slurm.run('sacct', [...common, '--format=JobID,TRESUsageInTot,AllocTRES,TotalCPU'], options)
      : '',
    job.phase === 'running'
      ? slurm.run('sstat', [...common, '--allsteps', '--format=JobID,TRESUsageInTot'], options)
      : '',
  ]);
  return {isRead: true, ...parseUsage(outputs.join('\n'))};
}

/**
 * Each line has the ID of the job or of a step, and its sampled usage. A line of sacct also has the allocated resources
 * and the exact CPU time, which is 0 until the step has finished.
 */
export function parseUsage(output: string): JobUsage {
  const rows = output.split('\n').map((line) => line.split('|'));
  const steps = rows.filter(([id = '']) => id.includes('.'));
  const cpuTimes = steps.flatMap(
    ([, used = '', , exact = '']) => (cpuSecondsOf(exact) || cpuSecondsOf(tresValue(used, 'cpu'))) ?? [],
  );
  const peaks = steps.flatMap(([, used = '']) => bytesOf(tresValue(used, 'mem')) ?? []);
  const allocated = rows.find(([id = '']) => id !== '' && !id.includes('.'))?.[2] ?? '';
  return {
    cpuSeconds: cpuTimes.length === 0 ? null : cpuTimes.reduce((sum, seconds) => sum + seconds),
    memoryBytes: peaks.length === 0 ? null : peaks.reduce((most, bytes) => Math.max(most, bytes)),
    requestedMemoryBytes: bytesOf(tresValue(allocated, 'mem')),
    gpus: Number(tresValue(allocated, 'gres/gpu')) || 0,
  };
}

/** slurmctld has the script until it purges the job. The accounting has it only with AccountingStoreFlags=job_script. */
async function readScript(slurm: SlurmClient, job: Job): Promise<Part<JobFile>> {
  const id = requireJobId(job.id);
  const options = {timeoutMs: partTimeoutMs};
  const current = await slurm.attempt('scontrol', ['write', 'batch_script', id.job, '-'], options);
  const stored =
    current.exitCode !== 0 || current.stdout === ''
      ? await slurm.attempt('sacct', ['--batch-script', `--jobs=${id.job}`], options)
      : current;
  const start = stored.stdout.search(/^#!/m);
  if (start < 0)
    return unread(
      job.phase === 'ended' ? t('Slurm no longer has the script') : slurm.failure('scontrol', current).what,
    );
  const text = stored.stdout.slice(start);
  return {
    isRead: true,
    text: cleanText(text.slice(0, maxFileBytes)),
    isCut: text.length > maxFileBytes,
    host: slurm.host,
  };
}

/** The file is on shared storage, or else on a local disk of the job's first node. */
async function readOutput(slurm: SlurmClient, job: Job, path: string | null): Promise<Part<JobFile>> {
  if (job.phase === 'waiting') return unread(t('the job has not started'));
  if (path === null || path === '/dev/null') return unread(t('the job has no output file'));
  const shared = await readAsOwner(slurm, slurm.host, job.user, path);
  const [node] = expandHostlist(job.nodeList ?? '');
  const isKnownNode = node !== undefined && hostNamed(slurm.source.config, node) !== undefined;
  return shared.isRead || !isKnownNode ? shared : readAsOwner(slurm, node, job.user, path);
}

/** The job's owner chooses the path, so it is never opened with more privileges than the owner has. */
async function readAsOwner(slurm: SlurmClient, host: HostName, user: string, path: string): Promise<Part<JobFile>> {
  const {config, transport, maySudo} = slurm.source;
  if (!maySudo && hostNamed(config, host)?.ssh.user !== 'root')
    return unread(t('--watch does not use sudo, which is needed to read the files of {user}', {user}));
  const {exitCode, stdout, stderr} = await transport
    .connection(host)
    .inspector.inspect(
      ['tail', '-c', String(maxFileBytes), '--', path],
      {user, timeoutMs: partTimeoutMs},
      slurm.signal,
    );
  if (exitCode !== 0) return unread(`${host}: ${lastOutput(stderr)}`);
  // Sanitising has removed an unknown number of bytes, so a text near the limit counts as truncated.
  return {isRead: true, text: stdout, isCut: Buffer.byteLength(stdout) > maxFileBytes * 0.9, host};
}
