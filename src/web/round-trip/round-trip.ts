// The end-to-end check of `test --test web`. It does what a browser does, from the TLS handshake to signing out.

import {createHash, randomBytes} from 'node:crypto';
import {setTimeout as sleep} from 'node:timers/promises';
import {toHpchaError} from '../../core/error.ts';
import {webServices} from '../../core/web/services.ts';
import {cookieNames} from '../session/cookies.ts';
import {
  type Cookies,
  checkFailed,
  cookiesOf,
  expectStatus,
  fieldOf,
  inspectCertificate,
  requestSite,
  type Site,
  sessionIdIn,
  type Visitor,
  visitorOf,
} from './site-client.ts';
import {checkLiveView, type JobEventListener, receiveJobEvents} from './site-socket.ts';
import type {ThrowawayUser} from './test-accounts.ts';

export type PartResult = {
  readonly part: string;
  readonly result: 'passed' | 'failed' | 'unchecked';
  readonly saw: string;
};

/** What the test user does with its Unix account. */
export type Task = {
  readonly account: string;
  /** A unique directory name. */
  readonly folder: string;
  /** If this is null, no job is submitted. */
  readonly job: {readonly name: string; readonly partition: string} | null;
};

export type RoundTripDeps = {
  readonly site: Site;
  /** Creates the user that signs in. The caller removes it. */
  readonly user: () => Promise<ThrowawayUser>;
  /** If this is null, the user has no Unix account, and the jobs and files APIs must refuse it. */
  readonly task: Task | null;
  /** Called after signing in, so that the session can be revoked even if the test never signs out. */
  readonly onSession: (sid: string) => void;
  readonly now: () => number;
  readonly signal: AbortSignal;
};

/** Services cache a session's status for five seconds (docs/architecture.md#tokens). */
const endsWithinMs = 8_000;
const retryMs = 500;

/** Never rejects. Each failure is reported as a failed part, and parts that depend on it as unchecked. */
export async function roundTrip(deps: RoundTripDeps): Promise<readonly PartResult[]> {
  const {site, now, signal} = deps;
  const certificate = await part('certificate', async () => {
    const {saw, unchecked} = await inspectCertificate(site, now(), signal);
    return unchecked === null ? saw : {unchecked: `${saw}; ${unchecked}`};
  });
  const pages = await part('pages', () => checkPages(site, signal));
  const stranger = await part('without signing in', () => checkRefusals(site, signal));
  const session = await sessionParts(deps);
  return [certificate, pages, stranger, ...session];
}

const unchecked = (name: string, saw: string): PartResult => ({part: name, result: 'unchecked', saw});

/** Skipped parts are reported, so that a passing test does not claim more than it checked. */
const noFiles = unchecked('files', 'no shared storage is configured');
const noJob = unchecked('job', 'no compute node or no shared storage is configured');

async function part(name: string, prove: () => Promise<string | {readonly unchecked: string}>): Promise<PartResult> {
  try {
    const saw = await prove();
    if (typeof saw === 'string') return {part: name, result: 'passed', saw};
    return {part: name, result: 'unchecked', saw: saw.unchecked};
  } catch (thrown) {
    return {part: name, result: 'failed', saw: toHpchaError(thrown, name).message};
  }
}

/** Loads each front end's page and the script that it references. */
async function checkPages(site: Site, signal: AbortSignal): Promise<string> {
  const pages = webServices.filter(({kind}) => kind === 'pages');
  for (const {name, path} of pages) {
    const page = await requestSite(site, `${path}/`, {}, signal);
    expectStatus(page, 200, name);
    const script = /<script[^>]+src="([^"]+)"/.exec(page.body)?.[1];
    if (script === undefined) throw checkFailed(name, 'the page references no script');
    if (page.headers['content-security-policy'] === undefined)
      throw checkFailed(name, 'the page has no Content Security Policy');
    const code = await requestSite(site, new URL(script, `${site.origin}${path}/`).pathname, {}, signal);
    expectStatus(code, 200, `script of ${name}`);
    if (!String(code.headers['content-type']).startsWith('text/javascript'))
      throw checkFailed(name, 'the script has the wrong content type');
  }
  return `${pages.map(({name}) => name).join(', ')}, each with its script`;
}

/** Checks that the APIs reject anonymous requests. */
async function checkRefusals(site: Site, signal: AbortSignal): Promise<string> {
  const paths = ['/api/auth/me', '/api/jobs', '/api/files/roots', '/api/monitoring/status'];
  for (const path of paths) expectStatus(await requestSite(site, path, {}, signal), 401, path);
  expectStatus(await requestSite(site, '/internal/snapshot', {}, signal), 404, '/internal/snapshot');
  return `${paths.length} APIs require signing in, and internal routes are hidden`;
}

async function sessionParts(deps: RoundTripDeps): Promise<readonly PartResult[]> {
  const {site, user, signal, task, onSession} = deps;
  let cookies: Cookies = new Map();
  const signIn = await part('sign in', async () => {
    const made = await user();
    const json = {name: made.name, password: made.password.reveal()};
    const answer = await requestSite(site, '/api/auth/login', {method: 'POST', json}, signal);
    expectStatus(answer, 200, 'sign in');
    cookies = cookiesOf(answer);
    const sid = sessionIdIn(cookies);
    if (sid !== null) onSession(sid);
    const missing = [cookieNames.access, cookieNames.refresh, cookieNames.csrf].filter((name) => !cookies.has(name));
    if (missing.length > 0) throw checkFailed('sign in', `no cookie ${missing.join(', ')}`);
    return 'with a temporary user';
  });
  if (signIn.result !== 'passed') {
    const rest = ['session', 'live view', 'files', 'job', 'sign out'] as const;
    return [signIn, ...rest.map((name) => unchecked(name, 'not signed in'))];
  }
  const visitor = visitorOf(site, cookies, signal);
  const session = await part('session', () => checkSession(visitor, task !== null));
  const live = await part('live view', () => checkLiveView(site, visitor.cookie, signal));
  const work = task === null ? [noFiles, noJob] : await workParts(deps, visitor, task);
  return [signIn, session, live, ...work, await part('sign out', () => checkSignOut(site, visitor, signal))];
}

/** Tests files and a job in a temporary directory, which is also deleted through the portal. */
async function workParts(deps: RoundTripDeps, visitor: Visitor, task: Task): Promise<readonly PartResult[]> {
  const {site, signal} = deps;
  const {account, job} = task;
  let folder = '';
  const files = await part('files', async () => {
    const wanted = `${await firstRootOf(visitor)}/${task.folder}`;
    await makeFolder(visitor, wanted);
    folder = wanted;
    return checkFiles(visitor, folder);
  });
  if (folder === '') return [files, unchecked('job', 'no directory for its output')];
  const submitted =
    job === null ? noJob : await part('job', () => checkJob({site, visitor, signal, account, folder, ...job}));
  const tidy = await part('tidy', async () => {
    await deleteFolder(visitor, folder);
    return 'test directory deleted';
  });
  return [files, submitted, tidy];
}

/** Each API verifies the token itself, and the jobs and files APIs must refuse a user without a Unix account. */
async function checkSession(visitor: Visitor, hasAccount: boolean): Promise<string> {
  for (const path of ['/api/auth/me', '/api/monitoring/status']) await visitor.expect(200, path);
  // The role in the token must be enforced.
  await visitor.expect(403, '/api/auth/users');
  if (hasAccount) return 'auth and metrics respond; the user list is limited to administrators';
  for (const path of ['/api/jobs', '/api/files/roots']) {
    const {body} = await visitor.expect(403, path);
    if (!body.includes('no-unix-account')) throw checkFailed(path, `unexpected refusal: ${body.slice(0, 200)}`);
  }
  return 'auth and metrics respond; jobs and files refuse a user without a Unix account';
}

/** After signing out, the access token must be rejected even though it has not expired. */
async function checkSignOut(site: Site, visitor: Visitor, signal: AbortSignal): Promise<string> {
  await visitor.expect(204, '/api/auth/logout', {method: 'POST'});
  const from = performance.now();
  for (;;) {
    const {status} = await requestSite(site, '/api/auth/me', {headers: {cookie: visitor.cookie}}, signal);
    const tookMs = Math.round(performance.now() - from);
    if (status === 401) return `the token was rejected after ${tookMs} ms`;
    if (tookMs > endsWithinMs)
      throw checkFailed('sign out', `the token is still accepted after ${tookMs} ms (${status})`);
    await sleep(retryMs, undefined, {signal});
  }
}

const tus = {'tus-resumable': '1.0.0'};
/** Encoded as hex, this is larger than one helper frame but small enough to be stored quickly. */
const randomByteCount = 150_000;

/** Returns the signed-in user's first root, which is the default directory for jobs and uploads. */
async function firstRootOf(visitor: Visitor): Promise<string> {
  const path = fieldOf((await visitor.expect(200, '/api/files/roots')).body, 0, 'path');
  if (typeof path === 'string') return path;
  throw checkFailed('/api/files/roots', 'the response lists no directory');
}

async function makeFolder(visitor: Visitor, path: string): Promise<void> {
  await visitor.expect(201, '/api/files/mkdir', {method: 'POST', json: {path}});
}

/** Deletes the directory recursively and verifies that it is gone. */
async function deleteFolder(visitor: Visitor, path: string): Promise<void> {
  await visitor.expect(200, '/api/files/delete', {method: 'POST', json: {path, recursive: true}});
  await visitor.expect(404, `/api/files/stat?${query(path)}`);
}

async function readText(visitor: Visitor, path: string): Promise<string> {
  return (await visitor.expect(200, `/api/files/content?${query(path)}`)).body;
}

/** Uploads in two chunks and queries the offset in between, as a client does after a broken connection. */
async function checkFiles(visitor: Visitor, folder: string): Promise<string> {
  const text = randomBytes(randomByteCount).toString('hex');
  const path = `${folder}/uploaded file`;
  const location = await upload(visitor, path, text);
  if ((await readText(visitor, path)) !== text) throw checkFailed('download', 'the content differs from the upload');
  const part = await visitor.expect(206, `/api/files/content?${query(path)}`, {headers: {range: 'bytes=100-199'}});
  if (part.body !== text.slice(100, 200)) throw checkFailed('download', 'the range differs from the upload');
  // This deletes the record that is kept for a day after a completed upload.
  await visitor.expect(204, location, {method: 'DELETE', headers: tus});
  return `${text.length} bytes uploaded in two chunks; full and partial downloads match`;
}

/** Resolves to the upload's URL. */
async function upload(visitor: Visitor, path: string, text: string): Promise<string> {
  const encoded = (value: string): string => Buffer.from(value).toString('base64');
  const sha256 = createHash('sha256').update(text).digest('hex');
  const begun = await visitor.expect(201, '/api/files/uploads', {
    method: 'POST',
    headers: {
      ...tus,
      'upload-length': String(text.length),
      'upload-metadata': `path ${encoded(path)},sha256 ${encoded(sha256)}`,
    },
  });
  const location = begun.headers.location ?? '';
  if (!location.startsWith('/api/files/uploads/'))
    throw checkFailed('upload', `unexpected location: ${location || 'none'}`);
  const half = Math.floor(text.length / 2);
  for (const [from, piece] of [
    [0, text.slice(0, half)],
    [half, text.slice(half)],
  ] as const) {
    const asked = await visitor.expect(200, location, {method: 'HEAD', headers: tus});
    const offset = Number(asked.headers['upload-offset']);
    if (offset !== from) throw checkFailed('upload', `offset ${offset}, expected ${from}`);
    const headers = {...tus, 'upload-offset': String(from), 'content-type': 'application/offset+octet-stream'};
    await visitor.expect(204, location, {method: 'PATCH', headers, text: piece});
  }
  return location;
}

function query(path: string): string {
  return `path=${encodeURIComponent(path)}`;
}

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
async function checkJob(visit: JobCheck): Promise<string | {readonly unchecked: string}> {
  const {site, visitor, signal} = visit;
  const ears = await receiveJobEvents(site, visitor.cookie, signal);
  try {
    const startedAt = performance.now();
    const id = await submit(visit);
    const first = await ears.hear(id, (states) => states.length > 0, firstEventMs);
    if (first.length === 0)
      throw checkFailed(
        'job event',
        `none received for job ${id} within ${firstEventMs / 1000} s${troubleSuffix(ears)}`,
      );
    const states = await ears.hear(id, hasEnded, endMs);
    if (!hasEnded(states)) return await cancelJob(visit, ears, id, states);
    const tookMs = Math.round(performance.now() - startedAt);
    if (states.at(-1) !== 'COMPLETED') throw checkFailed(`job ${id}`, `finished with the states ${states.join(', ')}`);
    await checkOutput(visit, id);
    return `job ${id} ran as ${visit.account}; events: ${states.join(', ')}; finished ${tookMs} ms after submission`;
  } finally {
    ears.close();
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

function troubleSuffix(ears: JobEventListener): string {
  const trouble = ears.trouble();
  return trouble === null ? '' : `: ${trouble}`;
}

/** Cancels the job and expects its final event. A job that started but did not finish is a failure. */
async function cancelJob({visitor}: JobCheck, ears: JobEventListener, id: string, states: readonly string[]) {
  const {body} = await visitor.expect(200, `/api/jobs/${id}`);
  const [state, reason] = [String(fieldOf(body, 'state')), String(fieldOf(body, 'reason') ?? '')];
  await visitor.expect(200, `/api/jobs/${id}/cancel`, {method: 'POST'});
  const arrived = await ears.hear(id, hasEnded, firstEventMs);
  if (state !== 'PENDING')
    throw checkFailed(
      `job ${id}`,
      `still ${state} after ${endMs / 1000} s; events: ${arrived.join(', ')}${troubleSuffix(ears)}`,
    );
  if (!hasEnded(arrived))
    throw checkFailed('job event', `no final event received, only ${states.join(', ')}${troubleSuffix(ears)}`);
  return {unchecked: `job ${id} waited ${endMs / 1000} s (${reason}) and was cancelled; events: ${arrived.join(', ')}`};
}

/** Verifies the job's user, directory and output through the portal. A node without the account prints the UID. */
async function checkOutput({visitor, folder, account, signal}: JobCheck, id: string): Promise<void> {
  const expected = 'written\n';
  const ends = performance.now() + settleMs;
  for (;;) {
    const output = fieldOf((await visitor.expect(200, `/api/jobs/${id}/output`)).body, 'text');
    const [who, where] = String(output).trim().split('\n');
    if (where === folder && who !== undefined) {
      if (who !== account && !/^\d+$/.test(who)) throw checkFailed(`job ${id}`, `ran as ${who}, not as ${account}`);
      break;
    }
    // Another storage client wrote the file, so it may not be visible here yet.
    if (performance.now() > ends)
      throw checkFailed(`job ${id}`, `unexpected output: ${JSON.stringify(output).slice(0, 200)}`);
    await sleep(500, undefined, {signal});
  }
  const made = await readText(visitor, `${folder}/made-by-the-job`);
  if (made !== expected) throw checkFailed(`job ${id}`, 'the file it wrote has unexpected content');
}
