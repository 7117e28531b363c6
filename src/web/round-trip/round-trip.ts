// The round trip of `test --test web`: what a browser does from the address line to signing out, part by part.

import {createHash, randomBytes} from 'node:crypto';
import {setTimeout as sleep} from 'node:timers/promises';
import {toHpchaError} from '../../core/error.ts';
import {webServices} from '../../core/web/services.ts';
import {cookieNames} from '../session/cookies.ts';
import {
  askSite,
  type Cookies,
  cookiesOf,
  expectStatus,
  fieldOf,
  inspectCertificate,
  type Site,
  sessionIdIn,
  type Visitor,
  visitorOf,
  wrong,
} from './site-client.ts';
import {type JobEars, receiveJobEvents, seeLiveView} from './site-socket.ts';
import type {ThrowawayUser} from './test-accounts.ts';

export type PartResult = {
  readonly part: string;
  readonly result: 'passed' | 'failed' | 'unchecked';
  readonly saw: string;
};

/** What the one who signs in does as a Unix account. */
export type Task = {
  readonly account: string;
  /** Name of a folder that nobody else has. */
  readonly folder: string;
  /** null: no job is submitted. */
  readonly job: {readonly name: string; readonly partition: string} | null;
};

export type RoundTripDeps = {
  readonly site: Site;
  /** Makes the user that signs in; whoever calls takes it away. */
  readonly user: () => Promise<ThrowawayUser>;
  /** null: the user has no Unix account, and jobs and files must refuse. */
  readonly task: Task | null;
  /** Told once somebody is signed in, so that the session is ended also where signing out is not reached. */
  readonly onSession: (sid: string) => void;
  readonly now: () => number;
  readonly signal: AbortSignal;
};

/** A service trusts Redis's word on a session for five seconds (docs/architecture.md#tokens). */
const endsWithinMs = 8_000;
const againMs = 500;

/** Never rejects: what fails is a part that failed. What needs what failed before it is told as not checked. */
export async function roundTrip(deps: RoundTripDeps): Promise<readonly PartResult[]> {
  const {site, now, signal} = deps;
  const certificate = await part('certificate', async () => {
    const {saw, unchecked} = await inspectCertificate(site, now(), signal);
    return unchecked === null ? saw : {unchecked: `${saw}; ${unchecked}`};
  });
  const pages = await part('pages', () => seePages(site, signal));
  const stranger = await part('without signing in', () => seeRefusals(site, signal));
  const session = await sessionParts(deps);
  return [certificate, pages, stranger, ...session];
}

const unchecked = (name: string, saw: string): PartResult => ({part: name, result: 'unchecked', saw});

/** Said where it is not tried, so that nobody takes a passed test for more than it was. */
const noFiles = unchecked('files', 'there is no shared storage to upload to');
const noJob = unchecked('job', 'there is no compute node in the configuration, or no shared storage for its output');

async function part(name: string, prove: () => Promise<string | {readonly unchecked: string}>): Promise<PartResult> {
  try {
    const saw = await prove();
    if (typeof saw === 'string') return {part: name, result: 'passed', saw};
    return {part: name, result: 'unchecked', saw: saw.unchecked};
  } catch (thrown) {
    return {part: name, result: 'failed', saw: toHpchaError(thrown, name).message};
  }
}

/** Each front end: its page, and the script that the page names. */
async function seePages(site: Site, signal: AbortSignal): Promise<string> {
  const pages = webServices.filter(({kind}) => kind === 'pages');
  for (const {name, path} of pages) {
    const page = await askSite(site, `${path}/`, {}, signal);
    expectStatus(page, 200, name);
    const script = /<script[^>]+src="([^"]+)"/.exec(page.body)?.[1];
    if (script === undefined) throw wrong(name, 'its page names no script');
    if (page.headers['content-security-policy'] === undefined) throw wrong(name, 'its page has no content policy');
    const code = await askSite(site, new URL(script, `${site.origin}${path}/`).pathname, {}, signal);
    expectStatus(code, 200, `script of ${name}`);
    if (!String(code.headers['content-type']).startsWith('text/javascript')) throw wrong(name, 'its script is none');
  }
  return `${pages.map(({name}) => name).join(', ')}, each with its script`;
}

/** Open doors are as bad as closed ones. */
async function seeRefusals(site: Site, signal: AbortSignal): Promise<string> {
  const paths = ['/api/auth/me', '/api/jobs', '/api/files/roots', '/api/monitoring/status'];
  for (const path of paths) expectStatus(await askSite(site, path, {}, signal), 401, path);
  expectStatus(await askSite(site, '/internal/snapshot', {}, signal), 404, '/internal/snapshot');
  return `${paths.length} APIs ask to sign in, and what is internal is not there`;
}

async function sessionParts(deps: RoundTripDeps): Promise<readonly PartResult[]> {
  const {site, user, signal, task, onSession} = deps;
  let cookies: Cookies = new Map();
  const signIn = await part('sign in', async () => {
    const made = await user();
    const json = {name: made.name, password: made.password.reveal()};
    const answer = await askSite(site, '/api/auth/login', {method: 'POST', json}, signal);
    expectStatus(answer, 200, 'sign in');
    cookies = cookiesOf(answer);
    const sid = sessionIdIn(cookies);
    if (sid !== null) onSession(sid);
    const missing = [cookieNames.access, cookieNames.refresh, cookieNames.csrf].filter((name) => !cookies.has(name));
    if (missing.length > 0) throw wrong('sign in', `no cookie ${missing.join(', ')}`);
    return 'with a user made for this test';
  });
  if (signIn.result !== 'passed') {
    const rest = ['session', 'live view', 'files', 'job', 'sign out'] as const;
    return [signIn, ...rest.map((name) => unchecked(name, 'nobody is signed in'))];
  }
  const visitor = visitorOf(site, cookies, signal);
  const session = await part('session', () => seeSession(visitor, task !== null));
  const live = await part('live view', () => seeLiveView(site, visitor.cookie, signal));
  const work = task === null ? [noFiles, noJob] : await workParts(deps, visitor, task);
  return [signIn, session, live, ...work, await part('sign out', () => seeSignOut(site, visitor, signal))];
}

/** As a Unix account: files and a job in a folder of their own, which is deleted through the site as well. */
async function workParts(deps: RoundTripDeps, visitor: Visitor, task: Task): Promise<readonly PartResult[]> {
  const {site, signal} = deps;
  const {account, job} = task;
  let folder = '';
  const files = await part('files', async () => {
    const wanted = `${await firstRootOf(visitor)}/${task.folder}`;
    await makeFolder(visitor, wanted);
    folder = wanted;
    return seeFiles(visitor, folder);
  });
  if (folder === '') return [files, unchecked('job', 'there is no folder for its output')];
  const submitted =
    job === null ? noJob : await part('job', () => seeJob({site, visitor, signal, account, folder, ...job}));
  const tidy = await part('tidy', async () => {
    await deleteFolder(visitor, folder);
    return 'its folder is deleted';
  });
  return [files, submitted, tidy];
}

/** Every API verifies the token by itself. That jobs and files are refused without a Unix account is theirs to hold. */
async function seeSession(visitor: Visitor, hasAccount: boolean): Promise<string> {
  for (const path of ['/api/auth/me', '/api/monitoring/status']) await visitor.expect(200, path);
  // The role travels in the token: a `user` must be held to it.
  await visitor.expect(403, '/api/auth/users');
  if (hasAccount) return 'auth and metrics answer, and users are for administrators alone';
  for (const path of ['/api/jobs', '/api/files/roots']) {
    const {body} = await visitor.expect(403, path);
    if (!body.includes('no-unix-account')) throw wrong(path, `it refuses otherwise: ${body.slice(0, 200)}`);
  }
  return 'auth and metrics answer; jobs and files know the user, and refuse without a Unix account';
}

/** The same access token must be worth nothing afterwards, although it has not run out. */
async function seeSignOut(site: Site, visitor: Visitor, signal: AbortSignal): Promise<string> {
  await visitor.expect(204, '/api/auth/logout', {method: 'POST'});
  const from = performance.now();
  for (;;) {
    const {status} = await askSite(site, '/api/auth/me', {headers: {cookie: visitor.cookie}}, signal);
    const tookMs = Math.round(performance.now() - from);
    if (status === 401) return `the token was worth nothing ${tookMs} ms later`;
    if (tookMs > endsWithinMs) throw wrong('sign out', `the token still opens Auth ${tookMs} ms later (${status})`);
    await sleep(againMs, undefined, {signal});
  }
}

// Files and a job of the round trip: uploaded and read back, submitted and followed to its end, and everything deleted again.

const tus = {'tus-resumable': '1.0.0'};
/** Text, twice as long as it has bytes of chance: more than one frame of the helper, and nothing that waits for storage. */
const chanceBytes = 150_000;

/** The first root of who is signed in: where jobs work by default, and where files go. */
async function firstRootOf(visitor: Visitor): Promise<string> {
  const path = fieldOf((await visitor.expect(200, '/api/files/roots')).body, 0, 'path');
  if (typeof path === 'string') return path;
  throw wrong('/api/files/roots', 'it names no folder');
}

async function makeFolder(visitor: Visitor, path: string): Promise<void> {
  await visitor.expect(201, '/api/files/mkdir', {method: 'POST', json: {path}});
}

/** With all that is in it; it must be gone afterwards. */
async function deleteFolder(visitor: Visitor, path: string): Promise<void> {
  await visitor.expect(200, '/api/files/delete', {method: 'POST', json: {path, recursive: true}});
  await visitor.expect(404, `/api/files/stat?${query(path)}`);
}

async function readText(visitor: Visitor, path: string): Promise<string> {
  return (await visitor.expect(200, `/api/files/content?${query(path)}`)).body;
}

/** Two pieces with a question between them, as after a cut connection. */
async function seeFiles(visitor: Visitor, folder: string): Promise<string> {
  const text = randomBytes(chanceBytes).toString('hex');
  const path = `${folder}/uploaded file`;
  const location = await upload(visitor, path, text);
  if ((await readText(visitor, path)) !== text) throw wrong('download', 'it is not what was uploaded');
  const part = await visitor.expect(206, `/api/files/content?${query(path)}`, {headers: {range: 'bytes=100-199'}});
  if (part.body !== text.slice(100, 200)) throw wrong('download', 'a part of it is another one');
  // What is kept of a finished upload for a day, for clients whose last answer was lost.
  await visitor.expect(204, location, {method: 'DELETE', headers: tus});
  return `${text.length} bytes uploaded in two pieces, downloaded whole and in part, the same`;
}

/** Resolves to the upload's own address at the site. */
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
  if (!location.startsWith('/api/files/uploads/')) throw wrong('upload', `it goes to ${location || 'nowhere'}`);
  const half = Math.floor(text.length / 2);
  for (const [from, piece] of [
    [0, text.slice(0, half)],
    [half, text.slice(half)],
  ] as const) {
    const asked = await visitor.expect(200, location, {method: 'HEAD', headers: tus});
    const offset = Number(asked.headers['upload-offset']);
    if (offset !== from) throw wrong('upload', `it goes on at ${offset}, not at ${from}`);
    const headers = {...tus, 'upload-offset': String(from), 'content-type': 'application/offset+octet-stream'};
    await visitor.expect(204, location, {method: 'PATCH', headers, text: piece});
  }
  return location;
}

function query(path: string): string {
  return `path=${encodeURIComponent(path)}`;
}

// The job of the round trip: submitted, heard of on the WebSocket from its first state to its end, and its output read back.

export type JobVisit = {
  readonly site: Site;
  readonly visitor: Visitor;
  readonly signal: AbortSignal;
  readonly account: string;
  readonly name: string;
  readonly partition: string;
  /** Folder of the visit, on the storage that compute nodes share. */
  readonly folder: string;
};

/** Events are looked for every 1.5 s and wait 1 s at the store's readers; a busy controller takes some more. */
const firstEventMs = 15_000;
/** A free node begins within seconds. One that is busy is no fault: then the job is cancelled, and that it ran is not claimed. */
const endMs = 40_000;
const settleMs = 10_000;

/**
 * Says who it is, where it is, and leaves a file. A compute node need not know the account (slurmctld sends its name along): there id(1)
 * prints the number and ends with 1.
 */
export const jobScript = '#!/bin/sh\nid -un 2>/dev/null || true\npwd\necho written >made-by-the-job\n';

const endings =
  /^(BOOT_FAIL|CANCELLED|COMPLETED|DEADLINE|FAILED|GONE|NODE_FAIL|OUT_OF_MEMORY|PREEMPTED|REVOKED|TIMEOUT)/;

/** Rejects with HpchaError `command` for whatever went wrong. `unchecked`: no node was free, so it never began. */
async function seeJob(visit: JobVisit): Promise<string | {readonly unchecked: string}> {
  const {site, visitor, signal} = visit;
  const ears = await receiveJobEvents(site, visitor.cookie, signal);
  try {
    const startedAt = performance.now();
    const id = await submit(visit);
    const first = await ears.hear(id, (states) => states.length > 0, firstEventMs);
    if (first.length === 0) throw wrong('job event', `none came of job ${id} in ${firstEventMs / 1000} s${why(ears)}`);
    const states = await ears.hear(id, hasEnded, endMs);
    if (!hasEnded(states)) return await giveUp(visit, ears, id, states);
    const tookMs = Math.round(performance.now() - startedAt);
    if (states.at(-1) !== 'COMPLETED') throw wrong(`job ${id}`, `it ended as ${states.join(', ')}`);
    await seeOutput(visit, id);
    return `job ${id} ran as ${visit.account}; heard ${states.join(', ')}, the end ${tookMs} ms after it was submitted`;
  } finally {
    ears.close();
  }
}

async function submit({visitor, name, partition, folder}: JobVisit): Promise<string> {
  const output = `${folder}/job.out`;
  const options = {name, partition, tasks: 1, memory: '16M', timeLimit: '2', workDir: folder, output};
  const json = {script: jobScript, options};
  const {body} = await visitor.expect(201, '/api/jobs', {method: 'POST', json});
  const id = fieldOf(body, 'id');
  if (typeof id === 'string') return id;
  throw wrong('/api/jobs', 'it names no job');
}

function hasEnded(states: readonly string[]): boolean {
  return states.some((state) => endings.test(state));
}

function why(ears: JobEars): string {
  const trouble = ears.trouble();
  return trouble === null ? '' : `: ${trouble}`;
}

/** A job that waits is cancelled, and its end must be heard; one that runs and does not end is a failure. */
async function giveUp({visitor}: JobVisit, ears: JobEars, id: string, states: readonly string[]) {
  const {body} = await visitor.expect(200, `/api/jobs/${id}`);
  const [state, reason] = [String(fieldOf(body, 'state')), String(fieldOf(body, 'reason') ?? '')];
  await visitor.expect(200, `/api/jobs/${id}/cancel`, {method: 'POST'});
  const arrived = await ears.hear(id, hasEnded, firstEventMs);
  if (state !== 'PENDING')
    throw wrong(`job ${id}`, `it is ${state} after ${endMs / 1000} s; heard ${arrived.join(', ')}${why(ears)}`);
  if (!hasEnded(arrived)) throw wrong('job event', `its end was not heard, only ${states.join(', ')}${why(ears)}`);
  return {unchecked: `job ${id} waited ${endMs / 1000} s (${reason}) and was cancelled; heard ${arrived.join(', ')}`};
}

/** Who it ran as (a node that does not know the name says the number), where, and what it wrote: read through the site. */
async function seeOutput({visitor, folder, account, signal}: JobVisit, id: string): Promise<void> {
  const expected = 'written\n';
  const ends = performance.now() + settleMs;
  for (;;) {
    const output = fieldOf((await visitor.expect(200, `/api/jobs/${id}/output`)).body, 'text');
    const [who, where] = String(output).trim().split('\n');
    if (where === folder && who !== undefined) {
      if (who !== account && !/^\d+$/.test(who)) throw wrong(`job ${id}`, `it ran as ${who}, not as ${account}`);
      break;
    }
    // Another client of the storage wrote it: this one may have looked a moment too early.
    if (performance.now() > ends) throw wrong(`job ${id}`, `its output is ${JSON.stringify(output).slice(0, 200)}`);
    await sleep(500, undefined, {signal});
  }
  const made = await readText(visitor, `${folder}/made-by-the-job`);
  if (made !== expected) throw wrong(`job ${id}`, 'what it wrote is another thing');
}
