// Reads one job with its resource usage, its script and the end of its output.

import {cleanText} from '../../base/core/clean-text.ts';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {Job} from '../../base/core/job.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {readJobUsage} from '../../base/core/slurm/job-usage.ts';
import {findJob, readScript} from '../../base/core/slurm/jobs.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {parseJobId, type SlurmJobId} from '../../base/core/slurm-job.ts';
import type {JobDetail, JobFile, JobUsage, Part} from '../../base/core/workload.ts';
import {t} from '../../base/text/phrases.ts';
import {hostNamed} from '../config/hosts.ts';
import {lastOutput} from '../transport/errors.ts';
import type {SlurmClient} from './slurm-client.ts';

const maxFileBytes = 64 * 1024;
/** A node or a mount that hangs must not keep the other parts from being shown. */
const partTimeoutMs = 5000;

const unread = (why: Text): Part<never> => ({isRead: false, why});

/** Rejects with `usage` if Slurm does not know the job. */
export async function readJobDetail(slurm: SlurmClient, id: string): Promise<JobDetail> {
  const job = await findJob(slurm, requireJobId(id), {
    hasAccounting: slurm.source.config.slurm.accounting,
    needsOutputs: true,
  });
  if (job === null) throw new HpchaError({code: 'usage', where: 'jobs', what: t('Slurm knows no job {id}', {id})});
  const partOf = <T>(read: Promise<Part<T>>): Promise<Part<T>> =>
    read.catch((thrown: unknown) => unread(toHpchaError(thrown, slurm.host).text));
  const output = partOf(readOutput(slurm, job, job.stdout));
  const [usage, script, stdout, stderr] = await Promise.all([
    partOf(readUsage(slurm, job)),
    partOf(readScriptStart(slurm, job)),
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

async function readUsage(slurm: SlurmClient, job: Job): Promise<Part<JobUsage>> {
  if (job.phase === 'waiting') return unread(t('the job has not started'));
  const hasAccounting = slurm.source.config.slurm.accounting;
  const options = {hasAccounting, timeoutMs: partTimeoutMs};
  return {isRead: true, ...(await readJobUsage(slurm, job, options))};
}

async function readScriptStart(slurm: SlurmClient, job: Job): Promise<Part<JobFile>> {
  const text = await readScript(slurm, job, {timeoutMs: partTimeoutMs});
  if (text === null) return unread(t('Slurm no longer has the script'));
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
