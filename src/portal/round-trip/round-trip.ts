// The end-to-end check of `test --test web`. It does what a browser does, from the TLS handshake to signing out.

import {toHpchaError} from '../../base/core/error.ts';
import {webServices} from '../../base/core/web/services.ts';
import {retry} from '../../base/system/retry.ts';
import {cookieNames} from '../session/cookies.ts';
import {inspectCertificate} from './certificate.ts';
import {checkFiles, deleteFolder, firstRootOf, makeFolder} from './check-files.ts';
import {checkJob} from './check-job.ts';
import {requestSite, type Site} from './site-client.ts';
import {checkLiveView} from './site-socket.ts';
import type {ThrowawayUser} from './throwaway-users.ts';
import {type Cookies, checkFailed, cookiesOf, expectStatus, sessionIdIn, type Visitor, visitorOf} from './visitor.ts';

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

/** Services cache a session's status for five seconds (docs/development/web-services.md#tokens). */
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
    const json = {name: made.name, password: made.password.reveal(), code: made.code?.reveal()};
    const response = await requestSite(site, '/api/auth/login', {method: 'POST', json}, signal);
    expectStatus(response, 200, 'sign in');
    cookies = cookiesOf(response);
    const sid = sessionIdIn(cookies);
    if (sid !== null) onSession(sid);
    const missing = [cookieNames.access, cookieNames.refresh].filter((name) => !cookies.has(name));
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
  const {status} = await retry(() => requestSite(site, '/api/auth/me', {headers: {cookie: visitor.cookie}}, signal), {
    until: (response) => response.status === 401,
    pauseMs: retryMs,
    timeoutMs: endsWithinMs,
    signal,
  });
  signal.throwIfAborted();
  const tookMs = Math.round(performance.now() - from);
  if (status !== 401) throw checkFailed('sign out', `the token is still accepted after ${tookMs} ms (${status})`);
  return `the token was rejected after ${tookMs} ms`;
}
