// A user's app sessions. Each has a private directory on the shared volume, so that every controller can find it even
// while Slurm is down (docs/development/formats.md).

import {spawn} from 'node:child_process';
import {randomBytes, X509Certificate} from 'node:crypto';
import {once} from 'node:events';
import {lstat, mkdir, open, rm, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import * as z from 'zod';
import {programText} from '../../assets.ts';
import type {Job} from '../../base/core/job.ts';
import {jsonOrUndefined} from '../../base/core/json.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {includesRole, roles} from '../../base/core/web/accounts.ts';
import {sessionPortsOf} from '../../base/core/web/app-ports.ts';
import {isSessionOver, type SessionState, sessionEndStates, sessionsDirectoryName} from '../../base/core/web/apps.ts';
import {appSchema} from '../../engine/config/app-schema.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {controlJob, sbatch} from '../helpers/user/jobs.ts';
import type {SubmitOptions} from '../jobs/job.ts';
import {queryActiveJobs} from '../jobs/query-jobs.ts';
import {environmentOf, runSlurm, slurmRefusal} from '../jobs/run-slurm.ts';
import {claimPort} from './claim-port.ts';
import {scriptOf} from './form.ts';
import {type AppUser, randomIdSchema} from './requests.ts';
import {createSessionCertificate} from './session-certificate.ts';
import {openingPath, portOfSession, sessionIdFor} from './session-origin.ts';
import {openTunnel, type SessionRoute} from './tunnel.ts';
import {ifAbsent, listUserDirectory, readUserFile} from './user-files.ts';

const recordSchema = z.object({
  format: z.literal(1),
  app: z.string(),
  title: appSchema.shape.title,
  serve: appSchema.shape.serve.unwrap(),
  stripPath: z.boolean(),
  role: z.enum(roles),
  values: z.record(z.string(), z.string()),
  partition: z.string().nullable(),
  isJob: z.boolean(),
  idleSeconds: z.number(),
  createdAt: z.number(),
});

/** Written by programs/apps/session.py. */
const stateSchema = z
  .object({host: z.string(), port: z.int().min(1024).max(65_535), ended: z.enum(sessionEndStates)})
  .partial();

type SessionRecord = z.output<typeof recordSchema>;

export type AppSession = SessionRecord & {
  readonly id: string;
  readonly state: SessionState;
  readonly host: string | null;
  readonly job: Job | null;
  readonly log: string;
  /** The port at which browsers reach the session's pages. */
  readonly port: number;
  /** The portal's path that opens the session's pages in a browser, or null if it has none. */
  readonly open: string | null;
};

const endedRetained = 5;
/** Well above the highest `max_sessions` plus the ended sessions that are retained. */
const maxSessionEntries = 256;
const maxRecordBytes = 128 * 1024;
const maxSecretBytes = 4096;
/** The time allowed between creating the directory and the start of its job or process. */
const startupMs = 30_000;
const slurmTimeoutMs = 4000;

const commentOf = (id: string): string => `hpcha-session:${id}`;

/** Throws `sessions-exposed` if another user could plant a session there or read a secret. */
async function sessionsFolder({home, account}: AppUser): Promise<string> {
  const path = join(home, sessionsDirectoryName);
  const facts = await lstat(path).catch(ifAbsent);
  if (facts !== null && (facts.uid !== account.uid || (facts.mode & 0o077) !== 0))
    throw new WebRefusal('sessions-exposed', {path});
  return path;
}

/** The user can edit these files, so a damaged one is treated as missing. */
async function readJson<T>(file: string, schema: z.ZodType<T>): Promise<T | undefined> {
  const read = await readUserFile(file, maxRecordBytes);
  return schema.safeParse(jsonOrUndefined(read?.bytes?.toString('utf8') ?? '')).data;
}

function readSession(folder: string) {
  return Promise.all([
    readJson(join(folder, 'session.json'), recordSchema),
    readJson(join(folder, 'state.json'), stateSchema),
  ]);
}

/** Resolves to null instead of waiting for a Slurm failover. */
export function unlessSlurmIsDown<T>(user: AppUser, ask: (user: AppUser) => Promise<T>): Promise<T | null> {
  return ask({...user, run: {...user.run, signal: AbortSignal.timeout(slurmTimeoutMs)}}).catch((thrown: unknown) => {
    if (thrown instanceof WebRefusal && thrown.refusal === 'slurm-down') return null;
    throw thrown;
  });
}

/** Jobs are matched by their comment, which also finds a job whose submission timed out. */
async function ownJobs({run}: AppUser): Promise<ReadonlyMap<string | null, Job>> {
  return new Map((await queryActiveJobs(run, {user: run.account.name})).jobs.map((job) => [job.comment, job]));
}

/** Active sessions come first. Within each group, the newest is first. */
export async function listSessions(user: AppUser): Promise<readonly AppSession[]> {
  const root = await sessionsFolder(user);
  const {names} = await listUserDirectory(root, maxSessionEntries);
  const ids = names.filter((id) => randomIdSchema.safeParse(id).success);
  const jobs = ids.length === 0 ? null : await unlessSlurmIsDown(user, ownJobs);
  const found = await Promise.all(
    ids.map(async (id): Promise<readonly AppSession[]> => {
      const [record, reported = {}] = await readSession(join(root, id));
      if (record === undefined) return [];
      const job = jobs?.get(commentOf(id)) ?? null;
      const stateOf = async (): Promise<AppSession['state']> => {
        if (reported.ended !== undefined) return reported.ended;
        if (job?.phase === 'ended')
          return ['CANCELLED', 'COMPLETED', 'TIMEOUT'].includes(job.state) ? 'ended' : 'failed';
        if (job !== null)
          return job.phase === 'waiting' ? 'waiting' : reported.port === undefined ? 'starting' : 'running';
        if (reported.port !== undefined && (await isResponding(user, id, 'open'))) return 'running';
        if (record.isJob && jobs === null) return 'unknown';
        return reported.port === undefined && Date.now() - record.createdAt < startupMs ? 'starting' : 'failed';
      };
      return [
        {
          ...record,
          id,
          job,
          state: await stateOf(),
          host: reported.host ?? null,
          log: join(root, id, 'log'),
          port: portOfSession(user.apps, user.account.name, id),
          open: record.serve === 'http' ? openingPath(id) : null,
        },
      ];
    }),
  );
  return found.flat().sort((a, b) => Number(isSessionOver(a)) - Number(isSessionOver(b)) || b.createdAt - a.createdAt);
}

async function isResponding(user: AppUser, id: string, purpose: 'open' | 'end'): Promise<boolean> {
  try {
    (await openTunnel(await routeOf(user, id), purpose)).destroy();
    return true;
  } catch (thrown) {
    if (thrown instanceof WebRefusal) return false;
    throw thrown;
  }
}

/**
 * Routes only to hosts of the cluster, whatever the user's file says. Throws `session-unknown`, also for another user's
 * session.
 */
export async function routeOf(user: AppUser, id: string): Promise<SessionRoute> {
  const folder = join(await sessionsFolder(user), id);
  const [record, {host: name = '', port} = {}] = await readSession(folder);
  const host =
    user.settings.controllers.find(({hostname}) => hostname === name)?.address ??
    expandHostlist(user.apps.nodes).find((each) => each === name);
  if (record === undefined || host === undefined || port === undefined || !includesRole(user.role, record.role))
    throw new WebRefusal('session-unknown');
  const secret = (await readUserFile(join(folder, 'secret'), maxSecretBytes))?.bytes?.toString('utf8');
  if (secret === undefined) throw new WebRefusal('session-unknown');
  return {host, port, serve: record.serve, stripPath: record.stripPath, secret, ...(await fingerprintIn(folder))};
}

/** A session that version 0.1.0 started has no certificate, and keeps running without TLS. */
async function fingerprintIn(folder: string): Promise<Pick<SessionRoute, 'fingerprint'>> {
  const pem = (await readUserFile(join(folder, 'tls.pem'), maxSecretBytes))?.bytes;
  try {
    return pem ? {fingerprint: new X509Certificate(pem).fingerprint256} : {};
  } catch (cause) {
    throw new WebRefusal('session-unknown', {}, {cause});
  }
}

/**
 * `argsWith` builds the sbatch arguments, or is null to run on this controller. Throws `sessions-too-many` or Slurm's
 * refusal.
 */
export async function startSession(
  user: AppUser,
  about: Omit<SessionRecord, 'format' | 'isJob' | 'idleSeconds' | 'createdAt'>,
  script: string,
  argsWith: ((more: SubmitOptions) => readonly string[]) | null,
): Promise<{readonly session: string}> {
  const root = await sessionsFolder(user);
  const id = await newSessionId(user, root, about.serve === 'http');
  const folder = join(root, id);
  const record: SessionRecord = {
    ...about,
    format: 1,
    isJob: argsWith !== null,
    idleSeconds: user.apps.idle_minutes * 60,
    createdAt: Date.now(),
  };
  const files = {
    'session.json': JSON.stringify(record),
    secret: randomBytes(32).toString('hex'),
    'tls.pem': await createSessionCertificate(),
    script,
    'session.py': programText('apps/session.py'),
  };
  await mkdir(folder, {recursive: true, mode: 0o700});
  try {
    await Promise.all(
      Object.entries(files).map(([name, text]) => writeFile(join(folder, name), text, {mode: 0o600, flush: true})),
    );
    // Count after creating the directory, so that two concurrent starts see each other.
    const all = await listSessions(user);
    const limit = user.apps.max_sessions;
    if (all.filter((each) => !isSessionOver(each)).length > limit) throw new WebRefusal('sessions-too-many', {limit});
    for (const old of all.filter(isSessionOver).slice(endedRetained))
      await rm(join(root, old.id), {recursive: true, force: true});
    const batch = scriptOf(
      {
        script: [
          '#!/bin/sh',
          ...(script.match(/^#SBATCH.*/gm) ?? []),
          'exec python3 -I "$SESSION/session.py" "$SESSION"',
        ].join('\n'),
      },
      {SESSION: folder},
    );
    if (argsWith === null) await runHere(user, batch, join(folder, 'log'));
    else
      await sbatch(
        user.run,
        ['--no-requeue', ...argsWith({comment: commentOf(id), output: join(folder, 'log')})],
        batch,
      );
    return {session: id};
  } catch (thrown) {
    if (!(thrown instanceof WebRefusal && thrown.refusal === 'submit-unknown'))
      await rm(folder, {recursive: true, force: true});
    throw thrown;
  }
}

async function newSessionId(user: AppUser, root: string, hasPages: boolean): Promise<string> {
  const ports = sessionPortsOf(user.apps);
  if (!hasPages || ports.length === 0) return randomBytes(8).toString('hex');
  const active = (await listSessions(user)).filter((each) => !isSessionOver(each));
  const port = await claimPort(join(root, 'ports'), ports, new Set(active.map((each) => each.port)));
  return sessionIdFor(user.account.name, port);
}

/** The process keeps the sandbox of the helper's unit, in which /tmp is read-only. */
async function runHere({run, home, settings}: AppUser, script: string, logFile: string): Promise<void> {
  const log = await open(logFile, 'w', 0o600);
  const env = {...environmentOf(run, 'sbatch', false), TMPDIR: '/dev/shm', SLURMD_NODENAME: settings.node};
  const child = spawn('/bin/sh', ['-c', script], {cwd: home, env, detached: true, stdio: ['ignore', log.fd, log.fd]});
  await once(child, 'spawn').finally(() => log.close());
  child.unref();
}

/** Stops a session, or removes one that has already finished. Throws `session-unknown` or `slurm-down`. */
export async function endSession(user: AppUser, id: string): Promise<null> {
  const session = (await listSessions(user)).find((each) => each.id === id);
  if (session === undefined) throw new WebRefusal('session-unknown');
  if (isSessionOver(session)) await rm(dirname(session.log), {recursive: true, force: true});
  else if (!(await isResponding(user, id, 'end'))) {
    await controlJob(user.run, (await jobOf(user, id)).id, 'cancel');
    // Without this, the session would be shown as failed once Slurm has forgotten the job.
    await writeFile(join(dirname(session.log), 'state.json'), JSON.stringify({ended: 'ended'}));
  }
  return null;
}

async function jobOf(user: AppUser, id: string): Promise<Job> {
  const job = (await ownJobs(user)).get(commentOf(id));
  if (job === undefined) throw new WebRefusal('session-unknown');
  return job;
}

/** Slurm lets only its operators and administrators raise a time limit (scontrol(1)). Throws `extension-refused`. */
export async function extendSession(user: AppUser, id: string, minutes: number): Promise<null> {
  const job = await jobOf(user, id);
  const output = await runSlurm(user.run, 'scontrol', ['update', `JobId=${job.id}`, `TimeLimit=+${minutes}`]);
  if (output.code === 0) return null;
  throw /permission denied/i.test(output.stderr)
    ? new WebRefusal('extension-refused', {id: job.id})
    : slurmRefusal(output);
}
