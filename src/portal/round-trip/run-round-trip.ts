// The part of `test --test web` that runs as root on a controller: the round trip, its setup and its cleanup.

import {randomBytes} from 'node:crypto';
import {readFile} from 'node:fs/promises';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {testAccount, testJobName, testWorkPrefix} from '../../base/core/web/test-account.ts';
import {t} from '../../base/text/phrases.ts';
import {makeWebLog} from '../app/web-log.ts';
import {type AdministratorIo, secretsFolder, withDatabase} from '../auth/admin-context.ts';
import {redisSessionStore} from '../auth/session-store.ts';
import {lookUpAccount} from '../helpers/user/unix-account.ts';
import {serviceRedis, waitForRedis} from '../redis.ts';
import {loadWebSettings, readCredentialsFrom, type WebSettings} from '../settings.ts';
import {type PartResult, roundTrip, type Task} from './round-trip.ts';
import {runCommand} from './run-command.ts';
import {sweepFiles, sweepJobs} from './sweep.ts';
import {ensureTestAccount, removeTestAccount, testAccountExists} from './test-accounts.ts';
import {type ThrowawayUser, type ThrowawayUsers, throwawayUsers} from './throwaway-users.ts';

const caFile = '/etc/hpcha/web/tls/ca.crt';
const timeoutMs = 150_000;
const marks = {passed: 'ok', failed: 'FAILED', unchecked: 'not checked'} as const;

export type RoundTripOptions = {
  readonly settingsFile: string;
  /** The Unix account to test with. If it is null, files and jobs are skipped. */
  readonly account: string | null;
  /** The partition for the job. If it is null, no job is submitted. */
  readonly partition: string | null;
};

/**
 * Tests the portal at the address `through` and prints each part's result. Resolves to 1 if any part failed, else 0.
 */
export async function runRoundTrip(options: RoundTripOptions, through: string, io: AdministratorIo): Promise<number> {
  const settings = await loadWebSettings(options.settingsFile);
  const [origin = `https://${settings.vip}`] = settings.origins;
  const site = {address: through, port: 443, origin, authority: await authority()};
  return withUsers(options.settingsFile, settings, io, async (users) => {
    const made: ThrowawayUser[] = [];
    let sid: string | null = null;
    const stopped = new AbortController();
    // Cancelling the run terminates this process, and the user must still be removed.
    for (const name of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.once(name, () => stopped.abort());
    try {
      const user = async (): Promise<ThrowawayUser> => {
        const one = await users.make(options.account);
        made.push(one);
        return one;
      };
      const signal = AbortSignal.any([stopped.signal, AbortSignal.timeout(timeoutMs)]);
      const onSession = (id: string): void => {
        sid = id;
      };
      const task = taskOf(options, settings);
      return printResults(await roundTrip({site, user, task, onSession, now: () => Date.now(), signal}), io);
    } finally {
      for (const {id} of made) await users.remove(id, sid);
    }
  });
}

function taskOf({account, partition}: RoundTripOptions, {node}: WebSettings): Task | null {
  if (account === null) return null;
  const folder = `${testWorkPrefix}${node}-${randomBytes(5).toString('hex')}`;
  return {account, folder, job: partition === null ? null : {name: testJobName(node), partition}};
}

/** Prints one line per part. */
export function printResults(results: readonly PartResult[], io: AdministratorIo): number {
  for (const {part, result, saw} of results) io.stdout(`${marks[result]}: ${part}: ${saw}\n`);
  return results.some(({result}) => result === 'failed') ? 1 : 0;
}

/** Removes the leftovers of earlier tests and ensures that the account exists. Resolves to 0, or to 1 on failure. */
export async function prepareRoundTrip(options: RoundTripOptions, io: AdministratorIo): Promise<number> {
  const left = await sweep(options, io);
  if (left !== 0 || options.account === null) return left;
  if (options.account === testAccount.name) {
    io.stdout(`${await ensureTestAccount(runCommand, Date.now())}\n`);
    return 0;
  }
  const {name, uid} = await lookUpAccount(options.account, Date.now());
  io.stdout(`account ${name} has UID ${uid}\n`);
  return 0;
}

/** Cleans up after a test, whatever its result. Resolves to 0 once nothing from this controller's tests remains. */
export async function sweepRoundTrip(options: RoundTripOptions, io: AdministratorIo): Promise<number> {
  const left = await sweep(options, io);
  // The account is kept while it still owns jobs or files. The next test retries, and the account expires anyway.
  if (left !== 0 || options.account !== testAccount.name) return left;
  const removed = await removeTestAccount(runCommand);
  io.stdout(removed ? `removed the account ${testAccount.name}\n` : 'no test account remains\n');
  return 0;
}

/** Attempts every cleanup step even if others fail. Resolves to 0 if all succeeded, else 1. */
async function sweep(options: RoundTripOptions, io: AdministratorIo): Promise<number> {
  const settings = await loadWebSettings(options.settingsFile);
  const faults: string[] = [];
  const attempt = async (what: string, work: () => Promise<void>): Promise<void> => {
    await work().catch((thrown: unknown) => faults.push(`${what}: ${toHpchaError(thrown, what).message}`));
  };
  await attempt('users', async () => {
    const left = await withUsers(options.settingsFile, settings, io, (users) => users.sweep());
    if (left > 0) throw new HpchaError({code: 'command', where: 'users', what: `${left} test users remain`});
  });
  const account = await accountOf(options);
  if (account !== null) {
    const given = {run: runCommand, settings, account, mustBeMounted: true};
    if (options.partition !== null && settings.slurm.enabled) await attempt('jobs', () => sweepJobs(given));
    await attempt('files', () => sweepFiles(given));
  }
  for (const fault of faults) io.stdout(`FAILED: ${fault}\n`);
  if (faults.length === 0) io.stdout('no test user, job or file remains\n');
  return faults.length === 0 ? 0 : 1;
}

/** Returns null if the account does not exist. It is removed last, so it then owns nothing. */
async function accountOf({account}: RoundTripOptions): Promise<{name: string; uid: number; gid: number} | null> {
  if (account === null) return null;
  if (account !== testAccount.name) return lookUpAccount(account, Date.now());
  const {name, uid} = testAccount;
  return (await testAccountExists(runCommand)) ? {name, uid, gid: uid} : null;
}

export async function withUsers(
  settingsFile: string,
  settings: WebSettings,
  io: AdministratorIo,
  work: (users: ThrowawayUsers) => Promise<number>,
): Promise<number> {
  const log = makeWebLog(io.stderr, {service: 'web-round-trip', node: settings.node, now: () => Date.now()});
  const redis = await serviceRedis(settings.redis, readCredentialsFrom(secretsFolder), log);
  try {
    await waitForRedis(redis.open);
    const sessions = redisSessionStore(redis.open);
    return await withDatabase(settingsFile, io, (galera) => work(throwawayUsers(galera, sessions, settings)));
  } finally {
    redis.end();
  }
}

/** Returns '' if the cluster has no CA of its own because its certificate comes from an external CA. */
async function authority(): Promise<string> {
  try {
    return await readFile(caFile, 'utf8');
  } catch (cause) {
    if (systemCode(cause) === 'ENOENT') return '';
    throw new HpchaError({code: 'config', where: caFile, what: t('cannot read the file'), cause});
  }
}
