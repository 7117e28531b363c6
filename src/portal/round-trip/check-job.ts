// Submits a job, follows its events on the WebSocket and verifies its output.

import {retry} from '../../base/system/retry.ts';
import {readText} from './check-files.ts';
import type {Site} from './site-client.ts';
import {type JobEventListener, receiveJobEvents} from './site-socket.ts';
import {checkFailed, fieldOf, type Visitor} from './visitor.ts';

export type JobCheck = {
  readonly site: Site;
  readonly visitor: Visitor;
  readonly signal: AbortSignal;
  readonly account: string;
  readonly name: string;
  readonly partition: string;
  /** The test's directory, on the storage shared with the compute nodes. */
  readonly folder: string;
};

/** Events are polled every 1.5 s and take up to 1 s to reach readers. A busy controller needs longer. */
const firstEventMs = 15_000;
/**
 * An idle node starts the job within seconds. If all nodes are busy, the job is cancelled and reported as unchecked.
 */
const endMs = 40_000;
const settleMs = 10_000;

/**
 * Prints the user and the directory, and writes a file. A compute node need not know the account, in which case id(1)
 * prints the UID and exits with 1.
 */
export const jobScript = '#!/bin/sh\nid -un 2>/dev/null || true\npwd\necho written >made-by-the-job\n';

const endings =
  /^(BOOT_FAIL|CANCELLED|COMPLETED|DEADLINE|FAILED|GONE|NODE_FAIL|OUT_OF_MEMORY|PREEMPTED|REVOKED|TIMEOUT)/;

/** Rejects with the HpchaError `command` on failure. Resolves to `unchecked` if no node was free. */
export async function checkJob(visit: JobCheck): Promise<string | {readonly unchecked: string}> {
  const {site, visitor, signal} = visit;
  const listener = await receiveJobEvents(site, visitor.cookie, signal);
  try {
    const startedAt = performance.now();
    const id = await submit(visit);
    const first = await listener.hear(id, (states) => states.length > 0, firstEventMs);
    if (first.length === 0)
      throw checkFailed(
        'job event',
        `none received for job ${id} within ${firstEventMs / 1000} s${troubleSuffix(listener)}`,
      );
    const states = await listener.hear(id, hasEnded, endMs);
    if (!hasEnded(states)) return await cancelJob(visit, listener, id, states);
    const tookMs = Math.round(performance.now() - startedAt);
    if (states.at(-1) !== 'COMPLETED') throw checkFailed(`job ${id}`, `finished with the states ${states.join(', ')}`);
    await checkOutput(visit, id);
    return `job ${id} ran as ${visit.account}; events: ${states.join(', ')}; finished ${tookMs} ms after submission`;
  } finally {
    listener.close();
  }
}

async function submit({visitor, name, partition, folder}: JobCheck): Promise<string> {
  const output = `${folder}/job.out`;
  const options = {name, partition, tasks: 1, memory: '16M', timeLimit: '2', workDir: folder, output};
  const json = {script: jobScript, options};
  const {body} = await visitor.expect(201, '/api/jobs', {method: 'POST', json});
  const id = fieldOf(body, 'id');
  if (typeof id === 'string') return id;
  throw checkFailed('/api/jobs', 'the response has no job ID');
}

function hasEnded(states: readonly string[]): boolean {
  return states.some((state) => endings.test(state));
}

function troubleSuffix(listener: JobEventListener): string {
  const trouble = listener.trouble();
  return trouble === null ? '' : `: ${trouble}`;
}

/** Cancels the job and expects its final event. A job that started but did not finish is a failure. */
async function cancelJob({visitor}: JobCheck, listener: JobEventListener, id: string, states: readonly string[]) {
  const {body} = await visitor.expect(200, `/api/jobs/${id}`);
  const [state, reason] = [String(fieldOf(body, 'state')), String(fieldOf(body, 'reason') ?? '')];
  await visitor.expect(200, `/api/jobs/${id}/cancel`, {method: 'POST'});
  const arrived = await listener.hear(id, hasEnded, firstEventMs);
  if (state !== 'PENDING')
    throw checkFailed(
      `job ${id}`,
      `still ${state} after ${endMs / 1000} s; events: ${arrived.join(', ')}${troubleSuffix(listener)}`,
    );
  if (!hasEnded(arrived))
    throw checkFailed('job event', `no final event received, only ${states.join(', ')}${troubleSuffix(listener)}`);
  return {unchecked: `job ${id} waited ${endMs / 1000} s (${reason}) and was cancelled; events: ${arrived.join(', ')}`};
}

/** Verifies the job's user, directory and output through the portal. A node without the account prints the UID. */
async function checkOutput({visitor, folder, account, signal}: JobCheck, id: string): Promise<void> {
  const expected = 'written\n';
  const readOutput = async (): Promise<string> =>
    String(fieldOf((await visitor.expect(200, `/api/jobs/${id}/output`)).body, 'text')).trim();
  const isComplete = (text: string): boolean => text.split('\n')[1] === folder;
  // Another storage client wrote the file, so it may not be visible here yet.
  const output = await retry(readOutput, {until: isComplete, pauseMs: 500, timeoutMs: settleMs, signal});
  signal.throwIfAborted();
  if (!isComplete(output)) throw checkFailed(`job ${id}`, `unexpected output: ${JSON.stringify(output).slice(0, 200)}`);
  const [who = ''] = output.split('\n');
  if (who !== account && !/^\d+$/.test(who)) throw checkFailed(`job ${id}`, `ran as ${who}, not as ${account}`);
  const made = await readText(visitor, `${folder}/made-by-the-job`);
  if (made !== expected) throw checkFailed(`job ${id}`, 'the file it wrote has unexpected content');
}
